// The form above a table that filters its rows.
import {html, nothing} from '../lit/lit-html.js';
import {asProblem} from '../client/api.js';
import {element, entered, report, submitted} from '../widgets/dom.js';
import {STATUSES} from '../workflows/marks.js';
import {parseConditions, refuseSecretSearch} from './search-text.js';

/**
 * @param {TableQuery} query
 * @param {{where: string, hasKeys: boolean, hasStatus: boolean}} shown `where` is the text of the conditions
 * @param {(filter: Query) => Promise<void>} apply
 */
export function filterForm({pattern, rev, key, status}, {where, hasKeys, hasStatus}, apply) {
  /** @param {Event} event */
  const submit = async (event) => {
    const form = submitted(event);
    const filter = Object.fromEntries([...new FormData(form).keys()].map((name) => [name, entered(form, name)]));
    try {
      await refuseSecretSearch(pattern, parseConditions(filter.where), rev);
    } catch (caught) {
      const {message, field} = asProblem(caught);
      if (field) /** @type {HTMLInputElement} */ (element('[name=where]', form)).value = '';
      return report(form, message);
    }
    if (form.isConnected) await apply(filter);
  };
  return html`<form
    class="filter of-table"
    role="search"
    aria-label="Filter of the table"
    autocomplete="off"
    @submit=${submit}
  >
    ${hasKeys ? html`<label>Key begins with <input name="key" .value=${key} dir="auto" /></label>` : nothing}
    <label class="wide"
      >Conditions <input name="where" .value=${where} spellcheck="false" placeholder="field=value; also != < > ~"
    /></label>
    ${
      hasStatus
        ? html`<label
            >Status
            <select name="status">
              <option value="">any</option>
              ${[...STATUSES.keys()].map((name) => html`<option ?selected=${name === status}>${name}</option>`)}
            </select></label
          >`
        : nothing
    }
    <button>Filter</button>
    <output></output>
  </form>`;
}
