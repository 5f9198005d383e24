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
"use strict";

(() => {
  /** Where the page is: beside this script. */
  const PAGE = new URL(".", document.currentScript.src);

  const NEXT = "wavetank-next";
  const PREVIOUS = "wavetank-previous";
  const DIRECTIONS = { ArrowRight: NEXT, PageDown: NEXT, ArrowLeft: PREVIOUS, PageUp: PREVIOUS };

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

  /** A saved run (`w1`) or a lesson (`l1`) as a link: docs/formats.md. */
  async function linkOf(kind, response) {
    if (!response.ok) throw new Error(`${response.url} cannot be read: ${response.status} ${response.statusText}.`);
    // A .txt file is a script, unless it holds a saved run or its link.
    const script = kind === "w1" && (await response.clone().text());
    if (script && !/^\s*(\{|\S*w\d+\.[\w-]{8})/.test(script) && /\.txt$/i.test(new URL(response.url).pathname)) return linkOfScript(script);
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

    constructor() {
      super();
      const style = document.createElement("style");
      style.textContent = ":host{display:block;width:100%;aspect-ratio:3/2;min-height:384px}iframe{width:100%;height:100%;border:0}p{font-family:sans-serif}";
      this.attachShadow({ mode: "open" }).append(style, this.#frame);
      this.#frame.addEventListener("load", () => {
        this.#isReady = false;
        this.#send("wavetank-ping");
      });
      new IntersectionObserver(this.#releaseFocus).observe(this);
    }

    connectedCallback() {
      this.#frame.title = this.title || "Wavetank: a run of Raft";
      addEventListener("message", this.#hear);
      addEventListener("keydown", this.#forwardKey, true);
      addEventListener("slidechanged", this.#releaseFocus);
      this.#show();
    }

    disconnectedCallback() {
      removeEventListener("message", this.#hear);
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

    /** @param {string} message */
    #send(message) {
      this.#frame.contentWindow?.postMessage(message, "*");
    }

    /**
     * The frame gets the key without the focus, so the slides' other keys keep working.
     * @param {KeyboardEvent} event
     */
    #forwardKey = (event) => {
      const direction = DIRECTIONS[event.key];
      if (!direction || WavetankRun.#findRuns(direction)[0] !== this || !turnsSlide(event)) return;
      // Fragments that appeared after the last step go first.
      const fragment = Reveal.getCurrentSlide().querySelector(".current-fragment");
      if (direction === PREVIOUS && fragment && !fragment.contains(this)) return;
      event.preventDefault();
      event.stopPropagation();
      this.#send(direction);
    };

    #releaseFocus = () => {
      if (this.shadowRoot.activeElement !== this.#frame || !this.#isHidden()) return;
      this.#frame.blur();
      window.focus();
    };

    #hear = ({ source, data }) => {
      if (source !== this.#frame.contentWindow) return;
      if (data === "wavetank-ready") this.#isReady = true;
      if (data !== NEXT && data !== PREVIOUS) return;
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
        if (asked === this.#asked) this.#frame.src = address;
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
