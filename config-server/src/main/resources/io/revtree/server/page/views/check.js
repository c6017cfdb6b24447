// The violations of the tree's rules that a state already has.
import {html} from '../lit/lit-html.js';
import {get} from '../client/api.js';
import * as places from '../client/places.js';
import {counted, list, untold} from '../changes/violations.js';
import {commitAt, state} from './heading.js';

const SHOWN_MAX = 500;

/**
 * Loads the view. It reads the whole tree, so commits do not update it.
 * @type {ViewLoader}
 */
export async function checkView(page, url) {
  const at = url.searchParams.get('at') ?? '';
  const commit = await commitAt(at || page.branch);
  /** @type {Violations} */
  const found = await get('/v1/violations', {at: commit?.id ?? at, limit: SHOWN_MAX});
  /** @param {Violation} one */
  const link = ({path}) => html`<a href=${places.href(path, at)}><bdi>${path}</bdi></a>`;
  return {
    title: 'Violations',
    content: html`<div class="head">
        <h1 tabindex="-1">The rules find ${found.violation_count ? counted(found.violation_count) : 'no violation'}</h1>
      </div>
      <p class="note">${state('This is the state', at || page.branch, commit)}</p>
      ${list(found.violations, link)} ${untold(found)}`,
  };
}
