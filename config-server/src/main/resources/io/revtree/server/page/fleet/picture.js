// The picture of the fleet: its groups as squares or bars, or the targets of one group. The server groups and counts.
import {html, nothing} from '../lit/lit-html.js';
import {number, some} from '../data/texts.js';
import {asProblem, get, REFUSALS} from '../client/api.js';
import * as places from '../client/places.js';
import {element, problemLine} from '../widgets/dom.js';
import {follow, showFeed, showStatus} from '../workflows/status.js';
import {keepFocus, squares} from './squares.js';
import {bar, legend, shortCounts, sizeOf} from './states.js';

/** The size of the largest fleet whose squares have names beside them. */
const NAMED_MAX = 60;

/** The size from which a group takes the whole width. */
const WIDE_MIN = 200;

/** @typedef {{by: string, group: string, offset: string}} Choice the parameters of the URL, which are also those of the request */

/** @param {Partial<Choice>} choice */
const hrefOf = (choice) => places.link('/overview', choice);

/**
 * @param {string} id
 * @param {string} by
 */
const nameOf = (id, by) => (id === 'unset' ? `No ${by}` : id === 'hidden' ? 'Hidden from you' : id.slice(1));

/**
 * Reads the fleet. If the choice is refused, it reads the containers instead, and tells why.
 * @param {Choice} choice
 * @returns {Promise<{fleet: Fleet, choice: Choice, refusal?: string}>}
 */
async function read(choice) {
  try {
    return {fleet: await get('/v1/fleet', choice), choice};
  } catch (caught) {
    const {status, message} = asProblem(caught);
    if (!REFUSALS.includes(status)) throw caught;
    return {fleet: await get('/v1/fleet'), choice: {by: '', group: '', offset: ''}, refusal: message};
  }
}

/**
 * @param {Page} page
 * @param {string[]} fields
 * @param {string} by
 */
function chooser(page, fields, by) {
  /** @param {Event} event */
  const choose = async ({target}) => {
    await page.go(hrefOf({by: /** @type {HTMLSelectElement} */ (target).value}));
    element('.fleet select')?.focus(); // the arrow keys go on to the next field
  };
  const offered = !by || fields.includes(by) ? fields : [by, ...fields];
  return html`<label
    >Group by
    <select @change=${choose}>
      <option value="" ?selected=${!by}>container</option>
      ${offered.map((field) => html`<option value=${field} ?selected=${field === by}>${field}</option>`)}
    </select></label
  >`;
}

/**
 * @param {FleetGroup} group
 * @param {string} by
 * @param {boolean} hasNames
 */
function card({id, counts, targets}, by, hasNames) {
  const name = nameOf(id, by);
  const size = sizeOf(counts);
  const title = html`<bdi class=${id.startsWith('=') ? '' : 'unset'} title=${name}>${name}</bdi>
    <span class="counts">${shortCounts(counts)}</span>
    <span class="size">${counts.applied < size ? 'of ' : nothing}${number(size)}</span>`;
  return targets.length
    ? html`<li class=${size >= WIDE_MIN ? 'wide' : ''}>
        <h3>${title}</h3>
        ${squares(targets, name, hasNames)}
      </li>`
    : html`<li class="barred">
        <a class="item" href=${hrefOf({by, group: id})}>${title}${bar(counts)}</a>
      </li>`;
}

/**
 * @param {Fleet} fleet
 * @param {Choice} choice
 */
function groups({groups, counts}, {by}) {
  return groups.length
    ? html`<ul class="fleet-groups">
        ${groups.map((group) => card(group, by, sizeOf(counts) <= NAMED_MAX))}
      </ul>`
    : html`<p class="note">There are no targets here.</p>`;
}

/**
 * Shows one group, whose most urgent targets come first.
 * @param {Fleet} fleet
 * @param {Choice} choice
 */
function members({groups: [only]}, {by, group}) {
  const name = nameOf(group, by);
  return html`<div class="members">
    <p class="crumbs"><a href=${hrefOf({by})}>All groups</a> › <bdi>${name}</bdi></p>
    ${only ? html`${bar(only.counts)}${squares(only.targets, name, true)}` : html`<p class="note">This group has no targets.</p>`}
  </div>`;
}

/**
 * @param {Fleet} fleet
 * @param {Choice} choice
 */
function pager({groups, group_count, next_offset}, choice) {
  const skipped = Number(choice.offset);
  if (!skipped && !next_offset) return nothing;
  const [shown, all] =
    choice.group && groups.length
      ? [groups[0].targets.length, some(sizeOf(groups[0].counts), 'target')]
      : [groups.length, some(group_count, 'group')];
  return html`<p class="pager">
    ${shown ? html`<span class="facts">${number(skipped + 1)}–${number(skipped + shown)} of ${all}</span>` : nothing}
    ${skipped ? html`<a class="button small" href=${hrefOf({...choice, offset: ''})}>First</a>` : nothing}
    ${next_offset ? html`<a class="button small" href=${hrefOf({...choice, offset: String(next_offset)})}>Next</a>` : nothing}
  </p>`;
}

/**
 * Shows the fleet of the page's branch as the URL chooses it, and keeps it up to date.
 * @param {Page} page
 * @param {URL} url
 */
export async function fleetPicture(page, url) {
  const [by, group, offset] = ['by', 'group', 'offset'].map((name) => url.searchParams.get(name) ?? '');
  const feed = await follow(page.branch, `fleet ${url.search}`, () => read({by, group, offset}));
  if (!feed) return nothing;
  return html`<section class="fleet panel" aria-label="Fleet">
    ${showStatus(() => (feed.data ? nothing : html`<p class="note">Counting the targets …</p>`))}
    ${showFeed(feed, ({fleet, choice, refusal}) => {
      keepFocus();
      const counts = (choice.group && fleet.groups[0]?.counts) || fleet.counts;
      return html`<header>
          <h2>Fleet <small>${some(sizeOf(counts), 'target')}</small></h2>
          ${chooser(page, fleet.fields, choice.by)} ${legend(counts)}
        </header>
        ${problemLine(refusal)} ${choice.group ? members(fleet, choice) : groups(fleet, choice)} ${pager(fleet, choice)}`;
    })}
  </section>`;
}
