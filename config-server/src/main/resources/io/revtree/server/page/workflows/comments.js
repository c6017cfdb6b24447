// The comments on a proposal, and the form that adds one. A comment is text, whatever markup it has; only its web addresses become links.
import {html, nothing} from '../lit/lit-html.js';
import {some} from '../data/texts.js';
import {asProblem, send, withQuery} from '../client/api.js';
import {element} from '../widgets/dom.js';
import {withLinks} from '../widgets/links.js';
import {time} from '../widgets/values.js';

/** Indentation, columns or the marks of a diff, which need a font of fixed width and unbroken lines. */
const PREFORMATTED = /^(@@ |\+\+\+ |[-+]? {2}|[-+ ]?\t)/m;

const AUDIENCE_CHOICE = html`<span>
  <label><input type="checkbox" name="shared" value="true" /> Share with everybody who sees the proposal</label>
  <span class="facts">Otherwise, only those who may read the whole change will see it.</span>
</span>`;

const ONLY_SHARED = html`<input type="hidden" name="shared" value="true" />
  <span class="facts">You may read only a part of the change, so everybody who sees the proposal will see it.</span>`;

/** @param {ReviewComment} comment */
const entry = ({author, time: when, change_id, outdated, shared, text}) =>
  html`<li class="panel ${outdated ? 'outdated' : ''}">
    <p class="writer">
      <b><bdi>${author}</bdi></b> <span class="facts">${time(when)}</span>
      ${shared ? html`<span class="facts" title="Everybody who sees the proposal can read it">shared</span>` : nothing}
      ${outdated ? html`<span class="earlier">on an earlier change</span>` : nothing}
      ${change_id ? html`<code class="facts" title=${change_id}>${change_id.slice(0, 12)}</code>` : nothing}
    </p>
    <pre class=${PREFORMATTED.test(text) ? 'fixed' : 'prose'} tabindex="0">${withLinks(text)}</pre>
  </li>`;

/**
 * Keeps an unsent comment in the browser's tab, where it outlasts a reload.
 * @param {string} key
 * @param {string} [text] the new text
 * @returns {string} the kept text
 */
function draft(key, text) {
  try {
    if (text) sessionStorage.setItem(key, text);
    else if (text === '') sessionStorage.removeItem(key);
    return sessionStorage.getItem(key) ?? '';
  } catch {
    return ''; // without storage, the text lasts as long as its field
  }
}

/**
 * Shows the form. It stays for an unsent text, even if the proposal has ended meanwhile.
 * @param {Page} page
 * @param {string} route
 * @param {Review} review
 */
function commentForm(page, route, {proposal, change, may_comment, may_comment_shared}) {
  const key = `comment ${page.caller.name} ${proposal.id} ${proposal.time}`;
  if (!may_comment_shared && !draft(key)) return nothing;
  /** @param {Event & {currentTarget: HTMLTextAreaElement}} event */
  const keep = ({currentTarget}) => draft(key, currentTarget.value);
  /** @param {Event & {currentTarget: HTMLFormElement}} event */
  const submit = async (event) => {
    event.preventDefault();
    const form = event.currentTarget;
    const field = /** @type {HTMLTextAreaElement} */ (element('textarea', form));
    const refusal = /** @type {HTMLElement} */ (element('.problem', form));
    const shared = new FormData(form).get('shared')?.toString();
    if (field.readOnly) return;
    field.readOnly = true;
    refusal.textContent = '';
    try {
      await send('POST', withQuery(`${route}/comments`, {expect: change.change_id, shared}), {
        body: {text: field.value},
      });
      field.value = draft(key, '');
      form.reset();
    } catch (caught) {
      const {reason, message} = asProblem(caught);
      refusal.textContent =
        reason === 'UNEXPECTED_CHANGE'
          ? 'The proposal has just changed. Read it, and send the comment again.'
          : message;
    } finally {
      field.readOnly = false;
    }
    await page.again();
  };
  return html`<form @submit=${submit}>
    <textarea
      aria-label="Your comment"
      placeholder="Add a comment"
      dir="auto"
      required
      .value=${draft(key)}
      @input=${keep}
    ></textarea>
    <p class="problem" role="alert"></p>
    <p class="send">
      ${may_comment || !may_comment_shared ? AUDIENCE_CHOICE : ONLY_SHARED}
      <button>Comment</button>
    </p>
  </form>`;
}

/**
 * @param {Page} page
 * @param {string} route the route of the proposal
 * @param {Review} review
 */
export function discussion(page, route, review) {
  const {comments = [], hidden_comments} = review;
  const form = commentForm(page, route, review);
  return comments.length || hidden_comments || form !== nothing
    ? html`<section class="comments" aria-label="Comments">
        <h2>Comments</h2>
        <ol class="bare">
          ${comments.map(entry)}
        </ol>
        ${hidden_comments ? html`<p class="facts">${some(hidden_comments, 'comment')} that you may not read.</p>` : nothing}
        ${form}
      </section>`
    : nothing;
}
