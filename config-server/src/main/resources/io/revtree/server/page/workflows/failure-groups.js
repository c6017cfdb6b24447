// Targets that fail alike, with the commits that may have caused it.
import {html, nothing} from '../lit/lit-html.js';
import {number, some, withoutColours} from '../data/texts.js';
import * as places from '../client/places.js';
import {firstLine, HIDDEN_COMMIT, isHidden, time} from '../widgets/values.js';
import {byline} from './byline.js';
import {status} from './status.js';

const LIKELY = 'Likely cause';
const KINDS = {CALL: 'failing', WAVE: 'failed in a wave', REMOVAL: 'about to be removed', DRIFT: 'drifted'};

/**
 * Returns the verdict on the cause, and its grounds.
 * @param {FailureGroup} group
 */
function verdict({kind, targets, examined, suspects, truncated, unchanged, unknown}) {
  const them = targets === 1 ? 'it' : 'them';
  const since = `since ${targets === 1 ? 'it' : 'they'} last worked`;
  const lost = 'is pruned, hidden from you, or older than the reconciler’s records';
  if (kind === 'DRIFT') return ['Not caused by a commit', 'The change was made outside of the tree.'];
  if (unchanged === examined) return ['No commit found', `No commit has affected ${them} ${since}.`];
  if (unknown === examined)
    return ['Cause unknown', `${targets === 1 ? 'It' : 'They'} may never have worked, or the history ${lost}.`];
  const rest =
    (unchanged ? ` No commit has affected ${number(unchanged)} of them.` : '') +
    (unknown ? ` The history of ${number(unknown)} ${lost}.` : '');
  if (!suspects.length) return ['Cause unknown', rest];
  if (suspects.length === 1)
    return rest ? ['Possible cause', rest] : [LIKELY, `No other commit has affected ${them} ${since}.`];
  if (!truncated && suspects.findLastIndex((one) => one.targets === examined) === 0)
    return [LIKELY, `Only the top commit has affected all of them ${since}.`];
  return [
    `${truncated ? 'More than ' : ''}${suspects.length} possible causes`,
    `These commits have affected ${them} ${since}.${rest}`,
  ];
}

/**
 * @param {Page} page
 * @param {FailureGroup} group
 */
export function failureCard(page, group) {
  const {reconciler, kind, error, targets, paths, examined, suspects} = group;
  const {branch} = status.reconcilers.find(({name}) => name === reconciler) ?? page;
  const onBranch = {branch: branch === page.caller.branch ? '' : branch};
  const [heading, grounds] = verdict(group);
  /** @param {FailureGroup['suspects'][number]} one */
  const suspect = ({commit, targets: changed}) =>
    html`<li>
      <a class="item" href=${places.link(`/commit/${commit.id}`, onBranch)}
        ><bdi>${isHidden(commit) ? HIDDEN_COMMIT : firstLine(commit) || 'A commit'}</bdi></a
      >
      <span class="facts"
        ><code>${places.revision(commit.id)}</code>
        ${isHidden(commit) ? nothing : html`${byline(commit.author, commit.id)}, ${time(commit.time)}`}
        ${examined > 1 ? `· affected ${number(changed)} of ${number(examined)}` : nothing}</span
      >
    </li>`;
  return html`<article class="panel failure">
    <div>
      <h2>
        ${some(targets, 'target')} ${KINDS[kind]}
        <a href=${places.link('/reconcilers', {name: reconciler})}>in reconciler “<bdi>${reconciler}</bdi>”</a>
      </h2>
      ${error ? html`<div class="error"><samp dir="auto" tabindex="0">${withoutColours(error)}</samp></div>` : nothing}
      <p class="summary facts">
        ${paths.map((path) => html`<a href=${places.href(path, '', onBranch)} title=${path}><bdi>${places.segments(path).length > 2 ? path : places.title(path)}</bdi></a>`)}
        ${targets > paths.length ? `and ${number(targets - paths.length)} more` : nothing}
      </p>
    </div>
    <div class="cause ${heading === LIKELY ? 'likely' : ''}">
      <h3>${heading}</h3>
      ${
        suspects.length
          ? html`<ol>
              ${suspects.map(suspect)}
            </ol>`
          : nothing
      }
      <p class="facts">
        ${grounds} ${examined && examined < targets ? `This is based on a sample of ${number(examined)}.` : nothing}
        ${suspects.length && page.caller.can_write ? 'Open a commit to review or revert it.' : nothing}
      </p>
    </div>
  </article>`;
}
