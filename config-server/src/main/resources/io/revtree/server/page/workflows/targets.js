// The status of a place on its own page: whether its target is applied, why not, and what is still to be sent.
import {html, nothing} from '../lit/lit-html.js';
import {number, some, withoutColours} from '../data/texts.js';
import {get, ifFound, send, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {covers, rightsAt} from '../client/rights.js';
import {phoneFold} from '../widgets/phone-fold.js';
import {readable, withCommands} from '../widgets/sentences.js';
import {toast} from '../widgets/toast.js';
import {time} from '../widgets/values.js';
import {changes} from '../changes/changes.js';
import {mark, readMarks, secondsUntil, span, tally} from './marks.js';
import {follow, poll, routeOf, showFeed, status} from './status.js';
import {freeButton} from './waves.js';

const CHANGES_MAX = 20;
const READS_MAX = 20;

/** @typedef {import('./marks.js').NamedMark & {details?: UnsentTarget | null, mayRetry?: boolean}} PlaceStatus */

/**
 * Returns the handler of a button that operates a reconciler.
 * @param {Page} page
 * @param {string} name
 * @param {'retry' | 'pause' | 'resume'} verb
 * @param {Query} parameters
 */
export const operate = (page, name, verb, parameters = {}) =>
  page.action(async () => {
    await send('POST', withQuery(`${routeOf(name)}/${verb}`, parameters));
    if (verb === 'retry')
      toast(html`Asked <b><bdi>${name}</bdi></b> to call <bdi>${parameters.path ?? 'these targets'}</bdi> again`);
    await poll();
  });

/** @param {string} name */
export const reconcilerLink = (name) => html`<a class="name" href=${places.link('/reconcilers', {name})}>${name}</a>`;

/**
 * Shows the button that makes a target due at once, where that changes something.
 * @param {Page} page
 * @param {string} name
 * @param {TargetStatus} target
 */
export function retryButton(page, name, {path, state, error, held}) {
  if (held) return freeButton(page, name, path);
  // The button of a failing target stays during each call, so that it keeps the focus.
  if (!error && (state === 'DUE' || state === 'RUNNING')) return nothing;
  const text = state === 'APPLIED' ? 'Send again' : 'Retry';
  return html`<button class="small" aria-label="${text} ${path}" @click=${operate(page, name, 'retry', {path})}>
    ${text}
  </button>`;
}

/**
 * Shows that a target is absent, and when its agent last asked.
 * @param {TargetStatus} target
 */
export const presence = ({absent, last_seen}) =>
  html`${absent ? html` · ${mark('PAUSED', 'absent')}` : nothing}${last_seen ? html` · last seen ${span(last_seen)} ago` : nothing}`;

/**
 * Tells what a target waits for.
 * @param {string} name
 * @param {TargetStatus} target
 */
function outlook(name, {state, next_try, held, not_fetched}) {
  const reconciler = status.reconcilers.find((one) => one.name === name);
  if (state === 'FAILED' || state === 'DRIFTED') return 'waits for a change or a retry';
  if (!reconciler?.instance) return 'waits for an instance';
  if (state === 'RUNNING') return 'a call is open';
  if (reconciler.paused) return 'waits for the end of the pause';
  if (held) return withCommands(held.replace('with a lower value of --wave-by', 'that comes earlier in the order'));
  if (not_fetched) return 'not fetched by its agent';
  return next_try && secondsUntil(next_try) > 0 ? html`next try in ${span(next_try)}` : 'waits for its call';
}

/**
 * Shows the age, the attempts and the next try of a target that is not applied.
 * @param {string} name
 * @param {TargetStatus} target
 */
export function facts(name, target) {
  const {state, removed, due_since, attempts, last_attempt} = target;
  return html`<span class="facts"
    >${removed ? 'removed from the tree · ' : nothing}${
      due_since ? html`${state === 'DRIFTED' ? 'drifted' : 'due'} for ${span(due_since)} · ` : nothing
    }${attempts ? `${some(attempts, 'attempt')} · ` : nothing}${last_attempt ? html`last tried ${span(last_attempt)} ago · ` : nothing}${outlook(name, target)}${presence(target)}</span
  >`;
}

/**
 * Shows the words of the device. A long text scrolls, also by keyboard.
 * @param {TargetStatus} target
 */
export const lastError = ({error, state}) =>
  error
    ? html`<div class="error">
        <small>${state === 'DRIFTED' ? 'Drift' : 'Last error'}</small>
        <samp dir="auto" tabindex=${error.length > 150 || error.includes('\n') ? 0 : nothing}
          >${error.includes('\n') ? withoutColours(error) : readable(withoutColours(error))}</samp
        >
      </div>`
    : nothing;

/** @param {TargetStatus} target */
const lastSuccess = ({applied_at, applied_commit}) =>
  applied_at && applied_commit
    ? html`${time(applied_at)}, from
        <a href=${places.link(`/commit/${applied_commit}`)}><code>${places.revision(applied_commit)}</code></a>`
    : nothing;

/** @param {UnsentTarget} target */
function unsent(target) {
  const reads = target.changed_reads.slice(0, READS_MAX);
  const moreReads = target.changed_read_count - reads.length;
  return html`<h2>
      Still to be sent
      <small>${target.applied_at ? html`last applied ${lastSuccess(target)}` : 'never applied'}</small>
    </h2>
    ${target.change_count ? changes(target.changes, target.change_count) : nothing}
    ${
      reads.length
        ? html`<p class="reads">
            Its last call read these places, which have changed:
            ${reads.map((path, i) => html`${i ? ', ' : nothing}<a href=${places.href(path)}><bdi>${path}</bdi></a>`)}${
              moreReads ? ` and ${number(moreReads)} more` : nothing
            }
          </p>`
        : nothing
    }
    ${
      target.change_count || reads.length
        ? nothing
        : html`<p class="note">
            ${target.removed ? 'The removal.' : 'The target is unchanged, but the device may have another state.'}
          </p>`
    }`;
}

/**
 * @param {Page} page
 * @param {PlaceStatus} place
 */
function panel(page, place) {
  const {reconciler, path, details} = place;
  if (place.target && !details) return nothing; // a node that neither the tree nor the reconciler has
  const label = `Status in ${reconciler}`;
  if (!details) {
    return html`<section class="delivery" aria-label=${label}>
      <p class="summary">${reconcilerLink(reconciler)} <span class="facts">targets below</span> ${tally(place)}</p>
    </section>`;
  }
  const isApplied = details.state === 'APPLIED';
  const whole = html`<section class="delivery ${isApplied ? '' : 'pending'}" aria-label=${label}>
    <p class="summary">
      ${reconcilerLink(reconciler)} <span role="status">${mark(details.state)}</span>
      ${
        details.path === path
          ? nothing
          : html`<span
              >as a part of <a href=${places.href(details.path)}><bdi>${details.path}</bdi></a></span
            >`
      }
      ${isApplied ? html`<span class="facts">${lastSuccess(details)}${presence(details)}</span>` : facts(reconciler, details)}
      ${place.mayRetry || details.held ? retryButton(page, reconciler, details) : nothing}
    </p>
    ${lastError(details)} ${isApplied ? nothing : unsent(details)}
  </section>`;
  return phoneFold(html`${reconciler} ${mark(details.state)}`, whole);
}

/**
 * Shows the status of a place for each reconciler that reaches it; nothing for an earlier state.
 * @param {Page} page
 * @param {Seen} seen
 */
export async function placeStatus(page, {place: {path}, at}) {
  if (at) return nothing;
  /** @type {(place: PlaceStatus, earlier: PlaceStatus[]) => Promise<PlaceStatus>} */
  const withDetails = async (place, earlier) => {
    if (!place.target) return place;
    /** @type {UnsentTarget | null} */
    const details = await ifFound(
      get(`${routeOf(place.reconciler)}/target`, {path: place.target, changes: CHANGES_MAX}),
    );
    // The folds of a difference belong to its objects.
    const same = earlier.find((one) => one.reconciler === place.reconciler)?.details?.changes;
    if (details && same && JSON.stringify(same) === JSON.stringify(details.changes)) details.changes = same;
    return {...place, details, mayRetry: covers((await rightsAt(page, place.target)).write)};
  };
  /** @param {PlaceStatus[]} earlier */
  const read = async (earlier = []) =>
    Promise.all((await readMarks(page.branch, path, [])).map((place) => withDetails(place, earlier)));
  return showFeed(await follow(page.branch, `place ${path}`, read), (all) => all.map((place) => panel(page, place)));
}
