// The work beside the fleet: the proposals that wait for the user, and the open roll-outs.
import {html, nothing} from '../lit/lit-html.js';
import {number} from '../data/texts.js';
import {get, ifFound} from '../client/api.js';
import * as places from '../client/places.js';
import {maySteer} from '../client/rights.js';
import {mark, span} from '../workflows/marks.js';
import {proposalRow} from '../workflows/proposals.js';
import {ownReconcilers, status} from '../workflows/status.js';
import {bar} from './states.js';

const PROPOSALS_MAX = 5;

/** @type {Record<Rollout['phase'], Parameters<typeof mark>>} */
const PHASES = {
  CALLING: ['RUNNING', 'under way'],
  CLOSED: ['PAUSED', 'window closed'],
  SOAKING: ['RUNNING', 'soaking'],
  CHECKING: ['RUNNING', 'checking'],
  HALTED: ['STOPPED', 'halted'],
};

/** @returns {Promise<Proposal[]>} */
export const readWaiting = async () => (await ifFound(get('/v1/proposals', {waiting: 'true'})))?.proposals ?? [];

/** @param {Proposal[]} proposals those that the user can approve or land */
export function waitingProposals(proposals) {
  const more = proposals.length - PROPOSALS_MAX;
  return html`<section class="for-you">
    <h2>Waiting for you</h2>
    ${
      proposals.length
        ? html`<ol class="panel bare">
            ${proposals.slice(0, PROPOSALS_MAX).map(proposalRow)}
          </ol>`
        : html`<p class="note">No proposal waits for you.</p>`
    }
    ${more > 0 ? html`<p class="note">${number(more)} more among the <a href=${places.link('/proposals', {branch: ''})}>open proposals</a>.</p>` : nothing}
  </section>`;
}

/**
 * @param {Reconciler} reconciler
 * @param {Rollout} rollout
 */
function rolloutRow({name, instance, paused}, {number: count, steps, phase, began, carries}) {
  /** @param {'targets' | 'applied' | 'failed'} kind */
  const sum = (kind) => steps.reduce((all, step) => all + step[kind], 0);
  const [targets, applied, failing] = [sum('targets'), sum('applied'), sum('failed')];
  const wave = steps.find(({present}) => present)?.wave;
  const isStill = phase !== 'HALTED' && (paused || !instance);
  return html`<li>
    <p class="summary">
      <a class="item name" href=${places.link('/reconcilers', {name})}>Roll-out ${count} of ${name}</a>
      ${isStill ? mark('PAUSED', instance ? 'paused' : 'not running') : mark(...PHASES[phase])}
    </p>
    ${carries.length ? html`<p class="facts">Changes <bdi>${carries.join(', ')}</bdi></p>` : nothing}
    ${bar({failing, drifted: 0, running: 0, due: 0, held: Math.max(0, targets - applied - failing), applied})}
    <p class="facts">
      ${wave ? `Wave ${wave} of ${steps.at(-1)?.wave} · ` : nothing}${number(applied)} of ${number(targets)}
      applied${failing ? `, ${number(failing)} failed` : nothing} · began ${span(began)} ago
    </p>
  </li>`;
}

/**
 * Shows the open roll-outs of the user's reconcilers; nothing if none of these has waves.
 * @param {Page} page
 */
export function openRollouts(page) {
  const reconcilers = ownReconcilers().filter(({rollouts}) => rollouts);
  if (!reconcilers.length) return nothing;
  const rows = reconcilers.flatMap((one) => one.rollouts?.open.map((rollout) => rolloutRow(one, rollout)) ?? []);
  const hidden = reconcilers.map(({name}) => name).filter((name) => !page.caller.reads_all && !maySteer(page, name));
  return html`<section class="open-rollouts">
    <h2>Open roll-outs</h2>
    ${
      rows.length
        ? html`<ol class="panel bare">
            ${rows}
          </ol>`
        : hidden.length
          ? nothing
          : html`<p class="note">${status.problem ? 'Unknown.' : 'None.'}</p>`
    }
    ${hidden.length ? html`<p class="note">Seeing those of ${hidden.join(', ')} needs the right to steer.</p>` : nothing}
  </section>`;
}
