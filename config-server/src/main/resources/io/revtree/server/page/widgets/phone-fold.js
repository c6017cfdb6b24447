// A notice that a phone folds into a few words, so that the values below it stay in view. A wider screen shows all of it.
import {html} from '../lit/lit-html.js';

const PHONE = matchMedia('(max-width: 46rem)');

/**
 * @param {unknown} words stand for the notice on a phone
 * @param {unknown} notice
 * @param {string} [style] a class that colours the words
 */
export const phoneFold = (words, notice, style = '') =>
  html`<details class="phone-fold ${style}" ?open=${!PHONE.matches}>
    <summary>${words}</summary>
    ${notice}
  </details>`;

PHONE.addEventListener('change', () => {
  for (const fold of document.querySelectorAll('.phone-fold')) fold.toggleAttribute('open', !PHONE.matches);
});
