// Views for a place that cannot be shown.
import {html, nothing} from '../lit/lit-html.js';
import * as places from '../client/places.js';
import {readable} from '../widgets/sentences.js';

/** @import {Problem} from '../client/api.js' */

/** @type {(heading: string, reason: string) => unknown} */
const deadEnd = (heading, reason) =>
  html`<div class="panel blank">
    <h1 tabindex="-1">${heading}</h1>
    <p role="alert">${readable(reason)}</p>
    <p><a class="button" href=${places.href('/')}>Go to the top of the tree</a></p>
  </div>`;

/**
 * @param {Problem} problem
 * @returns {View}
 */
export const failure = (problem) => ({
  title: 'Not available',
  isFailure: true,
  content: problem.isPassing
    ? html`<div class="panel blank">
        <h1 tabindex="-1">The tree cannot be read now</h1>
        <p role="alert">${readable(problem.message)}</p>
        <p class="note">Trying again until it can. Nothing needs to be done here.</p>
      </div>`
    : deadEnd(problem.status === 403 ? 'You may not see this' : 'This cannot be shown', problem.message),
});

/**
 * @param {Caller} caller
 * @returns {View}
 */
export const withoutRights = ({name, warning}) => ({
  title: 'No rights',
  content: html`<div class="panel blank">
    <h1 tabindex="-1">You have no rights here yet</h1>
    <p>
      You are logged in as <b><bdi>${name}</bdi></b
      >, but no rule of this server lets you read anything.
    </p>
    ${warning ? html`<p class="problem">${warning}</p>` : nothing}
    <p>Ask an admin to grant rights to this name, and then reload the page.</p>
  </div>`,
});

/** @type {ViewLoader} */
export const unknownView = async (_page, url) => ({
  title: 'No such page',
  content: deadEnd(
    'There is no such page',
    `There is no page at ${url.pathname}. The links at the top lead to the history and the branches.`,
  ),
});
