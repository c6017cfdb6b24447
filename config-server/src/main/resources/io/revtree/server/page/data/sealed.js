// Sealed values in the JSON of a node.

/** The beginning of a sealed text, and that of its base64, which is the JSON of a bytes field. */
export const PREFIX = 'revtree:sealed:';
const BYTES_PREFIX = btoa(PREFIX);

/** A sealed value in JSON, which may be cut short. */
const IN_JSON = new RegExp(`"(?:${PREFIX}|${BYTES_PREFIX})[^"]*"?`, 'g');

/** The text that stands for a sealed value. */
export const SEALED = '(sealed)';

/** @param {unknown} value */
export const isSealed = (value) =>
  typeof value === 'string' && (value.startsWith(PREFIX) || value.startsWith(BYTES_PREFIX));

/**
 * Returns whether a value is sealed or has a sealed part.
 * @type {(value: unknown) => boolean}
 */
export const hasSealed = (value) =>
  typeof value === 'object' && value !== null ? Object.values(value).some(hasSealed) : isSealed(value);

/** @param {string} json */
export const withoutSealed = (json) => json.replace(IN_JSON, SEALED);

/**
 * Returns the words for the difference of two values of which one is sealed; empty for all others.
 * @param {{before: unknown, after: unknown}} pair
 */
export function secretChange({before, after}) {
  if (before === after || !(isSealed(before) || isSealed(after))) return '';
  if (!before) return 'secret set';
  if (!after) return 'secret removed';
  return isSealed(before) && isSealed(after) ? 'secret changed' : '';
}
