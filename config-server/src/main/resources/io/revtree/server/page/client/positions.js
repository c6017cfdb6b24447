// Children of a container without keys. Their paths are positions, which move when others add or remove children.
import {differing, toJson} from '../data/json.js';
import {get} from './api.js';
import * as places from './places.js';
import {stateAt} from './states.js';

/**
 * Returns the position in a path, and the children of its container in two commits, as texts. Returns null if the path has
 * no position, or the container has not changed.
 * @param {Place} place
 * @param {string} from
 * @param {string} to
 */
async function listChange({path, list}, from, to) {
  if (!list || from === to) return null;
  /** @type {Changes} */
  const {changes} = await get('/v1/diff', {from, to, path: list});
  const change = changes.find((one) => one.kind === 'LIST' && one.path === list);
  if (!change) return null;
  const [position, ...below] = places.segments(path.slice(list.length));
  const [before, after] = [change.before, change.after].map((owner) =>
    [...(owner?.[change.fields[0]] ?? [])].map((child) => toJson(child)),
  );
  return {position: Number(position), below, before, after};
}

/**
 * Returns the target for a change of a place that the user has seen. A merge takes a container without keys for one value,
 * so that all changes in it conflict. A child is therefore edited in the newest state if others have not changed it, at the
 * position that it has there, or if they have changed only other fields of it and no other child.
 * @param {Seen} seen
 * @param {string} newest
 * @param {string[] | null} fields the fields that the change sets or clears; null if it concerns the whole place
 * @returns {Promise<Target>}
 */
export async function follow({place, head}, newest, fields) {
  const asSeen = {path: place.path, base: head};
  const change = await listChange(place, head, newest);
  if (!change) return asSeen;
  const {position, below, before, after} = change;
  // Equal children are told apart by their order, which is certain only if none of them came or went.
  const [from, to] = [before, after].map((children) =>
    children.flatMap((child, i) => (child === before[position] ? [i] : [])),
  );
  if (from.length && from.length === to.length)
    return {path: [place.list, to[from.indexOf(position)], ...below].join('/'), base: newest};

  const isInPlace =
    from.length === 1 &&
    before.length === after.length &&
    before.every((child, i) => i === position || child === after[i]);
  if (!fields || below.length || !isInPlace) return asSeen;
  const theirs = differing(JSON.parse(before[position]), JSON.parse(after[position]));
  const values = theirs.some((name) => fields.includes(name)) ? null : await stateAt(place.path, newest);
  return values ? {path: place.path, base: newest, values} : asSeen;
}

/**
 * Returns whether a position may have passed to another child between two commits. The values that it had are then not
 * those of the child that is there.
 * @param {Place} place
 * @param {string} from
 * @param {string} to
 */
export async function hasShifted(place, from, to) {
  const change = await listChange(place, from, to);
  if (!change) return false;
  const {position, before, after} = change;
  return (
    before[position] !== after[position] &&
    (after.length < before.length || after.includes(before[position]) || before.includes(after[position]))
  );
}
