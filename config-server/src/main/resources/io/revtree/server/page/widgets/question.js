// A dialog that asks for a few words before an action.
import {html, render} from '../lit/lit-html.js';
import {asProblem} from '../client/api.js';
import {holdOpen, newDialog, problemLine, submitted} from './dom.js';
import {toastFailure} from './toast.js';

/**
 * Opens the dialog, and returns the function that draws it again. A refusal is shown in it, and keeps the input.
 * @param {object} question
 * @param {string} question.title
 * @param {string} question.action the text of the button
 * @param {boolean} [question.isDanger]
 * @param {() => unknown} question.content returns the controls
 * @param {(form: HTMLFormElement) => Promise<unknown>} question.submit
 * @returns {() => void}
 */
export function ask({title, action, isDanger, content, submit}) {
  let fault = '';
  let isWaiting = false;
  const dialog = newDialog({class: 'question', 'aria-labelledby': 'question-title'});
  /** @param {Event} event */
  const send = async (event) => {
    const form = submitted(event);
    if (isWaiting) return;
    [isWaiting, fault] = [true, ''];
    draw();
    try {
      await submit(form);
      dialog.close();
    } catch (problem) {
      fault = asProblem(problem).message;
      if (!dialog.open) toastFailure(title, fault);
    }
    isWaiting = false;
    draw();
  };
  const draw = () => {
    render(
      html`<form class="decision" @submit=${send}>
        <h1 id="question-title">${title}</h1>
        ${content()} ${problemLine(fault)}
        <footer>
          ${isWaiting ? html`<b role="status">Saving …</b>` : html`<button type="button" @click=${() => dialog.close()}>Cancel</button>`}
          <button class="main ${isDanger ? 'danger' : ''}" ?disabled=${isWaiting}>${action}</button>
        </footer>
      </form>`,
      dialog,
    );
  };
  draw();
  holdOpen(dialog, () => isWaiting);
  dialog.showModal();
  dialog.querySelector('input')?.select();
  return draw;
}
