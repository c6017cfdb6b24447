// The dialog that finds a branch by the beginning of its name, and goes there or creates it.
import {html, nothing, render} from './lit/lit-html.js';
import {asProblem, get} from './client/api.js';
import * as places from './client/places.js';
import {branchRights} from './client/rights.js';
import {element, elements, newDialog, problemLine, submitted} from './widgets/dom.js';
import {divergences, standing} from './views/divergence.js';
import {createRef} from './views/refs.js';

const ROWS = 10;

/** Parameters that belong to the state of one branch, or to a form on it. */
const NOT_KEPT = ['branch', 'at', 'from', 'to', 'merge_base', 'edit', 'add'];

/**
 * Returns the URL of the place that is shown, on another branch.
 * @param {Page} page
 * @param {string} name
 */
export function hereOn(page, name) {
  const url = new URL(location.href);
  for (const parameter of NOT_KEPT) url.searchParams.delete(parameter);
  if (name !== page.caller.branch) url.searchParams.set('branch', name);
  return url.pathname + url.search;
}

/**
 * Returns the first branches whose names begin with a text, and whether there are more. The server's own one is the first.
 * @param {Page} page
 * @param {string} begins
 */
async function branchesWith(page, begins) {
  const base = page.caller.branch;
  /** @type {Record<string, Commit>[]} */
  const [found, current] = await Promise.all([
    get('/v1/branches', {begins, limit: ROWS + 1}),
    page.branch === base ? {} : get('/v1/branches', {begins: page.branch, limit: 1}),
  ]);
  const pinned = [base, page.branch].filter((name) => name.startsWith(begins));
  const names = [...new Set([...(Object.hasOwn(found, begins) ? [begins] : []), ...pinned, ...Object.keys(found)])];
  return {
    begins,
    names: names.slice(0, ROWS),
    hasMore: names.length > ROWS,
    mayCreate: !!begins && (await branchRights(page, begins)).may_manage_branch,
    standings: await divergences({...current, ...found}, base),
  };
}

/** @param {Page} page */
export function openSwitcher(page) {
  const base = page.caller.branch;
  /** @type {Awaited<ReturnType<typeof branchesWith>> | null} */
  let shown = null;
  let fault = '';
  let searching = Promise.resolve();

  const dialog = newDialog({class: 'switcher', 'aria-label': 'Switch the branch'});
  const draw = () => render(view(), dialog);
  const typed = () => /** @type {HTMLInputElement} */ (element('input', dialog)).value.trim();

  /** @param {() => Promise<unknown>} work */
  const attempt = async (work) => {
    fault = '';
    try {
      await work();
    } catch (problem) {
      fault = asProblem(problem).message;
    }
    draw();
  };
  // One request at a time: keys that are typed meanwhile cost one more, not one each.
  const search = () => {
    searching = searching.then(() =>
      attempt(async () => {
        if (shown?.begins !== typed()) shown = await branchesWith(page, typed());
      }),
    );
  };
  /** @param {string} name */
  const create = (name) =>
    attempt(async () => {
      await createRef(page, 'branches', name);
      dialog.close();
      await page.go(hereOn(page, name));
    });
  /** @param {Event} event */
  const chooseFirst = async (event) => {
    submitted(event);
    await searching;
    const first = element('.choice', dialog);
    if (first instanceof HTMLAnchorElement) first.click();
    else first?.focus(); // a mistyped name must not make a branch
  };
  /** @param {KeyboardEvent} event */
  const move = (event) => {
    const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (!step) return;
    event.preventDefault();
    const stops = elements('.switcher :is(input, .choice)');
    stops[stops.indexOf(/** @type {HTMLElement} */ (document.activeElement)) + step]?.focus();
  };

  /** @param {string} name */
  const row = (name) =>
    html`<li>
      <a class="choice" href=${hereOn(page, name)} aria-current=${name === page.branch ? 'true' : nothing}
        ><bdi>${name}</bdi>
        ${name === base ? html`<span class="standing">default</span>` : standing(shown?.standings.get(name), base)}</a
      >
    </li>`;
  /** @param {string} name */
  const creation = (name) =>
    html`<li>
      <button type="button" class="choice" @click=${() => create(name)}>
        <span
          >Create branch <b><bdi>${name}</bdi></b> from <bdi>${page.branch}</bdi></span
        >
      </button>
    </li>`;
  const view = () => {
    const {begins = '', names = [], hasMore = false, mayCreate = false} = shown ?? {};
    const isNew = begins && !names.includes(begins);
    return html`<form @submit=${chooseFirst} @keydown=${move}>
      <input
        aria-label="Name of a branch"
        placeholder=${page.caller.can_write ? 'Find or create a branch …' : 'Find a branch …'}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        @input=${search}
      />
      ${problemLine(fault)}
      <ul class="bare">
        ${names.map(row)} ${isNew && mayCreate ? creation(begins) : nothing}
      </ul>
      ${isNew && !names.length && !mayCreate ? html`<p class="empty">No branch name starts with this text.</p>` : nothing}
      ${hasMore ? html`<p class="empty">There are more. Type the beginning of a name.</p>` : nothing}
      <footer>
        <a href=${places.link('/branches')}>All branches and tags</a>
        <button type="button" class="small" @click=${() => dialog.close()}>Close</button>
      </footer>
    </form>`;
  };

  dialog.addEventListener('click', ({target}) => {
    if (target === dialog || (target instanceof Element && target.closest('a'))) dialog.close();
  });
  draw();
  dialog.style.setProperty('--left', `${element('.top .branch')?.getBoundingClientRect().left ?? 0}px`);
  dialog.showModal();
  search();
}
