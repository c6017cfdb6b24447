// The states that need a person, on all branches. The tab's title and the overview's verdict name the same ones.
import {pauseReason, withoutCommands} from '../data/messages.js';
import {number, some} from '../data/texts.js';
import {deadlineNews} from './deadlines.js';
import {ownReconcilers, status} from './status.js';

/**
 * Returns why a reconciler holds changes back, each as a few words and a sentence.
 * @param {Reconciler} reconciler
 */
export const stoppages = ({name, instance, problem, paused, rollouts}) =>
  [
    {words: `${name} cannot work`, why: withoutCommands(problem ?? '')},
    {
      words: `${name} is not running`,
      why: instance ? '' : 'changes do not reach its targets until an instance is started',
    },
    {words: `${name} is paused`, why: pauseReason(paused ?? '')},
    {
      words: `a roll-out of ${name} is halted`,
      why: rollouts?.halts.map(({title}) => `halted ${title}`).join('; ') || withoutCommands(rollouts?.halted ?? ''),
      isExplained: !!rollouts?.halts.length,
    },
  ].filter(({why}) => why);

/** @param {'failing' | 'drifted' | 'due' | 'applied' | 'targets' | 'absent'} kind */
export const total = (kind) => status.reconcilers.reduce((sum, one) => sum + one[kind], 0);

/** Returns the alarms in a few words each, the most urgent first. */
export function alarms() {
  const {overdue, takenBack} = deadlineNews();
  /** @type {(count: number, noun: string, state: string) => string[]} */
  const counted = (count, noun, state) => (count ? [`${some(count, noun)} ${state}`] : []);
  return [
    ...counted(total('failing'), 'target', 'failing'),
    ...ownReconcilers()
      .flatMap(stoppages)
      .map(({words}) => words),
    ...counted(overdue, 'rollback', 'overdue'),
    ...counted(takenBack, 'commit', 'rolled back'),
    ...counted(total('drifted'), 'target', 'drifted'),
  ];
}

/** Returns whether a poll has failed, so that the lack of alarms means nothing. */
export const isUnknown = () => !!status.problem || deadlineNews().isUnreachable;

/**
 * Returns the beginning of the tab's title; empty if nothing needs a person.
 * @param {boolean} isOffline whether the view has lost the server
 */
export function titleAlarm(isOffline) {
  if (isOffline || isUnknown()) return '⚠ Status unknown';
  const [first, ...others] = alarms();
  if (first) return `⚠ ${first}${others.length ? ` +${others.length}` : ''}`;
  const {waiting} = deadlineNews();
  return waiting ? `⏱ ${number(waiting)} to confirm` : '';
}
