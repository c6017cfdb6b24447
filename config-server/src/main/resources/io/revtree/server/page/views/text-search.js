// A search for a text in all keys and values. Each request searches a part of the tree, and the page shows the matches as they come.
import {html, nothing, render} from '../lit/lit-html.js';
import {some} from '../data/texts.js';
import {asProblem, get} from '../client/api.js';
import * as places from '../client/places.js';
import {problemLine} from '../widgets/dom.js';

/** A search pauses when it has found or searched this much more. */
const MATCHES = 100;
const NODES = 200_000;

/** How many characters of a long value are shown before the match. */
const BEFORE = 24;

/**
 * Shows a value with the first occurrence of a text marked.
 * @param {string} value
 * @param {string} text
 */
function marked(value, text) {
  const [, before, match, after] =
    new RegExp(`^(.*?)(${text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')})(.*)$`, 'isu').exec(value) ?? [];
  if (!match) return value;
  return html`${before.length > 2 * BEFORE ? `…${before.slice(-BEFORE)}` : before}<mark>${match}</mark>${after}`;
}

/** @typedef {{text: string, path: string, at: string, effective: string}} TextQuery at is a commit's id, so that all requests search one state */

/**
 * The newest search. A return from one of its matches finds it as it was left.
 * @type {{key: string, search: ReturnType<typeof newSearch>} | null}
 */
let last = null;

/**
 * Returns the element that shows a search, and the function that runs it until the signal says that the user has left.
 * @param {TextQuery} query
 * @param {string} shownAt the revision that links keep
 */
export function textSearch(query, shownAt) {
  const key = JSON.stringify([query, shownAt]);
  if (last?.key !== key) last = {key, search: newSearch(query, shownAt)};
  return last.search;
}

/**
 * @param {TextQuery} query
 * @param {string} shownAt
 */
function newSearch(query, shownAt) {
  const {text} = query;
  const element = document.createElement('div');
  /** @type {TextMatch[]} */
  const matches = [];
  let searched = 0;
  let after = '';
  let fault = '';
  /** @type {'running' | 'stopped' | 'paused' | 'complete'} */
  let state = 'running';
  let runs = 0;
  const draw = () => render(view(), element);

  async function run() {
    const mine = ++runs;
    const [matchesMax, searchedMax] = [matches.length + MATCHES, searched + NODES];
    [state, fault] = ['running', ''];
    while (state === 'running') {
      draw();
      try {
        /** @type {TextMatches} */
        const part = await get('/v1/search', {...query, after, limit: matchesMax - matches.length});
        if (mine !== runs) return;
        matches.push(...part.items);
        searched += part.searched;
        after = part.after ?? '';
        if (!after) state = 'complete';
        else if (matches.length >= matchesMax || searched >= searchedMax) state = 'paused';
      } catch (problem) {
        if (mine !== runs) return;
        [state, fault] = ['stopped', asProblem(problem).message];
      }
    }
    draw();
  }

  function stop() {
    runs++;
    state = 'stopped';
    draw();
  }

  function progress() {
    const nodes = some(searched, 'node');
    const upTo = after ? html`, up to <bdi>${after}</bdi>` : nothing;
    return {
      running: searched ? html`Searched ${nodes} so far${upTo} …` : 'Searching …',
      stopped: html`Stopped after ${nodes}${upTo}.`,
      paused: html`Paused after ${nodes}${upTo}. One run ends at ${MATCHES} matches or ${some(NODES, 'node')}.`,
      complete: `Searched the keys and values of ${searched === 1 ? '' : 'all '}${nodes}.`,
    }[state];
  }

  function title() {
    const sought = html`“<bdi>${text}</bdi>”`;
    if (matches.length)
      return html`Found ${sought} in ${state === 'complete' ? '' : 'at least '}${some(matches.length, 'node')}`;
    return state === 'running'
      ? html`Searching for ${sought}`
      : html`Nothing found for ${sought}${state === 'complete' ? '' : ' so far'}`;
  }

  /** @param {TextMatch} match */
  const row = ({path, field, value, count}) =>
    html`<li>
      <a class="item" href=${places.href(path, shownAt)}><bdi>${path}</bdi></a>
      <span class="match">
        <span class="field"
          >${(field || 'key').split(/(?=\.)/).map((step) => html`<wbr />${marked(value, text) === value ? marked(step, text) : step}`)}</span
        >
        <span class="value">${marked(value, text)}</span>
        ${count > 1 ? html`<small>and ${some(count - 1, 'more field')}</small>` : nothing}
      </span>
    </li>`;
  const view = () =>
    html`<div class="head"><h1 tabindex="-1">${title()}</h1></div>
      <div class="progress ${state}">
        <span role="status">${progress()}</span>
        ${
          state === 'complete'
            ? nothing
            : html`<button class="small" @click=${state === 'running' ? stop : run}>
                ${state === 'running' ? 'Stop' : 'Continue the search'}
              </button>`
        }
      </div>
      ${problemLine(fault)}
      ${
        matches.length
          ? html`<ul class="panel bare matches">
              ${matches.map(row)}
            </ul>`
          : nothing
      }`;

  draw();
  return {
    element,
    /** @param {AbortSignal} left */
    start(left) {
      left.addEventListener('abort', () => runs++);
      if (state === 'running') run();
    },
  };
}
