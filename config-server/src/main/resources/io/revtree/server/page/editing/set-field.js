// The dialog that sets one field of many nodes in one commit. It keeps its input while the preview lies above it.
import {html, nothing, render} from '../lit/lit-html.js';
import {some} from '../data/texts.js';
import {get, ifFound, Problem} from '../client/api.js';
import {element, newDialog} from '../widgets/dom.js';
import {input, isNested, submitting, valueIn} from './controls.js';
import {SIDES} from './edits.js';

/**
 * Returns the declaration of a field path that can be set. The path goes into URLs, so it has no value that may be a secret.
 * @type {(place: Place, name: string, at: string) => Promise<Field | undefined>}
 */
async function declarationOf({path, fields, secrets}, name, at) {
  const top = fields.find((one) => one.name === name.split(/[.[]/)[0] && !one.key && !one.access);
  if (!top || top.name === name) return top;
  if ((secrets ? name : name.replace(/\[.*?]/g, '')).includes('=')) return undefined;
  return (await ifFound(get('/v1/schema', {path, at, field: name})))?.field;
}

/**
 * @param {Page} page
 * @param {{paths: string[], base: string, offered: string[]}} nodes with the commit that the user sees, and some field paths
 * @param {() => void} committed
 */
export async function setField(page, {paths, base, offered}, committed) {
  /** @type {Place} */
  const place = await get('/v1/schema', {path: paths[0], at: base});
  if (element('dialog[open]')) return; // a double click
  const editable = place.fields.filter(({key, access}) => !key && !access).map((one) => one.name);
  const names = new Set([...editable, ...offered.filter((one) => editable.includes(one.split(/[.[]/)[0]))]);
  const nodes = some(paths.length, 'node');
  let name = '';
  /** @type {Field | undefined} */
  let field;
  let isWaiting = false;

  /** @param {Event & {target: HTMLInputElement}} event */
  const choose = async ({target}) => {
    const typed = target.value.trim();
    [name, field] = [typed, undefined];
    draw();
    const declared = await declarationOf(place, typed, base);
    if (name === typed) field = declared;
    draw();
  };
  /** Returns the declaration for the control. A nested value is typed as JSON, which is masked if it may have a secret. */
  const plain = (/** @type {Field} */ one) =>
    isNested(one) ? /** @type {Field} */ ({name, type: 'text', secret: one.secret ?? one.has_secrets}) : one;
  const send = submitting(async () => {
    if (isWaiting) return;
    if (!field) throw new Problem(400, `${paths[0]} has no such field that can be set. Choose one from the list.`);
    const value = await valueIn(plain(field), /** @type {HTMLInputElement} */ (element('#new-value')));
    if (value === undefined && plain(field).secret) throw new Problem(400, 'Enter the new secret.');
    const edit = value === undefined ? {op: 'remove', field: name} : {op: 'assign', value: [`${name}=${value}`]};
    const title = `${value === undefined ? 'Clear' : 'Set'} ${name} of ${nodes}`;
    const request = () => ({url: '/v1/commits', body: {base, edits: paths.map((path) => ({...edit, path}))}});
    isWaiting = true;
    draw();
    try {
      if (!(await page.preview({title, action: 'Save', message: title, sides: SIDES, isBulk: true, request}))) return;
      dialog.close();
      committed();
    } finally {
      isWaiting = false;
      draw();
    }
  });

  const dialog = newDialog({class: 'question set-field', 'aria-labelledby': 'set-title'});
  const view = () =>
    html`<form class="decision" @submit=${send}>
      <h1 id="set-title">Set a field of ${nodes}</h1>
      <label>Field <input name="field" list="set-fields" required autocomplete="off" @input=${choose} /></label>
      <datalist id="set-fields">${[...names].map((one) => html`<option value=${one}></option>`)}</datalist>
      <label
        >Value${field && isNested(field) ? ', as JSON' : ''}
        ${field ? input(plain(field), undefined, 'new-value', name) : html`<input disabled placeholder="Choose a field first" />`}</label
      >
      <output id="field-problem" role="alert"></output>
      <footer>
        <span>${field && !plain(field).secret ? 'An empty value clears the field.' : nothing}</span>
        ${isWaiting ? html`<b role="status">Checking …</b>` : html`<button type="button" @click=${() => dialog.close()}>Cancel</button>`}
        <button class="main">Preview</button>
      </footer>
    </form>`;
  const draw = () => render(view(), dialog);
  const address = location.href;
  dialog.addEventListener('close', () => location.href === address && page.again()); // a control holds back live updates
  draw();
  dialog.showModal();
}
