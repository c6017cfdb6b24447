// The roll-outs of a reconciler: a picture of their waves, what each waits for, and the buttons with which an admin steers them.
import {html, nothing} from '../lit/lit-html.js';
import {number, some, withoutColours} from '../data/texts.js';
import {send, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {ask} from '../widgets/question.js';
import {toast} from '../widgets/toast.js';
import {mark, secondsUntil, span} from './marks.js';
import {poll, routeOf} from './status.js';

/** How many waves before and after the present one are drawn singly. */
const [WAVES_BEFORE, WAVES_AFTER] = [1, 2];

/**
 * @param {string} name
 * @param {'next' | 'stop' | 'now'} action
 * @param {Query} parameters
 */
async function steer(name, action, parameters = {}) {
  const answer = await send('POST', withQuery(`${routeOf(name)}/rollout/${action}`, parameters));
  await poll();
  return answer;
}

/** @param {string} id */
const commitLink = (id) => html`<a href=${places.link(`/commit/${id}`)}><code>${places.revision(id)}</code></a>`;

/** @param {string[]} all */
const names = (all) => all.map((name, i) => html`${i ? ', ' : nothing}<code><bdi>${name}</bdi></code>`);

/**
 * Shows an admin the button that frees the held targets at or below a path.
 * @param {Page} page
 * @param {string} name
 * @param {string} path
 */
export function freeButton(page, name, path) {
  if (page.caller.role !== 'admin') return nothing;
  const [text, targets] = path === '/' ? ['Send all now', 'all held targets'] : ['Send now', path];
  const submit = async () => {
    const {freed, commits, complete} = /** @type {FreedTargets} */ (await steer(name, 'now', {path}));
    const links = commits.map((id) => html` ${commitLink(id)}`);
    toast(
      html`Freed
      ${some(freed, 'target')}${links.length ? html`, with${links}` : nothing}${complete ? '' : ', and perhaps older commits'}`,
    );
  };
  const content = () =>
    html`<p>
      The newest state goes out at once, with every held commit, and without waves, check or window.
      ${path === '/' ? 'All halts end.' : nothing}
    </p>`;
  const question = {title: `Send to ${targets} now?`, action: text, isDanger: true, content, submit};
  return html`<button class="small" aria-label="${text} to ${targets}" @click=${() => ask(question)}>${text}</button>`;
}

/**
 * @param {string} name
 * @param {Rollout} rollout
 */
function passButton(name, {number: rollout, wave, waves, phase}) {
  const next = waves[wave];
  const content = () =>
    html`<p>
      The wave passes without its soak and its check.
      ${next ? `The next one has ${some(next.targets, 'target')}.` : 'The roll-out ends.'}
    </p>`;
  const question = {
    title: `Pass wave ${wave} of roll-out ${rollout}?`,
    action: 'Pass the wave',
    isDanger: phase === 'HALTED',
    content,
    submit: () => steer(name, 'next', {rollout, wave}),
  };
  return html`<button class="small" @click=${() => ask(question)}>Pass wave ${wave}</button>`;
}

/**
 * Tells what the present wave waits for.
 * @param {Reconciler} reconciler
 * @param {Rollout} rollout
 */
function outlook({instance, paused}, {phase, until, reason}) {
  if (phase === 'HALTED') return html`${mark('STOPPED', 'halted')} ${reason}`;
  if (!instance) return mark('PAUSED', 'waits for an instance');
  if (phase === 'CHECKING') return mark('RUNNING', until ? 'waits for its agents' : 'waits for the check');
  /** @param {string} event */
  const coming = (event) => (until && secondsUntil(until) > 0 ? html`${event} in ${span(until)}` : nothing);
  if (phase === 'SOAKING') return html`${mark('RUNNING', 'soaks')} ${coming('ends')}`;
  if (phase === 'CLOSED') return html`${mark('PAUSED', 'window closed')} ${coming('opens')}`;
  if (!paused && !until) return mark('DUE', 'waits for its turn');
  return paused ? mark('PAUSED') : html`${mark('RUNNING', 'calls')} ${coming('times out')}`;
}

/**
 * Shows the numbers of a wave that was reached. "0 applied" would mislead after a failed check, whose targets do have the change.
 * @type {(targets: number, applied: number, failed: number) => unknown}
 */
const results = (targets, applied, failed) =>
  failed && !applied
    ? html`<b>${number(failed)} of ${number(targets)} failed</b>`
    : html`${number(applied)} of ${number(targets)} applied${failed ? html`, <b>${number(failed)} failed</b>` : nothing}`;

/**
 * Shows one wave, or the sum of several.
 * @param {Reconciler} reconciler
 * @param {Rollout} rollout
 * @param {number[]} range the numbers of the first and the last wave
 */
function waveCard(reconciler, rollout, [first, last]) {
  const waves = rollout.waves.slice(first - 1, last);
  /** @param {'targets' | 'applied' | 'failed'} kind */
  const sum = (kind) => waves.reduce((all, wave) => all + wave[kind], 0);
  // One failure among 100,000 must stay visible.
  /** @param {'applied' | 'failed'} kind */
  const share = (kind) => (sum(kind) ? Math.max(2, (100 * sum(kind)) / sum('targets')) : 0);
  const [isPresent, isLater] = [first === rollout.wave, first > rollout.wave];
  return html`<li
    class=${isLater ? 'later' : isPresent ? rollout.phase.toLowerCase() : ''}
    aria-current=${isPresent ? 'step' : nothing}
  >
    <p>
      <b>${first === last ? `Wave ${first}` : `Waves ${first}–${last}`}</b>
      ${first === last && waves[0].value ? html`<code><bdi>${waves[0].value}</bdi></code>` : nothing}
    </p>
    <svg aria-hidden="true">
      <rect width="${share('applied')}%" height="100%" />
      <rect class="failures" x="${100 - share('failed')}%" width="${share('failed')}%" height="100%" />
    </svg>
    <p>${isLater ? some(sum('targets'), 'target') : results(sum('targets'), sum('applied'), sum('failed'))}</p>
    <p class="facts">
      ${isLater ? `waits for wave ${first - 1}` : isPresent ? outlook(reconciler, rollout) : sum('applied') ? mark('APPLIED', 'passed') : 'ended'}
    </p>
  </li>`;
}

/**
 * @param {Page} page
 * @param {Reconciler} reconciler
 * @param {Rollout} rollout
 */
function picture(page, reconciler, rollout) {
  const {wave, waves, causes, error, last, carries, held_places, held} = rollout;
  const [from, to] = [Math.max(1, wave - WAVES_BEFORE), Math.min(waves.length, wave + WAVES_AFTER)];
  const near = Array.from({length: to - from + 1}, (_, i) => [from + i, from + i]);
  const ranges = [[1, from - 1], ...near, [to + 1, waves.length]].filter(([first, end]) => first <= end);
  const onBranch = {branch: reconciler.branch === page.caller.branch ? '' : reconciler.branch};
  const further = waves[wave - 1].failed - causes.length;
  return html`<div class="rollout">
    <p class="summary">
      <b>Roll-out ${rollout.number}</b>
      <span>${names(carries)}</span>
      <span class="facts"
        >began
        <a href=${places.link(`/commit/${rollout.commit}`)}>${span(rollout.began)} ago</a
        >${last ? ` · ${some(last, 'target')} absent or tolerated` : nothing}</span
      >
      ${page.caller.role === 'admin' ? passButton(reconciler.name, rollout) : nothing}
    </p>
    <ol class="waves">
      ${ranges.map((range) => waveCard(reconciler, rollout, range))}
    </ol>
    ${causes.length ? html`<p class="facts causes">Halted at ${causes.map((path, i) => html`${i ? ', ' : nothing}<a href=${places.href(path, '', onBranch)}><bdi>${path}</bdi></a>`)}${further > 0 ? ` and ${number(further)} more` : nothing}</p>` : nothing}
    ${held_places.length ? html`<p class="facts causes">The halt holds every change of ${names(held_places)}: ${some(held, 'further target')}</p>` : held ? html`<p class="facts causes">A halt holds ${some(held, 'target')} of it</p>` : nothing}
    ${error ? html`<div class="error"><small>The check</small><samp dir="auto" tabindex="0">${withoutColours(error)}</samp></div>` : nothing}
  </div>`;
}

/**
 * Shows the policy and the open roll-outs; nothing for a reconciler without waves.
 * @param {Page} page
 * @param {Reconciler} reconciler
 */
export function rolloutsOf(page, reconciler) {
  const {name, rollouts} = reconciler;
  if (!rollouts) return nothing;
  const {policy, held, queued, window_opens, open} = rollouts;
  const canStop = page.caller.role === 'admin' && open.some(({phase}) => phase !== 'HALTED');
  return html`${open.map((rollout) => picture(page, reconciler, rollout))}
    <p class="rollout summary">
      ${held ? html`<span><b>${number(held)}</b> held${queued ? `, ${number(queued)} for the next roll-out` : nothing}</span>` : nothing}
      ${window_opens ? mark('PAUSED', html`the window opens in ${span(window_opens)}`) : nothing}
      <code class="facts">${policy}</code>
      <span class="actions">
        ${canStop ? html`<button class="small" @click=${page.action(() => steer(name, 'stop'))}>Stop</button>` : nothing}
        ${held ? freeButton(page, name, '/') : nothing}
      </span>
    </p>`;
}
