// One proposal, as its reviewer needs it: the change, the approvals, and the next step.
import {html, nothing} from '../lit/lit-html.js';
import {principalName, withShortIds} from '../data/messages.js';
import {number, some} from '../data/texts.js';
import {asProblem, get, send, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {adviceList} from '../widgets/advice.js';
import {copy, element, entered} from '../widgets/dom.js';
import {withLinks} from '../widgets/links.js';
import {ask} from '../widgets/question.js';
import {readable, sentences} from '../widgets/sentences.js';
import {HIDDEN_COMMIT, isHidden, time} from '../widgets/values.js';
import {schemaChanges} from '../changes/changes.js';
import {counts, effects} from '../changes/groups.js';
import {heirChanges} from '../changes/heir-changes.js';
import {counted} from '../changes/violations.js';
import {discussion} from './comments.js';
import {track} from './deadlines.js';
import {hrefOf, refreshing, stateMark, titleOf} from './proposals.js';
import {IN_GROUPS, proposedChange} from './proposed-change.js';

/**
 * The id of the change that the user has had time to read. The view refreshes itself, so a click can be meant for the change
 * that was there a moment ago.
 * @type {string | undefined}
 */
let readChange;

/** @type {ViewLoader} */
export async function reviewView(page, url, isUpdate) {
  const route = `/v1/proposals/${places.route(url).split('/')[2]}`;
  /** @type {() => Promise<Review>} */
  const read = () => get(route, IN_GROUPS);
  const review = await read();
  const {proposal, change, summary} = review;
  if (!isUpdate) readChange = change.change_id;
  return {
    title: titleOf(proposal),
    start: refreshing(page, read, review),
    content: html`<p class="crumbs">
        <a href=${places.link('/proposals')}>proposals</a> <span>/</span> <b>#${proposal.id}</b>
      </p>
      <div class="head">
        <h1 tabindex="-1"><bdi>${titleOf(proposal)}</bdi></h1>
        ${shareButton(proposal)}
      </div>
      ${origin(proposal)} ${adviceList(change.advice)}
      <div class="review">
        <section aria-label="The change">
          ${schemaChanges(change.schema_changes)}${summary ? counts(summary) : nothing}${effects(change)}
          ${commitList(review)}${proposedChange(review)}${heirChanges(change)}${discussion(page, route, review)}
        </section>
        <section class="panel verdict" aria-label="Review">
          ${proposal.state === 'open' ? html`<h2>${headline(review)}</h2>` : ending(proposal)}
          ${approvals(review)}${waitingList(review)}
          ${proposal.state === 'open' ? nextStep(page, route, review) : nothing}
        </section>
      </div>`,
  };
}

/** @param {Proposal} proposal */
function shareButton(proposal) {
  const link = new URL(hrefOf(proposal), location.href).href;
  /** @param {Event & {currentTarget: HTMLElement}} event */
  const share = ({currentTarget}) => copy(currentTarget, /** @type {HTMLElement} */ (element('span', currentTarget)));
  return html`<button class="small share" @click=${share}>
    Copy link<span class="unseen" aria-hidden="true">${link}</span>
  </button>`;
}

/** @param {Proposal} proposal */
function origin(proposal) {
  const {proposer, into, confirm_within, confirm_when_applied} = proposal;
  return html`<p class="origin">
      ${stateMark(proposal)}
      <span
        ><b><bdi>${proposer}</bdi></b> proposed this for <b><bdi>${into}</bdi></b> ${time(proposal.time)}.</span
      >
    </p>
    ${
      confirm_within && proposal.state === 'open'
        ? html`<p class="protected">
            <b>It lands with a deadline:</b> the commit is rolled back unless
            ${confirm_when_applied ? html`<bdi>${confirm_when_applied}</bdi> has applied it` : 'it is confirmed'} within
            <b>${confirm_within}</b>.
          </p>`
        : nothing
    }`;
}

/**
 * Shows the commits, oldest first, with their whole messages. Nothing is shown for one that only repeats the heading.
 * @param {Review} review
 */
function commitList({proposal, commits = [], commit_count = 0}) {
  /** @param {Commit} commit */
  const isTold = ({author, message}) => author === proposal.proposer && message.trim() === proposal.title;
  if (commit_count <= 1 && commits.every(isTold)) return nothing;
  /** @param {Commit} commit */
  const entry = (commit) =>
    html`<li>
      <span>${isHidden(commit) ? HIDDEN_COMMIT : html`<b><bdi>${commit.author}</bdi></b> ${time(commit.time)}`}</span>
      <a class="then" href=${places.link(`/commit/${commit.id}`)}><code>${places.revision(commit.id)}</code></a>
      <p class="message" dir="auto">${withLinks(commit.message.trim().replace(/.*/, withShortIds))}</p>
    </li>`;
  const unlisted = commit_count - commits.length;
  return html`<ol class="panel log commits" aria-label="Commits">
    ${commits.toReversed().map(entry)}
    ${unlisted ? html`<li><a href=${places.link('/log', {at: commits[0].id})}>${some(unlisted, 'more commit')}</a></li>` : nothing}
  </ol>`;
}

/**
 * Returns what an open proposal still needs.
 * @param {Review} review
 */
function headline({proposal, change, approvals: given, approvals_missing, waiting = [], why_not_land}) {
  if (change.conflicts.length) return `Blocked by ${some(change.conflicts.length, 'conflict')}`;
  if (change.violation_count) return `Blocked by ${counted(change.violation_count)}`;
  if (proposal.status === 'blocked' && !change.change_id) return 'Blocked';
  const isApproved = given.some(({why_void}) => !why_void);
  if (waiting.length > 1) return isApproved ? 'Needs more approvals' : 'Needs approvals';
  if (approvals_missing) return `Needs ${some(approvals_missing, isApproved ? 'more approval' : 'approval')}`;
  return !why_not_land ? 'Ready to land' : isApproved ? 'Approved' : 'Open';
}

/** @param {Proposal} proposal */
const ending = ({state, status, ended_by, reason, commit}) =>
  html`<h2>${state === 'landed' ? 'Landed' : 'Rejected'} by <bdi>${ended_by}</bdi></h2>
    ${status === 'taken_back' ? html`<p class="problem">Its commit was rolled back, so the change is not in effect.</p>` : nothing}
    ${reason ? html`<p class="reason"><bdi>${withLinks(reason)}</bdi></p>` : nothing}
    ${commit ? html`<p><a href=${places.link(`/commit/${commit}`)}>See the commit</a></p>` : nothing}`;

/** @param {Review} review */
const approvals = ({approvals: given}) =>
  given.length
    ? html`<ul class="bare approvals">
        ${given.map(
          ({approver, time: when, why_void}) =>
            html`<li class=${why_void ? 'void' : nothing}>
              <span
                ><b><bdi>${approver}</bdi></b> approved ${time(when)}</span
              >
              ${why_void ? html`<small><b>Void:</b> ${why_void}</small>` : nothing}
            </li>`,
        )}
      </ul>`
    : nothing;

/** @param {WaitingPaths} group */
function waitingPaths({paths, count, approvals_missing, approvers, required, obstacle}) {
  const from = approvers.length ? ` from ${approvers.map(principalName).join(' or ')}` : '';
  const needs = required.map(principalName);
  if (approvals_missing) needs.push(some(approvals_missing, 'approval') + from);
  const why = obstacle?.replace(/^.*(?= cannot approve )/, principalName);
  return html`<li>
    <span>Waits for <bdi>${needs.join(' and ')}</bdi></span>
    ${paths.map(
      (path) =>
        html`<small
          ><code><bdi>${path}</bdi></code></small
        >`,
    )}
    ${count > paths.length ? html`<small>and ${number(count - paths.length)} more</small>` : nothing}
    ${count ? nothing : html`<small>paths that you may not read</small>`}
    ${why ? html`<small class="problem">${sentences(why)}</small>` : nothing}
  </li>`;
}

/** @param {Review} review */
const waitingList = ({waiting = []}) =>
  waiting.length
    ? html`<ul class="bare unapproved">
        ${waiting.map(waitingPaths)}
      </ul>`
    : nothing;

/**
 * Shows the one button that brings an open proposal forward, or the reason for which the user has none.
 * @param {Page} page
 * @param {string} route
 * @param {Review} review
 */
function nextStep(page, route, review) {
  const {proposal, head, change, approvals_missing, why_not_approve, why_not_land, may_reject} = review;
  const verb = approvals_missing ? 'approve' : 'land';
  const obstacle = approvals_missing && change.change_id ? why_not_approve : why_not_land;
  const hasApproved = review.approvals.some(({approver, why_void}) => approver === page.caller.name && !why_void);
  const mayWithdraw = review.approvals.some(({approver}) => approver === page.caller.name); // a void one can count again
  const isUnread = !obstacle && change.change_id !== readChange;
  const run = page.action(async () => {
    try {
      const {deadline} = await send('POST', withQuery(`${route}/${verb}`, {expect: change.change_id}));
      if (deadline) track(deadline);
    } catch (problem) {
      if (asProblem(problem).reason !== 'UNEXPECTED_CHANGE') throw problem; // the view tells of the new change
    } finally {
      await page.again();
    }
  });
  /** @param {MouseEvent} event */
  const step = ({detail}) => detail < 2 && run(); // a double click must not approve and land
  const markAsRead = () => {
    readChange = change.change_id;
    return page.again();
  };
  const withdraw = () =>
    ask({
      title: `Withdraw your approval of proposal #${proposal.id}`,
      action: 'Withdraw',
      content: () => html`<p>The proposal stays open, and you can approve it again.</p>`,
      submit: () => send('DELETE', `${route}/approval`).then(page.again),
    });
  const reject = () =>
    ask({
      title: `Reject proposal #${proposal.id}`,
      action: 'Reject',
      isDanger: true,
      content: () => html`<label>Reason <input name="reason" maxlength="200" autocomplete="off" /></label>`,
      submit: (form) => send('POST', withQuery(`${route}/reject`, {reason: entered(form, 'reason')})).then(page.again),
    });
  /** @param {string} label */
  const button = (label) => html`<button class="main" ?disabled=${isUnread} @click=${step}>${label}</button>`;
  // Land has a place of its own, so that neither a second click nor a second Enter on Approve reaches it.
  return html`${obstacle && !change.conflicts.length ? html`<p class="note">${readable(obstacle)}</p>` : nothing}
    ${
      isUnread
        ? html`<div class="protected moved" role="alert">
            <b>The proposal has changed since you opened it.</b> You have not approved or landed the new change.
            <button class="small" @click=${markAsRead}>I have read the new change</button>
          </div>`
        : nothing
    }
    <div class="actions">
      ${!obstacle && approvals_missing && !hasApproved ? button('Approve') : nothing}
      ${mayWithdraw ? html`<button class="quiet" @click=${withdraw}>Withdraw approval</button>` : nothing}
      ${may_reject ? html`<button class="quiet" @click=${reject}>Reject</button>` : nothing}
    </div>
    ${
      change.change_id
        ? html`<p class="facts">
            ${change.schema_changes?.length ? html`<b>The schema</b> and` : nothing}
            ${some(change.change_count, 'node')} · change
            <code title=${change.change_id}>${change.change_id.slice(0, 12)}</code>
            ${head ? html`<br />on branch <a href=${places.href('/', '', {branch: proposal.branch})}><bdi>${proposal.branch}</bdi></a>` : nothing}
          </p>`
        : nothing
    }
    ${obstacle || approvals_missing ? nothing : html`<div class="actions">${button('Land')}</div>`}`;
}
