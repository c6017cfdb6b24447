// The keys that a reference can have, as the suggestions of an input. A container can be huge, so they follow the typed text.
import {html, render} from '../lit/lit-html.js';
import {asProblem, get} from '../client/api.js';

const KEYS_MAX = 20;

/** The pause in typing after which keys are requested. */
const PAUSE_MILLIS = 120;

let timer = 0;

/**
 * Returns the listener for `focus` and `input` that fills the list of an input with the first keys that begin with its text.
 * @param {string} container
 * @returns {(event: Event & {target: HTMLInputElement}) => void}
 */
export const offerKeys =
  (container) =>
  ({target}) => {
    const begins = target.value;
    const fill = async () => {
      /** @type {Items<ChildItem>} */
      const {items} = await get('/v1/tree', {path: container, begins, limit: KEYS_MAX, etag: 'false'});
      const options = items.map(({key}) => html`<option value=${decodeURIComponent(key)}></option>`);
      if (target.list && target.value === begins) render(options, target.list);
    };
    clearTimeout(timer);
    timer = setTimeout(() => fill().catch(asProblem), PAUSE_MILLIS); // a key can be typed without suggestions
  };

/**
 * Shows an input that finds a key for a text editor.
 * @param {string} id
 * @param {string} container
 * @param {string} action the text of the button
 * @param {(key: string) => void} use
 */
export function keyPicker(id, container, action, use) {
  const offer = offerKeys(container);
  const pick = () => {
    const input = /** @type {HTMLInputElement} */ (document.getElementById(id));
    if (input.value) use(input.value);
    input.value = '';
  };
  /** @param {KeyboardEvent} event */
  const press = (event) => {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault(); // the form is not finished
    pick();
  };
  return html`<p class="key-picker" @input=${(/** @type {Event} */ event) => event.stopPropagation()}>
    <label for=${id}>Key in <bdi>${container}</bdi></label>
    <input id=${id} list="${id}-keys" dir="auto" autocomplete="off" @focus=${offer} @input=${offer} @keydown=${press} />
    <datalist id="${id}-keys"></datalist>
    <button type="button" class="small" @click=${pick}>${action}</button>
  </p>`;
}
