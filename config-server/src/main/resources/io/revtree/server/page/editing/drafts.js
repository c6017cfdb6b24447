// Input of forms that is not committed. The user is asked before leaving it, and the browser's Back restores it.
import {hasInput, isChanged} from '../widgets/unsaved.js';
import {controls, unhide} from './controls.js';
import {reopening} from './value-editor.js';

/**
 * The forms that were left with input, by the entries of the browser's history. Each keeps its view: the input is a change
 * of the state in which the form was opened. The editor of one value is not part of its view, and is opened again.
 * @type {Map<number, {view: View, texts: string[], reopen: (() => void) | null}>}
 */
const drafts = new Map();

/**
 * Keeps the input of the form that is shown, if it has any.
 * @param {number} entry
 * @param {View} view
 */
export function keep(entry, view) {
  if (hasInput()) drafts.set(entry, {view, texts: controls().map((control) => control.value), reopen: reopening()});
}

/**
 * Returns the view of a form that was left with input.
 * @param {number} entry
 */
export const viewOf = (entry) => drafts.get(entry)?.view;

/**
 * Fills the input in again, once that view is drawn.
 * @param {number} entry
 */
export function restore(entry) {
  const draft = drafts.get(entry);
  if (!draft) return;
  drafts.delete(entry);
  draft.reopen?.();
  controls().forEach((control, i) => {
    control.value = draft.texts[i];
    if (isChanged(control)) unhide(control);
  });
}

addEventListener('beforeunload', (event) => {
  if (hasInput()) event.preventDefault();
});
