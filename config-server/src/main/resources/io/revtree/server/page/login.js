// The login form: a button for each issuer, and a field for a token. A later login is a dialog over the page.
import {html, nothing, render} from './lit/lit-html.js';
import {ROOT, asProblem, callerIfAny, login, withQuery} from './client/api.js';
import * as places from './client/places.js';
import {entered, holdOpen, problemLine, report, submitted} from './widgets/dom.js';

/** The texts for the words with which the server returns a browser from a login that has failed. */
const FAILURES = new Map([
  ['stale', 'The login took too long, or began in another tab or browser. Log in again.'],
  ['denied', 'The identity provider declined the login.'],
  ['away', 'The issuer is not available. Try again in a moment.'],
  ['refused', 'The login could not be completed. An administrator finds the reason in the audit log of the server.'],
]);

/** The windows of a browser share their session, and tell each other of a new one. */
const logins = new BroadcastChannel(`login ${ROOT}`);

export const announceSession = () => logins.postMessage(null);

const failure = takeFailure();

/** Returns why the login has failed that led to this page, and removes the word for it from the URL. */
function takeFailure() {
  const url = new URL(location.href);
  const text = FAILURES.get(url.searchParams.get('login') ?? '');
  if (text) {
    url.searchParams.delete('login');
    history.replaceState(history.state, '', url);
  }
  return text;
}

/**
 * Returns the URL of the login at an issuer, from which the browser returns to the same place.
 * @param {string} issuer
 */
function startOf(issuer) {
  const url = new URL(location.href);
  url.searchParams.delete('used');
  const next = places.route(url) + url.search + url.hash;
  return withQuery(`${ROOT}/login/start`, {issuer, prefix: ROOT, next});
}

/**
 * Returns an element that gets a button for each issuer when the server has named them.
 * @param {(url: string) => void} visit
 */
function issuerButtons(visit) {
  const buttons = document.createElement('div');
  /** @param {{name: string}} issuer */
  const button = ({name}) =>
    html`<p>
      <button type="button" class="main issuer" @click=${() => visit(startOf(name))}>Log in with ${name}</button>
    </p>`;
  fetch(`${ROOT}/login/issuers`)
    .then((response) => response.json())
    .then(({issuers}) => {
      render(issuers.map(button), buttons);
      if (!document.querySelector('.login input:valid, dialog .login')) buttons.querySelector('button')?.focus();
    })
    .catch(() => render(html`<p class="problem">The issuers could not be listed. Load the page again.</p>`, buttons));
  return buttons;
}

/**
 * @param {unknown} introduction
 * @param {(url: string) => void} visit leads to an issuer
 * @param {(caller: Caller) => unknown} loggedIn
 */
function loginForm(introduction, visit, loggedIn) {
  /** @param {Event} event */
  const submit = async (event) => {
    const form = submitted(event);
    try {
      await loggedIn(await login(entered(form, 'token')));
    } catch (problem) {
      report(form, asProblem(problem).message);
    }
  };
  return html`<form class="login" @submit=${submit}>
    ${introduction} ${issuerButtons(visit)}
    <p>Enter a token. An administrator makes one with <code>revtree token NAME</code>.</p>
    <label>Token <input type="password" name="token" autocomplete="current-password" required /></label>
    <button class="main">Log in</button> <output role="alert"></output>
  </form>`;
}

/**
 * Shows the first login, in place of the page.
 * @param {() => Promise<void>} loggedIn
 */
export function loginPage(loggedIn) {
  const introduction = html`<img src=${places.ICON} alt="" />
    <h1>Log in to Revtree</h1>
    ${
      new URL(location.href).searchParams.has('used')
        ? html`<p class="problem">This link has been used. Start the command again for a new one, or log in here.</p>`
        : nothing
    }
    ${problemLine(failure)}`;
  return html`<main>${loginForm(introduction, (url) => location.assign(url), loggedIn)}</main>`;
}

/**
 * Covers the page with a login, until the user has logged in here or in another window. An issuer gets a window of its own, so
 * that this one keeps its input.
 * @returns {Promise<Caller>}
 */
export async function logInAgain() {
  const dialog = document.createElement('dialog');
  dialog.className = 'session';
  dialog.setAttribute('aria-label', 'Log in again');
  document.body.append(dialog);
  let atIssuer = /** @type {Window | null} */ (null);
  /** @param {string} url */
  const visit = (url) => {
    atIssuer = open(url);
  };
  // The heading takes the focus, so that the keys of a user who is typing reach no control.
  const introduction = html`<h1 tabindex="-1" autofocus>Log in again</h1>
    <p>Your session has ended. Your input is kept. The deadlines of unconfirmed commits keep running.</p>`;
  const caller = await new Promise((resolve) => {
    logins.onmessage = () => callerIfAny().then((found) => found && resolve(found), asProblem);
    render(loginForm(introduction, visit, resolve), dialog);
    holdOpen(dialog, () => true);
    dialog.onclose = () => dialog.showModal();
    dialog.showModal();
  });
  [logins.onmessage, dialog.onclose] = [null, null];
  dialog.close();
  dialog.remove();
  atIssuer?.close();
  announceSession();
  return caller;
}
