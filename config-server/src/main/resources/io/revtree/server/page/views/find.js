// Searches: for a path, for a key, for a text in all values, and by a pattern with conditions.
import {html, nothing} from '../lit/lit-html.js';
import {number} from '../data/texts.js';
import {asProblem, get, newest, objectionTo, REFUSALS} from '../client/api.js';
import * as places from '../client/places.js';
import {problemLine} from '../widgets/dom.js';
import {commitLink} from '../widgets/values.js';
import {effectiveIn, valueChoice} from '../layers/value-choice.js';
import {commitAt, state} from './heading.js';
import {parseSearch, patternOf} from './search-text.js';
import {nodeTable} from './table.js';
import {textSearch} from './text-search.js';
import {hints, lookUp, removals, topLists} from './top-lists.js';

/**
 * A search as the URL has it.
 * @typedef {object} Question
 * @property {string} given the text of the search box
 * @property {string} place its key, path, pattern or text
 * @property {string[]} where its conditions
 * @property {string} at
 * @property {Commit | null} commit the commit of that revision
 * @property {string[]} lists the containers nearest to the root
 * @property {Place} root
 * @property {string} effective the parameter that adds inherited values; empty for own values
 */

/** @type {ViewLoader} */
export async function findView(page, url, isUpdate) {
  const given = url.searchParams.get('text') ?? '';
  const at = url.searchParams.get('at') ?? '';
  const [commit, {root, lists}] = await Promise.all([commitAt(at), topLists(at)]);
  const question = {given, ...parseSearch(given), at, commit, lists, root, effective: effectiveIn(url)};
  const {place, where} = question;
  /** @type {(heading: string, problem: unknown) => Promise<View>} */
  const help = async (heading, problem) => ({
    title: 'Search',
    content: html`<div class="head"><h1 tabindex="-1">${heading}</h1></div>
      ${problem} ${await hints(lists, at)}`,
  });
  if (!place && !where.length) return help('Search', nothing);
  try {
    return where.length || /^\/.*\*/.test(place)
      ? await byPattern(page, url, question, isUpdate)
      : await byText(url, question);
  } catch (caught) {
    const {status, message} = asProblem(caught);
    if (!REFUSALS.includes(status)) throw caught;
    const remedy = /[<>~]/.test(given)
      ? html`<p class="note">To search for it as plain text, put it in double quotes.</p>`
      : nothing;
    return help('This cannot be searched for', html`${problemLine(message)}${remedy}`);
  }
}

/** @param {Question} question */
const stateNote = ({given, at, commit, effective}) =>
  at
    ? html`<p class="note">
        ${state('In the state', at, commit)}
        <a href=${places.link('/find', {text: given, effective})}>Search the newest one</a>
      </p>`
    : nothing;

/**
 * Goes to the node with a path or a key, and otherwise searches all values. Quotes ask for the search in any case.
 * @param {URL} url
 * @param {Question} question
 * @returns {ReturnType<ViewLoader>}
 */
async function byText(url, question) {
  const {given, place, at, commit, lists, root, effective} = question;
  const isQuoted = given.trim() !== place;
  const isPath = !isQuoted && place.startsWith('/');
  const noPath = isPath ? await objectionTo(get('/v1/schema', {path: place, at})) : null;
  if (isPath && !noPath) return {instead: places.href(place, at)};
  const sought = isQuoted ? place : place.replace(/(?<=.)\*+$/, '');
  const id = commit?.id ?? (await newest());
  const keys = await Promise.all([...new Set([sought, sought.toLowerCase()])].map((key) => lookUp(lists, key, id)));
  const {present} = keys[0];
  // A small number is more likely a value than a position.
  if (present.length === 1 && given.trim() === sought && !/^\d+$/.test(sought))
    return {instead: places.href(present[0], at)};

  const path = url.searchParams.get('path') ?? '';
  const search = textSearch({text: sought, path, at: id, effective}, at);
  const [removed, help] = await Promise.all([
    removals(
      keys.flatMap((key) => key.absent),
      id,
    ),
    hints(lists, at),
  ]);
  return {
    title: 'Search',
    start: search.start,
    content: html`${valueChoice(url, root)}${search.element}
    ${
      removed.length
        ? html`<h2>Removed</h2>
            <ul class="panel bare matches">
              ${removed.map(
                (one) =>
                  html`<li>
                    <a class="item" href=${places.href(one.path, at)}><bdi>${one.path}</bdi></a>
                    ${commitLink(one.commit)}
                  </li>`,
              )}
            </ul>`
        : nothing
    }
    ${noPath ? html`<p class="note">No such path exists: ${noPath.message}</p>` : nothing}
    ${
      path
        ? html`<p class="note">
            Only in <bdi>${path}</bdi>.
            <a href=${places.link('/find', {text: given, at, effective})}>Search the whole tree</a>
          </p>`
        : nothing
    }
    ${stateNote(question)} ${help}`,
  };
}

/**
 * Shows the matches as a table. A new search with only one goes to that node.
 * @type {(page: Page, url: URL, question: Question, isUpdate: boolean) => ReturnType<ViewLoader>}
 */
async function byPattern(page, url, question, isUpdate) {
  const {given, place, where, at, commit, lists, root, effective} = question;
  const pattern = patternOf(place);
  const top = pattern.replace(/\/[^/]*\*.*/, '') || '/';
  const rev = commit?.id ?? (at || (await newest()));
  /** @param {Query} parameters */
  const href = (parameters) => places.link('/find', {text: given, at, ...parameters});
  const {content, rows, all, isNarrowed, isRefused} = await nodeTable(page, url, {pattern, where, top, at, rev, href});
  // The other kind of values may have more matches, so the choice stays in sight.
  if (all?.length === 1 && !root.inheritance && !isNarrowed && !isUpdate)
    return {instead: places.href(all[0].path, at)};
  const isEmpty = !rows.length && !isNarrowed && !isRefused;
  const found = isNarrowed || isRefused ? 'Search' : `Found ${all ? '' : 'more than '}${number((all ?? rows).length)}`;
  return {
    title: 'Search',
    pattern: at ? '' : places.child(effective ? '/' : top, '**'),
    commit: rev,
    content: html`${valueChoice(url, root)}
      <div class="head">
        <h1 tabindex="-1">${isEmpty ? 'Nothing found' : found} for <bdi>${given}</bdi></h1>
      </div>
      ${stateNote(question)} ${isEmpty ? nothing : content} ${await hints(lists, at)}`,
  };
}
