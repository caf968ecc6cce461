// Checks that a leader with CheckQuorum steps down if it no longer hears from a quorum.

import type { NodeId, TimerName } from '../../node/contract.ts';
import { isMessage, timeoutEvent, timerNames } from '../../node/contract.ts';
import { listSentMessages } from '../effects.ts';
import { everyStep } from '../property.ts';
import { groupsOf, isMajority, isSameConfiguration } from '../quorums.ts';
import { formatVoters } from '../../trace/format-values.ts';
import { isLeaderInSameTerm } from '../steps.ts';

/** How often each timer of a leader has run out. */
type Timeouts = Readonly<Record<TimerName, number>>;

const noTimeouts: Timeouts = { election: 0, heartbeat: 0, contact: 0 };

/**
 * How often each timer may fire without contact from a quorum: about four of the longest election timeouts. The dissertation allows
 * one, but a leader that counts replies once per timeout takes up to two, and one that counts heartbeats has to guess how many make
 * a timeout.
 */
const timeoutLimits: Timeouts = { election: 4, heartbeat: 24, contact: 8 };

interface Leadership {
  timeouts: Timeouts;
  /** The step of its latest election timeout. A leader that runs that timer would have stepped down there. */
  timedOutIn?: number;
  /** What `timeouts` was when each node's latest message arrived. */
  readonly heardAt: Map<NodeId, Timeouts>;
}

export const leadersHearQuorum = everyStep({
  name: 'A leader without a majority steps down',
  paper: 'thesis §6.2',
  says: 'A leader steps down if it has not heard from a majority for an election timeout. We allow four.',
  watch() {
    const leaders = new Map<NodeId, Leadership>();
    return ({ step, node, state, event, effects, isRunning }, before) => {
      if (state.role !== 'leader' || !event || !before) return undefined;
      const groups = groupsOf(state);
      const leadership = leaders.get(node);
      // A leader may start counting again when the voters change.
      if (
        !leadership ||
        !isLeaderInSameTerm(before.state, state) ||
        !isSameConfiguration(groupsOf(before.state), groups)
      ) {
        leaders.set(node, { timeouts: noTimeouts, heardAt: new Map() });
        return undefined;
      }
      if (isMessage(event)) leadership.heardAt.set(event.from, leadership.timeouts);
      const firedTimer = timerNames.find((timer) => timeoutEvent[timer].type === event.type);
      if (!firedTimer) return undefined;
      leadership.timeouts = {
        ...leadership.timeouts,
        [firedTimer]: leadership.timeouts[firedTimer] + 1,
      };
      if (firedTimer === 'election') leadership.timedOutIn = step;
      // Excuse a leader that falls silent instead of stepping down: the others can still elect a new leader.
      if (listSentMessages(effects).length === 0) return undefined;
      // The leader may measure time by any running timer, and a scripted run may delay some, so all must have reached their limits.
      const clocks = timerNames.filter(
        (timer) => timer === firedTimer || (isRunning?.(timer) ?? true),
      );
      const isRecent = (at = noTimeouts) =>
        clocks.some((timer) => leadership.timeouts[timer] - at[timer] < timeoutLimits[timer]);
      const recentVoters = new Set(
        groups.flat().filter((id) => id === node || isRecent(leadership.heardAt.get(id))),
      );
      const silentGroup = groups.find((group) => !isMajority([group], recentVoters));
      if (!silentGroup) return undefined;
      const joint = groups.length > 1 ? ' (one group of its joint configuration)' : '';
      return [
        {
          step: clocks.includes('election') ? (leadership.timedOutIn ?? step) : step,
          says: `${node} has heard from no majority of the voters ${formatVoters([silentGroup])}${joint} for ${timeoutLimits.election} election timeouts`,
        },
        `${node} has not stepped down in all that time`,
      ];
    };
  },
});
