// The values that a node inherits, and their positions among its own. The server decides which value wins.
import {pointerOf, stepsOf, valueAt} from '../data/pointers.js';
import {hasSealed} from '../data/sealed.js';
import {asProblem, get} from './api.js';
import {rightsAtEach} from './rights.js';

/**
 * A value that a layer gives as a whole, unless the node overrides it.
 * @typedef {{steps: Step[], value: unknown, layer: string, overridden: boolean}} Offer
 */

/**
 * @typedef {object} Inheritance
 * @property {Values} effective the node's own values with the inherited ones
 * @property {string[]} layers weakest first
 * @property {Offer[]} offers
 * @property {Map<string, Offer[]>} inherited by the pointers of the values, and of the parts that contain them
 * @property {Map<string, Offer[]>} hidden by the pointers of the own values that override them
 * @property {(layer: string) => Rights} rightsOf the user's rights at a layer that gives a secret
 * @property {string} refusal the reason why only the own values are known; empty if all are
 */

/**
 * Reads the inheritance of a node. A type without layers costs no request.
 * @param {Page} page
 * @param {Seen} seen
 * @param {Values} own
 * @returns {Promise<Inheritance>}
 */
export async function inheritanceOf(page, {place, at, commit, head, rights}, own) {
  const none = {
    effective: own,
    layers: [],
    offers: [],
    inherited: new Map(),
    hidden: new Map(),
    rightsOf: () => rights,
    refusal: '',
  };
  if (!place.heir || rights.read === 'below') return none;
  const node = {path: place.path, at: commit?.id ?? (at || head)};
  try {
    /** @type {InheritanceAnswer} */
    const {heritage} = await get('/v1/inheritance', node);
    if (!heritage) return none;
    const offers = heritage.values.map(({pointer, json, layer, overridden}) => ({
      steps: stepsOf(pointer, {}),
      value: JSON.parse(json),
      layer,
      overridden,
    }));
    const [effective, rightsOf] = await Promise.all([
      get('/v1/tree', {...node, effective: 'true'}),
      rightsAtEach(
        page,
        offers.filter(({value}) => hasSealed(value)).map(({layer}) => layer),
      ),
    ]);
    return {effective, layers: heritage.layers, offers, ...byPointers(place, own, offers), rightsOf, refusal: ''};
  } catch (caught) {
    const problem = asProblem(caught);
    if (problem.isPassing) throw problem;
    return {...none, refusal: problem.message};
  }
}

/** @type {(place: Place, own: Values, offers: Offer[]) => Pick<Inheritance, 'inherited' | 'hidden'>} */
function byPointers(place, own, offers) {
  const [inherited, hidden] = [new Map(), new Map()];
  for (const offer of offers) {
    const {steps, overridden} = offer;
    const index = overridden ? hidden : inherited;
    for (const pointer of (overridden ? [overriding(place, own, steps)] : waysTo(steps)).map(pointerOf))
      if (!index.get(pointer)?.push(offer)) index.set(pointer, [offer]);
  }
  return {inherited, hidden};
}

/**
 * Returns a position and those above it, outermost first.
 * @param {Step[]} steps
 */
const waysTo = (steps) => steps.map((_, i) => steps.slice(0, i + 1));

/**
 * Returns the position of the own value that overrides an offer: the same one, the nearest above it, or another field of its oneof.
 * @type {(place: Place, own: Values, steps: Step[]) => Step[]}
 */
function overriding({fields}, own, steps) {
  const oneof = fields.find(({name}) => name === steps[0])?.oneof;
  const rivals = fields.filter((field) => oneof && field.oneof === oneof).map(({name}) => [name]);
  return [...rivals, ...waysTo(steps)].findLast((position) => valueAt(own, position) !== undefined) ?? [];
}

/**
 * Returns the inherited values at a position or inside it, or else the one that contains it.
 * @type {(inheritance: Inheritance, steps: Step[]) => Offer[]}
 */
export const inheritedAt = ({inherited}, steps) =>
  inherited.get(pointerOf(steps)) ??
  waysTo(steps).flatMap((above) => {
    const first = inherited.get(pointerOf(above))?.[0];
    return first?.steps.length === above.length ? [first] : [];
  });
