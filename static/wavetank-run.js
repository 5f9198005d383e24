// A run inside any page, as an element:
//
//   <script src="https://…/wavetank-run.js" defer></script>
//   <wavetank-run show="figure-8" step="20"></wavetank-run>
//   <wavetank-run src="my-run.wavetank.json"></wavetank-run>
//   <wavetank-run src="week5.md"></wavetank-run>
//
// `show` names an example, `lesson` a built-in lesson, `src` a saved run or a lesson, `query` anything else that the page's address takes.
// At the last step the arrow keys go on outside: the element fires `wavetank-next` or `wavetank-previous`, and turns
// the slide where there is Reveal.
"use strict";

(() => {
  /** Where the page is: beside this script. */
  const PAGE = new URL(".", document.currentScript.src);

  /** A saved run (`w1`) or a lesson (`l1`) as a link: docs/formats.md. */
  async function linkOf(kind, response) {
    if (!response.ok) throw new Error(`${response.url} cannot be read: ${response.status} ${response.statusText}.`);
    const packed = response.body.pipeThrough(new CompressionStream("deflate"));
    const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
    const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    return `#${kind}.${btoa(text).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "")}`;
  }

  class WavetankRun extends HTMLElement {
    static observedAttributes = ["src", "show", "lesson", "step", "query"];

    #frame = document.createElement("iframe");
    #asked = 0;

    constructor() {
      super();
      const style = document.createElement("style");
      style.textContent = ":host{display:block;width:100%;aspect-ratio:3/2;min-height:384px}iframe{width:100%;height:100%;border:0}p{font-family:sans-serif}";
      this.attachShadow({ mode: "open" }).append(style, this.#frame);
    }

    connectedCallback() {
      this.#frame.title = this.title || "Wavetank: a run of Raft";
      addEventListener("message", this.#hear);
      this.#show();
    }

    disconnectedCallback() {
      removeEventListener("message", this.#hear);
    }

    attributeChangedCallback() {
      if (this.isConnected) this.#show();
    }

    #hear = ({ source, data }) => {
      const way = { "wavetank-next": "next", "wavetank-previous": "prev" }[data];
      if (source !== this.#frame.contentWindow || !way) return;
      const event = new CustomEvent(data, { bubbles: true, cancelable: true });
      if (this.dispatchEvent(event)) globalThis.Reveal?.[way]?.();
    };

    async #show() {
      const asked = ++this.#asked;
      // Attributes come one by one.
      await null;
      if (asked !== this.#asked) return;
      const query = new URLSearchParams(this.getAttribute("query") ?? "");
      for (const name of ["show", "lesson", "step"]) if (this.hasAttribute(name)) query.set(name, this.getAttribute(name));
      const address = new URL(`?embed&${query}`, PAGE);
      const source = this.getAttribute("src");
      try {
        const file = source && new URL(source, document.baseURI);
        const isLesson = file && file.pathname.endsWith(".md");
        // The page may fetch only from its own site. There it also finds the lesson's pictures.
        const isBeside = isLesson && file.origin === PAGE.origin;
        const path = () => decodeURIComponent(file.pathname.slice(file.href.startsWith(PAGE.href) ? PAGE.pathname.length : 0));
        if (isLesson) address.search += `&${new URLSearchParams({ lesson: isBeside ? path() : "shared" })}`;
        if (file && !isBeside) address.hash = await linkOf(isLesson ? "l1" : "w1", await fetch(file));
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
