// The way of a change to a path that is protected, or that the user may only propose: as a proposal, or by an admin's override.
import {html, nothing} from '../lit/lit-html.js';
import {covers, needsReview} from '../client/rights.js';
import {phoneFold} from '../widgets/phone-fold.js';

/**
 * Says that the changes of a place need a review, to a user who can make some.
 * @param {Seen} seen
 */
export const protectionNote = ({at, rights}) =>
  !at && needsReview(rights) && covers(rights.propose)
    ? phoneFold(
        'Protected',
        html`<p class="protected">
          <b>Changes here need a review.</b> Your change becomes a proposal, and takes effect once it is approved and
          landed.
        </p>`,
        'informs',
      )
    : nothing;

/**
 * Explains in the dialog of a change why it is proposed, and lets an admin commit it instead.
 * @param {Page} page
 * @param {Passage} passage
 * @param {(passage: Passage) => void} choose
 */
export function passageChoice(page, passage, choose) {
  if (passage === 'direct') return nothing;
  /** @param {Event & {target: HTMLInputElement}} event */
  const toggle = ({target}) => choose(target.checked ? 'override' : 'propose');
  return html`<div class="protected">
    <b>This change needs a review.</b> It reaches a path of <bdi>${page.branch}</bdi> that takes no direct commit from
    you.
    ${
      page.caller.role === 'admin'
        ? html`<label class="ignore">
            <input type="checkbox" name="override" .checked=${passage === 'override'} @change=${toggle} />
            Override: commit without a review. The message of the commit records it.
          </label>`
        : nothing
    }
  </div>`;
}
