// The selected rows of a table. They outlast live updates, paging and sorting, but not a change of the filter.
import {get, ifFound} from '../client/api.js';

const CHANGES_MAX = 1000;

let last = {key: '', rev: '', paths: /** @type {Set<string>} */ (new Set())};

/**
 * Returns the selected paths, for the caller to change. Removed nodes are dropped, and so are the positions in a changed
 * container without keys, which may have passed to other children.
 * @param {TableQuery} query
 */
export async function selectionOf({top, pattern, where, key: prefix, status, at, rev, effective}) {
  const key = JSON.stringify([pattern, where, prefix, status, at, effective]);
  if (last.key !== key) last = {key, rev, paths: new Set()};
  const selection = last;
  const {paths} = selection;
  if (paths.size && selection.rev !== rev) {
    // The list of a position can lie above the table.
    const path = top.replace(/\/\d+(\/.*)?$/, '');
    /** @type {Changes | null} */
    const diff = await ifFound(get('/v1/diff', {from: selection.rev, to: rev, path, limit: CHANGES_MAX}));
    const isWhole = diff && diff.changes.length === diff.change_count;
    const gone = (diff?.changes ?? [])
      .filter(({kind}) => kind === 'REMOVE' || kind === 'LIST')
      .map((one) => `${one.path}/`);
    for (const one of paths) {
      const inside = `${one}/`;
      if (gone.some((above) => inside.startsWith(above)) || (!isWhole && /\/\d+\//.test(inside))) paths.delete(one);
    }
  }
  selection.rev = rev;
  return paths;
}
