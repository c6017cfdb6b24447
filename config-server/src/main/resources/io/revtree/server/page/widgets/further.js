// The rest of a long list, which is read page by page on request.
import {html, nothing, render} from '../lit/lit-html.js';
import {number} from '../data/texts.js';
import {asProblem} from '../client/api.js';

/**
 * @typedef {object} Rest
 * @property {string} key names the list; the pages that were read stay for as long as the key does
 * @property {number} from the number of items that are shown elsewhere
 * @property {number} count the number of all items
 * @property {(offset: number) => Promise<{length: number, content: unknown}>} read
 */

class FurtherPages extends HTMLElement {
  #list = {key: '', offset: 0, pages: /** @type {unknown[]} */ ([]), isReading: false, fault: ''};

  /** @param {Rest} rest */
  set rest(rest) {
    if (rest.key !== this.#list.key)
      this.#list = {key: rest.key, offset: rest.from, pages: [], isReading: false, fault: ''};
    this.#draw(rest);
  }

  /** @param {Rest} rest */
  async #readNext(rest) {
    const list = this.#list;
    if (list.isReading) return;
    [list.isReading, list.fault] = [true, ''];
    this.#draw(rest);
    try {
      const {length, content} = await rest.read(list.offset);
      list.pages.push(content);
      list.offset += length;
    } catch (problem) {
      list.fault = asProblem(problem).message;
    }
    list.isReading = false;
    if (list === this.#list) this.#draw(rest);
  }

  /** @param {Rest} rest */
  #draw(rest) {
    const {offset, pages, isReading, fault} = this.#list;
    const left = number(rest.count - offset);
    const label = isReading ? 'Reading …' : offset ? `Show more (${left} left)` : `Show the ${left} changes`;
    const button = html`<p class="pager">
      <button class="small" @click=${() => this.#readNext(rest)}>${label}</button>
      ${fault ? html`<output role="alert">${fault}</output>` : nothing}
    </p>`;
    render(html`${pages}${offset < rest.count ? button : nothing}`, this);
  }
}

customElements.define('further-pages', FurtherPages);

/** @param {Rest} rest */
export const further = (rest) => html`<further-pages .rest=${rest}></further-pages>`;
