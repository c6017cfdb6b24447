// Texts for people: those of several lines, those with characters that cannot be seen, and counts.

const UNSEEN = /(?![ \t])[\p{C}\p{Z}\p{M}]/gu;

/**
 * Returns whether a value is a text that is shown as lines.
 * @param {unknown} value
 */
export const isBlock = (value) => typeof value === 'string' && value.includes('\n') && value.trim() !== '';

/**
 * Returns the lines of a text, each with its line break.
 * @param {string} text
 * @returns {string[]}
 */
export const linesOf = (text) => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** @param {string} text */
const appearance = (text) =>
  text
    .normalize()
    .replace(/\s+/g, ' ')
    .replace(/[\p{C}\p{Default_Ignorable_Code_Point}]/gu, '')
    .trim();

/**
 * Returns whether two values are texts that differ only in white space, or in what cannot be seen.
 * @type {(one: unknown, other: unknown) => boolean}
 */
export const lookAlike = (one, other) =>
  typeof one === 'string' && typeof other === 'string' && one !== other && appearance(one) === appearance(other);

/** @param {string} unit */
const escapeOf = (unit) => (unit === '\r' ? '\\r' : `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * Returns a text with JSON's escapes for the characters that cannot be seen.
 * @param {string} text
 */
export const escaped = (text) => text.replace(UNSEEN, (one) => one.split('').map(escapeOf).join(''));

/**
 * Returns a text as it is, or in quotes if its ends cannot be seen or it could be taken for another text.
 * @param {string} text
 * @param {unknown} [other] the value that it is compared with
 */
export function distinct(text, other) {
  if (lookAlike(text, other)) return escaped(JSON.stringify(text));
  return /^\s|\s$|^".*"$/.test(text) && !isBlock(text) ? JSON.stringify(text) : text;
}

/** The sequences by which a program controls a terminal. The last one of a text can be cut short. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they begin with the character ESC
const TERMINAL_CODES = /\x1b(?:\[[0-?]*[ -/]*[@-~]?|\][^\x07\x1b\n]*\x07?|[ -/]*[0-~]?)/g;

/** @param {string} output the words of a driver */
export const withoutColours = (output) => output.replace(TERMINAL_CODES, '');

/** @param {number} count */
export const number = (count) => count.toLocaleString('en');

/** @type {(count: number, noun: string) => string} */
export const some = (count, noun) => `${number(count)} ${noun}${count === 1 ? '' : 's'}`;
