// The people behind a commit. The author of a landing has only pressed the button; its proposer knows the change.
// Only the records of proposals tell which commits are landings, since anybody can type the message of one.
import {html, nothing} from '../lit/lit-html.js';
import {asProblem, get} from '../client/api.js';
import * as places from '../client/places.js';

/**
 * The proposals by the commits that were looked up; undefined for a commit without a kept and visible one.
 * @type {Map<string, Proposal | undefined>}
 */
const landings = new Map();

/**
 * Looks up the proposals of some commits, each commit once. A failed request leaves them without a mark until the next call.
 * @param {string[]} ids
 */
export async function readLandings(ids) {
  if (ids.every((id) => landings.has(id))) return;
  try {
    /** @type {{proposals: Proposal[]}} */
    const {proposals} = await get('/v1/proposals', {all: 'true'});
    for (const id of ids)
      landings.set(
        id,
        proposals.find(({commit}) => commit === id),
      );
  } catch (problem) {
    asProblem(problem);
  }
}

/**
 * Returns the ids of the commits that are worth a look-up. The message of a landing names its proposer, unless it is hidden.
 * @param {Commit[]} commits
 */
export const possibleLandings = (commits) =>
  commits.filter(({message}) => !message || message.includes('Proposed-by: ')).map(({id}) => id);

/**
 * Shows that a commit has landed a proposal, as a link to it.
 * @param {Commit} commit
 */
export function landingMark({id}) {
  const proposal = landings.get(id);
  return proposal
    ? html`<a class="mark landing" href=${places.link(`/proposals/${proposal.id}`, {branch: ''})}
        >landed proposal ${proposal.id}</a
      >`
    : nothing;
}

/**
 * Shows who made a commit.
 * @param {string} author
 * @param {string} id
 */
export function byline(author, id) {
  const proposer = landings.get(id)?.proposer ?? author;
  return proposer === author
    ? html`by <bdi>${author}</bdi>`
    : html`proposed by <bdi>${proposer}</bdi>, landed by <bdi>${author}</bdi>`;
}
