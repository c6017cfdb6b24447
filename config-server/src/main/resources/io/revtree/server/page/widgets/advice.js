// The server's warnings about a write.
import {html, nothing} from '../lit/lit-html.js';
import {withCommands} from './sentences.js';

/** @param {Advice} advice */
const warning = ({code, text, command}) =>
  html`<li>
    <p><b>Warning:</b> <bdi>${withCommands(text)}</bdi> <small>${code}</small></p>
    ${command ? html`<code>revtree ${command}</code>` : nothing}
  </li>`;

/**
 * Shows warnings, each with its code and its command. The region stays if there are none, since screen readers announce only changes of
 * one that exists already.
 * @param {Advice[]} [advice]
 */
export const adviceList = (advice = []) =>
  html`<div aria-live="polite">
    ${
      advice.length
        ? html`<ul class="bare advice" aria-label="Warnings">
            ${advice.map(warning)}
          </ul>`
        : nothing
    }
  </div>`;
