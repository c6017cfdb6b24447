// A container: its heading, its children, and the form for a new one.
import {html, nothing} from '../lit/lit-html.js';
import {number} from '../data/texts.js';
import {get} from '../client/api.js';
import * as places from '../client/places.js';
import {covers, mayAdd} from '../client/rights.js';
import {awaitedProposals} from '../workflows/awaited.js';
import {protectionNote} from '../workflows/protection.js';
import {placeStatus} from '../workflows/targets.js';
import * as edits from '../editing/edits.js';
import {form} from '../editing/form.js';
import {valueChoice} from '../layers/value-choice.js';
import {crumbs, past} from './heading.js';
import {nodeTable} from './table.js';

/**
 * @param {Page} page
 * @param {URL} url
 * @param {Seen} seen
 */
export async function container(page, url, seen) {
  const {place, at, head} = seen;
  const {path} = place;
  /** @type {[Place, unknown]} */
  const [parent, status] = await Promise.all([
    get('/v1/schema', {path: places.above(path), at: at || head}),
    placeStatus(page, seen),
  ]);
  const count = parent.children.find((child) => child.name === places.segments(path).at(-1))?.count ?? 0;
  const canAdd = !at && (await mayAdd(page, path, place.key));
  const isAdding = canAdd && url.searchParams.has('add');
  // A read-only field cannot be changed later, so it is given here.
  const addable = place.fields.filter((field) => field.access !== 'REAL_TIME');
  /** @param {Values} values */
  const add = async (values) => {
    const made = await edits.add(page, seen, values);
    return made && places.href(made.changes.find((change) => change.kind === 'ADD')?.path ?? made.path);
  };
  /** @param {Query} parameters */
  const href = (parameters) => places.href(path, at, parameters);
  const rev = seen.commit?.id ?? (at || head);
  const source = {pattern: places.child(path, '*'), where: [], top: path, container: place, count, at, rev, href};
  return html`${crumbs(path, at)}
    <div class="head">
      <h1 tabindex="-1">${places.title(path)} <small>${number(count)}</small></h1>
      <div class="actions">
        ${!canAdd || isAdding ? nothing : html`<a class="button" href=${places.href(path, '', {add: '1'})}>Add</a>`}
        <a class="button" href=${places.link('/log', {path, at})}>History</a>
      </div>
    </div>
    ${past(page, seen)} ${protectionNote(seen)} ${awaitedProposals(page, seen)} ${status}
    ${isAdding ? await form(page, url, seen, {fields: addable, values: {}, submit: add}) : nothing}
    ${count ? valueChoice(url, place) : nothing}
    ${count ? (await nodeTable(page, url, source)).content : isAdding ? nothing : empty(seen, canAdd)}`;
}

/**
 * @param {Seen} seen
 * @param {boolean} canAdd
 */
const empty = ({place, at, rights}, canAdd) =>
  html`<div class="panel blank">
    <p>
      <b
        >Nothing${covers(rights.read) ? '' : ' that you may read'} is in
        ${places.title(place.path)}${at ? ' at this time' : ' yet'}.</b
      >
    </p>
    ${!canAdd ? nothing : html`<p>Add the first one here, or many with <code>revtree import FILE</code>.</p>`}
  </div>`;
