// The policy of a reconciler's roll-outs in words. The server has it only as the options of `revtree reconcile`.
import {some} from './texts.js';

/** An option with its value, which is quoted as for a shell. */
const OPTION = /--([a-z-]+)(?: (?!--)((?:'[^']*'|\\'|[^\s'])+))?/g;

/** @type {Record<string, string>} */
const UNITS = {m: 'min', d: 'days'};

/** @param {string} time such as 10m */
const duration = (time) =>
  time
    .replace(/(\d)([a-z]+)/g, (_, digit, unit) => `${digit} ${UNITS[unit] ?? unit} `)
    .replace(/^1 days/, '1 day')
    .trim();

/** @param {string} sizes cumulative, such as 1,10%; the rest is a last wave */
function waves(sizes) {
  const steps = sizes
    .split(',')
    .map((size) => size.trim())
    .filter((size) => size !== '100%')
    .map((size) => (size.endsWith('%') ? `${size} of the targets` : some(Number(size), 'target')));
  return steps.length ? `A change goes to ${steps.join(', then to ')}, then to all.` : 'A wave has no limit of size.';
}

/** @type {Record<string, (value: string) => string>} */
const SENTENCES = {
  waves,
  'wave-by': (field) => `Targets go in the order of their field “${field}”.`,
  'canary-per': (field) => `Each value of “${field}” is first tried on one target.`,
  soak: (time) => (time === '0s' ? '' : `Each wave is followed by a wait of ${duration(time)}.`),
  check: () => 'A check must pass after each wave.',
  tolerate: (count) =>
    count === '0'
      ? 'The first failure halts a roll-out.'
      : `A roll-out tolerates ${some(Number(count), 'failed target')}.`,
  'wave-timeout': (time) => `A wave times out after ${duration(time)}.`,
  window: (hours) => `Calls begin only in the window ${hours}.`,
  'excuse-absent': () => 'Confirmations do not wait for absent targets.',
};

/** @param {string} options */
export const policyInWords = (options) =>
  [...options.matchAll(OPTION)]
    .map(([option, name, value = '']) => SENTENCES[name]?.(value.replace(/\\(')|'/g, '$1')) ?? option)
    .filter(Boolean)
    .join(' ');
