// The login form: a button for each issuer, and a field for a token.
import {html, nothing, render} from './lit/lit-html.js';
import {ROOT, asProblem, login, withQuery} from './api.js';
import {entered, report, submitted} from './dom.js';
import * as places from './places.js';

/** The texts for the words with which the server returns a browser from a login that has failed. */
const FAILURES = new Map([
  ['stale', 'The login took too long, or began in another tab or browser. Log in again.'],
  ['denied', 'The login was declined at the issuer.'],
  ['away', 'The issuer is not available. Try again in a moment.'],
  ['refused', 'The login could not be completed. An administrator finds the reason in the audit log of the server.'],
]);

let failure = takeFailure();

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
 * Leaves the page for an issuer, from which the browser returns to the same place.
 * @param {string} issuer
 */
function logInAt(issuer) {
  const url = new URL(location.href);
  url.searchParams.delete('used');
  const next = places.route(url) + url.search + url.hash;
  location.assign(withQuery(`${ROOT}/login/start`, {issuer, prefix: ROOT, next}));
}

/** Returns an element that gets a button for each issuer when the server has named them. */
function issuerButtons() {
  const buttons = document.createElement('div');
  /** @param {{name: string}} issuer */
  const button = ({name}) =>
    html`<p><button type="button" class="main issuer" @click=${() => logInAt(name)}>Log in with ${name}</button></p>`;
  fetch(`${ROOT}/login/issuers`)
    .then((response) => response.json())
    .then(({issuers}) => {
      render(issuers.map(button), buttons);
      if (!document.querySelector('.login input:valid')) buttons.querySelector('button')?.focus();
    })
    .catch(() => render(html`<p class="problem">The issuers could not be listed. Load the page again.</p>`, buttons));
  return buttons;
}

/** @param {() => Promise<void>} loggedIn */
export function loginForm(loggedIn) {
  /** @param {Event} event */
  const submit = async (event) => {
    const form = submitted(event);
    try {
      await login(entered(form, 'token'));
      failure = undefined;
      await loggedIn();
    } catch (problem) {
      report(form, asProblem(problem).message);
    }
  };
  return html`<main>
    <form class="login" @submit=${submit}>
      <img src=${places.ICON} alt="" />
      <h1>Log in to Revtree</h1>
      ${
        new URL(location.href).searchParams.has('used')
          ? html`<p class="problem">This link has been used. Start the command again for a new one, or log in here.</p>`
          : nothing
      }
      ${failure ? html`<p class="problem" role="alert">${failure}</p>` : nothing} ${issuerButtons()}
      <p>Enter a token. An administrator makes one with <code>revtree token NAME</code>.</p>
      <label>Token <input type="password" name="token" autocomplete="current-password" required /></label>
      <button class="main">Log in</button> <output role="alert"></output>
    </form>
  </main>`;
}
