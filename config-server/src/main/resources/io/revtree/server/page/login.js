// The form for a token.
import {html, nothing} from './lit/lit-html.js';
import {asProblem, login} from './api.js';
import {entered, report, submitted} from './dom.js';
import * as places from './places.js';

/** @param {() => Promise<void>} loggedIn */
export function loginForm(loggedIn) {
  /** @param {Event} event */
  const submit = async (event) => {
    const form = submitted(event);
    try {
      await login(entered(form, 'token'));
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
      <p>Enter a token. An administrator makes one with <code>revtree token NAME</code>.</p>
      <label>Token <input type="password" name="token" autocomplete="current-password" required /></label>
      <button class="main">Log in</button> <output role="alert"></output>
    </form>
  </main>`;
}
