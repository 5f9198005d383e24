// Marks the lines that ran in a step of a learner's server, each with a note on what it changed or did.

/** @import { PrismEditor } from "prism-code-editor" */

/** @typedef {{ line: number, note: string }} MarkedLine */

/** How many lines at the top and at the bottom of the editor are too near its edge for a named line. */
const MARGIN_LINES = 1;
/** A line with a note is worth seeing as much as this many without one. */
const NOTE_WEIGHT = 4;

/**
 * Returns the first line of the view that has the most marks, among those that have `named`. The `current` view
 * stays if it is as good, and otherwise the marks are centred.
 * @param {MarkedLine[]} marked
 * @param {number | undefined} named
 * @param {number} size how many lines are in view
 * @param {number} current
 */
function chooseFirstLine(marked, named, size, current) {
  const inView = (/** @type {number} */ first) => marked.filter(({ line }) => first <= line && line < first + size);
  const score = (/** @type {number} */ first) =>
    named && (named < first + MARGIN_LINES || named >= first + size - MARGIN_LINES)
      ? -1
      : inView(first).reduce((sum, { note }) => sum + (note ? NOTE_WEIGHT : 1), 0);
  const candidates = marked.flatMap(({ line }) => [line - MARGIN_LINES, line - size + 1 + MARGIN_LINES]);
  const best = candidates.reduce((one, other) => (score(other) > score(one) ? other : one), current);
  if (best === current) return current;
  const seen = inView(best).map(({ line }) => line);
  return Math.max(1, Math.round((Math.min(...seen) + Math.max(...seen) + 1 - size) / 2));
}

/**
 * Returns the width of a line's text, after which its note begins.
 * @param {HTMLElement} element
 */
function measureText(element) {
  const range = document.createRange();
  range.selectNodeContents(element);
  return range.getBoundingClientRect().width;
}

/**
 * Adds a strip beside the editor that shows where in the file the marks are, and returns the function that sets them.
 * @param {PrismEditor} editor
 */
export function addStepMarks({ container, lines, textarea }) {
  const overview = document.createElement("div");
  overview.className = "step-overview";
  container.after(overview);

  function clear() {
    for (const element of container.querySelectorAll(".ran")) {
      element.classList.remove("ran", "named");
      element.removeAttribute("data-note");
    }
    overview.replaceChildren();
  }

  /**
   * @param {MarkedLine} mark
   * @param {boolean} isNamed
   */
  function markLine({ line, note }, isNamed) {
    const element = lines[line];
    element.classList.add("ran");
    element.classList.toggle("named", isNamed);
    if (note) {
      element.dataset.note = note;
      element.style.setProperty("--text-width", `${measureText(element)}px`);
    }
    const tick = overview.appendChild(document.createElement("i"));
    tick.style.top = `${(100 * (line - 1)) / lines.length}%`;
  }

  /**
   * @param {MarkedLine[]} marked
   * @param {number | undefined} named
   */
  function scrollTo(marked, named) {
    const { offsetTop, offsetHeight } = lines[lines.length - 1];
    const height = lines.length > 2 ? (offsetTop - lines[1].offsetTop) / (lines.length - 2) : offsetHeight;
    const current = Math.ceil(container.scrollTop / height) + 1;
    const first = chooseFirstLine(marked, named, Math.floor(container.clientHeight / height) - 1, current);
    if (first !== current) container.scrollTo(0, (first - 1) * height);
  }

  return {
    /**
     * @param {MarkedLine[]} marks
     * @param {number[]} named the lines that the verdict speaks of
     * @param {boolean} isLive whether the marks move by themselves, and so must not take the view from the caret
     */
    set(marks, named, isLive) {
      clear();
      const known = marks.filter(({ line }) => line >= 1 && line < lines.length);
      for (const mark of known) markLine(mark, named.includes(mark.line));
      const isReading = isLive && document.activeElement === textarea;
      if (known.length > 0 && !isReading) scrollTo(known, named.at(-1));
    },
    clear,
    remove: () => overview.remove(),
  };
}
