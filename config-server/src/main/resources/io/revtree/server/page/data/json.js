// JSON that reaches the server as it was read or typed. JSON.parse rounds large integers and drops a member that stands
// twice, and JSON.stringify drops the sign of zero.

/** JSON that the user has typed. It is sent as it is, so that the server reads every digit. */
export class TypedJson {
  /**
   * @param {string} text
   * @throws {SyntaxError} if the text is not one JSON value
   */
  constructor(text) {
    JSON.parse(text);
    this.text = text;
  }
}

/**
 * Returns the JSON of a value. Members that are undefined are left out.
 * @param {unknown} value
 * @returns {string}
 */
export function toJson(value) {
  if (value instanceof TypedJson) return value.text;
  if (Object.is(value, -0)) return '-0.0';
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const parts = Array.isArray(value)
    ? value.map((item) => toJson(item))
    : Object.entries(value)
        .filter(([, member]) => member !== undefined)
        .map(([name, member]) => `${JSON.stringify(name)}:${toJson(member)}`);
  const content = parts.join(',');
  return Array.isArray(value) ? `[${content}]` : `{${content}}`;
}

/**
 * Returns the names of the fields that differ between two states of a node, either of which can be null.
 * @param {Values | null} before
 * @param {Values | null} after
 */
export const differing = (before, after) =>
  [...new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {})])].filter(
    (name) => toJson(before?.[name]) !== toJson(after?.[name]),
  );
