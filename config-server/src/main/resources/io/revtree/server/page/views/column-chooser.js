// The dialog that chooses the columns of a list.
import {html, nothing, render} from '../lit/lit-html.js';
import {fullName, heading} from '../data/columns.js';
import {newDialog, submitted} from '../widgets/dom.js';
import {text} from '../widgets/values.js';

const ROWS = 200;

/** @param {string} name */
const breakable = (name) => name.split(/(?=\.)/).map((step) => html`<wbr />${step}`);

/**
 * Lets the user choose columns. New ones follow those that are shown.
 * @param {Map<string, unknown[]>} candidates the columns with their values
 * @param {string[]} shown
 * @param {(columns: string[]) => void} apply is called with no columns for the default ones
 */
export function chooseColumns(candidates, shown, apply) {
  const filled = [...candidates].filter(([, values]) => values.length).map(([column]) => column);
  const all = [...new Set([...shown, ...filled, ...candidates.keys()])];
  const chosen = new Set(shown);
  let part = '';

  const dialog = newDialog({class: 'columns', 'aria-labelledby': 'columns-title'});
  const draw = () => render(view(), dialog);

  /** @param {string} column */
  const example = (column) => text(candidates.get(column)?.[0]);
  /** @param {string} column */
  const toggle = (column) => {
    if (!chosen.delete(column)) chosen.add(column);
    draw();
  };
  /** @param {Event} event */
  const narrow = (event) => {
    part = /** @type {HTMLInputElement} */ (event.target).value.trim().toLowerCase();
    draw();
  };
  /** @param {Event} event */
  const submit = (event) => {
    submitted(event);
    apply([...chosen]);
  };
  /** @param {string} column */
  const row = (column) =>
    html`<li>
      <label>
        <input type="checkbox" value=${column} .checked=${chosen.has(column)} @change=${() => toggle(column)} />
        <span>${heading(column, [])}</span>
        <span class="value">${example(column)}</span>
        ${heading(column, []) === fullName(column) ? nothing : html`<small>${breakable(fullName(column))}</small>`}
      </label>
    </li>`;
  const view = () => {
    const matching = all.filter((column) => `${fullName(column)} ${example(column)}`.toLowerCase().includes(part));
    return html`<form @submit=${submit}>
      <h1 id="columns-title">Columns <small>${chosen.size} chosen</small></h1>
      <input
        name="part"
        aria-label="Find a field"
        placeholder="Find a field by name or value …"
        autocomplete="off"
        @input=${narrow}
      />
      <div class="panel">
        <ul class="bare">
          ${matching.slice(0, ROWS).map(row)}
        </ul>
        ${matching.length ? nothing : html`<p class="empty">The rows on this page have no such field.</p>`}
        ${matching.length > ROWS ? html`<p class="empty">There are more. Type a part of a name.</p>` : nothing}
      </div>
      <footer>
        <button type="button" class="quiet" @click=${() => apply([])}>Reset</button>
        <button type="button" @click=${() => dialog.close()}>Cancel</button>
        <button class="main" ?disabled=${!chosen.size}>Show</button>
      </footer>
    </form>`;
  };

  draw();
  dialog.showModal();
}
