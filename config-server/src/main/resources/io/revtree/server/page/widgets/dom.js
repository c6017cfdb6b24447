// Access to the elements of the page, with their types, and the common parts of forms and dialogs.
import {html, nothing, render} from '../lit/lit-html.js';
import {readable} from './sentences.js';

/**
 * Returns the first element of a selector.
 * @param {string} selector
 * @param {ParentNode} within
 * @returns {HTMLElement | null}
 */
export const element = (selector, within = document) => within.querySelector(selector);

/**
 * @param {string} selector
 * @returns {HTMLElement[]}
 */
export const elements = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/**
 * Gives the focus to an element, or else to the heading of the view, without scrolling.
 * @param {HTMLElement | null} [preferred]
 */
export const refocus = (preferred) => (preferred ?? element('main h1'))?.focus({preventScroll: true});

/**
 * Takes over the submission of a form, and returns the form.
 * @param {Event} event
 */
export function submitted(event) {
  event.preventDefault();
  return /** @type {HTMLFormElement} */ (event.target);
}

/**
 * Returns the text of an input, without blanks around it.
 * @param {HTMLFormElement} form
 * @param {string} name
 */
export const entered = (form, name) => String(new FormData(form).get(name)).trim();

/**
 * Shows a text in the output of a form.
 * @param {HTMLFormElement} form
 * @param {string} text
 */
export function report(form, text) {
  const content = document.createElement('span');
  render(readable(text), content);
  element('output', form)?.replaceChildren(text && content);
}

/**
 * Copies a text. Without HTTPS, a browser has no clipboard for scripts, and copies only what is selected.
 * @param {HTMLElement} button shows the success
 * @param {HTMLElement} shown the element with the text
 */
export async function copy(button, shown = button) {
  getSelection()?.selectAllChildren(shown);
  const isCopied = await navigator.clipboard?.writeText(shown.textContent.trim()).then(
    () => true,
    () => false,
  );
  if (!isCopied && !document.execCommand('copy')) return;
  getSelection()?.removeAllRanges();
  button.classList.add('copied');
  setTimeout(() => button.classList.remove('copied'), 1500);
}

/** @param {string | undefined} message */
export const problemLine = (message) =>
  message ? html`<p class="problem" role="alert">${readable(message)}</p>` : nothing;

/**
 * Adds a dialog to the document, until it is closed.
 * @param {Record<string, string>} attributes
 */
export function newDialog(attributes) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  for (const [name, value] of Object.entries(attributes)) dialog.setAttribute(name, value);
  dialog.addEventListener('close', () => dialog.remove());
  return dialog;
}

/**
 * Keeps a dialog open against the key Escape for as long as a condition holds.
 * @param {HTMLDialogElement} dialog
 * @param {() => boolean} isHeld
 */
export function holdOpen(dialog, isHeld) {
  const closed = new AbortController();
  dialog.addEventListener('close', () => closed.abort());
  // A browser ignores a second refusal of the event "cancel". The key's target is the body if all controls are disabled.
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Escape' && isHeld()) event.preventDefault();
    },
    {signal: closed.signal},
  );
}

/** @type {(name: string, content: Blob) => void} */
export function saveFile(name, content) {
  const href = URL.createObjectURL(content);
  Object.assign(document.createElement('a'), {href, download: name}).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000); // a browser may ask its user first
}
