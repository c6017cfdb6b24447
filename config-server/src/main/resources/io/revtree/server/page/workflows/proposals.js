// The proposals as a whole: their list, their link at the top, and the dialog that opens one for a branch.
import {html, nothing} from '../lit/lit-html.js';
import {withShortIds} from '../data/messages.js';
import {asProblem, get, ifFound, send, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {branchRights} from '../client/rights.js';
import {entered} from '../widgets/dom.js';
import {ask} from '../widgets/question.js';
import {firstLine, time} from '../widgets/values.js';
import {deadlineChoice} from './deadline-choice.js';

/** The pause between two looks at what is shown, and between two counts for the link. */
const POLL_MILLIS = 2000;
const COUNT_MILLIS = 15_000;

/** A pause lasts this many times as long as the request before it, since a review can be a large merge. */
const PAUSE_FACTOR = 5;

/** The words for the states, each with a mark of targets whose shape and colour it takes. */
const MARKS = {
  open: ['open', 'due'],
  needs_approval: ['needs approval', 'due'],
  ready: ['ready to land', 'running'],
  conflicts: ['has conflicts', 'failed'],
  blocked: ['blocked', 'stopped'],
  landed: ['landed', 'applied'],
  unconfirmed: ['landed, not confirmed', 'paused'],
  taken_back: ['rolled back', 'rolled-back'],
  rejected: ['rejected', 'failed'],
};

let openCount = 0;
let countTimer = 0;

/** @param {Proposal} proposal */
export const titleOf = ({id, title}) => withShortIds(title) || `Proposal ${id}`;

/** @param {Proposal} proposal */
export const hrefOf = ({id}) => places.link(`/proposals/${id}`, {branch: ''});

/** @param {Proposal} proposal */
export function stateMark({state, status}) {
  const [words, style] = MARKS[status ?? state];
  return html`<span class="mark ${style}">${words}</span>`;
}

/**
 * Counts the open proposals now, and then from time to time.
 * @param {() => void} changed is called when the number is another
 */
export async function countProposals(changed) {
  clearTimeout(countTimer);
  try {
    if (document.hidden) return;
    const {length} = (await get('/v1/proposals')).proposals;
    if (length === openCount) return;
    openCount = length;
    changed();
  } catch (problem) {
    asProblem(problem); // the view tells of an outage
  } finally {
    clearTimeout(countTimer); // of a count that ran beside this one
    countTimer = setTimeout(() => countProposals(changed), COUNT_MILLIS);
  }
}

/**
 * Shows the link to the list; nothing on a server that has neither a policy nor an open proposal.
 * @param {Caller | null} caller
 * @param {URL} url
 */
export function proposalsLink(caller, url) {
  const isShown = places.route(url).startsWith('/proposals');
  return caller?.has_policy || openCount || isShown
    ? html`<a
        class="proposals"
        href=${places.link('/proposals', {branch: ''})}
        aria-current=${isShown ? 'page' : nothing}
        >Proposals
        ${openCount ? html`<span class="count">${openCount}<span class="unseen"> open</span></span>` : nothing}</a
      >`
    : nothing;
}

/**
 * Returns the work that shows a view again when its answer is another. An approval is not a commit, so no event tells of it.
 * @param {Page} page
 * @param {() => Promise<unknown>} read
 * @param {unknown} shown the answer that the view was made from
 * @returns {View['start']}
 */
export const refreshing = (page, read, shown) => async (left) => {
  const {href} = location;
  const isShown = () => !left.aborted && location.href === href;
  let pauseMillis = POLL_MILLIS;
  const isSame = async () => {
    const began = performance.now();
    const answer = await read().catch(asProblem);
    pauseMillis = Math.max(POLL_MILLIS, PAUSE_FACTOR * (performance.now() - began));
    return JSON.stringify(answer) === JSON.stringify(shown);
  };
  do {
    await new Promise((resolve) => {
      setTimeout(resolve, pauseMillis);
    });
  } while (isShown() && (document.hidden || (await isSame())));
  if (isShown()) await page.again();
};

/** @param {Proposal} proposal */
export const proposalRow = (proposal) =>
  html`<li class="ref">
    <span class="name">
      <a class="item" href=${hrefOf(proposal)}><bdi>${titleOf(proposal)}</bdi></a>
    </span>
    <span class="facts"
      >#${proposal.id} by <bdi>${proposal.proposer}</bdi> for <bdi>${proposal.into}</bdi>, ${time(proposal.time)}</span
    >
    <span class="do">${stateMark(proposal)}</span>
  </li>`;

/** @type {ViewLoader} */
export async function proposalsView(page, url) {
  const all = url.searchParams.has('all') ? 'true' : '';
  /** @type {() => Promise<{proposals: Proposal[]}>} */
  const read = () => get('/v1/proposals', {all, status: 'true'});
  const answer = await read();
  return {
    title: 'Proposals',
    start: refreshing(page, read, answer),
    content: html`<div class="head">
        <h1 tabindex="-1">${all ? 'All proposals' : 'Open proposals'}</h1>
        <a href=${places.link('/proposals', {all: all ? '' : '1'})}
          >${all ? 'Show only the open ones' : 'Show the landed and rejected ones too'}</a
        >
      </div>
      ${
        answer.proposals.length
          ? html`<ol class="panel bare">
              ${answer.proposals.map(proposalRow)}
            </ol>`
          : html`<div class="panel blank">
              <p><b>${all ? 'There are no proposals.' : 'No proposal waits for a review.'}</b></p>
              <p>
                A change to a protected path becomes a proposal. To propose a branch, compare it and click
                <b>Propose</b>.
              </p>
            </div>`
      }`,
  };
}

/** @returns {Promise<Proposal[]>} */
export const openProposals = async () => (await ifFound(get('/v1/proposals')))?.proposals ?? [];

/**
 * Shows the link that stands in place of a merge for a branch that is proposed.
 * @param {Proposal} proposal
 */
export const proposalButton = (proposal, style = 'small') =>
  html`<a class="button ${style}" href=${hrefOf(proposal)}>See proposal #${proposal.id}</a>`;

/**
 * Shows the button that proposes the merge of a branch, or the link to its open proposal; nothing for other revisions.
 * @param {Page} page
 * @param {string} branch
 * @param {string} into
 */
export async function proposeButton(page, branch, into) {
  /** @type {[Commit | null, Commit | null, Proposal[]]} */
  const [head, target, open] = await Promise.all([
    ifFound(get('/v1/branches', {name: branch})),
    ifFound(get('/v1/branches', {name: into})),
    openProposals(),
  ]);
  if (!head || !target || head.id === target.id) return nothing;
  const known = open.find((one) => one.branch === branch && one.into === into);
  if (known) return proposalButton(known, '');
  if (!(await branchRights(page, branch)).may_write_branch) return nothing;
  return html`<button class="main" @click=${() => propose(page, branch, into, head)}>Propose</button>`;
}

/**
 * @param {Page} page
 * @param {string} branch
 * @param {string} into
 * @param {Commit} head
 */
function propose(page, branch, into, head) {
  const deadline = deadlineChoice(into, () => redraw());
  const redraw = ask({
    title: `Propose ${branch} for ${into}`,
    action: 'Propose',
    content: () =>
      html`<label
          >Title <input name="title" value=${firstLine(head)} required maxlength="200" autocomplete="off"
        /></label>
        ${deadline.view()}`,
    async submit(form) {
      const parameters = {branch, into, title: entered(form, 'title'), ...deadline.parameters()};
      await page.go(hrefOf(await send('POST', withQuery('/v1/proposals', parameters))));
    },
  });
}
