// Input of forms that is not committed. The user is asked before leaving it, and the way back restores it.
import {controls, isChanged} from './form.js';

/**
 * The forms that were left with input, by the entries of the browser's history. Each keeps its view: the input is a change
 * of the state in which the form was opened.
 * @type {Map<number, {view: View, texts: string[]}>}
 */
const drafts = new Map();

const hasInput = () => controls().some(isChanged);

/** Returns whether the user wants to leave the view that is shown. */
export const mayLeave = () => !hasInput() || confirm('Leave this form? Its changes are not saved.');

/**
 * Keeps the input of the form that is shown, if it has any.
 * @param {number} entry
 * @param {View} view
 */
export function keep(entry, view) {
  if (hasInput()) drafts.set(entry, {view, texts: controls().map((control) => control.value)});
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
  const texts = drafts.get(entry)?.texts;
  if (texts)
    controls().forEach((control, i) => {
      control.value = texts[i];
    });
  drafts.delete(entry);
}

addEventListener('beforeunload', (event) => {
  if (hasInput()) event.preventDefault();
});
