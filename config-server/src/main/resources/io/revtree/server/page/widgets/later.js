// Content that is slow to read, and is drawn after its view.
import {html, render} from '../lit/lit-html.js';

/**
 * Returns a queue for reads. Each waits for the one before, or slow ones would take all connections of the browser. A read
 * that a newer one replaces meanwhile resolves to undefined.
 * @returns {<T>(read: () => Promise<T>) => Promise<T | undefined>}
 */
export function newestOnly() {
  /** @type {Promise<unknown>} */
  let last = Promise.resolve();
  let turn = 0;
  return (read) => {
    const mine = ++turn;
    const run = () => (mine === turn ? read() : undefined);
    const answer = last.then(run, run);
    last = answer;
    return answer;
  };
}

/** An element whose content comes later. It keeps the earlier content until then, so that a live change does not flicker. */
class LaterContent extends HTMLElement {
  #requested = 0;
  #shown = 0;

  /** @param {Promise<unknown>} coming */
  set content(coming) {
    const turn = ++this.#requested;
    coming.then((content) => {
      // A busy node asks again before each answer comes, so any answer counts that is newer than the one shown.
      if (content === undefined || turn < this.#shown) return;
      this.#shown = turn;
      render(content, this);
    });
  }
}

customElements.define('later-content', LaterContent);

/** @param {Promise<unknown>} coming undefined keeps the earlier content */
export const laterContent = (coming) => html`<later-content .content=${coming}></later-content>`;
