// The choice between own and effective values in tables and searches, which is a parameter of the URL.
import {html, nothing} from '../lit/lit-html.js';

/**
 * Returns the parameter `effective` for links and requests: true, or empty for own values.
 * @param {URL} url
 */
export const effectiveIn = (url) => (url.searchParams.get('effective') === 'true' ? 'true' : '');

/**
 * Shows the choice for a container of heirs, or for the root of a tree that has some.
 * @type {(url: URL, place: Place) => unknown}
 */
export function valueChoice(url, {container, heir, inheritance}) {
  if (!(container ? heir : inheritance)) return nothing;
  /** @type {(text: string, effective: string) => unknown} */
  const link = (text, effective) => {
    const next = new URL(url);
    for (const name of ['after', 'effective']) next.searchParams.delete(name);
    if (effective) next.searchParams.set('effective', effective);
    return html`<a href=${next.pathname + next.search} aria-current=${effective === effectiveIn(url) ? 'page' : nothing}
      >${text}</a
    >`;
  };
  return html`<nav class="modes value-choice" aria-label="Kind of values">
    ${link('Own values', '')} ${link('With inherited values', 'true')}
  </nav>`;
}
