// Undoing one part of a nested value. Elements may have come, gone or moved since, so the part is followed through the
// difference between the two states, and nothing else changes.
import {html, nothing} from '../lit/lit-html.js';
import {isComposite} from '../data/outline.js';
import {isEqual, Pair} from '../data/pairs.js';
import {fieldPathOf, label, member, shortLabel, withValue} from '../data/pointers.js';
import {get, newest, Problem} from '../client/api.js';
import {tagsOf} from '../client/bases.js';
import * as places from '../client/places.js';
import {hasShifted} from '../client/positions.js';
import {covers, rightsAt, rightsAtEach} from '../client/rights.js';
import {stateAt} from '../client/states.js';
import {pairOf} from '../changes/changes.js';
import * as edits from './edits.js';

/**
 * Shows the button that undoes the change of a part.
 * @type {(page: Page, steps: Step[], run: () => Promise<unknown>, text?: string) => unknown}
 */
export const putBackButton = (page, steps, run, text = 'Undo') =>
  html`<button type="button" class="small" aria-label="${text}: ${label(steps)}" @click=${page.action(run)}>
    ${text}
  </button>`;

/**
 * Returns the change of a node, or of a container without keys, between two states. It precedes those of its descendants.
 * @type {(path: string, from: string, to: string) => Promise<Change | undefined>}
 */
const changeOf = async (path, from, to) =>
  /** @type {Changes} */ (await get('/v1/diff', {from, to, path: path === '/' ? '' : path, limit: 1})).changes.find(
    (change) => change.path === path,
  );

/**
 * Returns the part of a pair that has a step in one of the states.
 * @type {(pair: Pair, step: Step, state: 'before' | 'after') => Pair | undefined}
 */
const partAt = (pair, step, state) =>
  typeof step === 'string'
    ? pair.at(step)
    : pair.parts.find(
        (part) => part[state] !== undefined && (state === 'after' ? part.steps : part.oldSteps).at(-1) === step,
      );

/**
 * Returns the part of a pair at a step of the later state. Without the server's leaves, a new element beside a removed one may
 * be the same one, moved and edited.
 * @type {(pair: Pair, step: Step, steps: Step[]) => Pair}
 */
function earlierOf(pair, step, steps) {
  const part = partAt(pair, step, 'after') ?? pair;
  const isNew = typeof step === 'number' && part.before === undefined;
  if (isNew && !pair.shifts && pair.parts.some(({after}) => after === undefined))
    throw new Problem(
      409,
      `The earlier value of ${shortLabel(steps)} is not certain, since its list changed too much. Edit it instead.`,
    );
  return part;
}

/** @type {(steps: Step[], path: string) => Pick<PendingChange, 'title' | 'action' | 'message'>} */
const texts = (steps, path) => ({
  title: `Undo the change of ${shortLabel(steps)}`,
  action: 'Undo',
  message: `Undo the change of ${shortLabel(steps).replace('…', '')} in ${path}`,
});

/**
 * Previews the value that a part of a node had in an earlier state.
 * @param {Page} page
 * @param {Seen} seen
 * @param {string} earlier the commit of that state
 * @param {Step[]} steps the position of the part in the state that the user sees: the newest, or else the earlier one
 */
export async function putBackFrom(page, seen, earlier, steps) {
  const {place, head} = seen;
  const [then, now, change, isShifted] = await Promise.all([
    stateAt(place.path, earlier),
    stateAt(place.path, head),
    changeOf(place.path, earlier, head),
    hasShifted(place, earlier, head),
  ]);
  if (!then || !now || isShifted)
    throw new Problem(409, `${shortLabel(steps)} has no earlier value: the node was new.`);
  let pair = Pair.of(then, now, change);
  for (const step of steps) {
    // A value that was replaced comes back as a whole, and an element that was new goes as a whole.
    const isNewMember = pair.before === undefined && typeof pair.steps.at(-1) === 'string';
    if (isNewMember && typeof step === 'number')
      pair = new Pair(undefined, pair.after[step], [], [...pair.steps, step], null);
    else if (pair.hasParts || isNewMember) pair = earlierOf(pair, step, steps);
  }
  const [name] = steps;
  return edits.edit(
    page,
    seen,
    now,
    {[name]: withValue(now, pair.steps, pair.before)[name]},
    texts(pair.steps, place.path),
  );
}

/**
 * Returns the newest values with one difference of a commit reverted, and the position that it has in them.
 * @param {Pair} since the values in that commit, and the newest ones
 * @param {Pair} part
 */
function reverted(since, {steps, before, after, home}) {
  const gone = new Problem(
    409,
    `${shortLabel(steps)} was removed or replaced by a later commit, so its change cannot be undone.`,
  );
  /** @type {Pair | undefined} */
  let owner = since;
  for (const step of steps.slice(0, -1)) {
    owner = partAt(owner, step, 'before');
    if (!owner || !(owner.hasParts || owner.isEqual)) throw gone;
  }
  const step = steps[steps.length - 1];
  /** @type {(last: Step, value: unknown) => {values: Values, steps: Step[]}} */
  const withOwner = (last, value) => ({
    values: withValue(since.after, owner.steps, value),
    steps: [...owner.steps, last],
  });
  /** @param {unknown} now */
  const refuseLaterWork = (now) => {
    if (isComposite(now) && !isEqual(now, after) && !isEqual(now, before))
      throw new Problem(
        409,
        `A later commit has changed ${shortLabel(steps)} too, and this undo would lose that change. Undo single values instead.`,
      );
  };
  if (typeof step === 'string') {
    refuseLaterWork(member(owner.after, step));
    return withOwner(step, withValue(owner.after, [step], before));
  }
  /** @param {number} index */
  const placeOf = (index) => Number(partAt(owner, index, 'before')?.steps.at(-1) ?? owner.after.length);
  const place = placeOf(step);
  if (after === undefined) {
    if (owner.parts.some((part) => part.before === undefined && isEqual(part.after, before)))
      throw new Problem(409, `${shortLabel(steps)} is back already.`);
    return withOwner(place, owner.after.toSpliced(place, 0, before));
  }
  const element = partAt(owner, step, 'before')?.after;
  if (element === undefined) throw gone;
  if (home === undefined) {
    refuseLaterWork(element);
    return withOwner(place, withValue(owner.after, [place], before));
  }
  const target = placeOf(home) > place ? placeOf(home) - 1 : placeOf(home);
  return withOwner(place, owner.after.toSpliced(place, 1).toSpliced(target, 0, element));
}

/**
 * Previews the newest state without one difference of a commit.
 * @param {Page} page
 * @param {Commit} commit
 * @param {Change} change
 * @param {Pair} part
 */
async function revertPart(page, commit, change, part) {
  const {path} = change;
  const head = await newest();
  const later = await changeOf(path, commit.id, head);
  if (later?.kind === 'REMOVE') throw new Problem(409, `${path} was removed by a later commit. Bring it back first.`);
  const since = pairOf(later ?? {...change, before: change.after, leaves: [], leaf_count: 0});
  const {values, steps} = reverted(since, part);
  const [name] = steps;
  /** @type {(edit: object, node: string) => Promise<unknown>} */
  const preview = (edit, node) =>
    page.preview({
      ...texts(steps, node),
      sides: edits.SIDES,
      request: () => ({url: '/v1/commits', body: {base: head, edits: [edit]}}),
    });
  if (change.kind === 'LIST') return preview({op: 'replace', path, value: values[name]}, places.above(path));
  // A cleared field may belong to a oneof, whose other member the server then displaces.
  if (part.after === undefined && steps.length > 1 && typeof steps.at(-1) === 'string')
    return preview({op: 'put', path, field: fieldPathOf(steps), value: part.before}, path);
  /** @type {Place} */
  const place = await get('/v1/schema', {path, at: head});
  const seen = {place, at: '', commit: null, head, rights: await rightsAt(page, path), tags: await tagsOf(place, head)};
  return edits.edit(page, seen, since.after, {[name]: values[name]}, texts(steps, path));
}

/** @param {Pair} part */
function verbOf({before, after, steps, isMoved}) {
  if (isMoved) return 'Move back';
  if (typeof steps.at(-1) !== 'number') return 'Undo';
  return before === undefined ? 'Take out' : after === undefined ? 'Bring back' : 'Undo';
}

/**
 * Returns the buttons for those differences of a commit whose nodes the user may write; undefined if there are none.
 * @param {Page} page
 * @param {Commit & Partial<Changes>} commit
 * @returns {Promise<((change: Change, part: Pair) => unknown) | undefined>}
 */
export async function putBackOf(page, commit) {
  const paths = (commit.changes ?? []).map(({path}) => path);
  const rightsOf = await rightsAtEach(page, paths);
  const writable = new Set(paths.filter((path) => covers(rightsOf(path).propose)));
  if (!writable.size) return undefined;
  return (change, part) =>
    writable.has(change.path)
      ? putBackButton(page, part.steps, () => revertPart(page, commit, change, part), verbOf(part))
      : nothing;
}
