// A place in the tree: a node, or what is left of one that was removed.
import {html, nothing} from '../lit/lit-html.js';
import {labelOf} from '../data/columns.js';
import {isSealed} from '../data/sealed.js';
import {get, ifFound, newest} from '../client/api.js';
import {tagsOf} from '../client/bases.js';
import {inheritanceOf} from '../client/inheritance.js';
import {originsOf} from '../client/origins.js';
import * as places from '../client/places.js';
import {hasShifted} from '../client/positions.js';
import {covers, mayAdd, mayWriteAll, rightsAt, rightsAtEach} from '../client/rights.js';
import {stateAt} from '../client/states.js';
import {commitLink} from '../widgets/values.js';
import {pairsOf} from '../changes/steps.js';
import {awaitedProposals} from '../workflows/awaited.js';
import {possibleLandings, readLandings} from '../workflows/byline.js';
import {childMarks, followMarks} from '../workflows/marks.js';
import {protectionNote} from '../workflows/protection.js';
import {placeStatus} from '../workflows/targets.js';
import * as edits from '../editing/edits.js';
import {form} from '../editing/form.js';
import {renameForm} from '../editing/rename.js';
import {heirsOf} from '../layers/heirs.js';
import {historyOf, historyPanel} from '../layers/history.js';
import {layerList} from '../layers/inherited.js';
import {effectiveIn} from '../layers/value-choice.js';
import {container} from './container.js';
import {fields} from './fields.js';
import {commitAt, crumbs, past} from './heading.js';
import {referencesOf, referrers} from './references.js';

const HISTORY = 6;

/** The node that was shown last, to point out what a live change has changed. */
let last = {path: '', values: {}};

/** @type {ViewLoader} */
export async function treeView(page, url, isUpdate) {
  const path = places.placeOf(url);
  const at = url.searchParams.get('at') ?? '';
  const [place, commit, head, rights] = await Promise.all([
    get('/v1/schema', {path, at}),
    commitAt(at),
    newest(),
    rightsAt(page, path),
  ]);
  /** @type {Seen} */
  const seen = {place, at, commit, head, rights, tags: rights.propose === 'none' ? null : await tagsOf(place, head)};
  // Layers and heirs can be anywhere in the tree.
  const isWide = place.container ? effectiveIn(url) : place.heir || place.layer;
  const pattern = at ? '' : isWide ? '/**' : places.child(path, place.container ? '*' : '**');
  const view = {title: places.title(path), pattern, commit: head};
  if (place.container) return {...view, content: await container(page, url, seen)};
  return {...view, ...((await node(page, url, seen, isUpdate)) ?? {content: await missing(page, seen)})};
}

/**
 * Shows a node; returns null if there is none.
 * @param {Page} page
 * @param {URL} url
 * @param {Seen} seen
 * @param {boolean} isUpdate
 * @returns {Promise<Pick<View, 'content' | 'focus'> | null>}
 */
async function node(page, url, seen, isUpdate) {
  const {place, at, commit, head, rights} = seen;
  const {path} = place;
  /** @type {[Values | null, Values | null, Awaited<ReturnType<typeof originsOf>>, Log<Commit & Partial<Changes>>]} */
  const [now, then, origins, log] = await Promise.all([
    stateAt(path, head),
    at ? ifFound(get('/v1/tree', {path, at})) : null,
    originsOf(place, at || head),
    get('/v1/log', {path, at: at || head, limit: HISTORY, changes: 1}),
  ]);
  const values = at ? then : now;
  if (!values) return null;
  /** @param {{name: string}} child */
  const pathOf = ({name}) => places.child(path, name);
  const rightsOf = rights.read === 'all' ? () => rights : await rightsAtEach(page, place.children.map(pathOf));
  const inside = place.children.filter((child) => rightsOf(pathOf(child)).read !== 'none');
  const filled = inside.filter((child) => child.count || child.set);
  const [pairs, status, marks, inheritance] = await Promise.all([
    pairsOf(place, log.commits.slice(0, 1)),
    placeStatus(page, seen),
    at ? null : followMarks(page, path, filled.map(pathOf)),
    inheritanceOf(page, seen, values),
  ]);
  const history = await historyOf(seen, log, HISTORY, inheritance);
  await readLandings(possibleLandings(history.commits));

  const isShifted = commit && (await hasShifted(place, commit.id, head));
  const previous = isUpdate && last.path === path ? last.values : null;
  last = {path, values: inheritance.effective};
  const editable = place.fields.filter((field) => !field.key && !field.access);
  const canEdit = !at && covers(rights.propose);
  const canRemove = canEdit && place.in_container && (rights.propose === 'all' || !filled.length);
  const canRename = canRemove && !!place.key && (await mayAdd(page, places.above(path), place.key));
  const isRenamed = canRename && url.searchParams.has('rename');
  const isEdited = isRenamed || (canEdit && url.searchParams.has('edit'));
  const references = referencesOf(seen);
  const heirs = place.layer && rights.read !== 'below' && !inheritance.refusal ? heirsOf(seen) : nothing;
  const isPosition = place.in_container && !place.fields.some((field) => field.key);
  const [latest] = log.commits;
  const earlier = pairs.get(latest?.id) && latest.parents[0];
  const canUndo =
    !at &&
    !isEdited &&
    latest?.parents.length > 0 &&
    (rights.propose === 'all' || (await mayWriteAll(page, latest.changes ?? [])));
  const remove = async () => {
    const made = await edits.remove(page, seen);
    if (made) await page.go(places.href(places.above(made.path)));
  };
  /** @param {Values} edited */
  const save = async (edited) => {
    const made = Object.keys(edited).length ? await edits.edit(page, seen, values, edited) : {path};
    return made && places.href(made.path);
  };
  const content = html`${crumbs(path, at)}
    <div class="head">
      <h1 tabindex="-1">
        <bdi>${path === '/' ? (!isSealed(values.name) && values.name) || 'The tree' : places.title(path)}</bdi
        >${isPosition ? html` <small><bdi>${labelOf(values)}</bdi></small>` : nothing}
      </h1>
      <div class="actions">
        ${
          !canEdit || isEdited
            ? nothing
            : html` ${
                editable.length ? html`<a class="button" href=${places.href(path, '', {edit: '1'})}>Edit</a>` : nothing
              }
              ${canRename ? html`<a class="button" href=${places.href(path, '', {rename: '1'})}>Rename</a>` : nothing}
              ${canRemove ? html`<button class="danger" @click=${page.action(remove)}>Remove</button>` : nothing}`
        }
        ${
          path === '/' && (place.rules || place.inheritance) && !isEdited
            ? html`<a class="button" href=${places.link('/violations', {at})}>Check the rules</a>`
            : nothing
        }
        ${
          earlier && !isEdited
            ? html`<a
                class="button"
                href=${places.link('/compare', {a: path, b: path, from: earlier, to: at || page.branch})}
                >Compare</a
              >`
            : nothing
        }
      </div>
    </div>
    ${past(page, seen, !now)}
    <div class="notices">${protectionNote(seen)} ${awaitedProposals(page, seen)} ${status}</div>
    ${layerList(inheritance, at)}
    ${
      isRenamed
        ? renameForm(page, seen)
        : isEdited
          ? await form(page, url, seen, {fields: editable, values, inheritable: inheritance.offers, submit: save})
          : rights.read === 'below'
            ? keyOnly(path)
            : fields(page, seen, {values, inheritance, now: isShifted ? null : now, origins, previous, references})
    }
    ${children(seen, inside, marks)} ${heirs} ${referrers(references, seen)}
    <div class="section">
      <h2>History</h2>
      ${canUndo ? html`<button class="small" @click=${page.action(() => edits.undo(page, path))}>Undo the last ${history.inherited.has(history.commits[0]?.id) ? 'own ' : ''}change</button>` : nothing}
    </div>
    ${historyPanel(path, history)}`;
  const isHeirOnly = place.heir && !place.layer && !inheritance.refusal;
  return {content, focus: isHeirOnly ? {node: path, layers: inheritance.layers} : undefined};
}

/** @param {string} path */
const keyOnly = (path) =>
  html`<p class="panel empty key-only">
    ${path === '/' ? 'You see only your part of this tree.' : 'You may not read this node, only some nodes below it.'}
  </p>`;

/**
 * @param {Seen} seen
 * @param {Place['children']} inside the children in which the user may read something
 * @param {import('../workflows/marks.js').MarksFeed} marks
 */
function children({place, at}, inside, marks) {
  if (!inside.length) return nothing;
  return html`<h2>Inside</h2>
    <ul class="children">
      ${inside.map(
        (child) =>
          html`<li>
            <a class="item" href=${places.href(places.child(place.path, child.name), at)}
              >${child.name}
              <small>${child.container ? child.count?.toLocaleString('en') : child.set ? '' : 'not set'}</small
              >${childMarks(marks, places.child(place.path, child.name))}</a
            >
          </li>`,
      )}
    </ul>`;
}

/**
 * Shows who removed a node, and offers to bring it back.
 * @param {Page} page
 * @param {Seen} seen
 */
async function missing(page, seen) {
  const {
    place: {path},
    at,
    head,
  } = seen;
  /** @type {Commit | undefined} */
  const removal = at ? undefined : (await get('/v1/log', {path, at: head, limit: 1})).commits[0];
  const before = removal?.parents[0];
  const parent = places.above(path);
  return html`${crumbs(path, at)}
    <div class="head">
      <h1 tabindex="-1"><bdi>${places.title(path)}</bdi></h1>
    </div>
    <div class="notices">${awaitedProposals(page, seen)} ${await placeStatus(page, seen)}</div>
    <div class="panel blank">
      ${
        before
          ? html`<p><b>It was removed.</b></p>
              <p>${commitLink(removal)}</p>
              <p>
                ${
                  covers(seen.rights.propose)
                    ? html`<button
                        class="main"
                        @click=${page.action(() =>
                          edits.restore(page, seen, before, `Bring ${places.title(path)} back`),
                        )}
                      >
                        Bring it back
                      </button>`
                    : nothing
                }
                <a class="button" href=${places.href(path, before)}>See it as it was</a>
              </p>`
          : html`<p><b>There is nothing here${at ? ' at this time' : ''}.</b></p>
              <p>
                ${at ? html`<a class="button" href=${places.href(path)}>Show the newest</a>` : nothing}
                <a class="button" href=${places.href(parent, at)}>Go to ${places.title(parent)}</a>
              </p>`
      }
    </div>`;
}
