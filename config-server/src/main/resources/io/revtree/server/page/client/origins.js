// Who set the fields of a node, and the leaves inside them.
import {get, ifFound} from './api.js';
import {hasShifted} from './positions.js';
import {stateAt} from './states.js';

/**
 * The commit that set a value.
 * @typedef {object} Source
 * @property {Commit} commit
 * @property {Commit | null} merge the merge that brought it to this branch; null if it was set here
 */

/**
 * How a field got its value: the source of the part that was set or cleared last, and the node on this branch before that,
 * which is null if there was none.
 * @typedef {Source & {before: Values | null}} Origin
 */

/** @typedef {{oldest: Source, newest: Source, leaves: number}} Sources the sources below a position, and how many leaves the oldest set */

/**
 * @typedef {object} Origins
 * @property {Map<string, Origin>} fields by the names of the fields
 * @property {Map<string, Sources>} parts by the pointers of all parts
 */

/**
 * Returns the commit that brought a value to this branch.
 * @param {Source} source
 */
export const arrival = ({commit, merge}) => merge ?? commit;

/** @type {(here: Commit, author: Commit | undefined) => Source} */
const sourceOf = (here, author = here) => ({
  commit: author,
  merge: author.id === here.id && author.inexact === here.inexact ? null : here,
});

/**
 * Returns who set the fields and leaves of a node in a state.
 * @param {string} path
 * @param {string} at
 * @param {Query} more
 * @returns {Promise<Blame>}
 */
export const blameOf = async (path, at, more = {}) => ({
  fields: {},
  leaves: [],
  commits: {},
  ...(await ifFound(get('/v1/blame', {path, at, leaves: 'true', ...more}))),
});

/**
 * @param {Blame} here the commits on this branch
 * @param {Blame} authors the commits on any branch
 */
function sourcesByPart(here, authors) {
  const authorOf = new Map(authors.leaves.map(({pointer, commit}) => [pointer, authors.commits[commit]]));
  /** @type {Map<string, Sources>} */
  const parts = new Map();
  for (const {pointer, commit} of here.leaves) {
    const source = sourceOf(here.commits[commit], authorOf.get(pointer));
    const {sequence} = arrival(source);
    for (let part = pointer; part; part = part.slice(0, part.lastIndexOf('/'))) {
      const known = parts.get(part) ?? {oldest: source, newest: source, leaves: 0};
      if (sequence < arrival(known.oldest).sequence) Object.assign(known, {oldest: source, leaves: 0});
      if (sequence > arrival(known.newest).sequence) known.newest = source;
      if (sequence === arrival(known.oldest).sequence) known.leaves++;
      parts.set(part, known);
    }
  }
  return parts;
}

/**
 * @param {Place} place
 * @param {string} at
 * @returns {Promise<Origins>}
 */
export async function originsOf(place, at) {
  const {path} = place;
  const here = await blameOf(path, at, {first_parent: 'true', cleared: 'true'});
  const hasMerges = Object.values({...here.fields, ...here.commits}).some(({parents}) => parents.length > 1);
  const authors = hasMerges ? await blameOf(path, at) : here;
  const oldestFirst = Object.keys(here.fields).sort(
    (one, other) => here.fields[one].sequence - here.fields[other].sequence,
  );
  const newestParts = new Map(oldestFirst.map((part) => [part.split('.')[0], part]));
  const fields = await Promise.all(
    [...newestParts].map(async ([name, part]) => {
      const {
        id,
        parents: [parent],
      } = here.fields[part];
      const before = parent ? await stateAt(path, parent) : null;
      const origin = {
        ...sourceOf(here.fields[part], authors.fields[part]),
        before: before && (await hasShifted(place, parent, id)) ? null : before,
      };
      return /** @type {const} */ ([name, origin]);
    }),
  );
  return {fields: new Map(fields), parts: sourcesByPart(here, authors)};
}
