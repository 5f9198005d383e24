// A run inside any page, as an element:
//
//   <script src="https://…/wavetank-run.js" defer></script>
//   <wavetank-run show="figure-8" step="20"></wavetank-run>
//   <wavetank-run src="my-run.wavetank.json"></wavetank-run>
//   <wavetank-run src="story.txt"></wavetank-run>
//   <wavetank-run src="week5.md"></wavetank-run>
//
// `show` names an example, `lesson` a built-in lesson, `src` a saved run, a script or a lesson, `query` anything else that the page's
// address takes. Without those three, the text of a <pre> inside the element is its script.
// On a slide of reveal.js, the arrow keys go through the steps; elsewhere, only while the element has the focus. Beyond the
// first or last step, the element fires `wavetank-previous` or `wavetank-next`, and turns the slide.
//
// The speaker view of reveal.js shows a copy of the deck. That copy sends its keys to the hall's window, which moves as if it had
// got them itself, and reports each press back so that the copy can follow.
"use strict";

(() => {
  /** Where the page is: beside this script. */
  const PAGE = new URL(".", document.currentScript.src);

  const NEXT = "wavetank-next";
  const PREVIOUS = "wavetank-previous";
  const DIRECTIONS = { ArrowRight: NEXT, PageDown: NEXT, ArrowLeft: PREVIOUS, PageUp: PREVIOUS };
  /** The codes of the same keys, each with the method by which reveal.js would handle it. */
  const KEY_CODES = [[39, NEXT, "right"], [34, NEXT, "next"], [37, PREVIOUS, "left"], [33, PREVIOUS, "prev"]];

  /** @returns {Window | null} The hall's window, if this deck is a copy in the speaker view. */
  const findHall = () => (globalThis.Reveal?.isSpeakerNotes?.() ? parent.opener : null);

  /**
   * Whether reveal.js would go on by one slide or fragment for this press of an arrow key.
   * @param {KeyboardEvent} event
   */
  function turnsSlide(event) {
    const [target] = event.composedPath();
    if (target.isContentEditable || target.matches?.("input, textarea, select")) return false;
    if (event.shiftKey || event.altKey || event.ctrlKey || event.metaKey || Reveal.isOverview() || Reveal.isPaused()) return false;
    const { keyboard, keyboardCondition } = Reveal.getConfig();
    return keyboard && (keyboardCondition === "focused" ? Reveal.isFocused() : keyboardCondition?.(event) !== false);
  }

  /**
   * A browser's own error names neither the file nor a remedy.
   * @param {URL} file
   */
  const fetchFile = (file) =>
    fetch(file).catch(() => {
      throw new Error(`${file.pathname} cannot be fetched. Open this page through a web server that also has that file.`);
    });

  /** @param {string} script */
  const linkOfScript = (script) => `#script=${encodeURIComponent(script)}`;

  /**
   * This page doesn't have Wavetank's module, and a link can only carry a script as text.
   * @param {Response} response
   */
  async function readScript(response) {
    const bytes = await response.arrayBuffer();
    try {
      return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    } catch {
      throw new Error(`${response.url} can't be read as text. Save it as UTF-8.`);
    }
  }

  /** A saved run (`w1`) or a lesson (`l1`) as a link: docs/formats.md. */
  async function linkOf(kind, response) {
    if (!response.ok) throw new Error(`${response.url} cannot be read: ${response.status} ${response.statusText}.`);
    // A .txt file is a script, unless it holds a saved run or its link.
    const script = kind === "w1" && (await response.clone().text());
    if (script && !/^\s*(\{|\S*w\d+\.[\w-]{8})/.test(script) && /\.txt$/i.test(new URL(response.url).pathname)) return linkOfScript(await readScript(response));
    const packed = response.body.pipeThrough(new CompressionStream("deflate"));
    const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
    const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    return `#${kind}.${btoa(text).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "")}`;
  }

  class WavetankRun extends HTMLElement {
    static observedAttributes = ["src", "show", "lesson", "step", "query"];

    #frame = document.createElement("iframe");
    #asked = 0;
    /** Whether the frame answers keys. One that failed to load must not hold up the slides. */
    #isReady = false;
    /** In a copy, whether the frame shows its run, so that it can catch up with the hall. */
    #hasStarted = false;
    /** @type {string[]} The presses that the frame has got. */
    #presses = [];
    /** @type {Set<Window>} The speaker view's copies of this deck. */
    #copies = new Set();

    constructor() {
      super();
      const style = document.createElement("style");
      style.textContent = ":host{display:block;width:100%;aspect-ratio:3/2;min-height:384px}iframe{width:100%;height:100%;border:0}p{font-family:sans-serif}";
      this.attachShadow({ mode: "open" }).append(style, this.#frame);
      this.#frame.addEventListener("load", () => {
        this.#isReady = false;
        this.#frame.contentWindow?.postMessage("wavetank-ping", "*");
      });
      new IntersectionObserver(this.#releaseFocus).observe(this);
    }

    connectedCallback() {
      this.#frame.title = this.title || "Wavetank: a run of Raft";
      addEventListener("message", this.#hear);
      addEventListener("message", this.#hearOtherDeck);
      addEventListener("keydown", this.#forwardKey, true);
      addEventListener("slidechanged", this.#releaseFocus);
      this.#show();
    }

    disconnectedCallback() {
      removeEventListener("message", this.#hear);
      removeEventListener("message", this.#hearOtherDeck);
      removeEventListener("keydown", this.#forwardKey, true);
      removeEventListener("slidechanged", this.#releaseFocus);
    }

    attributeChangedCallback() {
      if (this.isConnected) this.#show();
    }

    /** @returns {boolean} Whether its slide, fragment or tab is hidden. Scrolling away does not count. */
    #isHidden() {
      return !!this.closest(".reveal .slides section:not(.present)") || !this.checkVisibility?.({ visibilityProperty: true });
    }

    /**
     * The runs of the current slide, in the order in which a key goes through them.
     * @param {string} direction
     * @returns {WavetankRun[]}
     */
    static #findRuns(direction) {
      const all = [...(globalThis.Reveal?.getCurrentSlide?.()?.querySelectorAll("wavetank-run") ?? [])];
      const runs = all.filter((run) => run.#isReady && run.#frame.isConnected && !run.#isHidden());
      return direction === NEXT ? runs : runs.reverse();
    }

    /** @returns {number} Its place among the runs of the deck, by which it and its copies know each other. */
    get #place() {
      return [...document.querySelectorAll("wavetank-run")].indexOf(this);
    }

    /** @param {string} direction */
    #send(direction) {
      this.#presses.push(direction);
      this.#frame.contentWindow?.postMessage(direction, "*");
      this.#report();
    }

    #report() {
      for (const copy of this.#copies) copy.postMessage({ wavetank: this.#place, presses: this.#presses }, origin);
    }

    /**
     * Moves by a step if it's this run's turn, and returns whether it is.
     * @param {string} direction
     */
    #press(direction) {
      if (WavetankRun.#findRuns(direction)[0] !== this) return false;
      // Fragments that appeared after the last step go first.
      const fragment = Reveal.getCurrentSlide().querySelector(".current-fragment");
      if (direction === PREVIOUS && fragment && !fragment.contains(this)) return false;
      const hall = findHall();
      if (hall) hall.postMessage({ wavetank: this.#place, direction }, origin);
      else this.#send(direction);
      return true;
    }

    /**
     * The frame gets the key without the focus, so the slides' other keys keep working.
     * @param {KeyboardEvent} event
     */
    #forwardKey = (event) => {
      const direction = DIRECTIONS[event.key];
      if (!direction || !globalThis.Reveal?.getCurrentSlide?.() || !turnsSlide(event) || !this.#press(direction)) return;
      event.preventDefault();
      event.stopPropagation();
    };

    /** The speaker view hands its keys to reveal.js without an event, so only a key binding gets them. */
    static #bindKeys() {
      for (const [code, direction, method] of KEY_CODES) {
        Reveal.addKeyBinding(code, () => WavetankRun.#findRuns(direction)[0]?.#press(direction) || Reveal[method]());
      }
    }

    /** @param {MessageEvent} event */
    #hearOtherDeck = ({ origin: from, source, data }) => {
      if (from !== origin || data?.wavetank !== this.#place) return;
      if (!findHall()) {
        this.#copies.add(source);
        if (data.direction === NEXT || data.direction === PREVIOUS) this.#send(data.direction);
        else this.#report();
      } else if (source === findHall() && this.#hasStarted) {
        for (const direction of data.presses.slice(this.#presses.length)) this.#send(direction);
      }
    };

    #releaseFocus = () => {
      if (this.shadowRoot.activeElement !== this.#frame || !this.#isHidden()) return;
      this.#frame.blur();
      window.focus();
    };

    #hear = ({ source, data }) => {
      if (source !== this.#frame.contentWindow) return;
      if (data === "wavetank-ready") this.#isReady = true;
      if (data === "wavetank-started" && findHall()) {
        this.#hasStarted = true;
        WavetankRun.#bindKeys();
        findHall().postMessage({ wavetank: this.#place }, origin);
      }
      // Only the hall turns slides, and reveal.js then turns the copies.
      if ((data !== NEXT && data !== PREVIOUS) || findHall()) return;
      if (this.dispatchEvent(new CustomEvent(data, { bubbles: true, cancelable: true }))) {
        const runs = WavetankRun.#findRuns(data);
        const following = runs[runs.indexOf(this) + 1];
        if (following) following.#send(data);
        else globalThis.Reveal?.[data === NEXT ? "next" : "prev"]?.();
      }
      this.#releaseFocus();
    };

    async #show() {
      const asked = ++this.#asked;
      // Attributes come one by one.
      await null;
      // While the page is being parsed, the element's content is still to come.
      const isBare = !["src", "show", "lesson"].some((name) => this.hasAttribute(name));
      if (isBare && document.readyState === "loading") await new Promise((parsed) => document.addEventListener("DOMContentLoaded", parsed));
      if (asked !== this.#asked) return;
      const query = new URLSearchParams(this.getAttribute("query") ?? "");
      for (const name of ["show", "lesson", "step"]) if (this.hasAttribute(name)) query.set(name, this.getAttribute(name));
      const address = new URL(`?embed&${query}`, PAGE);
      const source = this.getAttribute("src");
      const script = isBare && this.querySelector("pre")?.textContent.trim();
      if (script) address.hash = linkOfScript(script);
      try {
        const file = source && new URL(source, document.baseURI);
        const isLesson = file && file.pathname.endsWith(".md");
        // The page may fetch only from its own site. There it also finds the lesson's pictures.
        const isBeside = isLesson && file.origin === PAGE.origin;
        const path = () => decodeURIComponent(file.pathname.slice(file.href.startsWith(PAGE.href) ? PAGE.pathname.length : 0));
        if (isLesson) address.search += `&${new URLSearchParams({ lesson: isBeside ? path() : "shared" })}`;
        if (file && !isBeside) address.hash = await linkOf(isLesson ? "l1" : "w1", await fetchFile(file));
        // Another one may have been asked for meanwhile.
        if (asked !== this.#asked) return;
        this.#presses = [];
        this.#hasStarted = false;
        this.#frame.src = address;
      } catch ({ message }) {
        const sentence = document.createElement("p");
        sentence.textContent = message;
        this.#frame.replaceWith(sentence);
      }
    }
  }

  // A page may name the script for each of its runs.
  if (!customElements.get("wavetank-run")) customElements.define("wavetank-run", WavetankRun);
})();
