// The references of a node: links to their targets, and the nodes that refer to it. The server may have to read the whole tree
// for them, so they are drawn after the node.
import {html, nothing} from '../lit/lit-html.js';
import {pointerOf} from '../data/pointers.js';
import {number} from '../data/texts.js';
import {get} from '../client/api.js';
import * as places from '../client/places.js';
import {laterContent, newestOnly} from '../widgets/later.js';

const REFERRERS_MAX = 50;

/**
 * The references of a node, with those of its own fields by their pointers.
 * @typedef {References & {targets: Map<string, Reference>, problem?: string}} Loaded
 */

/**
 * The answer to a request that a newer one has replaced before it was sent.
 * @type {Loaded}
 */
const NONE = {to: [], to_count: 0, from: [], targets: new Map()};

const request = newestOnly();

/**
 * Requests the references of a node; returns null if it cannot have any.
 * @param {Seen} seen
 * @returns {Promise<Loaded> | null}
 */
export function referencesOf({place, at, commit, head}) {
  const canRefer = place.fields.some((field) => field.refers_to);
  if (!place.references || (place.path === '/' && !canRefer)) return null;
  const read = async () => {
    /** @type {References} */
    const found = await get('/v1/references', {path: place.path, at: commit?.id ?? (at || head), limit: REFERRERS_MAX});
    return {...found, targets: new Map(found.from.map((one) => [one.pointer ?? '', one]))};
  };
  return request(read)
    .then((loaded) => loaded ?? NONE)
    .catch((caught) => ({...NONE, problem: caught instanceof Error ? caught.message : String(caught)}));
}

/** @type {(references: Promise<Loaded> | null, draw: (loaded: Loaded) => unknown) => unknown} */
const later = (references, draw) =>
  references ? laterContent(references.then((loaded) => (loaded === NONE ? undefined : draw(loaded)))) : nothing;

/**
 * Shows the link to the target of a value, if that is a reference.
 * @type {(references: Promise<Loaded> | null, steps: Step[], at: string) => unknown}
 */
export const targetLink = (references, steps, at) =>
  later(references, ({targets}) => {
    const found = targets.get(pointerOf(steps));
    if (!found) return nothing;
    const {target, dangling} = found;
    return html` <a class="target ${dangling ? 'dangling' : ''}" href=${places.href(target, at)}
      ><bdi>${target}</bdi>${dangling ? ' does not exist' : nothing}</a
    >`;
  });

/**
 * Shows the references to a node and to the nodes below it.
 * @type {(references: Promise<Loaded> | null, seen: Seen) => unknown}
 */
export const referrers = (references, {place, at}) =>
  later(references, ({to, to_count, problem}) => {
    if (problem) return html`<p class="note" role="status">The references cannot be read: ${problem}</p>`;
    if (!to_count || place.path === '/') return nothing;
    /** @param {Reference} one */
    const line = ({path, field, target}) =>
      html`<li>
        <a class="item" href=${places.href(path, at)}><bdi>${path}</bdi></a> <bdi>${field}</bdi>
        ${target === place.path ? nothing : html`<small>refers to <bdi>${target}</bdi></small>`}
      </li>`;
    const rest = to_count - to.length;
    return html`<h2>Referred to by <small>${number(to_count)}</small></h2>
      <ul class="referrers panel">
        ${to.map(line)}
      </ul>
      ${rest ? html`<p class="note">… and ${number(rest)} more; <code>revtree refs</code> lists all.</p>` : nothing}`;
  });
