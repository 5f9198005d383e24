// Marks the lines that ran in a step of a learner's server, each with a note on what it changed or did.

/** @import { PrismEditor } from "prism-code-editor" */

/** @typedef {{ line: number, note: string }} MarkedLine */

/** How many lines at the top and at the bottom of the editor are too near its edge for a named line. */
const MARGIN_LINES = 1;
/** A line with a note is worth seeing as much as this many without one. */
const NOTE_WEIGHT = 4;
/** The editor's font has a fixed width, and a note's is this much smaller. Its margins take a few letters more. */
const NOTE_SCALE = 0.9;
const NOTE_PADDING = 4;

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
  let hasScrolled = false;
  for (const gesture of ["wheel", "touchmove", "pointerdown"]) container.addEventListener(gesture, () => (hasScrolled = true), { passive: true });

  function clear() {
    for (const element of container.querySelectorAll(".ran")) {
      element.classList.remove("ran", "named");
      element.removeAttribute("data-note-place");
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
   * Moves a note that would be cut off to the right edge: of a neighbouring line that has room, or else of its own.
   * @param {MarkedLine} mark
   */
  function keepNoteInView({ line, note }) {
    const element = lines[line];
    const letterWidth = measureText(element) / (element.textContent?.trimEnd().length || 1);
    const room = container.clientWidth - Number.parseFloat(getComputedStyle(element).paddingLeft);
    const fits = (/** @type {HTMLElement} */ row) => measureText(row) + NOTE_SCALE * letterWidth * (note.length + NOTE_PADDING) <= room;
    if (fits(element)) return;
    const isFree = (/** @type {number} */ at) => at >= 1 && at < lines.length && !lines[at].dataset.note && fits(lines[at]);
    element.dataset.notePlace = isFree(line + 1) ? "below" : isFree(line - 1) ? "above" : "over";
    element.style.setProperty("--room", `${room}px`);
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
    container.scrollTo(0, first === current ? container.scrollTop : (first - 1) * height);
  }

  return {
    /**
     * @param {MarkedLine[]} marks
     * @param {number[]} named the lines that the verdict speaks of
     * @param {boolean} isLive whether the marks move by themselves, and so must not take the view from a reader
     */
    set(marks, named, isLive) {
      clear();
      const known = marks.filter(({ line }) => line >= 1 && line < lines.length);
      for (const mark of known) markLine(mark, named.includes(mark.line));
      for (const mark of known) if (mark.note && named.includes(mark.line)) keepNoteInView(mark);
      hasScrolled &&= isLive;
      const isReading = hasScrolled || (isLive && document.activeElement === textarea);
      if (known.length > 0 && !isReading) scrollTo(known, named.at(-1));
    },
    clear,
    remove: () => overview.remove(),
  };
}
