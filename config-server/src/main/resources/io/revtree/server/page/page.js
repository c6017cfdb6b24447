// The page: shows the place that the URL names, and keeps it up to date.
import {html, nothing, render} from './lit/lit-html.js';
import {asProblem, BRANCH, getCaller, logout, onSessionEnd} from './client/api.js';
import {live} from './client/live.js';
import * as places from './client/places.js';
import {forgetRights} from './client/rights.js';
import {forgetStates} from './client/states.js';
import {keepTextInOrder} from './widgets/direction.js';
import {element, elements, entered, refocus, submitted} from './widgets/dom.js';
import {readable} from './widgets/sentences.js';
import {toasts} from './widgets/toast.js';
import {mayLeave} from './widgets/unsaved.js';
import {titleAlarm} from './workflows/alarms.js';
import {deadlines, followDeadlines} from './workflows/deadlines.js';
import {countProposals, proposalsLink, proposalsView} from './workflows/proposals.js';
import {reconcilersLink, reconcilersView, warnings} from './workflows/reconcilers.js';
import {reviewView} from './workflows/review.js';
import {drawAll, pollSoon, startPolling} from './workflows/status.js';
import {hasFleet, overviewView, treeName} from './fleet/overview.js';
import {controls} from './editing/controls.js';
import * as drafts from './editing/drafts.js';
import {preview} from './editing/preview.js';
import {effectiveIn} from './layers/value-choice.js';
import {checkView} from './views/check.js';
import {compareView} from './views/compare.js';
import {failure, unknownView, withoutRights} from './views/failures.js';
import {findView} from './views/find.js';
import {commitView, logView} from './views/history.js';
import {refsView} from './views/refs.js';
import {parseSearch, patternOf, refuseSecretSearch} from './views/search-text.js';
import {treeView} from './views/tree.js';
import {branchBar, divergenceOf, missingBranch} from './branch-bar.js';
import {listenToKeys, showKeys} from './keys.js';
import {announceSession, logInAgain, loginPage} from './login.js';
import {openSwitcher} from './switcher.js';

/** @type {Map<string, ViewLoader>} */
const VIEWS = new Map(
  Object.entries({
    '': startView,
    overview: overviewView,
    tree: treeView,
    commit: commitView,
    log: logView,
    find: findView,
    compare: compareView,
    branches: refsView,
    violations: checkView,
    reconcilers: reconcilersView,
    proposals: (page, url, isUpdate) =>
      (places.route(url).split('/')[2] ? reviewView : proposalsView)(page, url, isUpdate),
  }),
);

/**
 * The start address leads to the fleet, or shows the tree to a user who has none. One with parameters of the tree stays there.
 * @type {ViewLoader}
 */
async function startView(page, url, isUpdate) {
  const isPlain = !isUpdate && [...url.searchParams.keys()].every((name) => name === 'branch');
  return isPlain && (await hasFleet(page)) ? {instead: places.link('/overview')} : treeView(page, url, isUpdate);
}

const SLOW_MILLIS = 400;

/** The time for which live updates of a view rely on the rights that it has read. */
const RIGHTS_MILLIS = 10_000;

/** @type {Caller | null} */
let caller = null;
let callerReadAt = 0;
let turn = 0;
let isLoading = false;
let notice = '';

/** Whether the notice is about a failed update, so that the next successful one removes it. */
let isNoticeOfOutage = false;

/** Whether the server or its store has failed the last load of a view. */
let isUnreadable = false;

/** Whether a narrow screen shows the whole header. */
let isMenuOpen = false;

/**
 * The divergence of a branch other than the server's own.
 * @type {import('./branch-bar.js').BranchStanding | null}
 */
let divergence = null;

/** Ends the work that a view does after it is drawn. */
let viewWork = new AbortController();

/**
 * The view that is drawn. It stays after the user has left it, until the next one is loaded.
 * @type {{url: URL, view?: View, isLeft?: boolean} | null}
 */
let shown = null;

/** @type {Page} */
const page = {
  get caller() {
    return /** @type {Caller} */ (caller); // views are loaded after it
  },
  get branch() {
    return BRANCH || (caller?.branch ?? '');
  },
  get isOffline() {
    return updates.state === 'away' || isUnreadable;
  },

  async go(url, {discards = false} = {}) {
    if ((new URL(url, location.href).searchParams.get('branch') ?? '') !== BRANCH) return location.assign(url);
    if (!discards && !shown?.isLeft && !mayLeave()) return;
    leave(discards);
    entry = Math.max(entry + 1, Date.now());
    history.pushState({entry}, '', url);
    await show({scroll: 0});
  },
  again: () => show({isUpdate: true}),
  preview: (change) => preview(page, change),
  action: (run) => async () => {
    tell('');
    try {
      await run();
    } catch (problem) {
      tell(asProblem(problem).message);
    }
  },
};

/** @param {string} text */
function tell(text, isOfOutage = false) {
  notice = text;
  isNoticeOfOutage = isOfOutage;
  draw();
}

/** Shows the place again unless a form is open; returns false if that has to wait. */
function update() {
  if (isLoading) return false; // a place that is slow to load would never appear
  if (!controls().length) page.again();
  return true;
}

const updates = live(update, () => draw());

/**
 * Loads the view of the URL, and shows it once it is complete, so that nothing flickers.
 * @param {{isUpdate?: boolean, scroll?: number}} options
 * @returns {Promise<void>}
 */
async function show({isUpdate = false, scroll} = {}) {
  const mine = ++turn;
  isLoading = true;
  const url = new URL(location.href);
  const load = VIEWS.get(places.route(url).split('/')[1]) ?? unknownView;
  let next;
  const slow = setTimeout(() => document.body.classList.add('busy'), SLOW_MILLIS);
  try {
    await readCaller(isUpdate);
    const {has_rights} = page.caller;
    if (has_rights) {
      startPolling(page, update, drawTitle);
      followDeadlines(update);
      if (!isUpdate || places.route(url).startsWith('/proposals')) countProposals(draw);
    }
    if (!shown) {
      shown = {url}; // the bar at the top, while the rest is read
      draw();
    }
    const isOtherBranch = has_rights && page.branch !== page.caller.branch;
    if (isOtherBranch) divergence = await divergenceOf(page);
    next = !has_rights
      ? withoutRights(page.caller)
      : (drafts.viewOf(entry) ??
        (isOtherBranch && !divergence ? missingBranch(page) : await load(page, url, isUpdate)));
    isUnreadable = false;
  } catch (caught) {
    const problem = asProblem(caught);
    if (mine !== turn) return;
    if (problem.status === 401 && !caller) return askForLogin();
    isUnreadable = problem.isPassing;
    if (problem.isPassing) {
      drawAll();
      setTimeout(() => mine === turn && show({isUpdate, scroll}), 2000);
      // The current view stays, unless the user wants to see another place.
      if (isUpdate && shown)
        return tell(
          `This may be out of date, because the tree cannot be read: ${problem.message} Trying again …`,
          true,
        );
    }
    next = failure(problem);
  } finally {
    clearTimeout(slow);
    if (mine === turn) {
      isLoading = false;
      document.body.classList.remove('busy');
    }
  }
  if (mine !== turn) return;
  if ('instead' in next) {
    history.replaceState(history.state, '', next.instead);
    return show({isUpdate, scroll});
  }
  const isRecovered = shown?.view?.isFailure && !next.isFailure;
  if (!isUpdate || isRecovered || isNoticeOfOutage) notice = '';
  if (!isUpdate) {
    shown = {url}; // so that the next place has new elements: those of a form keep what was typed
    draw();
  }
  shown = {url, view: next};
  updates.watch(next.pattern ?? '', next.commit, next.focus);
  if (isUpdate) redraw();
  else draw();
  drafts.restore(entry);
  if (scroll !== undefined) arrive(url, scroll);
  pollSoon();
  viewWork.abort();
  viewWork = new AbortController();
  next.start?.(viewWork.signal);
}

/**
 * Reads who the user is. Under a policy, it is read again with all rights, since the rules can change.
 * @param {boolean} isUpdate
 */
async function readCaller(isUpdate) {
  if (caller && (!caller.has_policy || (isUpdate && performance.now() < callerReadAt + RIGHTS_MILLIS))) return;
  const isFirst = !caller;
  setCaller(await getCaller());
  if (!isFirst) return;
  onSessionEnd(renewSession);
  announceSession();
}

/** @param {Caller} next */
function setCaller(next) {
  caller = next;
  callerReadAt = performance.now();
  forgetRights();
  forgetStates();
}

function askForLogin() {
  render(
    loginPage(() => show({scroll: 0})),
    document.body,
  );
  element('.login input')?.focus();
}

async function renewSession() {
  const {name} = page.caller;
  setCaller(await logInAgain());
  // Another user gets a new page, unless that would lose input.
  if (page.caller.name !== name && !controls().length && !element('dialog[open]')) location.reload();
  else draw();
}

/** Draws a new state of the place. The focus stays on its link or button, whose element may now be another one. */
function redraw() {
  const focused = element('main a:focus, main button:focus, .rows input:focus');
  /** @param {Element} one */
  const meaning = (one) => one.getAttribute('aria-label') ?? one.getAttribute('href') ?? one.textContent;
  const before = focused && meaning(focused);
  draw();
  if (!before || (focused.isConnected && meaning(focused) === before)) return;
  const same = elements('main a, main button, .rows input').find((one) => meaning(one) === before);
  refocus(same);
}

function draw() {
  if (shown) render(frame(shown.url, shown.view?.content ?? nothing), document.body);
  drawTitle();
}

/** A narrow tab shows only the beginning of its title, so the alarm and the tree come first. */
function drawTitle() {
  if (!shown?.view) return;
  const place = shown.view.title + (divergence ? ` on ${page.branch}` : '');
  document.title = [titleAlarm(page.isOffline), caller && treeName(caller), place, 'Revtree']
    .filter(Boolean)
    .join(' – ');
}

/**
 * @param {URL} url
 * @param {unknown} content
 */
function frame(url, content) {
  /** @type {(route: string, text: string) => unknown} */
  const link = (route, text) =>
    html`<a href=${places.link(route)} aria-current=${places.route(url) === route ? 'page' : nothing}>${text}</a>`;
  const [, place] = places.route(url).split('/');
  const isInTree = place === 'tree' || (!place && !!shown?.view); // the start address may still lead to the overview
  return html`<header class="top ${isMenuOpen ? '' : 'folded'}">
      <a class="skip" href="#main" @click=${skip}>Skip to the content</a>
      <a class="brand" href=${places.link('/')}
        ><img src=${places.ICON} alt="" /><bdi>${caller ? treeName(caller) : 'Revtree'}</bdi></a
      >
      <button
        class="branch ${divergence ? 'other' : ''}"
        aria-haspopup="dialog"
        aria-label="Branch: ${page.branch}"
        title="Switch the branch"
        ?disabled=${!caller?.has_rights}
        @click=${() => openSwitcher(page)}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <circle cx="4" cy="3" r="1.7" />
          <circle cx="4" cy="13" r="1.7" />
          <circle cx="12" cy="4.5" r="1.7" />
          <path d="M4 4.7v6.6M12 6.2c0 3.5-8 1.8-8 5" />
        </svg>
        <bdi>${page.branch}</bdi>
      </button>
      <button class="menu" aria-expanded=${isMenuOpen} @click=${toggleMenu}>Menu</button>
      <nav aria-label="Main">
        ${link('/overview', 'Overview')}
        <a href=${places.href('/')} aria-current=${isInTree ? 'page' : nothing}>Tree</a>
        ${link('/log', 'History')} ${link('/branches', 'Branches')} ${link('/compare', 'Compare')}
        ${proposalsLink(caller, url)} ${reconcilersLink(page, url)}
      </nav>
      <form role="search" @submit=${(/** @type {Event} */ event) => search(url, entered(submitted(event), 'text'))}>
        <input
          type="search"
          name="text"
          placeholder="Search for a key, a value or a path"
          aria-label="Search for a key, a value or a path"
          autocomplete="off"
          spellcheck="false"
          .value=${url.searchParams.get('text') ?? ''}
        />
        <button
          type="button"
          class="quiet"
          aria-label="Keyboard shortcuts"
          title="Keyboard shortcuts"
          @click=${showKeys}
        >
          ?
        </button>
      </form>
      <span class="who"
        >${
          updates.state === 'off'
            ? nothing
            : html`<span
                class="live ${updates.state}"
                title=${updates.state === 'on' ? 'Changes appear as they are made' : 'No connection; trying again'}
                >${updates.state === 'on' ? 'live' : 'offline'}</span
              >`
        }
        <span title=${caller ? `Role: ${caller.role}` : nothing}
          >${caller?.name}${caller?.has_rights && !caller.can_propose ? ' · read only' : ''}</span
        >
        ${caller?.session ? html`<button class="small" @click=${page.action(logOut)}>Log out</button>` : nothing}</span
      >
    </header>
    ${shown?.view?.hasBanners ? nothing : deadlines} ${shown?.view?.hasBanners ? nothing : warnings(page)}
    ${divergence ? branchBar(page, divergence) : nothing}
    <main id="main">
      ${notice ? html`<p class="problem notice" role="alert">${readable(notice)}</p>` : nothing}${content}
    </main>
    ${toasts}`;
}

function toggleMenu() {
  isMenuOpen = !isMenuOpen;
  draw();
}

async function logOut() {
  if (!mayLeave()) return;
  await logout();
  shown = null;
  render(nothing, document.body); // without the form, the browser does not ask again
  location.assign(places.link('/')); // a new page, which knows nothing of the tree
}

/** @param {Event} event */
function skip(event) {
  event.preventDefault();
  element('main h1')?.focus();
}

/**
 * @param {URL} from
 * @param {string} text
 */
async function search(from, text) {
  // A search stays in the revision that is shown.
  const at = /^\/(tree|find)/.test(places.route(from)) ? from.searchParams.get('at') : null;
  const {place, where} = parseSearch(text);
  try {
    await refuseSecretSearch(patternOf(place), where, at);
  } catch (caught) {
    const {message, field} = asProblem(caught);
    if (field) /** @type {HTMLInputElement} */ (element('.top input')).value = '';
    return tell(message);
  }
  await page.go(places.link('/find', {text, at, effective: effectiveIn(from)}));
}

// Back and Forward: each entry of the browser's history has its own position, and the place that one comes from is marked.

history.scrollRestoration = 'manual';
/** @type {number} */
let entry = history.state?.entry ?? 0;
/** @type {Map<number, number>} */
const scrolls = new Map();
let cameFrom = '';

/** @param {boolean} discards whether the input of a form is no longer needed */
function leave(discards) {
  scrolls.set(entry, scrollY);
  isMenuOpen = false;
  for (const dialog of elements('dialog[open]:not(dialog ~ .session)'))
    /** @type {HTMLDialogElement} */ (dialog).close();
  if (!shown || shown.isLeft) return;
  shown.isLeft = true;
  cameFrom = shown.url.pathname;
  if (shown.view && !discards) drafts.keep(entry, shown.view);
}

/**
 * @param {URL} url
 * @param {number} scroll
 */
function arrive(url, scroll) {
  /** @type {HTMLInputElement} */ (element('.top input')).value = url.searchParams.get('text') ?? '';
  const back = elements('main .item').find((item) => item instanceof HTMLAnchorElement && item.pathname === cameFrom);
  refocus(controls().find((control) => control.offsetParent) ?? back);
  scrollTo(0, scroll);
}

addEventListener('popstate', (event) => {
  leave(false);
  entry = event.state?.entry ?? 0;
  show({scroll: scrolls.get(entry) ?? 0});
});

document.addEventListener('click', (event) => {
  const href =
    event.target instanceof Element && event.target.closest('a[href^="/"]:not([target])')?.getAttribute('href');
  if (
    !href ||
    event.defaultPrevented ||
    event.button ||
    event.metaKey ||
    event.ctrlKey ||
    event.shiftKey ||
    event.altKey
  )
    return;
  event.preventDefault();
  page.go(href);
});

// The icon's URL is relative, and a browser resolves it again for each address.
element('link[rel=icon]')?.setAttribute('href', places.ICON);
keepTextInOrder();
listenToKeys(page);
show();
