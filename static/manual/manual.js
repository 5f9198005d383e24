// The manual's script. It runs before the first paint, so that the theme does not flash.

/** Follows the choice that was made in the simulator. */
function applyTheme() {
  try {
    document.documentElement.dataset.theme = localStorage.getItem("wavetank.theme") ?? "system";
  } catch {
    // Without a storage, the system's theme applies.
  }
}

/** If the simulator is kept for use without a network, its service worker now keeps the manual too. */
async function keepOffline() {
  const worker = (await navigator.serviceWorker?.ready)?.active;
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A worker takes no origin.
  if (worker?.scriptURL === new URL("../offline.js", location.href).href) worker.postMessage("manual");
}

/** @param {HTMLElement} contents */
function setUpContents(contents) {
  const revealCurrent = () => {
    const current = contents.querySelector("[aria-current]");
    if (current instanceof HTMLElement) contents.scrollTop = current.offsetTop - contents.clientHeight / 2;
  };
  revealCurrent();
  contents.addEventListener("toggle", revealCurrent);
  // A link to a section loads no new page, and mdBook's search cancels what Escape would do.
  contents.addEventListener("click", ({ target }) => target instanceof HTMLAnchorElement && contents.togglePopover(false));
  addEventListener("keydown", ({ key }) => key === "Escape" && contents.togglePopover(false));
}

/** @param {HTMLPreElement} code */
function addCopyButton(code) {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Copy", ariaLive: "polite" });
  button.addEventListener("click", async () => {
    button.textContent = await navigator.clipboard.writeText(code.textContent ?? "").then(() => "Copied", () => "Not copied");
    setTimeout(() => (button.textContent = "Copy"), 2000);
  });
  const listing = Object.assign(document.createElement("div"), { className: "listing" });
  code.replaceWith(listing);
  listing.append(code, button);
}

/** mdBook gives each excerpt a label, which ARIA forbids there, and which a screen reader may say instead of the text. */
function unlabelExcerpts() {
  for (const excerpt of document.querySelectorAll(".teaser")) excerpt.removeAttribute("aria-label");
}

// mdBook's search reads these globals. It listens only for keys, and would miss pasted or dictated text.
Object.assign(window, {
  path_to_root: "",
  path_to_searchindex_js: document.currentScript?.dataset.index,
  // The search field is our only text field.
  mdbook_something_else_has_focus: () => false,
});
addEventListener("input", ({ target }) => target?.dispatchEvent(new KeyboardEvent("keyup")));

applyTheme();
addEventListener("storage", applyTheme);
addEventListener("load", keepOffline);
addEventListener("DOMContentLoaded", () => {
  const contents = document.getElementById("manual-contents");
  if (contents) setUpContents(contents);
  const results = document.getElementById("mdbook-searchresults");
  if (results) new MutationObserver(unlabelExcerpts).observe(results, { childList: true });
  if (navigator.clipboard) document.querySelectorAll("pre").forEach(addCopyButton);
});
