// Runs in the page of a course's preview. It shows the checker's messages, and reloads when the course has changed.
// The address follows a lesson's step, so reloading stays there.

/** Polling, since a browser allows only six open event streams to one server. */
const POLL_MS = 250;
const DIGEST = new URL(import.meta.url).search.slice(1);
const STOPPED = { digest: DIGEST, flaws: [], notes: ["The preview has stopped. Start `npx wavetank serve` again."] };

const panel = Object.assign(document.createElement("details"), { className: "preview-messages", lang: "en", ariaLive: "polite", hidden: true });
let shown = "";

/**
 * @param {string} tag
 * @param {string} textContent
 */
const createElement = (tag, textContent) => Object.assign(document.createElement(tag), { textContent });

/** @param {string} topic */
const linkToManual = (topic) => Object.assign(createElement("a", "the manual"), { className: "address", href: `manual/${topic}.html`, target: "_blank" });

/**
 * The messages are written for a terminal, so they cite the manual as a command.
 * @param {string} message
 */
function drawMessage(message) {
  const paragraph = document.createElement("p");
  paragraph.append(...message.split(/`npx wavetank help ([a-z-]+)`/).map((part, at) => (at % 2 === 1 ? linkToManual(part) : part)));
  return paragraph;
}

/**
 * @param {string[]} flaws
 * @param {string[]} notes
 */
function show(flaws, notes) {
  const messages = [...flaws, ...notes];
  if (messages.join("\n") === shown) return;
  shown = messages.join("\n");

  const title = flaws.length > 0 ? `Errors: ${flaws.length}. A lesson that can't be read is shown as it was.` : `Warnings: ${notes.length}`;
  panel.replaceChildren(createElement("summary", title), ...messages.map(drawMessage));
  panel.classList.toggle("has-flaws", flaws.length > 0);
  panel.hidden = messages.length === 0;
  panel.open = true;
}

async function poll() {
  const { digest, flaws, notes } = await fetch("preview.json").then((response) => response.json()).catch(() => STOPPED);
  if (digest === DIGEST) {
    show(flaws, notes);
    setTimeout(poll, POLL_MS);
  } else {
    location.reload();
  }
}

// A run inside the teacher's slides has no room for messages.
if (window.parent === window) document.body.prepend(panel);
await poll();

// A site that was served at this port before has left its service worker, which could answer from its cache.
const registration = await navigator.serviceWorker?.getRegistration();
await registration?.unregister();
