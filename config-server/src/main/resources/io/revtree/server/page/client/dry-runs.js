// The requests of a pending change: its dry runs, and its commit.
import {asProblem, newest, Problem, send, withQuery} from './api.js';
import {explained} from './bases.js';
import {idOf, isAboutChildren, storiesOf, withNodes} from './conflict-sides.js';

/** @import {Stories} from './conflict-sides.js' */

const TRIES = 3;
const SUMMARIZED = {dry_run: 'true', summary: 'true'};

/** The statuses of a request whose answer was lost, at the browser or at a proxy. */
const UNANSWERED = [0, 502, 504];

/**
 * The user's input to a change.
 * @typedef {object} Input
 * @property {string} message the message of the commit, which checks can read
 * @property {Passage} passage
 * @property {boolean} [ignoresRules] whether the commit is made in spite of the tree's rules; its dry runs show the violations
 * @property {Query} [deadline] the parameters by which the commit waits for a confirmation
 * @property {Map<string, Side>} chosen the sides that win the conflicts, by their ids
 */

/**
 * The result of the dry runs of a change.
 * @typedef {object} DryRun
 * @property {Conflict[]} conflicts all conflicts, also those that are decided
 * @property {Change[]} lists the changes of containers without keys if the change wins all conflicts
 * @property {Map<string, Stories>} stories the commits behind the conflicts, by their ids
 * @property {Preview | null} result the change; null while a conflict is not decided
 */

/**
 * @param {Write} request
 * @param {Query} more
 * @param {Conflict[]} conflicts those to decide
 * @param {(id: string) => Side | undefined} sideOf
 * @returns {Promise<Preview>}
 */
function post({url, body}, more, conflicts = [], sideOf = () => undefined) {
  const decisions = conflicts.map((one) => ({path: one.path, field: one.field, side: sideOf(idOf(one))}));
  return send('POST', withQuery(url, more), {body: decisions.length ? {...Object(body), decisions} : body});
}

/**
 * Returns the request of a change for the newest commit.
 * @param {PendingChange} change
 * @param {Input} input
 * @returns {Promise<Write & {head: string}>}
 */
async function requestOf(change, {message, passage, deadline}) {
  const head = await newest();
  const {url, body} = await change.request(head);
  const way = passage === 'direct' ? {} : {[passage]: 'true'};
  return {url: withQuery(url, {message, onto: change.sides && head, ...way, ...deadline}), body, head};
}

/**
 * Returns the changes of containers without keys if a request wins all its conflicts. A conflict lacks their children.
 * @param {Write} request
 * @param {Conflict[]} conflicts
 */
async function listsOf(request, conflicts) {
  if (!conflicts.some(isAboutChildren)) return [];
  try {
    const won = await post(request, {dry_run: 'true'}, conflicts, () => 'theirs');
    return won.changes.filter(({kind}) => kind === 'LIST');
  } catch (problem) {
    if (asProblem(problem).isPassing) throw problem;
    return []; // other choices may be valid
  }
}

/**
 * Requests the dry runs: one with all conflicts, one with the choices.
 * @param {PendingChange} change
 * @param {Input} input
 * @returns {Promise<DryRun>}
 */
async function dryRuns(change, input, tries = TRIES) {
  const {chosen} = input;
  const request = await requestOf(change, input);
  const open = await post(request, SUMMARIZED);
  const conflicts = withNodes(open.conflicts);
  if (!conflicts.length) return {conflicts, lists: [], stories: new Map(), result: open};
  const [lists, stories] = await Promise.all([
    listsOf(request, conflicts),
    storiesOf(conflicts, request, request.head),
  ]);
  if (!conflicts.every((one) => chosen.has(idOf(one)))) return {conflicts, lists, stories, result: null};
  const result = await post(request, SUMMARIZED, conflicts, (id) => chosen.get(id));
  if (!result.conflicts.length) return {conflicts, lists, stories, result};
  // Conflicts that are left come from a commit after the request was made.
  if (tries > 1) return dryRuns(change, input, tries - 1);
  throw new Problem(409, `Others keep changing ${result.conflicts[0].path}. Cancel, and try again later.`);
}

/**
 * Returns the change as it would be committed now.
 * @type {(change: PendingChange, input: Input) => Promise<DryRun>}
 */
export const dryRun = (change, input) =>
  dryRuns(change, input).catch((problem) => {
    throw change.seen ? explained(change.seen, problem) : problem;
  });

/**
 * Commits the change of a dry run; the server refuses any other by its id. The request is made anew, since a prune may
 * have dropped its base, and a child without a key may have moved.
 * @param {PendingChange} change
 * @param {Input} input
 * @param {DryRun} shown
 * @returns {Promise<Outcome>}
 */
export async function commit(change, input, {conflicts, result}) {
  const request = await requestOf(change, input);
  const conditions = {expect: result?.change_id, ignore_rules: input.ignoresRules ? 'true' : null};
  try {
    return await post(request, conditions, conflicts, (id) => input.chosen.get(id));
  } catch (problem) {
    if (!UNANSWERED.includes(asProblem(problem).status)) throw problem;
    const list = input.passage === 'propose' ? 'Proposals' : 'History';
    throw new Problem(0, `No answer came, so the change may have been saved. Look at ${list} before you try again.`);
  }
}
