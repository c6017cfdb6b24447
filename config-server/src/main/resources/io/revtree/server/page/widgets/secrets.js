// How a sealed value is shown and revealed. A plain value stays in its element.
import {html, nothing, render} from '../lit/lit-html.js';
import {fieldPathOf, label} from '../data/pointers.js';
import {PREFIX, secretChange} from '../data/sealed.js';
import {asProblem, get, Problem} from '../client/api.js';
import {covers} from '../client/rights.js';

export const badge = html`<span class="sealed">sealed</span>`;

/**
 * Shows those words beside the values.
 * @param {{before: unknown, after: unknown}} pair
 */
export const secretNote = (pair) =>
  secretChange(pair) ? html` <span class="secret-change">${secretChange(pair)}</span>` : nothing;

/**
 * A sealed value in one state of the tree.
 * @typedef {{sealed: string, path: string, at: string, steps: Step[]}} Stored
 */

/**
 * Shows a sealed value of a node, with the button that reveals it if the user may.
 * @type {(page: Page, seen: Seen, steps: Step[], sealed: string) => unknown}
 */
export const revealable = ({caller}, {place, at, commit, head, rights}, steps, sealed) =>
  caller.can_reveal && covers(rights.reveal)
    ? html`<secret-value .stored=${{sealed, path: place.path, at: commit?.id ?? (at || head), steps}}></secret-value>`
    : badge;

/**
 * Shows revealed bytes as text, or as base64 if they are not text.
 * @param {string} base64
 */
function bytes(base64) {
  try {
    const decoder = new TextDecoder('utf-8', {fatal: true, ignoreBOM: true});
    const text = decoder.decode(Uint8Array.from(atob(base64), (one) => one.charCodeAt(0)));
    if (!/[^\P{Cc}\t\r\n]/u.test(text)) return text;
  } catch {
    // The bytes are not UTF-8.
  }
  return html`${base64} <small>(base64)</small>`;
}

/** A sealed value with the button that reveals and hides it. Another value, or leaving the page, hides it too. */
class SecretValue extends HTMLElement {
  /** @type {Stored | undefined} */
  #stored;

  /** Counts the requests to reveal and to hide, so that a late answer is dropped. */
  #turn = 0;
  #isOpen = false;

  /** @type {unknown} */
  #answer = nothing;

  /** @param {Stored} stored */
  set stored(stored) {
    const isSame = stored.sealed === this.#stored?.sealed;
    this.#stored = stored;
    if (isSame) this.#draw();
    else this.#hide();
  }

  connectedCallback() {
    addEventListener('pagehide', this.#hide); // the browser keeps the page for its button Back
  }

  disconnectedCallback() {
    removeEventListener('pagehide', this.#hide);
    this.#hide();
  }

  #hide = () => {
    this.#turn++;
    [this.#isOpen, this.#answer] = [false, nothing];
    this.#draw();
  };

  #reveal = async () => {
    const mine = ++this.#turn;
    const {sealed, path, at, steps} = /** @type {Stored} */ (this.#stored);
    this.#isOpen = true;
    this.#draw();
    let answer;
    try {
      const plain = await get('/v1/tree', {path, at, field: fieldPathOf(steps), reveal: 'true'});
      if (plain === sealed)
        throw new Problem(
          422,
          'This value cannot be revealed: it is damaged, or the server lacks its key. Set it again.',
        );
      answer = html`<span class="revealed" translate="no">${sealed.startsWith(PREFIX) ? plain : bytes(plain)}</span>`;
    } catch (problem) {
      answer = html`<span class="unrevealed">${asProblem(problem).message}</span>`;
    }
    if (mine !== this.#turn) return;
    this.#answer = answer;
    this.#draw();
  };

  #draw() {
    const verb = this.#isOpen ? 'Hide' : 'Reveal';
    const name = `${verb} ${label(this.#stored?.steps ?? [])}`;
    const toggle = this.#isOpen ? this.#hide : this.#reveal;
    render(
      html`${badge}<button type="button" class="small" aria-label=${name} @click=${toggle}>${verb}</button
        ><span role="status">${this.#answer}</span>`,
      this,
    );
  }
}

customElements.define('secret-value', SecretValue);
