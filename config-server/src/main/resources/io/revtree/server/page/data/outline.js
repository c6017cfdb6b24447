// The shape of a JSON value, and the few words that tell it from others.
import {toJson} from './json.js';
import {member} from './pointers.js';
import {isSealed, SEALED} from './sealed.js';
import {distinct, isBlock, linesOf, lookAlike, some} from './texts.js';

const TYPE = '@type';
const NAMES = ['name', 'id', 'key'];

/** Greatest number of leaves that are read for a summary, and that it shows. */
const LEAVES_READ = 40;
const LEAVES_SHOWN = 4;
const TEXT_MAX = 60;

/** Text that YAML reads as something else, or whose ends would be invisible. */
const AMBIGUOUS = /^$|^\s|\s$|^(true|false|null|~|\{\}|\[\]|[-+]?\.?\d+\.?\d*(e[-+]?\d+)?)$|^"/i;

/**
 * Returns whether a value is an object or an array.
 * @type {(value: unknown) => boolean}
 */
export const isComposite = (value) => typeof value === 'object' && value !== null;

/**
 * Returns the steps to the parts of a value. The type of an Any is not a part.
 * @param {any} value
 * @returns {Step[]}
 */
export function stepsIn(value) {
  if (Array.isArray(value)) return [...value.keys()];
  return isComposite(value) ? Object.keys(value).filter((name) => name !== TYPE || !typeOf(value)) : [];
}

/**
 * Returns whether a value has parts.
 * @param {unknown} value
 */
export const isNested = (value) => (Array.isArray(value) ? value.length > 0 : stepsIn(value).length > 0);

/**
 * Returns whether a value needs lines below its own.
 * @param {unknown} value
 */
export const hasLines = (value) => isNested(value) || isBlock(value);

/**
 * Returns the full name of the type of an Any; empty for any other value.
 * @param {unknown} value
 */
export function typeOf(value) {
  const url = member(value, TYPE);
  return typeof url === 'string' && url.includes('/') ? url.slice(url.lastIndexOf('/') + 1) : '';
}

/**
 * Returns a value that is not nested as YAML writes it.
 * @param {unknown} value
 * @param {unknown} [other] the value that it is compared with
 */
export function scalar(value, other) {
  if (typeOf(value)) return '';
  if (isSealed(value)) return SEALED;
  if (lookAlike(value, other)) return distinct(String(value), other);
  return typeof value === 'string' && (isBlock(value) || !AMBIGUOUS.test(value)) ? value : toJson(value);
}

/** @param {string} text */
const shortened = (text) => (text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text).replaceAll('\n', ' ');

/**
 * Counts the lines of a value, up to a limit.
 * @param {any} value
 * @param {number} limit
 */
export function lineCount(value, limit) {
  let count = 1 + (isBlock(value) ? linesOf(value).length : 0);
  for (const step of stepsIn(value)) {
    if (count > limit) break;
    count += lineCount(value[step], limit - count);
  }
  return count;
}

/**
 * Returns the member that names a message, if it has one.
 * @param {unknown} value
 */
export const namingStep = (value) =>
  NAMES.find((name) => ['string', 'number'].includes(typeof member(value, name)) && !isSealed(member(value, name)));

/**
 * Returns the first leaves of a value, each with the name of its field and its position.
 * @param {any} value
 * @returns {{name: string, position: string, text: string}[]}
 */
function firstLeaves(value) {
  /** @type {ReturnType<typeof firstLeaves>} */
  const leaves = [];
  /** @type {(part: any, name: string, position: string) => void} */
  const visit = (part, name, position) => {
    if (!isComposite(part)) leaves.push({name, position, text: shortened(scalar(part))});
    for (const step of stepsIn(part)) {
      if (leaves.length >= LEAVES_READ) return;
      visit(part[step], typeof step === 'string' ? step : name, `${position}/${step}`);
    }
  };
  visit(value, '', '');
  return leaves;
}

/**
 * Returns the leaves that tell most of a value, in their order: its name, and those that a neighbour in its list does not have.
 * @param {ReturnType<typeof firstLeaves>} leaves
 * @param {string | undefined} naming
 * @param {unknown} neighbour
 */
function telling(leaves, naming, neighbour) {
  const common = new Map(firstLeaves(neighbour ?? {}).map(({position, text}) => [position, text]));
  /** @param {{position: string, text: string}} leaf */
  const rank = ({position, text}) => (position === `/${naming}` ? 0 : common.get(position) === text ? 2 : 1);
  const best = leaves.toSorted((one, other) => rank(one) - rank(other)).slice(0, LEAVES_SHOWN);
  return leaves.filter((leaf) => best.includes(leaf));
}

/**
 * Returns the name of an element of a list, or else its first value outside of lists; empty if it has neither.
 * @param {any} value
 * @returns {string}
 */
export function nameOf(value) {
  if (!isComposite(value)) return typeof value === 'string' && !isSealed(value) ? shortened(value) : '';
  const naming = namingStep(value);
  if (naming) return shortened(String(value[naming]));
  const first = Array.isArray(value) ? undefined : stepsIn(value).find((step) => !isSealed(value[step]));
  return first === undefined ? '' : nameOf(value[first]);
}

/**
 * Returns the line that stands for a folded value.
 * @param {any} value
 * @param {unknown} [neighbour] another element of the same list
 */
export function summaryOf(value, neighbour) {
  if (Array.isArray(value)) {
    const names = value.slice(0, LEAVES_SHOWN).map((one) => (isComposite(one) ? nameOf(one) : shortened(scalar(one))));
    const count = some(value.length, 'item');
    return names.every(Boolean) ? `${count}: ${names.join(', ')}${value.length > names.length ? ', …' : ''}` : count;
  }
  const leaves = firstLeaves(value);
  const shown = telling(leaves, namingStep(value), neighbour).map(({name, text}) => `${name}: ${text}`);
  return `${(shown.length ? shown : stepsIn(value).slice(0, LEAVES_SHOWN)).join(', ')}${leaves.length > shown.length ? ', …' : ''}`;
}
