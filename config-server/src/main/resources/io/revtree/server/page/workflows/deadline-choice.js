// The choice of a deadline in the dialog of a change.
import {html, nothing} from '../lit/lit-html.js';
import {reconcilersOf} from './status.js';

const TIMES = [
  ['1m', '1 minute'],
  ['5m', '5 minutes'],
  ['10m', '10 minutes'],
  ['30m', '30 minutes'],
  ['2h', '2 hours'],
  ['24h', '24 hours'],
];

/**
 * Returns the controls for the deadline of one commit, and the parameters that they stand for.
 * @param {string} branch
 * @param {() => void} changed is called when the controls need to be drawn again
 * @param {() => void} [confirmerChanged] is called when the advice about the commit may differ
 */
export function deadlineChoice(branch, changed, confirmerChanged = () => {}) {
  const reconcilers = reconcilersOf(branch).map(({name}) => name);
  let within = '';
  let reconciler = '';

  /** @param {Event & {target: HTMLSelectElement}} event */
  const chooseTime = ({target}) => {
    within = target.value;
    if (!within && reconciler) setReconciler('');
    changed();
  };
  /** @param {string} name */
  const setReconciler = (name) => {
    reconciler = name;
    confirmerChanged();
  };
  /** @param {Event & {target: HTMLSelectElement}} event */
  const chooseReconciler = ({target}) => setReconciler(target.value);
  const confirmer = () =>
    html`<label
      >Confirmed by
      <select name="confirm_when_applied" @change=${chooseReconciler}>
        <option value="">a person</option>
        ${reconcilers.map((name) => html`<option value=${name}>${name}, once it is applied</option>`)}
      </select></label
    >`;

  return {
    parameters: () => ({confirm_within: within, confirm_when_applied: reconciler}),
    view: () =>
      html`<div class="deadline-choice">
        <label
          >Automatic rollback
          <select name="confirm_within" @change=${chooseTime}>
            <option value="">off</option>
            ${TIMES.map(([time, text]) => html`<option value=${time}>unless confirmed within ${text}</option>`)}
          </select></label
        >
        ${within && reconcilers.length ? confirmer() : nothing}
      </div>`,
  };
}
