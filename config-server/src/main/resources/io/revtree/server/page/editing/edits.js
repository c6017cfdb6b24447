// Changes to a node, which the user sees before they are made. Each is made from the state that the user has seen, and
// the server merges it with the commits since. The suggested messages have no values, which may be secrets.
import {label, valueAt, withValue} from '../data/pointers.js';
import {withQuery} from '../client/api.js';
import {baseOf} from '../client/bases.js';
import * as places from '../client/places.js';
import {follow} from '../client/positions.js';
import {showViolations} from './controls.js';

/** @type {[string, string]} */
export const SIDES = ['the other change', 'your change'];

/**
 * An edit of a place.
 * @typedef {object} Edit
 * @property {'put' | 'add' | 'remove' | 'move'} op
 * @property {string} [key] the new key of a move, as a segment of a path
 * @property {Values} [values] the fields that the user has seen
 * @property {Values} [changed] the new values; undefined clears a field
 */

/**
 * Previews one edit at a place. Resolves to the commit with the path that the place has then, or to null if there is none.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Edit} edit
 * @param {Pick<PendingChange, 'title' | 'action' | 'message' | 'isRemoval'>} texts
 */
async function preview(page, seen, edit, texts) {
  let path = seen.place.path;
  const moved = () => (edit.key === undefined ? undefined : places.child(places.above(path), edit.key));
  const made = await page.preview({
    ...texts,
    seen,
    sides: SIDES,
    async request(newest) {
      const target = await targetOf(seen, edit, newest);
      path = target.path;
      const value = edit.changed && {...(target.values ?? edit.values), ...edit.changed};
      return {
        url: '/v1/commits',
        body: {
          base: target.base,
          edits: [{op: edit.op, path, to: moved(), value, needs_key: edit.op === 'add' || undefined}],
        },
      };
    },
    refused({changes, violations}) {
      // The form below a removal is that of another change.
      if (edit.op !== 'remove')
        showViolations(violations, edit.op === 'add' ? addedPath(path, changes) : (moved() ?? path));
    },
  });
  return made && {path: moved() ?? path, changes: made.changes};
}

/**
 * Returns the path of the child that changes add to a container. Without a key, it is the last one.
 * @param {string} container
 * @param {Change[]} changes
 */
function addedPath(container, changes) {
  const list = changes.find(({kind, path}) => kind === 'LIST' && path === container);
  if (list) return places.child(container, String(list.after?.[list.fields[0]].length - 1));
  return changes.find(({kind}) => kind === 'ADD')?.path;
}

/**
 * @param {Seen} seen
 * @param {Edit} edit
 * @param {string} newest
 * @returns {Promise<Target>}
 */
async function targetOf(seen, {op, changed = {}}, newest) {
  const {path, list} = seen.place;
  // A new child or a new key replaces nothing, unless it is below a position.
  const base =
    (op === 'add' || op === 'move') && !list ? newest : await baseOf(seen, newest, op === 'put' ? 'own' : 'whole');
  return base === newest ? {path, base} : follow(seen, newest, op === 'put' ? Object.keys(changed) : null);
}

/**
 * Returns the edit that gives some fields new values. It is a put, because a merge patch cannot set a null in a Struct.
 * @param {Field[]} fields
 * @param {Values} values the fields that the user has seen
 * @param {Values} changed the new values; undefined clears a field
 * @returns {Edit}
 */
function put(fields, values, changed) {
  const chosen = fields.filter(({name, oneof}) => oneof && changed[name] !== undefined).map(({oneof}) => oneof);
  const rivals = fields.filter(({oneof}) => chosen.includes(oneof)).map(({name}) => [name, undefined]);
  return {op: 'put', values, changed: {...Object.fromEntries(rivals), ...changed}};
}

/**
 * Previews the values that a user has edited.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} values
 * @param {Values} changed
 * @param {Partial<Pick<PendingChange, 'title' | 'action' | 'message'>>} texts replace the texts of an edit
 */
export function edit(page, seen, values, changed, texts = {}) {
  const {path, fields} = seen.place;
  return preview(page, seen, put(fields, values, changed), {
    title: `Change ${places.title(path)}`,
    action: 'Save',
    message: `Set ${Object.keys(changed).join(', ')} of ${path}`,
    ...texts,
  });
}

/**
 * Previews the value that a field had in an earlier state; of a oneof, all fields.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} values the fields in the newest state that the user has seen
 * @param {Field} field
 * @param {Values} earlier
 */
export function putBack(page, seen, values, field, earlier) {
  const {path, fields} = seen.place;
  const together = field.oneof ? fields.filter((one) => one.oneof === field.oneof) : [field];
  return edit(page, seen, values, Object.fromEntries(together.map(({name}) => [name, earlier[name]])), {
    title: `Undo the change of ${field.name}`,
    action: 'Undo',
    message: `Undo the change of ${field.name} in ${path}`,
  });
}

/**
 * Previews the removal of an own value that overrides an inherited one. The parts above it go too if they have nothing else.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} values
 * @param {Step[]} steps
 */
export function inheritAgain(page, seen, values, steps) {
  const kept = steps.findLastIndex((_, i) => !i || Object.keys(valueAt(values, steps.slice(0, i))).length > 1);
  const changed = {[steps[0]]: withValue(values, steps.slice(0, kept + 1), undefined)[steps[0]]};
  return edit(page, seen, values, changed, {
    title: `Inherit ${label(steps)} again`,
    action: 'Inherit again',
    message: `Inherit ${label(steps)} of ${seen.place.path} again`,
  });
}

/**
 * Previews an earlier state of a place with everything below it.
 * @param {Page} page
 * @param {Seen} seen
 * @param {string} rev
 * @param {string} title
 */
export const restore = (page, seen, rev, title) =>
  page.preview({
    title,
    action: 'Restore',
    message: `Restore ${seen.place.path}`,
    seen,
    sides: SIDES,
    request: async (newest) => ({
      url: withQuery('/v1/restore', {path: seen.place.path, rev, base: await baseOf(seen, newest, 'whole')}),
    }),
  });

/**
 * Previews the undo of the newest change at a place or below it. Another undo goes one commit further back.
 * @param {Page} page
 * @param {string} path
 */
export const undo = (page, path) =>
  page.preview({
    title: `Undo the last change of ${places.title(path)}`,
    action: 'Undo',
    message: `Undo the last change of ${path}`,
    request: () => ({url: withQuery('/v1/undo', {path})}),
  });

/**
 * @param {Page} page
 * @param {Seen} seen
 */
export const remove = (page, seen) =>
  preview(
    page,
    seen,
    {op: 'remove'},
    {
      title: `Remove ${places.title(seen.place.path)}`,
      action: 'Remove',
      isRemoval: true,
      message: `Remove ${seen.place.path}`,
    },
  );

/**
 * Previews another key of a node, in the node and in all references to it.
 * @param {Page} page
 * @param {Seen} seen
 * @param {string} key a segment of a path
 */
export const move = (page, seen, key) =>
  preview(
    page,
    seen,
    {op: 'move', key},
    {
      title: `Rename ${places.title(seen.place.path)} to ${places.name(key)}`,
      action: 'Rename',
      message: `Rename ${seen.place.path} to ${key}`,
    },
  );

/**
 * Previews a new child of a container.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} value
 */
export function add(page, seen, value) {
  const {path, fields} = seen.place;
  const key = fields
    .filter((field) => field.key)
    .map(({name}) => value[name])
    .join(',');
  return preview(
    page,
    seen,
    {op: 'add', changed: value},
    {
      title: `Add to ${places.title(path)}`,
      action: 'Add',
      message: `Add ${key && `${key} `}to ${path}`,
    },
  );
}
