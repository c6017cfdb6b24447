// Keys: arrows go through the tree once the focus is in the page's content.
import {html, render} from './lit/lit-html.js';
import * as places from './client/places.js';
import {element, elements, newDialog} from './widgets/dom.js';

const KEYS = [
  ['/', 'Search'],
  ['b', 'Switch the branch'],
  ['↓ ↑', 'Next or previous line'],
  ['→', 'Open it'],
  ['Space', 'Select it, in a table'],
  ['←', 'One level up'],
  ['← → ↓ ↑', 'Another square, in the fleet'],
  ['Alt ←', 'Back'],
  ['?', 'These keys'],
];

const ITEMS = 'main .item, main .log .commit';

/** True while the user navigates by keyboard. For a mouse user, the arrow keys scroll. */
let usesKeys = false;

/** @param {Page} page */
export function listenToKeys(page) {
  document.addEventListener('pointerdown', () => {
    usesKeys = false;
  });
  document.addEventListener('keydown', (event) => {
    usesKeys ||= ['Tab', 'Enter', '/'].includes(event.key);
    if (
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      (event.target instanceof Element && event.target.closest('input:not(.rows *), textarea, select, dialog'))
    )
      return;
    if (press(page, event.key)) event.preventDefault();
  });
}

/**
 * Acts on a key; returns whether it means something.
 * @param {Page} page
 * @param {string} key
 */
function press(page, key) {
  if (key === '/') {
    element('.top.folded .menu')?.click();
    /** @type {HTMLInputElement | null} */ (element('input[type=search]'))?.select();
    return true;
  }
  if (key === 'b') {
    element('.top .branch')?.click();
    return true;
  }
  if (key === '?') {
    showKeys();
    return true;
  }
  const focused = document.activeElement;
  if (!usesKeys || !(focused instanceof HTMLElement) || !focused.matches(`main h1, ${ITEMS}`)) return false;
  const items = elements(ITEMS);
  const index = items.indexOf(focused);
  const url = new URL(location.href);
  if (key === 'ArrowDown' && index + 1 < items.length) items[index + 1].focus();
  else if (key === 'ArrowUp' && index > 0) items[index - 1].focus();
  else if (key === 'ArrowRight' && index >= 0) focused.click();
  else if (key === ' ' && focused.matches('.rows .item')) element('.rows tr:focus-within input')?.click();
  else if (key === 'ArrowLeft' && places.route(url).startsWith('/tree')) {
    page.go(places.href(places.above(places.placeOf(url)), url.searchParams.get('at')));
  } else return false;
  return true;
}

export function showKeys() {
  const dialog = newDialog({class: 'keys', 'aria-label': 'Keyboard shortcuts'});
  render(
    html`<form method="dialog">
      <h1>Keys</h1>
      <dl>
        ${KEYS.map(
          ([key, effect]) =>
            html`<div>
              <dt><kbd>${key}</kbd></dt>
              <dd>${effect}</dd>
            </div>`,
        )}
      </dl>
      <p class="note">Press Tab until a line of the page has the focus; the arrow keys then work.</p>
      <footer><button class="main">Close</button></footer>
    </form>`,
    dialog,
  );
  dialog.showModal();
}
