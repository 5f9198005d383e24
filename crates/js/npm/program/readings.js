// Tells a teacher's notes from a lesson. Notes are published as they are, so a file that may be a lesson is one.

import { hasSolutions } from "./attachments.js";
import { tryDecode } from "./text.js";

/** Lines that only a lesson has, also a draft or one that an editor has mangled. Notes often say “Goal:”. */
const LESSON_LINES = [
  /^[\s>*_]*(minutes|format)[\s*_]*[:：][\s*_]*\d/i,
  /^[\s>*_]*(ask|because|number)[\s*_]*[:：]/i,
  /^\s*(minutes|goal|kept|select|order|points|ending|assignment):/,
  /^[\s>]*(```|~~~)[`~ ]*(solution|start|then)\b/i,
  /^[\s>]*([-*+•–—]|\w+[.)])\s*(\\?\[ ?x ?\\?\]|.* :: )/i,
];
const CODE_OR_COMMENT = /(```[^]*?```|`[^`\n]*`)|<!--[^]*?-->/g;

/**
 * The first line that looks like a part of a lesson, counted from 1, or else 0.
 * @param {string} text
 */
export const findLessonLine = (text) => text.split(/\r\n?|\n/).findIndex((line) => LESSON_LINES.some((pattern) => pattern.test(line))) + 1;

/**
 * An empty file is no reading, since it may be a lesson that is being saved.
 * @param {Buffer} bytes
 */
export function isReading(bytes) {
  const text = tryDecode(bytes) ?? "";
  return text.trim() !== "" && findLessonLine(text) === 0 && !hasSolutions(bytes);
}

/**
 * The text that students get, without the teacher's comments. Its lines keep their numbers.
 * @param {string} text
 */
export const withoutComments = (text) => text.replaceAll(CODE_OR_COMMENT, (found, code) => code ?? found.replaceAll(/[^\n]/g, ""));
