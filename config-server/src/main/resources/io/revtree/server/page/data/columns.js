// The columns of a list. A column is a JSON Pointer into each child, without its first slash: vlan, labels/site, routes/0/name.
import {member} from './pointers.js';
import {isSealed} from './sealed.js';

const DEFAULTS = 7;

/** An element of a list, or a nested value that is equal in all children, only fills a table up to this number of columns. */
const FILLED = 3;

/** The characters that the default columns may take together, so that they fit a desktop's window. */
const WIDTH = 112;

/** How many leaves of one child are offered as columns. */
const LEAVES = 200;

/** Fields that people call a thing by. */
const NAMES = ['name', 'id', 'title', 'label'];

/** @param {string} column */
const stepsOf = (column) => column.split('/').map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'));

/** @type {(values: Values, column: string) => any} */
export const valueAt = (values, column) => stepsOf(column).reduce(member, values);

/**
 * Returns the first leaves of a child by their columns, the shallowest first.
 * @param {Values} values
 */
export function leavesOf(values) {
  /** @type {Map<string, unknown>} */
  const leaves = new Map();
  /** @type {[string, object][]} */
  const queue = [['', values]];
  for (const [above, parent] of queue) {
    for (const [step, value] of Object.entries(parent).slice(0, LEAVES)) {
      const column = above + step.replaceAll('~', '~0').replaceAll('/', '~1');
      if (value && typeof value === 'object') queue.push([`${column}/`, value]);
      else if (step !== '@type' && leaves.set(column, value).size === LEAVES) return leaves;
    }
  }
  return leaves;
}

/**
 * Returns a few words by which people know a child without a key: its name, or else its first values.
 * @param {Values} values
 */
export function labelOf(values) {
  const name = NAMES.map((field) => values[field]).find(
    (value) => value && typeof value !== 'object' && !isSealed(value),
  );
  const first = [...leavesOf(values).values()]
    .filter((value) => value && value !== true && !isSealed(value))
    .slice(0, 2);
  return String(name ?? first.join(' · ')).slice(0, 80);
}

/** @param {string[]} steps */
const joined = (steps) =>
  steps
    .map((step) => (/^\d+$/.test(step) ? `[${step}]` : /^\w+$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`))
    .join('')
    .replace(/^\./, '');

/** @param {string} column */
export const fullName = (column) => joined(stepsOf(column));

/**
 * Returns the heading of a column: the shortest end of its name that no other column has.
 * @param {string} column
 * @param {string[]} all
 */
export function heading(column, all) {
  const steps = stepsOf(column);
  const others = all.filter((other) => other !== column).map(stepsOf);
  // A position, or a word such as "name", says nothing without the field that it is in.
  const isVague = (/** @type {string[]} */ end) => /^\d+$/.test(end[0]) || [...NAMES, 'value'].includes(end.join());
  for (let length = 1; length < steps.length; length++) {
    const end = steps.slice(-length);
    if (!isVague(end) && others.every((other) => joined(other.slice(-length)) !== joined(end))) return joined(end);
  }
  return joined(steps);
}

/**
 * Returns the columns that these children have values in, with the values: the plain fields in the order of the schema,
 * and then the nested ones.
 * @param {Place} place
 * @param {FoundItem[]} items
 */
export function candidates(place, items) {
  const plain = place.fields.filter(
    ({type, wraps, repeated, access}) =>
      !repeated && access !== 'REAL_TIME' && (wraps || !['message', 'map'].includes(type)),
  );
  /** @type {Map<string, unknown[]>} */
  const found = new Map(plain.map(({name}) => [name, []]));
  for (const item of items) {
    for (const [column, value] of leavesOf(item.value)) {
      if (!found.get(column)?.push(value)) found.set(column, [value]);
    }
  }
  for (const {name, key} of plain) if (key) found.delete(name);
  return found;
}

/**
 * Chooses the columns that tell the most about these children in the least room.
 * @param {Place} place
 * @param {FoundItem[]} items
 * @param {(item: FoundItem) => string} titleOf returns the text that a row begins with, which no column need repeat
 */
export function defaultColumns(place, items, titleOf) {
  const titles = items.map(titleOf);
  const rated = [...candidates(place, items)]
    .filter(([, values]) => values.length)
    .map(([column, values]) => {
      const field = place.fields.find(({name}) => name === column);
      const length = Math.max(...values.map((value) => String(value).length));
      const repeats = items.every(({value}, i) =>
        titles[i].split(' · ').includes(String(valueAt(value, column) ?? titles[i])),
      );
      const width = Math.min(Math.max(length, heading(column, []).length), 26) + 3;
      const distinct = new Set(values).size;
      const depth = stepsOf(column).length - 1;
      // The third elements of two lists rarely have anything to do with each other.
      const positions = stepsOf(column).filter((_, i, steps) =>
        items.some(({value}) => Array.isArray(steps.slice(0, i).reduce(member, value))),
      );
      const score =
        (3 * values.length) / items.length +
        Math.min(3, (3 * Math.log(distinct)) / Math.log(Math.min(items.length, 8)) || 0) +
        (field?.type === 'enum' ? 3 : 0) -
        (width + Math.min(length, 60)) / 10 -
        depth / 2;
      return {
        column,
        score,
        width,
        isInList: positions.length > 0,
        isUseful:
          !repeats && positions.every((step) => step === '0') && field?.type !== 'bytes' && !values.some(isSealed),
        isFiller: positions.length > 0 || (distinct === 1 && depth > 1),
      };
    })
    .filter(({isUseful}) => isUseful);
  const chosen = new Set();
  let room = WIDTH;
  for (const one of [...rated].sort((a, b) => Number(a.isInList) - Number(b.isInList) || b.score - a.score)) {
    if (chosen.size >= (one.isFiller ? FILLED : DEFAULTS) || one.width > room) continue;
    chosen.add(one);
    room -= one.width;
  }
  return rated.filter((one) => chosen.has(one)).map(({column}) => column);
}

const collator = new Intl.Collator('en', {numeric: true});

/** Integers of 64 bits are texts in JSON. */
const NUMBER = /^-?\d+(\.\d+)?(e[+-]?\d+)?$/;

/**
 * Returns children in the order of a column: numbers by value, then texts, then those without a value.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} cellOf
 * @param {boolean} isDescending
 */
export function sorted(items, cellOf, isDescending) {
  const rows = items.map((item) => {
    const value = cellOf(item) ?? '';
    const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
    return {item, text, rank: !text ? 2 : NUMBER.test(text) ? 0 : 1};
  });
  rows.sort(
    (a, b) =>
      a.rank - b.rank ||
      (isDescending ? -1 : 1) * ((a.rank ? 0 : Number(a.text) - Number(b.text)) || collator.compare(a.text, b.text)),
  );
  return rows.map(({item}) => item);
}
