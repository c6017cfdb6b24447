// The reconcilers as a whole: their view, their link at the top, and the warning when one does not work.
import {html, nothing} from '../lit/lit-html.js';
import {pauseReason} from '../data/messages.js';
import {number, some, withoutColours} from '../data/texts.js';
import {get, ifFound} from '../client/api.js';
import * as places from '../client/places.js';
import {covers, maySteer, rightsAtEach} from '../client/rights.js';
import '../widgets/keyed-list.js';
import {phoneFold} from '../widgets/phone-fold.js';
import {sentences} from '../widgets/sentences.js';
import {absentLines, furtherAbsent, readAbsent} from './absent.js';
import {allowedReverts, haltsOf, isRetryAdvised, remediesLink, resumeRevert} from './halts.js';
import {arrivalsOf, followArrivals, mark, ownTargets, progress, span, tally} from './marks.js';
import {follow, hasTargets, ownReconcilers, poll, routeOf, showFeed, showStatus, status} from './status.js';
import {facts, lastError, operate, reconcilerLink, retryButton} from './targets.js';
import {rolloutsOf} from './waves.js';

/** How many targets of one reconciler the view shows at a time. */
const TARGETS = 50;

/** @typedef {Items<TargetStatus & {mayRetry: boolean}> & {absent: import('./absent.js').Absent}} Pending the targets that are not applied, or absent */

/** @typedef {{targets: Map<string, Pending | null>, reverts: Set<string>}} Details the data that the view reads beside the status */

/**
 * Shows the link to the view with the most urgent news of the page's branch; nothing in a tree without reconcilers.
 * @param {Page} page
 * @param {URL} url
 */
export const reconcilersLink = (page, url) =>
  showStatus(() =>
    status.reconcilers.length
      ? html`<a
          href=${places.link('/reconcilers')}
          aria-current=${places.route(url) === '/reconcilers' ? 'page' : nothing}
          >Reconcilers ${urgent(ownReconcilers(page.branch))}</a
        >`
      : nothing,
  );

/** @param {Reconciler[]} reconcilers */
function urgent(reconcilers) {
  if (reconcilers.some(({rollouts}) => rollouts?.halted)) return mark('STOPPED', 'halted');
  /** @type {[TargetState, 'failing' | 'drifted' | 'due'][]} */
  const kinds = [
    ['FAILED', 'failing'],
    ['DRIFTED', 'drifted'],
    ['DUE', 'due'],
  ];
  for (const [state, kind] of kinds) {
    const count = reconcilers.reduce((sum, one) => sum + one[kind], 0);
    if (count)
      return mark(state, html`${number(count)}<span class="unseen"> ${kind}</span>`, `${number(count)} ${kind}`);
  }
  return nothing;
}

/**
 * Returns the bar of a reconciler that holds changes back, and the few words that stand for it; none for one that works.
 * @param {Reconciler} reconciler
 */
function barsOf({name, instance, paused, problem, rollouts}) {
  const isGrave = !instance || !!problem;
  if (!isGrave && !paused && !rollouts?.halted) return [];
  const isHalt = !isGrave && !paused;
  const state = !instance ? 'is not running' : problem ? 'cannot work' : paused ? 'is paused' : 'is halted';
  const link = reconcilerLink(name);
  const bar = html`<p class="warning ${isGrave ? 'grave' : ''}" role="status">
    <b>${instance ? html`${link} ${state}.` : html`No instance of ${link} is running.`}</b>
    Changes ${isHalt ? 'may' : 'do'} not reach its targets.
    ${isHalt && rollouts?.halts.length ? remediesLink(name) : nothing}
  </p>`;
  return [{words: `${name} ${state}`, isGrave, bar}];
}

/**
 * Shows a bar for each reconciler of the page's branch that sends nothing, and one if the status cannot be read.
 * @param {Page} page
 */
export const warnings = (page) =>
  showStatus(() => {
    if (!status.reconcilers.length) return nothing;
    if (status.problem) {
      return html`<p class="warning" role="status">The status of reconcilers may be out of date: ${status.problem}</p>`;
    }
    const bars = ownReconcilers(page.branch).flatMap(barsOf);
    if (!bars.length) return nothing;
    const {words, isGrave} = bars.find((one) => one.isGrave) ?? bars[0];
    return phoneFold(
      html`<b role="status">${words}${bars.length > 1 ? `, and ${some(bars.length - 1, 'more warning')}` : ''}</b>`,
      bars.map(({bar}) => bar),
      isGrave ? 'bars grave' : 'bars',
    );
  });

/**
 * Shows the share of targets that are done. The numbers stand beside it as text.
 * @type {(done: number, all: number) => unknown}
 */
const meter = (done, all) => html`<progress aria-hidden="true" max=${all || 1} value=${all ? done : 1}></progress>`;

/**
 * Shows how many targets have a commit, or a link to its rollback.
 * @param {Arrival} arrival
 */
function reach(arrival) {
  const {own, taken_back_by} = arrival;
  return taken_back_by
    ? html`${progress(arrival)} <a href=${places.link(`/commit/${taken_back_by}`)}>See the rollback commit</a>`
    : html`${own?.targets ? meter(own.targets - own.waiting, own.targets) : nothing} ${progress(arrival)}`;
}

/**
 * Shows how far a commit has arrived, for each reconciler whose branch has it.
 * @param {Commit} commit
 */
export const commitStatus = async (commit) =>
  showFeed(await followArrivals(null, [commit]), (all) =>
    arrivalsOf(all, commit).map(
      (one) =>
        html`<section class="delivery" aria-label="Status in ${one.reconciler}">
          <p class="summary">${reconcilerLink(one.reconciler)} ${reach(one)}</p>
          ${ownTargets(one)}
        </section>`,
    ),
  );

/** @type {(templates: [string, unknown][], style: string) => unknown} */
const keyed = (templates, style) =>
  html`<keyed-list role="list" class=${style} .items=${new Map(templates)}></keyed-list>`;

/**
 * @param {Page} page
 * @param {Reconciler} reconciler
 * @param {Pending | null | undefined} pending
 * @param {string} after the path behind which the targets begin
 */
function targetList(page, {name, branch}, pending, after) {
  const items = pending?.items ?? [];
  const onBranch = {branch: branch === page.caller.branch ? '' : branch};
  /** @param {Pending['items'][number]} target */
  const line = (target) =>
    html`<p class="summary">
        ${mark(target.state)}
        <a class="item" href=${places.href(target.path, '', onBranch)}><bdi>${target.path}</bdi></a>
        ${facts(name, target)} ${target.mayRetry || target.held ? retryButton(page, name, target) : nothing}
      </p>
      ${lastError(target)}`;
  const next = places.link('/reconcilers', {name, after: items.at(-1)?.path});
  // Applied targets follow the last page of the others.
  const absent = pending?.next ? null : pending?.absent;
  /** @type {[string, unknown][]} */
  const lines = items.map((target) => [target.path, line(target)]);
  if (absent) lines.push(...absentLines(absent, onBranch).filter(([path]) => items.every((due) => due.path !== path)));
  return html`${lines.length ? keyed(lines, 'pending-targets') : nothing}
  ${absent ? furtherAbsent(name, absent) : nothing}
  ${
    pending?.next || after
      ? html`<p class="pager">
          ${pending?.next ? html`<a class="button" href=${next}>Next ${TARGETS}</a>` : nothing}
          ${after ? html`<a href=${places.link('/reconcilers', {name})}>Back to the first page</a>` : nothing}
        </p>`
      : nothing
  }`;
}

/**
 * @param {Page} page
 * @param {Reconciler} reconciler
 */
function counts(page, reconciler) {
  const {applied, targets, not_fetched, absent, problem, oldest_due} = reconciler;
  if (!hasTargets(reconciler)) {
    const none = page.caller.reads_all ? 'It has no targets.' : 'It has no targets in your part of the tree.';
    return problem ? nothing : html`<p class="summary counts note">${none}</p>`;
  }
  return html`<p class="summary counts">
    ${meter(applied, targets)}
    <span><b>${number(applied)}</b> of ${number(targets)} applied</span>
    ${not_fetched ? html`<span><b>${number(not_fetched)}</b> not fetched</span>` : nothing}
    ${problem ? nothing : tally(reconciler)} ${absent ? mark('PAUSED', `${number(absent)} absent`) : nothing}
    ${oldest_due ? html`<span class="facts">the oldest has waited for ${span(oldest_due)}</span>` : nothing}
  </p>`;
}

/**
 * @param {Page} page
 * @param {Reconciler} reconciler
 * @param {Pending | null | undefined} pending
 * @param {string} after
 * @param {Set<string>} reverts the commands of the halts' reverts that the user may make
 */
function card(page, reconciler, pending, after, reverts) {
  const {name, pattern, branch, instance, last_seen, paused, problem, failing, drifted} = reconciler;
  return html`<section class="panel reconciler" aria-label=${name}>
    <div class="head">
      <h2 tabindex="-1">${name}</h2>
      ${!instance ? mark('STOPPED', 'not running') : nothing} ${paused ? mark('PAUSED') : nothing}
      <span class="facts"
        ><code>${pattern}</code> on
        <bdi>${branch}</bdi>${instance ? html` · runs in <bdi>${instance}</bdi>` : nothing}</span
      >
      <div class="actions">
        ${
          failing + drifted && isRetryAdvised(reconciler) && pending?.items.some(({mayRetry}) => mayRetry)
            ? html`<button @click=${operate(page, name, 'retry', {all: 'true'})}>
                Retry all ${drifted ? (failing ? 'failing and drifted' : 'drifted') : 'failing'}
              </button>`
            : nothing
        }
        ${
          maySteer(page, name)
            ? html`<button class=${paused ? 'main' : ''} @click=${operate(page, name, paused ? 'resume' : 'pause')}>
                ${paused ? 'Resume' : 'Pause'}
              </button>`
            : nothing
        }
      </div>
    </div>
    ${
      instance
        ? nothing
        : html`<p class="warning grave">
            <span class="clause">
              No instance is running. ${last_seen ? html`The last one was seen ${span(last_seen)} ago.` : nothing} Start
              ${reconciler.not_fetched === undefined ? 'one' : 'a server'}.
            </span>
            <span class="clause">
              If the reconciler is no longer needed, delete its records:
              <code class="command">revtree reconcile --forget ${name}</code>
            </span>
          </p>`
    }
    ${problem ? html`<p class="warning grave">${sentences(problem)}</p>` : nothing}
    ${paused ? html`<p class="warning">${sentences(pauseReason(withoutColours(paused)))}</p>` : nothing}
    ${haltsOf(page, reconciler, reverts)} ${counts(page, reconciler)}
    ${rolloutsOf(page, reconciler)}${targetList(page, reconciler, pending, after)}
  </section>`;
}

/** @type {ViewLoader} */
export async function reconcilersView(page, url) {
  const [only, after] = ['name', 'after'].map((name) => url.searchParams.get(name) ?? '');
  const chosen = () => status.reconcilers.filter(({name}) => !only || name === only);
  /** @type {(reconciler: Reconciler, earlier?: Pending | null) => Promise<[string, Pending | null]>} */
  const pending = async (reconciler, earlier) => {
    const {name, branch, arrived} = reconciler;
    const absent = await readAbsent(reconciler, earlier?.absent);
    /** @type {Items<TargetStatus> | null} */
    const found =
      arrived && !reconciler.absent
        ? null
        : await ifFound(get(`${routeOf(name)}/targets`, {pending: 'true', after, limit: TARGETS}));
    if (!found) return [name, null];
    const rightsOf = await rightsAtEach(
      page,
      found.items.map(({path}) => path),
      branch,
    );
    return [
      name,
      {...found, absent, items: found.items.map((one) => ({...one, mayRetry: covers(rightsOf(one.path).write)}))},
    ];
  };
  await poll();
  /** @type {(earlier?: Details) => Promise<Details>} */
  const read = async (earlier) => {
    const [reverts, targets] = await Promise.all([
      allowedReverts(page, chosen()),
      Promise.all(chosen().map((one) => pending(one, earlier?.targets.get(one.name)))),
    ]);
    return {reverts, targets: new Map(targets)};
  };
  const feed = await follow(null, `pending ${only} ${after}`, read);
  const none = () =>
    html`<div class="panel blank">
      ${
        status.problem
          ? html`<p role="alert">${status.problem}</p>`
          : html`<p><b>${only ? `There is no reconciler “${only}”.` : 'This tree has no reconcilers.'}</b></p>
              <p>A reconciler applies nodes to their devices; <code>revtree reconcile</code> starts one.</p>`
      }
    </div>`;
  /** @param {Details} details */
  const cards = ({targets, reverts}) =>
    keyed(
      chosen().map((one) => [one.name, card(page, one, targets.get(one.name), after, reverts)]),
      'reconcilers',
    );
  return {
    title: 'Reconcilers',
    start: () => resumeRevert(page, url),
    content: html`<div class="head">
        <h1 tabindex="-1">Reconcilers</h1>
        ${chosen().length < status.reconcilers.length ? html`<a href=${places.link('/reconcilers')}>Show all</a>` : nothing}
      </div>
      ${chosen().length ? showFeed(feed, cards) : showStatus(none)}`,
  };
}
