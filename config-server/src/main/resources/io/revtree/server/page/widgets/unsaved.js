// Whether the form that is shown has unsaved input. Each of its controls keeps its first text in `data-given`.
import {elements} from './dom.js';

export const CONTROLS = 'form [data-given]';

/**
 * Returns whether the user has changed the text of a control. A browser changes line breaks by itself.
 * @param {HTMLElement & {value?: string}} control
 */
export const isChanged = (control) => control.value !== control.dataset.given?.replace(/\r\n?/g, '\n');

export const hasInput = () => elements(CONTROLS).some(isChanged);

/** Returns whether the user wants to leave the form that is shown. */
export const mayLeave = () => !hasInput() || confirm('Leave this form? Its changes are not saved.');
