// The text of the search box: the arguments of the command find, with the quotes and blanks that people type.
import {get, objectionTo, Problem} from '../client/api.js';
import {segment} from '../client/places.js';

const OPERATOR = '(?:[!<>]=|[=<>~])';

/** A step of a field path in brackets, where an operator does not end the path. */
const BRACKETS = String.raw`\[(?:"(?:[^"\\]|\\.)*"|[^\]"])*\]`;
const FIELD = String.raw`(?![/"'])(?:${BRACKETS}|(?!${OPERATOR}|${BRACKETS})\S)+`;
const QUOTED_FIELD = `[^=<>~/"'][^=<>~"']*`;
const WORD_END = String.raw`(?=\s|$)`;

/** The end of a value without quotes: the next condition, a pattern, or the end of the text. */
const VALUE_END = String.raw`(?=\s+(?:${FIELD}\s*|["']${QUOTED_FIELD})${OPERATOR}|(?<!${OPERATOR}\s*)\s+["']?/\S*\*|\s*$)`;

/** The forms of a condition: "field=value", field = "value", and field = value. */
const FORMS = [
  String.raw`(["'])(${QUOTED_FIELD}${OPERATOR}.*?)\1${WORD_END}`,
  String.raw`(${FIELD})\s*(${OPERATOR})(?:\s*(["'])(.*?)\5${WORD_END}|(.*?)${VALUE_END})`,
];
const CONDITION = new RegExp(String.raw`(?<=^|\s)(?:${FORMS.join('|')})`, 'g');
const PARTS = new RegExp(`^((?:${BRACKETS}|(?!${OPERATOR}).)*)(${OPERATOR}?)(.*)`, 's');

/** A step of a field path that has a value, such as `[name=web]`. */
const SELECTOR = /\[([^\]=<>~"]+[=<>~])(?:"(?:[^"\\]|\\.)*"|[^\]"])+\]/g;

/** @param {string} condition */
export function partsOf(condition) {
  const [, field = '', operator = '', value = ''] = PARTS.exec(condition) ?? [];
  return {field, operator, value};
}

/**
 * Returns the place that a text searches, which is a key, a path, a pattern or empty, and its conditions, such as vlan>7.
 * A whole text in double quotes is not a condition, unless it has the form "field=value".
 * @param {string} text
 * @returns {{place: string, where: string[]}}
 */
export function parseSearch(text) {
  const [, literal] = /^\s*"([^"]*)"\s*$/.exec(text) ?? [];
  if (literal && partsOf(literal).operator !== '=') return {place: literal, where: []};
  const where = [...text.matchAll(CONDITION)].map(
    ([, , whole, field, operator, , quoted, plain]) => whole ?? `${field}${operator}${quoted ?? plain.trim()}`,
  );
  const rest = text.replace(CONDITION, '').trim();
  return {place: rest.replace(/^(["'])(.*)\1$/, '$2'), where};
}

/**
 * Returns the conditions of a filter, and throws if its text has anything else.
 * @param {string} text
 */
export function parseConditions(text) {
  const {place, where} = parseSearch(text);
  if (place) throw new Problem(400, 'Write each condition as a field, one of = != < <= > >= ~, and a value.');
  return where;
}

/**
 * Returns the pattern for the place of a search. A key can stand at any depth.
 * @param {string} place
 */
export const patternOf = (place) => (place.startsWith('/') ? place : `/**${place && `/${segment(place)}`}`);

/**
 * Throws if a search has a condition on a secret, or on an unknown field, which may be a misspelt secret. The server judges
 * the fields, and gets a stand-in for each value.
 * @param {string} pattern
 * @param {string[]} where
 * @param {string | null} at
 */
export async function refuseSecretSearch(pattern, where, at) {
  if (!where.length || !(await get('/v1/schema', {path: '/', at})).secrets) return;
  /** @param {string} condition */
  const objection = (condition) => objectionTo(get('/v1/find', {pattern, where: condition, at, dry_run: 'true'}));
  for (const condition of where) {
    const {field: path, operator, value} = partsOf(condition);
    const field = path.replace(SELECTOR, '[$1x]');
    const refusal = await objection(`${field}${operator}${value === 'null' || !value ? value : 'x'}`);
    if (refusal?.isAboutSecret)
      throw new Problem(
        400,
        `Secrets cannot be searched by value, and ${field} is or contains a secret. The value was not sent.`,
        field,
      );
    if (refusal && refusal.message === (await objection(`${field}=null`))?.message)
      throw new Problem(400, refusal.message);
  }
}
