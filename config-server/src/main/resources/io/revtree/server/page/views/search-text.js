// The text of the search box: the arguments of the command find, with the quotes and blanks that people type.
import {get, objectionTo, Problem} from '../client/api.js';
import {segment} from '../client/places.js';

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

/** The field path of a condition, whose brackets can have equals signs, and a step of it such as `[name=web]`. */
const FIELD_PATH = /^(?:\[(?:"(?:[^"\\]|\\.)*"|[^\]"])*\]|[^=])*/;
const SELECTOR = /\[([^\]="]+)=(?:"(?:[^"\\]|\\.)*"|[^\]"])+\]/g;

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
    const [path = ''] = FIELD_PATH.exec(condition) ?? [];
    const [field, value] = [path.replace(SELECTOR, '[$1=x]'), condition.slice(path.length + 1)];
    const refusal = await objection(`${field}=${value === 'null' || !value ? value : 'x'}`);
    if (refusal?.isAboutSecret)
      throw new Problem(
        400,
        `A secret cannot be searched by its value: ${field} is one, or has one. The value was not sent.`,
        field,
      );
    if (refusal && refusal.message === (await objection(`${field}=null`))?.message)
      throw new Problem(400, refusal.message);
  }
}
