// Forms for the fields of a node, by their types.
import {html, nothing, render} from './lit/lit-html.js';
import {asProblem, Problem} from './api.js';
import {element, elements, report, submitted} from './dom.js';
import {toJson, TypedJson} from './json.js';
import {atField} from './violations.js';

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Control */

/** @param {Field} field */
const typeOf = (field) => field.wraps ?? field.type;

/** @param {Field} field */
const isJson = (field) => field.repeated || ['map', 'message'].includes(typeOf(field));

/** Returns the controls of the form that is shown, in the order of its fields. */
export const controls = () => /** @type {Control[]} */ (elements('form.fields [data-given]'));

/**
 * Returns whether the user has changed the text of a control. A browser changes line breaks by itself.
 * @param {Control} control
 */
export const isChanged = (control) => control.value !== control.dataset.given?.replace(/\r\n?/g, '\n');

/**
 * Shows a form with fields and their values.
 * @param {Page} page
 * @param {Field[]} fields
 * @param {Values} values
 * @param {string} back the URL that Cancel leads to
 * @param {(changed: Values) => Promise<string | null>} submit gets the fields that the user has changed, and returns the URL
 *     to go on with, or null to stay in the form
 */
export function form(page, fields, values, back, submit) {
  /** @param {Event} event */
  const send = async (event) => {
    const shown = submitted(event);
    showProblem(shown, null);
    showViolations([]);
    try {
      const next = await submit(changedValues(fields));
      if (next) await page.go(next, {discards: true});
    } catch (problem) {
      showProblem(shown, asProblem(problem));
    }
  };
  /** @param {Event & {target: Control, currentTarget: HTMLFormElement}} event */
  const edited = ({target, currentTarget}) => {
    showProblem(currentTarget, null);
    showAt(target, []);
    emptyRivals(fields, target);
  };
  return html`<form class="fields panel" @submit=${send} @input=${edited}>
    <table class="fields">
      <tbody>
        ${fields.map(
          (field, i) =>
            html`<tr>
              <th scope="row">
                <label for="field-${i}">${field.name}</label>${field.key ? html` <small>key</small>` : nothing}
              </th>
              <td>
                ${input(field, values[field.name], `field-${i}`)}
                <div id="field-${i}-violations"></div>
              </td>
            </tr>`,
        )}
      </tbody>
    </table>
    <p class="pager">
      <button class="main">See the change</button>
      <button type="button" @click=${() => page.go(back, {discards: true})}>Cancel</button>
      <output id="field-problem" role="alert"></output>
    </p>
  </form>`;
}

/**
 * Marks a control as invalid by the id of the element that says why; null removes the mark.
 * @param {Control} control
 * @param {string | null} reason
 */
function mark(control, reason) {
  if (reason) {
    control.setAttribute('aria-invalid', 'true');
    control.setAttribute('aria-describedby', reason);
  } else {
    control.removeAttribute('aria-invalid');
    control.removeAttribute('aria-describedby');
  }
}

/**
 * Gives a control the focus, in the middle of the window. At its lower edge, the form's buttons would cover it.
 * @param {HTMLElement | null} control
 */
function reveal(control) {
  control?.focus({preventScroll: true});
  control?.scrollIntoView({block: 'center'});
}

/**
 * Shows a problem and marks its field; null clears both.
 * @param {HTMLFormElement} shown
 * @param {Problem | null} problem
 */
function showProblem(shown, problem) {
  report(shown, problem?.message ?? '');
  for (const control of controls()) {
    if (control.name === problem?.field) {
      mark(control, 'field-problem');
      reveal(control);
    } else if (control.getAttribute('aria-describedby') === 'field-problem') {
      mark(control, null);
    }
  }
}

/**
 * Shows the violations of a node at the fields of its form, if one is shown. Each stays until its field is edited.
 * @param {Violation[]} violations
 */
export function showViolations(violations) {
  for (const control of controls()) showAt(control, violations);
  reveal(element('form.fields [aria-invalid]'));
}

/**
 * @param {Control} control
 * @param {Violation[]} violations
 */
function showAt(control, violations) {
  const below = /** @type {HTMLElement} */ (element(`#${control.id}-violations`));
  const content = atField(violations, control.name);
  render(content, below);
  mark(control, content === nothing ? null : below.id);
}

/**
 * Empties the other fields of a oneof, of which only one can be set.
 * @param {Field[]} fields
 * @param {Control} edited
 */
function emptyRivals(fields, edited) {
  const all = controls();
  const {oneof} = fields[all.indexOf(edited)];
  if (!oneof || !edited.value) return;
  all
    .filter((control, i) => control !== edited && fields[i].oneof === oneof)
    .forEach((control) => {
      control.value = '';
    });
}

/**
 * @param {Field} field
 * @param {unknown} value
 * @param {string} id
 */
function input(field, value, id) {
  const type = typeOf(field);
  const given = value === undefined ? '' : typeof value === 'string' && !isJson(field) ? value : toJson(value, '\n');
  if (isJson(field)) {
    return html`<textarea
      id=${id}
      name=${field.name}
      data-given=${given}
      spellcheck="false"
      placeholder=${toJson(field.example)}
      .value=${given}
    ></textarea>`;
  }
  if (type === 'enum' || type === 'bool') {
    const known = field.values ?? ['false', 'true'];
    const options = given && !known.includes(given) ? [...known, given] : known;
    return html`<select id=${id} name=${field.name} data-given=${given} ?required=${field.key}>
      <option value="">not set</option>
      ${options.map((option) => html`<option ?selected=${option === given}>${option}</option>`)}
    </select>`;
  }
  if (type === 'text' && !field.key) {
    return html`<textarea
      id=${id}
      name=${field.name}
      data-given=${given}
      class="line"
      rows="1"
      .value=${given}
      dir="auto"
      autocomplete="off"
      @keydown=${submitLine}
    ></textarea>`;
  }
  return html`<input
    id=${id}
    name=${field.name}
    data-given=${given}
    .value=${given}
    ?required=${field.key}
    dir="auto"
    autocomplete="off"
    inputmode=${type === 'number' ? 'decimal' : nothing}
    placeholder=${type === 'time' ? field.example : type === 'bytes' ? 'Base64' : nothing}
  />`;
}

/**
 * Lets Enter finish the form, as in other fields, while a text has one line. Shift and Enter begin a second one.
 * @param {KeyboardEvent & {target: Control}} event
 */
function submitLine(event) {
  if (event.key !== 'Enter' || event.shiftKey || event.isComposing || event.target.value.includes('\n')) return;
  event.preventDefault();
  element('form.fields .main')?.click();
}

/**
 * Returns the fields that the user has changed, as JSON for the server. A field that was emptied is undefined.
 * @param {Field[]} fields
 * @returns {Values}
 */
const changedValues = (fields) =>
  Object.fromEntries(
    controls().flatMap((control, i) =>
      isChanged(control) ? [[fields[i].name, parsed(fields[i], textOf(control))]] : [],
    ),
  );

/**
 * Returns the text of a control with the line ends that it was given, all of which a browser turns into LF. A new or changed
 * line ends like the line before it.
 * @param {Control} control
 */
function textOf(control) {
  const given = [...(control.dataset.given ?? '').matchAll(/([^\r\n]*)(\r\n?|\n|$)/g)].filter(([, , end]) => end);
  let end = given[0]?.[2] ?? '\n';
  return control.value
    .split('\n')
    .map((line, i, lines) => {
      if (i === lines.length - 1) return line;
      const same = given.findIndex((one) => one[1] === line);
      if (same >= 0) [[, , end]] = given.splice(same, 1);
      return line + end;
    })
    .join('');
}

/**
 * Returns the value for a text. A number stays a text, which the server reads with all its digits.
 * @param {Field} field
 * @param {string} text
 */
function parsed(field, text) {
  if (!isJson(field)) return text === '' ? undefined : typeOf(field) === 'bool' ? text === 'true' : text;
  try {
    return text.trim() ? new TypedJson(text) : undefined;
  } catch (fault) {
    throw new Problem(400, `${field.name}: ${/** @type {Error} */ (fault).message}`, field.name);
  }
}
