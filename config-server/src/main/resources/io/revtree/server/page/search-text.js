// The text of the search box: the arguments of the command find, with the quotes and blanks that people type.
import {segment} from './places.js';

const FIELD = String.raw`[^\s=/"'][^\s=]*`;
const QUOTED_FIELD = `[^=/"'][^="']*`;
const WORD_END = String.raw`(?=\s|$)`;

/** The end of a value without quotes: the next condition, a pattern, or the end of the text. */
const VALUE_END = String.raw`(?=\s+(?:${FIELD}\s*|["']${QUOTED_FIELD})=|(?<!=\s*)\s+["']?/\S*\*|\s*$)`;

/** The forms of a condition: "field=value", field = "value", and field = value. */
const FORMS = [
  String.raw`(["'])(${QUOTED_FIELD}=.*?)\1${WORD_END}`,
  String.raw`(${FIELD})\s*=(?:\s*(["'])(.*?)\4${WORD_END}|(.*?)${VALUE_END})`,
];
const CONDITION = new RegExp(String.raw`(?<=^|\s)(?:${FORMS.join('|')})`, 'g');

/**
 * Returns the place that a text searches, which is a key, a path, a pattern or empty, and its conditions as FIELD=VALUE.
 * @param {string} text
 * @returns {{place: string, where: string[]}}
 */
export function parseSearch(text) {
  const where = [...text.matchAll(CONDITION)].map(
    ([, , whole, field, , quoted, plain]) => whole ?? `${field}=${quoted ?? plain.trim()}`,
  );
  const rest = text.replace(CONDITION, '').trim();
  return {place: rest.replace(/^(["'])(.*)\1$/, '$2'), where};
}

/**
 * Returns the pattern for the place of a search. A key can stand at any depth.
 * @param {string} place
 */
export const patternOf = (place) => (place.startsWith('/') ? place : `/**${place && `/${segment(place)}`}`);
