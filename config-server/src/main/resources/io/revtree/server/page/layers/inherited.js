// The layers of a node, and the marks and buttons of its inherited and overriding values.
import {html, nothing} from '../lit/lit-html.js';
import {label, pointerOf, valueAt} from '../data/pointers.js';
import {isSealed} from '../data/sealed.js';
import {inheritedAt} from '../client/inheritance.js';
import {enumeration, nodeLink, offered} from '../widgets/layers.js';
import {revealable} from '../widgets/secrets.js';
import * as edits from '../editing/edits.js';
import {editButton} from '../editing/value-editor.js';

/** @import {Inheritance} from '../client/inheritance.js' */
/** @typedef {{page: Page, seen: Seen, values: Values, inheritance: Inheritance, canEdit: boolean}} HeirField */

/**
 * Lists the layers of a node, or says why its inherited values are missing.
 * @type {(inheritance: Inheritance, at: string) => unknown}
 */
export function layerList({layers, refusal}, at) {
  if (refusal)
    return html`<p class="effect own-only" role="status">
      <b>Only the node’s own values are shown, without those that it inherits.</b> ${refusal}
    </p>`;
  if (!layers.length) return nothing;
  return html`<nav class="layers" aria-label="Layers">
    Layers, weakest first:
    <ol>
      ${layers.map((layer) => html`<li>${nodeLink(layer, at)}</li>`)}
    </ol>
  </nav>`;
}

/**
 * Returns the parts of a line whose value is inherited; null if the node sets any of that value. `isWhole` tells a value that
 * can be overridden from the lines inside it and above it.
 * @param {HeirField} field
 * @param {Step[]} steps
 */
export function inheritedLine({page, seen, values, inheritance, canEdit}, steps) {
  const offers = valueAt(values, steps) === undefined ? inheritedAt(inheritance, steps) : [];
  if (!offers.length) return null;
  const [{layer, steps: whole}] = offers;
  const isWhole = whole.length === steps.length;
  const value = valueAt(inheritance.effective, steps);
  const links = [...new Set(offers.map((offer) => offer.layer))].map((one) => nodeLink(one, seen.at));
  return {
    isWhole,
    secret: isSealed(value)
      ? revealable(
          page,
          {...seen, place: {...seen.place, path: layer}, rights: inheritance.rightsOf(layer)},
          steps,
          value,
        )
      : undefined,
    origin: html`<span class="layer">inherited from ${enumeration(links)}</span>`,
    button: canEdit && isWhole ? editButton({page, seen, values, steps, inherited: value}) : nothing,
  };
}

/**
 * Shows the values that an own value overrides, with the button that removes it.
 * @type {(field: HeirField, steps: Step[]) => unknown}
 */
export function overrideNote({page, seen, values, inheritance, canEdit}, steps) {
  const hidden = inheritance.hidden.get(pointerOf(steps));
  if (!hidden) return nothing;
  const inherit = page.action(() => edits.inheritAgain(page, seen, values, steps));
  return html`<div class="overrides">
    <span>overrides ${offered(hidden, steps, seen.at)}</span>
    ${canEdit ? html`<button type="button" class="small" aria-label="Inherit again: ${label(steps)}" @click=${inherit}>Inherit again</button>` : nothing}
  </div>`;
}
