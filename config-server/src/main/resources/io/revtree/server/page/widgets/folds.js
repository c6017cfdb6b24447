// Which parts of a value are unfolded. Folded parts are not drawn, so the size of a value costs nothing until it is opened.
import {html, nothing, render} from '../lit/lit-html.js';
import {number} from '../data/texts.js';

/** How many lines a drawing unfolds by itself, unless its caller says otherwise. */
const LINES = 200;

/** How many parts of a value are shown at first, and how many more with each request. */
const FIRST_PARTS = 25;
const MORE_PARTS = 200;

const OWNERS_MAX = 500;

/** @typedef {Map<string, number>} States the folds by their ids: 0 or 1, or the number of parts that are shown */

/** @type {Map<string, States>} */
const named = new Map();
/** @type {WeakMap<object, States>} */
const ofObjects = new WeakMap();

/** The folds of one drawing of a value. */
export class Folds {
  /**
   * @param {States} states
   * @param {number} lines how many lines may still be unfolded without the user
   * @param {() => void} redraw
   */
  constructor(states, lines, redraw) {
    this.states = states;
    this.lines = lines;
    this.redraw = redraw;
  }

  /**
   * Returns whether a part is unfolded. The first answer stands until the user changes it, so nothing jumps in an update.
   * @param {string} id
   * @param {boolean} isWanted whether it starts unfolded, if there is room
   * @param {number} parts
   */
  isOpen(id, isWanted, parts) {
    if (!this.states.has(id)) {
      const isOpen = isWanted && this.lines > 0;
      if (isOpen) this.lines -= Math.min(parts, FIRST_PARTS);
      this.states.set(id, Number(isOpen));
    }
    return this.get(id) > 0;
  }

  /** @param {string} id */
  get(id) {
    return this.states.get(id) ?? 0;
  }

  /**
   * @param {string} id
   * @param {number} state
   */
  set(id, state) {
    this.states.set(id, state);
    this.redraw();
  }

  /**
   * Draws the first of many parts, and a line that asks for more.
   * @template T
   * @param {string} id
   * @param {T[]} parts
   * @param {(part: T) => unknown} draw
   * @param {(text: string, reveal: () => void) => unknown} drawRest
   * @param {number} first how many are shown at first
   */
  paged(id, parts, draw, drawRest, first = FIRST_PARTS) {
    const count = this.get(`${id} shown`) || first;
    const rest = parts.length - count;
    return html`${parts.slice(0, count).map(draw)}${
      rest > 0 ? drawRest(number(rest), () => this.set(`${id} shown`, count + MORE_PARTS)) : nothing
    }`;
  }
}

/** @param {string | object} owner */
function statesOf(owner) {
  const states = (typeof owner === 'string' ? named.get(owner) : ofObjects.get(owner)) ?? new Map();
  if (named.size > OWNERS_MAX) named.clear();
  if (typeof owner === 'string') named.set(owner, states);
  else ofObjects.set(owner, states);
  return states;
}

customElements.define(
  'yaml-lines',
  class extends HTMLElement {
    /** @param {{owner: string | object, draw: (folds: Folds) => unknown, lines: number}} content */
    set content({owner, draw, lines}) {
      const states = statesOf(owner);
      /** @param {number} room */
      const redraw = (room) => render(draw(new Folds(states, room, () => redraw(LINES))), this);
      redraw(lines);
    }
  },
);

/**
 * Shows lines that draw themselves again when the user folds or unfolds one.
 * @param {string | object} owner keeps the folds: a name for as long as the page is open, an object for as long as it lives
 * @param {(folds: Folds) => unknown} draw
 * @param {number} lines how many lines may be unfolded at first
 */
export const foldable = (owner, draw, lines = LINES) =>
  html`<yaml-lines .content=${{owner, draw, lines}}></yaml-lines>`;
