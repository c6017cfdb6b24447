// The form that gives a node another key.
import {html} from '../lit/lit-html.js';
import * as places from '../client/places.js';
import {hasInput} from '../widgets/unsaved.js';
import {controls, input, submitting} from './controls.js';
import * as edits from './edits.js';
import {formFooter} from './form.js';

/**
 * @param {Page} page
 * @param {Seen} seen
 */
export function renameForm(page, seen) {
  const {path, fields, key: names = []} = seen.place;
  const key = places.segments(path).at(-1) ?? '';
  const parts = key.split(',').map(decodeURIComponent);
  /** @param {string} part */
  const escaped = (part) => places.segment(part).replaceAll(',', '%2C');
  /** @type {(name: string, i: number) => unknown} */
  const row = (name, i) =>
    html`<tr>
      <th scope="row"><label for="field-${i}">${name}</label></th>
      <td>
        ${input(fields.find((field) => field.name === name) ?? {name, type: 'text', example: '', key: true}, parts[i], `field-${i}`)}
        <div id="field-${i}-violations"></div>
      </td>
    </tr>`;
  const send = submitting(async () => {
    const typed = controls().map(({value}) => escaped(value));
    const made = hasInput() ? await edits.move(page, seen, typed.join(',')) : {path};
    if (made) await page.go(places.href(made.path), {discards: true});
  });
  return html`<form class="fields panel rename" @submit=${send}>
    <table class="fields">
      <tbody>
        ${names.map(row)}
      </tbody>
    </table>
    ${formFooter(page, path)}
  </form>`;
}
