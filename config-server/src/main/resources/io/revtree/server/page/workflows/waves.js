// The roll-outs of a reconciler: a picture of their waves, what each waits for, and the buttons that steer them.
// People see the positions of waves in the policy's sizes, which are the `steps` of a roll-out.
import {html, nothing} from '../lit/lit-html.js';
import {number, some} from '../data/texts.js';
import {policyInWords} from '../data/wave-policy.js';
import {send, withQuery} from '../client/api.js';
import * as places from '../client/places.js';
import {maySteer} from '../client/rights.js';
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
 * Shows those who may steer the button that frees the held targets at or below a path.
 * @param {Page} page
 * @param {string} name
 * @param {string} path
 */
export function freeButton(page, name, path) {
  if (!maySteer(page, name)) return nothing;
  const [text, targets] = path === '/' ? ['Send all now', 'all held targets'] : ['Send now', path];
  const submit = async () => {
    const {freed, commits, complete} = /** @type {FreedTargets} */ (await steer(name, 'now', {path}));
    const links = commits.map((id) => html` ${commitLink(id)}`);
    toast(
      html`Freed
      ${some(freed, 'target')}${links.length ? html`, with${links}` : nothing}${complete ? '' : ', and perhaps other commits'}`,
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
function passButton(name, {number: rollout, wave, waves, steps, phase}) {
  const position = steps.find(({present}) => present)?.wave;
  const next = waves[wave]; // it may have the same position
  const content = () =>
    html`<p>
      The wave passes without its soak and its check.
      ${next ? `The roll-out goes on with ${some(next.targets, 'target')}.` : 'The roll-out ends.'}
    </p>`;
  const question = {
    title: `Pass wave ${position} of roll-out ${rollout}?`,
    action: 'Pass the wave',
    isDanger: phase === 'HALTED',
    content,
    submit: () => steer(name, 'next', {rollout, wave}),
  };
  return html`<button class="small" @click=${() => ask(question)}>Pass wave ${position}</button>`;
}

/**
 * Tells what the present wave waits for.
 * @param {Reconciler} reconciler
 * @param {Rollout} rollout
 */
function outlook({instance, paused, rollouts}, {phase, until, reason}) {
  if (phase === 'HALTED') return html`${mark('STOPPED', 'halted')} ${reason}`;
  if (!instance) return mark('PAUSED', 'waits for an instance');
  if (phase === 'CHECKING') return mark('RUNNING', until ? 'waits for its agents' : 'waits for the check');
  /** @param {string} event */
  const coming = (event) => (until && secondsUntil(until) > 0 ? html`${event} in ${span(until)}` : nothing);
  if (phase === 'SOAKING') return html`${mark('RUNNING', 'soaks')} ${coming('ends')}`;
  if (phase === 'CLOSED') return html`${mark('PAUSED', 'window closed')} ${coming('opens')}`;
  if (!paused && !until) return mark('DUE', rollouts?.open_wave ? 'waits for the open wave' : 'waits for its turn');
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
 * Shows one step, or the sum of several.
 * @param {Reconciler} reconciler
 * @param {Rollout} rollout
 * @param {number[]} range the index of the first step, and that behind the last
 */
function waveCard(reconciler, rollout, [from, to]) {
  const steps = rollout.steps.slice(from, to);
  const [first, last, previous] = [steps[0], rollout.steps[to - 1], rollout.steps[from - 1]];
  /** @param {'targets' | 'applied' | 'failed'} kind */
  const sum = (kind) => steps.reduce((all, step) => all + step[kind], 0);
  // One failure among 100,000 must stay visible.
  /** @param {'applied' | 'failed'} kind */
  const share = (kind) => (sum(kind) ? Math.max(2, (100 * sum(kind)) / sum('targets')) : 0);
  const [isPresent, isLater] = [first.present, rollout.steps.slice(0, from).some(({present}) => present)];
  const awaited = () => `waits for wave ${previous.wave}${previous.value ? ` (${previous.value})` : ''}`;
  return html`<li
    class=${isLater ? 'later' : isPresent ? rollout.phase.toLowerCase() : ''}
    aria-current=${isPresent ? 'step' : nothing}
  >
    <p>
      <b>${first.wave === last.wave ? `Wave ${first.wave}` : `Waves ${first.wave}–${last.wave}`}</b>
      ${first === last && first.value ? html`<code><bdi>${first.value}</bdi></code>` : nothing}
    </p>
    <svg aria-hidden="true">
      <rect width="${share('applied')}%" height="100%" />
      <rect class="failures" x="${100 - share('failed')}%" width="${share('failed')}%" height="100%" />
    </svg>
    <p>
      ${isLater || !sum('targets') ? some(sum('targets'), 'target') : results(sum('targets'), sum('applied'), sum('failed'))}
    </p>
    <p class="facts">
      ${isLater ? awaited() : isPresent ? outlook(reconciler, rollout) : sum('applied') ? mark('APPLIED', 'passed') : 'ended'}
    </p>
  </li>`;
}

/**
 * @param {Page} page
 * @param {Reconciler} reconciler
 * @param {Rollout} rollout
 */
function picture(page, reconciler, rollout) {
  const {steps, phase, last, carries, held} = rollout;
  const present = steps.findIndex((step) => step.present);
  const [from, to] = [Math.max(0, present - WAVES_BEFORE), Math.min(steps.length, present + 1 + WAVES_AFTER)];
  const near = Array.from({length: to - from}, (_, i) => [from + i, from + i + 1]);
  const ranges = [[0, from], ...near, [to, steps.length]].filter(([first, end]) => first < end);
  return html`<div class="rollout">
    <p class="summary">
      <b>Roll-out ${rollout.number}</b>
      <span>${names(carries)}</span>
      <span class="facts"
        >began
        <a href=${places.link(`/commit/${rollout.commit}`)}>${span(rollout.began)} ago</a
        >${last ? ` · ${some(last, 'target')} unreachable or failed, which no wave waits for` : nothing}</span
      >
      ${maySteer(page, reconciler.name) ? passButton(reconciler.name, rollout) : nothing}
    </p>
    <ol class="waves">
      ${ranges.map((range) => waveCard(reconciler, rollout, range))}
    </ol>
    ${held && phase !== 'HALTED' ? html`<p class="facts waits">A halt holds ${some(held, 'target')} of this roll-out.</p>` : nothing}
  </div>`;
}

/**
 * Tells how many targets are held, and what they wait for.
 * @param {NonNullable<Reconciler['rollouts']>} rollouts
 */
function heldTargets({held, queued, halted}) {
  const awaited = halted ? 'a wave or for a halt to end' : 'a wave';
  const rest = queued ? ` (${number(queued)} not in a roll-out yet)` : '';
  return html`<span><b>${some(held, 'target')}</b> waiting for ${awaited}${rest}</span>`;
}

/**
 * Tells which wave the queued targets and the other roll-outs wait for.
 * @param {NonNullable<Reconciler['rollouts']>} rollouts
 */
function queue({queued, open, open_wave}) {
  if (!open_wave || (!queued && open.length < 2)) return nothing;
  return html`<span class="facts queue"
    >${queued ? 'The next roll-out begins after' : 'The open wave is'} <bdi>${open_wave}</bdi>.</span
  >`;
}

/**
 * Shows the policy and the open roll-outs; nothing for a reconciler without waves.
 * @param {Page} page
 * @param {Reconciler} reconciler
 */
export function rolloutsOf(page, reconciler) {
  const {name, rollouts} = reconciler;
  if (!rollouts) return nothing;
  const {policy, held, window_opens, open} = rollouts;
  const canStop = maySteer(page, name) && open.some(({phase}) => phase !== 'HALTED');
  return html`${open.map((rollout) => picture(page, reconciler, rollout))}
    <p class="rollout summary">
      ${held ? heldTargets(rollouts) : nothing}
      ${window_opens ? mark('PAUSED', html`the window opens in ${span(window_opens)}`) : nothing}
      <span class="actions">
        ${canStop ? html`<button class="small" @click=${page.action(() => steer(name, 'stop'))}>Stop</button>` : nothing}
        ${held || open.some((rollout) => rollout.held) ? freeButton(page, name, '/') : nothing}
      </span>
      ${queue(rollouts)}
      <span class="facts policy">${policyInWords(policy)}</span>
    </p>`;
}
