// Web addresses in a user's text, as links. The text stays as it was written.
import {html} from '../lit/lit-html.js';

/** An address ends before a character that cannot be seen, so that a link leads only to the address that it shows. */
const ADDRESS = /(?<![\p{L}\p{N}])https?:\/\/[^\s<>"`\\\p{C}\p{Default_Ignorable_Code_Point}]+/giu;

const PUNCTUATION = "?!.,:;*_~'";
const BRACKETS = ['()', '[]', '{}'];

/**
 * Returns an address without the punctuation of the sentence around it. A closing bracket stays if the address has opened it.
 * @param {string} found
 */
function trimmed(found) {
  const surplus = new Map(
    BRACKETS.map(([open, close]) => [close, found.split(close).length - found.split(open).length]),
  );
  let end = found.length;
  for (; ; end--) {
    const last = found[end - 1];
    const unopened = surplus.get(last) ?? 0;
    if (unopened > 0) surplus.set(last, unopened - 1);
    else if (!PUNCTUATION.includes(last)) return found.slice(0, end);
  }
}

/**
 * Returns whether an address is valid, and has no user: `https://bank.example@evil.example` seems to name another host.
 * @param {string} address
 */
const isLinkable = (address) => URL.canParse(address) && !/^https?:\/+[^/?#]*@/i.test(address);

/**
 * Shows a text with its http and https addresses as links.
 * @param {string} text
 */
export function withLinks(text) {
  const parts = [];
  let shown = 0;
  for (const {0: found, index} of text.matchAll(ADDRESS)) {
    const address = trimmed(found);
    if (!isLinkable(address)) continue;
    parts.push(
      text.slice(shown, index),
      html`<a class="address" href=${address} rel="noopener noreferrer">${address}</a>`,
    );
    shown = index + address.length;
  }
  return [...parts, text.slice(shown)];
}
