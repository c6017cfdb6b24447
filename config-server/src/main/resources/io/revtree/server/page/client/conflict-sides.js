// The two sides of a conflict: their values, and the commits that made them.
import {isEqual, Pair} from '../data/pairs.js';
import {below, member} from '../data/pointers.js';
import {get, ifFound} from './api.js';
import {blameOf} from './origins.js';

/** For how many nodes the commits are looked up, and how many commits are searched for a removal. */
const NODES = 20;
const COMMITS = 30;

/** How many commits a side names, and how many of its changes below a node. */
const NAMED = 2;
const CHANGES = 20;

/**
 * What is known of one side besides its value.
 * @typedef {object} Story
 * @property {Commit[]} commits the newest commits that made the value
 * @property {Changes} [changes] for a node that the other side removed, the changes at and below it
 */

/** @typedef {Partial<Record<Side, Story>>} Stories */

/** @typedef {{at: string, since: Query | null}} History the newest commit of a side, and the start of its difference */

/**
 * Returns the name of a conflict, which is unique in a change.
 * @param {Conflict} conflict
 */
export const idOf = ({path, field = ''}) => JSON.stringify([path, field]);

/**
 * Returns conflicts that each have their nodes. An answer repeats a node for only the first of its conflicts. In a revert of several
 * commits, a place can conflict for each of them. It gets one decision, and shows the oldest commit, whose value would remain.
 * @param {Conflict[]} conflicts
 */
export function withNodes(conflicts) {
  /** @param {Conflict} conflict */
  const nodeOf = ({path, reverted = ''}) => reverted + path;
  const firsts = new Map(conflicts.toReversed().map((one) => [nodeOf(one), one]));
  const places = new Map(conflicts.map((one) => [idOf(one), one]));
  return [...places.values()].map((conflict) => {
    const {base, ours, theirs} = firsts.get(nodeOf(conflict)) ?? conflict;
    return {base, ours, theirs, ...conflict};
  });
}

/**
 * Returns whether a conflict is about children of its node, in a way that its values do not show.
 * @param {Conflict} conflict
 */
export function isAboutChildren(conflict) {
  const {ours, theirs} = conflict;
  return !!ours && !!theirs && isEqual(valueOn(conflict, 'ours'), valueOn(conflict, 'theirs'));
}

/**
 * Returns the value that a side has at the place of a conflict. For a oneof, it is a message with the member that is set.
 * @param {Conflict} conflict
 * @param {Side | 'base'} side
 */
export function valueOn(conflict, side) {
  const {field, oneof, values} = conflict;
  const node = conflict[side];
  if (!field) return node;
  if (!oneof) return values[side]?.value;
  const name = oneof.find((one) => member(node, one) !== undefined);
  return name && {[name]: node?.[name]};
}

/**
 * Returns the histories of the sides. The side of an edit, a revert or a restore is the request itself, and has none.
 * @param {Write} request
 * @param {string} head
 * @returns {Partial<Record<Side, History>>}
 */
function historiesOf({url, body}, head) {
  const {pathname, searchParams} = new URL(url, location.href);
  const rev = searchParams.get('rev') ?? '';
  if (pathname.endsWith('/merge'))
    return {
      ours: {at: head, since: {from: rev, merge_base: 'true'}},
      theirs: {at: rev, since: {from: head, merge_base: 'true'}},
    };
  const from = member(body, 'base') ?? searchParams.get('base') ?? rev;
  return {ours: {at: head, since: from ? {from} : null}};
}

/**
 * Returns the pointer into its node of a part of a side's value.
 * @param {Conflict} conflict
 * @param {Side} side
 * @param {Step[]} steps
 */
function pointerIn({field, oneof, values}, side, steps) {
  const {pointer = '', count} = (field && !oneof && values[side]) || {};
  if (count === undefined || !steps.length) return steps.reduce(below, pointer);
  const slash = pointer.lastIndexOf('/');
  const index = Number(pointer.slice(slash + 1)) + Number(steps[0]);
  return [index, ...steps.slice(1)].reduce(below, pointer.slice(0, slash));
}

/**
 * Returns the commits that set the leaves at and below each pointer.
 * @param {Blame} blame
 */
function commitsByPart({leaves, commits}) {
  /** @type {Map<string, Set<Commit>>} */
  const parts = new Map([['', new Set(Object.values(commits))]]);
  for (const {pointer, commit} of leaves)
    for (let part = pointer; part; part = part.slice(0, part.lastIndexOf('/')))
      parts.set(part, (parts.get(part) ?? new Set()).add(commits[commit]));
  return parts;
}

/** The history of one node on one side. It is read once for all conflicts of the node. */
class NodeHistory {
  /** @type {Promise<Map<string, Set<Commit>>> | undefined} */
  #setters;
  /** @type {Promise<Log<Commit & {changes: Change[]}> | null> | undefined} */
  #log;

  /**
   * @param {string} path
   * @param {History} history
   */
  constructor(path, history) {
    this.path = path;
    this.history = history;
  }

  async commits() {
    this.#log ??= ifFound(get('/v1/log', {path: this.path, at: this.history.at, limit: COMMITS, changes: 1}));
    return (await this.#log)?.commits ?? [];
  }

  /**
   * Returns the commits that set the leaves at and below some pointers.
   * @param {Set<string>} pointers
   */
  async setters(pointers) {
    this.#setters ??= blameOf(this.path, this.history.at).then(commitsByPart);
    const setters = await this.#setters;
    return [...pointers].flatMap((pointer) => [...(setters.get(pointer) ?? [])]);
  }

  /**
   * Returns the newest commit that removed one of some values, or the field.
   * @param {unknown[]} values
   * @param {string} [field]
   */
  async remover(values, field) {
    /** @param {Leaf} leaf */
    const isRemoval = ({before, after}) =>
      before && !after && (before.field === field || values.some((value) => isEqual(value, before.value)));
    const commit = (await this.commits()).find(({changes}) => changes.some(({leaves}) => leaves?.some(isRemoval)));
    return commit ? [commit] : [];
  }

  /** @returns {Promise<Changes | undefined>} */
  async changes() {
    const {at, since} = this.history;
    return (
      (since && (await ifFound(get('/v1/diff', {...since, to: at, path: this.path, limit: CHANGES})))) ?? undefined
    );
  }
}

/**
 * @param {Conflict} conflict
 * @param {Side} side
 * @param {NodeHistory} node
 * @returns {Promise<Story>}
 */
async function storyOf(conflict, side, node) {
  if (!conflict.field) {
    const isKept = conflict[side] && !(conflict.ours && conflict.theirs);
    return {commits: (await node.commits()).slice(0, 1), changes: isKept ? await node.changes() : undefined};
  }
  if (isAboutChildren(conflict)) return {commits: []};
  const parts = [...Pair.of(valueOn(conflict, 'base'), valueOn(conflict, side)).differences()];
  const set = parts.filter(({after}) => after !== undefined).map(({steps}) => pointerIn(conflict, side, steps));
  const removed = parts.filter(({after}) => after === undefined).flatMap(({before}) => [before, before?.[0]]);
  const commits = [
    ...(set.length ? await node.setters(new Set(set)) : []),
    ...(removed.length ? await node.remover(removed.slice(0, CHANGES), conflict.field) : []),
  ];
  const distinct = [...new Map(commits.map((commit) => [commit.id, commit])).values()];
  return {commits: distinct.sort((one, other) => other.sequence - one.sequence).slice(0, NAMED)};
}

/**
 * Returns the stories of conflicts by their ids.
 * @param {Conflict[]} conflicts
 * @param {Write} request
 * @param {string} head
 */
export async function storiesOf(conflicts, request, head) {
  const paths = [...new Set(conflicts.map(({path}) => path))].slice(0, NODES);
  /** @type {Map<string, Stories>} */
  const stories = new Map(conflicts.map((conflict) => [idOf(conflict), {}]));
  const sides = /** @type {[Side, History][]} */ (Object.entries(historiesOf(request, head)));
  const reads = sides.flatMap(([side, history]) =>
    paths.flatMap((path) => {
      const ofNode = conflicts.filter((conflict) => conflict.path === path);
      const {reverted} = ofNode[0];
      const node = new NodeHistory(path, reverted ? {...history, since: {from: reverted}} : history);
      return ofNode.map(async (conflict) =>
        Object.assign(stories.get(idOf(conflict)) ?? {}, {[side]: await storyOf(conflict, side, node)}),
      );
    }),
  );
  await Promise.all(reads);
  return stories;
}
