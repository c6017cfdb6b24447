// The element keyed-list.
import {render} from '../lit/lit-html.js';

/** A list whose items keep their elements while others come and go, so the focus and a selection stay with their item. */
class KeyedList extends HTMLElement {
  /** @type {Map<string, HTMLElement>} */
  #items = new Map();

  /** @param {Map<string, unknown>} templates the items by their keys, whose order never changes */
  set items(templates) {
    for (const [key, item] of this.#items) {
      if (templates.has(key)) continue;
      item.remove();
      this.#items.delete(key);
    }
    let next = this.firstElementChild;
    for (const [key, template] of templates) {
      let item = this.#items.get(key);
      if (item) {
        next = item.nextElementSibling;
      } else {
        item = Object.assign(document.createElement('div'), {role: 'listitem'});
        this.#items.set(key, this.insertBefore(item, next));
      }
      render(template, item);
    }
  }
}

customElements.define('keyed-list', KeyedList);
