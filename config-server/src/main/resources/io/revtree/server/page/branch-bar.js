// The bar that marks every page of a branch other than the server's own, and leads to its merge.
import {html, nothing} from './lit/lit-html.js';
import {get, ifFound} from './client/api.js';
import * as places from './client/places.js';
import {branchRights} from './client/rights.js';
import {openProposals, proposalButton} from './workflows/proposals.js';
import {divergences, standing} from './views/divergence.js';
import {merge} from './views/refs.js';
import {hereOn} from './switcher.js';

/** @typedef {Divergence & {mayUpdate: boolean, mayMerge: boolean, proposals: Proposal[]}} BranchStanding */

/**
 * Returns the divergence of the page's branch, and whether the user may merge in each direction; null if there is no such branch.
 * @param {Page} page
 * @returns {Promise<BranchStanding | null>}
 */
export async function divergenceOf(page) {
  const {branch, caller} = page;
  /** @type {Commit | null} */
  const head = await ifFound(get('/v1/branches', {name: branch}));
  const divergence = head && (await divergences({[branch]: head}, caller.branch)).get(branch);
  if (!divergence) return null;
  const [own, base, open] = await Promise.all([branchRights(page), branchRights(page, caller.branch), openProposals()]);
  const proposals = open.filter((one) => one.branch === branch);
  return {
    ...divergence,
    mayUpdate: own.may_write_branch,
    mayMerge: base.may_write_branch && !proposals.length,
    proposals,
  };
}

/**
 * @param {Page} page
 * @param {BranchStanding} divergence
 */
export function branchBar(page, divergence) {
  const {branch} = page;
  const base = page.caller.branch;
  const changes = places.link('/compare', {from: base, to: branch, merge_base: '1'});
  return html`<aside class="branch-bar" aria-label="Branch">
    <span
      >On branch <b><bdi>${branch}</bdi></b></span
    >
    ${standing(divergence, base)}
    <span class="actions">
      ${divergence.merged ? nothing : html`<a class="button small" href=${changes}>Changes</a>`}
      ${
        divergence.behind && divergence.mayUpdate
          ? html`<button class="small" @click=${page.action(() => merge(page, base))}>Update from ${base}</button>`
          : nothing
      }
      ${
        !divergence.merged && divergence.mayMerge
          ? html`<a class="button small" href=${places.link('/branches', {branch: '', merge: branch})}
              >Merge into ${base}</a
            >`
          : nothing
      }
      ${divergence.proposals.map((one) => proposalButton(one))}
    </span>
  </aside>`;
}

/**
 * @param {Page} page
 * @returns {View}
 */
export const missingBranch = (page) => ({
  title: 'No such branch',
  content: html`<div class="panel blank">
    <h1 tabindex="-1">There is no branch <bdi>${page.branch}</bdi></h1>
    <p>It was deleted, or its name is mistyped.</p>
    <p><a class="button" href=${hereOn(page, page.caller.branch)}>Show this on ${page.caller.branch}</a></p>
  </div>`,
});
