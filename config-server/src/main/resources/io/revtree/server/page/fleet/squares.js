// The targets of one group as squares. A group is one stop of the key Tab, and the arrow keys move within it.
import {html} from '../lit/lit-html.js';
import * as places from '../client/places.js';
import {element} from '../widgets/dom.js';
import {square, WORDS} from './states.js';

/**
 * Returns the parts of the paths that tell some targets apart, since each site can have a host of the same key.
 * @param {FleetTarget[]} targets
 */
function namesOf(targets) {
  const paths = targets.map(({path}) => places.segments(path));
  const keys = paths.map((parts) => places.name(parts.at(-1) ?? ''));
  if (new Set(keys).size === keys.length) return keys;
  const differs = paths[0].map((part, i) => paths.some((other) => other[i] !== part));
  return paths.map((parts) =>
    parts
      .filter((_, i) => differs[i] ?? true)
      .map(places.name)
      .join('/'),
  );
}

/**
 * @param {FleetTarget[]} targets
 * @param {string} name the name of their group
 * @param {boolean} hasNames whether each square has its target's key beside it
 */
export function squares(targets, name, hasNames) {
  const names = namesOf(targets);
  return html`<div class=${hasNames ? 'squares named' : 'squares'} role="toolbar" aria-label=${name} @keydown=${move}>
    ${targets.map(({path, state}, i) => {
      const style = /** @type {keyof StateCounts} */ (state.toLowerCase());
      const [href, key, stop] = [places.href(path), names[i], i ? -1 : 0];
      const title = `${path}: ${WORDS[style]}`;
      return hasNames
        ? html`<a href=${href} tabindex=${stop} title=${title}
            >${square(style)}<bdi>${key}</bdi><span class="unseen">: ${WORDS[style]}</span></a
          >`
        : html`<a
            class="square ${style}"
            href=${href}
            tabindex=${stop}
            title=${title}
            aria-label="${key}: ${WORDS[style]}"
          ></a>`;
    })}
  </div>`;
}

/** @param {KeyboardEvent} event */
function move(event) {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const all = /** @type {HTMLElement[]} */ ([.../** @type {Element} */ (event.currentTarget).children]);
  if (event.key === 'Tab') {
    // The browser goes on from the focus, and would stop at the first square again.
    if (event.shiftKey) all[0].focus({preventScroll: true});
    return;
  }
  const at = all.indexOf(/** @type {HTMLElement} */ (event.target));
  const secondRow = all.findIndex((one) => one.offsetTop > all[0].offsetTop);
  const columns = secondRow < 0 ? all.length : secondRow;
  const next = {
    ArrowLeft: at - 1,
    ArrowRight: at + 1,
    ArrowUp: at - columns,
    ArrowDown: at + columns,
    Home: 0,
    End: all.length - 1,
  }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  all[next]?.focus();
}

/** Keeps the focus on its target or group while the picture is drawn again, since new states change the order. */
export function keepFocus() {
  const focused = element('.fleet a:focus');
  const href = focused?.getAttribute('href');
  if (!href) return;
  queueMicrotask(() => {
    if (focused?.isConnected && focused.getAttribute('href') === href) return;
    element(`.fleet a[href="${CSS.escape(href)}"]`)?.focus({preventScroll: true});
  });
}
