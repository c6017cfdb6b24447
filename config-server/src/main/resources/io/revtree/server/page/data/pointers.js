// Positions in the JSON of a node. The server names them by JSON pointers (RFC 6901), the page by their steps.

/** How many steps at the end of a position its short label has. */
const SHORT = 3;

/** @type {(pointer: string, step: Step) => string} */
export const below = (pointer, step) => `${pointer}/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`;

/** @param {Step[]} steps */
export const pointerOf = (steps) => steps.reduce(below, '');

/**
 * Returns a field path for the server. In brackets, a name means the same in a message, a map and a Struct.
 * @param {Step[]} steps
 */
export const fieldPathOf = (steps) => steps.map((step) => `[${JSON.stringify(step)}]`).join('');

/**
 * Returns the steps of a pointer into a value.
 * @param {string} pointer
 * @param {any} json
 * @returns {Step[]}
 */
export function stepsOf(pointer, json) {
  let value = json;
  return pointer
    .split('/')
    .slice(1)
    .map((escaped) => {
      const name = escaped.replaceAll('~1', '/').replaceAll('~0', '~');
      const step = Array.isArray(value) ? Number(name) : name;
      value = member(value, step);
      return step;
    });
}

/**
 * Returns a member of an object or an element of an array; undefined if there is none.
 * @type {(value: any, step: Step) => any}
 */
export const member = (value, step) =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, step) ? value[step] : undefined;

/** @type {(json: any, steps: Step[]) => any} */
export const valueAt = (json, steps) => steps.reduce(member, json);

/**
 * Returns a copy of a value with another value at a position. Undefined removes the member or the element.
 * @param {any} json
 * @param {Step[]} steps
 * @param {unknown} value
 * @returns {any}
 */
export function withValue(json, [step, ...rest], value) {
  if (step === undefined) return value;
  const inner = withValue(member(json, step), rest, value);
  if (Array.isArray(json)) return json.toSpliced(Number(step), 1, ...(inner === undefined ? [] : [inner]));
  return {...json, [step]: inner};
}

/**
 * Returns a position as people read it: `routes[2].match.prefix`.
 * @param {Step[]} steps
 */
export const label = (steps) =>
  steps
    .map((step, i) =>
      typeof step === 'string' && /^\w+$/.test(step) ? `${i ? '.' : ''}${step}` : `[${JSON.stringify(step)}]`,
    )
    .join('');

/**
 * Returns the end of a label: from the innermost list on, or else its last steps.
 * @param {Step[]} steps
 */
export function shortLabel(steps) {
  const list = steps.findLastIndex((step) => typeof step === 'number') - 1;
  const start = Math.max(0, list < 0 ? steps.length - SHORT : list);
  return `${start ? '…' : ''}${label(steps.slice(start))}`;
}
