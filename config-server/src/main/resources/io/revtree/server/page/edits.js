// Changes to a node, as proposals for the user to see before they are made. Each is made from the state that the user has
// seen, and the server merges it with the commits since. The suggested messages have no values, which may be secrets.
import {withQuery} from './api.js';
import * as places from './places.js';
import {follow} from './positions.js';

/** @type {[string, string]} */
const SIDES = ['the other change', 'your change'];

/**
 * Proposes one edit at a place. Resolves to the commit with the path that the place has then, or to null if there is none.
 * @param {Page} page
 * @param {Seen} seen
 * @param {{op: string, value?: Values}} edit
 * @param {Pick<Proposal, 'title' | 'action' | 'message'>} texts
 */
async function propose(page, seen, edit, texts) {
  let path = seen.place.path;
  const made = await page.propose({
    ...texts,
    sides: SIDES,
    async request(newest) {
      const target = await follow(seen, newest);
      path = target.path;
      // A new child replaces nothing, unless it is added below a position.
      const base = edit.op === 'add' && !seen.place.list ? newest : target.base;
      return {url: '/v1/commits', body: {base, edits: [{...edit, path}]}};
    },
  });
  return made && {path, changes: made.changes};
}

/**
 * Returns the edit that gives some fields new values. It is a put, because a merge patch cannot set a null in a Struct.
 * @param {Field[]} fields
 * @param {Values} values the fields that the user has seen
 * @param {Values} changed the new values; undefined clears a field
 */
function put(fields, values, changed) {
  const chosen = fields.filter(({name, oneof}) => oneof && changed[name] !== undefined).map(({oneof}) => oneof);
  const rivals = fields.filter(({oneof}) => chosen.includes(oneof)).map(({name}) => [name, undefined]);
  return {op: 'put', value: {...values, ...Object.fromEntries(rivals), ...changed}};
}

/**
 * Proposes the values that a user has edited.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} values
 * @param {Values} changed
 */
export function edit(page, seen, values, changed) {
  const {path, fields} = seen.place;
  return propose(page, seen, put(fields, values, changed), {
    title: `Change ${places.title(path)}`, action: 'Save', message: `Set ${Object.keys(changed).join(', ')} of ${path}`,
  });
}

/**
 * Proposes the value that a field had in an earlier state; of a oneof, all fields.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} values the fields in the newest state that the user has seen
 * @param {Field} field
 * @param {Values} earlier
 */
export function putBack(page, seen, values, field, earlier) {
  const {path, fields} = seen.place;
  const together = field.oneof ? fields.filter((one) => one.oneof === field.oneof) : [field];
  return propose(page, seen, put(fields, values, Object.fromEntries(together.map(({name}) => [name, earlier[name]]))), {
    title: `Put ${field.name} back`, action: 'Put back', message: `Put ${field.name} of ${path} back`,
  });
}

/**
 * Proposes an earlier state of a place with everything below it.
 * @param {Page} page
 * @param {Seen} seen
 * @param {string} rev
 * @param {string} title
 */
export const restore = (page, {place: {path}, head}, rev, title) => page.propose({
  title, action: 'Put back', message: `Restore ${path}`, sides: SIDES,
  request: () => ({url: withQuery('/v1/restore', {path, rev, base: head})}),
});

/**
 * @param {Page} page
 * @param {Seen} seen
 */
export const remove = (page, seen) => propose(page, seen, {op: 'remove'}, {
  title: `Remove ${places.title(seen.place.path)}`, action: 'Remove', message: `Remove ${seen.place.path}`,
});

/**
 * Proposes a new child of a container.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} value
 */
export function add(page, seen, value) {
  const {path, fields} = seen.place;
  const key = fields.filter((field) => field.key).map(({name}) => value[name]).join(',');
  return propose(page, seen, {op: 'add', value}, {
    title: `Add to ${places.title(path)}`, action: 'Add', message: `Add ${key && `${key} `}to ${path}`,
  });
}
