// Checks that a leader with CheckQuorum steps down if it no longer hears from a quorum.

import type { NodeId, TimerName } from '../../node/contract.ts';
import { isMessage, timeoutEvent, timerNames } from '../../node/contract.ts';
import { messagesIn } from '../effects.ts';
import { everyStep } from '../property.ts';
import { groupsOf, isMajority, isSameConfiguration } from '../quorums.ts';
import { sayVoters } from '../../trace/words.ts';
import { ledBefore } from '../steps.ts';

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
  /** What `timeouts` was when each node's latest message arrived. */
  readonly heardAt: Map<NodeId, Timeouts>;
}

export const leadersHearQuorum = everyStep({
  name: 'A leader without a majority steps down',
  paper: 'thesis §6.2',
  says: 'A leader steps down if it has not heard from a majority for an election timeout. We allow four.',
  watch() {
    const leaders = new Map<NodeId, Leadership>();
    return ({ node, state, event, effects, isRunning }, before) => {
      if (state.role !== 'leader' || !event || !before) return undefined;
      const groups = groupsOf(state);
      const leader = leaders.get(node);
      // A leader may start counting again when the voters change.
      if (
        !leader ||
        !ledBefore(before.state, state) ||
        !isSameConfiguration(groupsOf(before.state), groups)
      ) {
        leaders.set(node, { timeouts: noTimeouts, heardAt: new Map() });
        return undefined;
      }
      if (isMessage(event)) leader.heardAt.set(event.from, leader.timeouts);
      const fired = timerNames.find((timer) => timeoutEvent[timer].type === event.type);
      if (!fired) return undefined;
      leader.timeouts = { ...leader.timeouts, [fired]: leader.timeouts[fired] + 1 };
      // A leader that keeps its role but falls silent lets the others elect a new one, too.
      if (messagesIn(effects).length === 0) return undefined;
      // A leader may tell the time by any timer that is running, and a scripted run may hold that one back.
      const clocks = timerNames.filter((timer) => timer === fired || (isRunning?.(timer) ?? true));
      const isRecent = (at = noTimeouts) =>
        clocks.some((timer) => leader.timeouts[timer] - at[timer] < timeoutLimits[timer]);
      const heard = new Set(
        groups.flat().filter((id) => id === node || isRecent(leader.heardAt.get(id))),
      );
      const silent = groups.find((group) => !isMajority([group], heard));
      if (!silent) return undefined;
      const joint = groups.length > 1 ? ' (one group of its joint configuration)' : '';
      return [
        `${node} has heard from no majority of the voters ${sayVoters([silent])}${joint} for ${timeoutLimits.election} election timeouts`,
        `${node} has not stepped down in all that time`,
      ];
    };
  },
});
