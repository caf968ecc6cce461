// Checks that a leader with CheckQuorum steps down if it stops hearing from a quorum. A property
// has no clock, so it measures the silence by counting how often the leader's timers fire. A
// configuration is a list of groups of voters: one group, or two during joint consensus. A check
// gets a node's step (`now`) and its previous step (`before`), and returns two sentences that
// contradict each other, or undefined if all is well.

import type { NodeId, TimerName } from '../../node/contract.ts';
import { isMessage, timeoutEvent, timerNames } from '../../node/contract.ts';
import { listSentMessages } from '../effects.ts';
import type { Contradiction, NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import { groupsOf, isMajority, isSameConfiguration } from '../quorums.ts';
import { formatVoters } from '../../trace/format-values.ts';
import { isLeaderInSameTerm } from '../steps.ts';

/** How often each timer of a leader has run out. */
type TimeoutCounts = Readonly<Record<TimerName, number>>;

const noTimeouts: TimeoutCounts = { election: 0, heartbeat: 0, contact: 0 };

/**
 * How often each timer may fire without contact from a quorum: about four of the longest election
 * timeouts. The dissertation allows one, but a leader that counts replies once per timeout takes up
 * to two, and one that counts heartbeats has to guess how many make a timeout.
 */
const timeoutLimits: TimeoutCounts = { election: 4, heartbeat: 24, contact: 8 };

/** What has happened since a node became the leader, or since its voters last changed. */
interface Leadership {
  timeouts: TimeoutCounts;
  /**
   * The step of its latest election timeout. A leader that runs that timer would have stepped down
   * there.
   */
  lastElectionTimeoutStep?: number;
  /** The value of `timeouts` when each node's latest message arrived. */
  readonly countsAtLastMessage: Map<NodeId, TimeoutCounts>;
}

export const leadersHearQuorum = everyStep({
  name: 'A leader without a majority steps down',
  paper: 'thesis §6.2',
  says: 'A leader steps down if it has not heard from a majority for an election timeout. This check gives the leader four election timeouts to do so.',
  watch() {
    const leaders = new Map<NodeId, Leadership>();

    return (now, before) => {
      const { step, node, state, event, effects } = now;
      if (state.role !== 'leader' || !event || !before) return undefined;

      // The count starts at the election, and may start again when the voters change.
      const leadership = leaders.get(node);
      const isSameLeadership =
        isLeaderInSameTerm(before.state, state) &&
        isSameConfiguration(groupsOf(before.state), groupsOf(state));
      if (!leadership || !isSameLeadership) {
        leaders.set(node, { timeouts: noTimeouts, countsAtLastMessage: new Map() });
        return undefined;
      }

      if (isMessage(event)) leadership.countsAtLastMessage.set(event.from, leadership.timeouts);

      const firedTimer = timerNames.find((timer) => timeoutEvent[timer].type === event.type);
      if (!firedTimer) return undefined;
      leadership.timeouts = {
        ...leadership.timeouts,
        [firedTimer]: leadership.timeouts[firedTimer] + 1,
      };
      if (firedTimer === 'election') leadership.lastElectionTimeoutStep = step;

      // Excuse a leader that falls silent instead of stepping down: the others can still elect a
      // new leader.
      if (listSentMessages(effects).length === 0) return undefined;

      return checkRecentQuorum(now, leadership, firedTimer);
    };
  },
});

/** Objects if the leader has not recently heard from a majority of each group of voters. */
function checkRecentQuorum(
  { step, node, state, isRunning }: NodeStep,
  leadership: Leadership,
  firedTimer: TimerName,
): Contradiction | undefined {
  // The leader may measure time by any running timer, and a scripted run may delay some timers. So
  // a voter is silent only if all of them have reached their limits. A step without `isRunning`
  // doesn't show its timers, and then each of them may be running.
  const activeTimers = timerNames.filter(
    (timer) => timer === firedTimer || (isRunning?.(timer) ?? true),
  );
  const wasHeardRecently = (voter: NodeId) => {
    const countsThen = leadership.countsAtLastMessage.get(voter) ?? noTimeouts;
    return activeTimers.some(
      (timer) => leadership.timeouts[timer] - countsThen[timer] < timeoutLimits[timer],
    );
  };

  const groups = groupsOf(state);
  const recentVoters = new Set(groups.flat().filter((id) => id === node || wasHeardRecently(id)));
  const silentGroup = groups.find((group) => !isMajority([group], recentVoters));
  if (!silentGroup) return undefined;

  const joint = groups.length > 1 ? ' (one half of its joint configuration)' : '';

  // Cite the step in which the leader should have stepped down: its last election timeout, if it
  // runs that timer, and otherwise this step.
  const runsElectionTimer = activeTimers.includes('election');
  const dueStep = runsElectionTimer ? (leadership.lastElectionTimeoutStep ?? step) : step;
  return [
    {
      step: dueStep,
      says: `${node} has not heard from a majority of the voters ${formatVoters([silentGroup])}${joint} for ${timeoutLimits.election} election timeouts`,
    },
    `${node} has not stepped down in all that time`,
  ];
}
