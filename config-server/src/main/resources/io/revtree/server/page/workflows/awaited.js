// The open proposals that change the place that is shown. Each costs the server a trial merge, so the view does not wait for them.
import {html, nothing, render} from '../lit/lit-html.js';
import {some} from '../data/texts.js';
import {asProblem, get} from '../client/api.js';
import * as places from '../client/places.js';
import {phoneFold} from '../widgets/phone-fold.js';
import {hrefOf, stateMark, titleOf} from './proposals.js';

const SHOWN_MAX = 3;

/** The least pause between two reads, and its least ratio to the time of the read before it. */
const PAUSE_MILLIS = 5000;
const PAUSE_FACTOR = 20;

/** @param {Proposal} proposal */
const note = (proposal) =>
  html`<p class="protected awaited">
    ${stateMark(proposal)} Proposal #${proposal.id} by <bdi>${proposal.proposer}</bdi> would change this:
    <a href=${hrefOf(proposal)}><bdi>${titleOf(proposal)}</bdi></a>
  </p>`;

/** An element that polls for as long as it is shown, since no event tells of an approval. Each place has its own. */
class AwaitedProposals extends HTMLElement {
  path = '';
  branch = '';

  async connectedCallback() {
    while (this.isConnected) {
      const began = performance.now();
      if (!document.hidden) await this.#read().catch(asProblem); // the view tells of an outage
      const pauseMillis = Math.max(PAUSE_MILLIS, PAUSE_FACTOR * (performance.now() - began));
      await new Promise((resolve) => setTimeout(resolve, pauseMillis));
    }
  }

  async #read() {
    /** @type {{proposals: Proposal[]}} */
    const {proposals} = await get('/v1/proposals', {path: this.path, status: 'true'});
    const own = proposals.filter(({into}) => into === this.branch);
    const more = own.length - SHOWN_MAX;
    const link = html`<p><a href=${places.link('/proposals', {branch: ''})}>${some(more, 'more proposal')}</a></p>`;
    const notes = [own.slice(0, SHOWN_MAX).map(note), more > 0 ? link : nothing];
    render(own.length ? phoneFold(some(own.length, 'proposal'), notes, 'informs') : nothing, this);
  }
}

customElements.define('awaited-proposals', AwaitedProposals);

/** @type {(page: Page, seen: Seen) => unknown} */
export const awaitedProposals = ({branch}, {at, place}) =>
  at ? nothing : html`<awaited-proposals .path=${place.path} .branch=${branch}></awaited-proposals>`;
