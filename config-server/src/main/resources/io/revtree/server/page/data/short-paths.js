// Paths in a narrow column, which must still tell its rows apart.

/** Paths up to this length fit as they are. */
const CHARS_MAX = 40;

/**
 * Returns paths with an ellipsis for the segments that all have in common, if any is long. The last segment always stays.
 * @param {string[]} paths
 */
export function shortPaths(paths) {
  if (paths.length < 2 || paths.every((path) => path.length <= CHARS_MAX)) return paths;
  const all = paths.map((path) => path.split('/'));
  const isCommon = all[0].map((segment, i) => all.every((other) => other[i] === segment && i < other.length - 1));
  return all.map((segments) =>
    segments.flatMap((segment, i) => (!isCommon[i] ? segment : isCommon[i + 1] ? [] : i ? '…' : '')).join('/'),
  );
}
