// Links to layers and heirs, and the words for the values that layers offer.
import {html, nothing} from '../lit/lit-html.js';
import {isNested, scalar, summaryOf} from '../data/outline.js';
import {label, pointerOf} from '../data/pointers.js';
import {number} from '../data/texts.js';
import * as places from '../client/places.js';

/** @import {Offer} from '../client/inheritance.js' */

const OFFERS_MAX = 3;
const TEXT_MAX = 80;

/** @type {(path: string, at: string, name?: string) => unknown} */
export const nodeLink = (path, at, name = path) =>
  html`<a href=${places.href(path, at)} title=${path}><bdi>${name}</bdi></a>`;

/**
 * Shows the first items of a number of them, with commas.
 * @type {(items: unknown[], count?: number) => unknown}
 */
export const enumeration = (items, count = items.length) =>
  html`${items.map((item, i) => html`${i ? ', ' : ''}${item}`)}${count > items.length ? ` and ${number(count - items.length)} more` : nothing}`;

/** @param {unknown} value */
function brief(value) {
  const text = isNested(value) ? summaryOf(value) : scalar(value);
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;
}

/**
 * Shows offers with their layers, beside a position. An offer for another position names it.
 * @type {(offers: Offer[], beside: Step[], at: string) => unknown}
 */
export function offered(offers, beside, at) {
  /** @param {Offer} offer */
  const one = ({steps, value, layer}) => {
    const name = pointerOf(steps) === pointerOf(beside) ? '' : `${label(steps)}: `;
    return html`<code><bdi>${name}${brief(value)}</bdi></code> from ${nodeLink(layer, at)}`;
  };
  return enumeration(offers.slice(0, OFFERS_MAX).map(one), offers.length);
}
