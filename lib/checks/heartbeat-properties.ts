// What a follower makes of a message of its leader while their logs differ.

import { isMessage } from '../node/contract.ts';
import { logOf } from '../node/log.ts';
import { messagesIn } from './effects.ts';
import { everyStep, ifCompleted } from './property.ts';
import { field, isFromLeader, termOf } from './steps.ts';

export const onlyMatchingEntriesCount = everyStep({
  name: 'Only entries that match the leader count',
  paper: '§5.3, Fig. 2 AppendEntries 2 and 5',
  says: 'After a message of its leader, a follower commits only entries that the leader has, too.',
  needsHistory: true,
  breaks: ifCompleted((now, before) => {
    const { node, state, received } = now;
    const { commitIndex = 0 } = state;
    if (!received || commitIndex <= (before.commitIndex ?? 0) || !isFromLeader(now))
      return undefined;
    const { sender } = received;
    if (sender.role !== 'leader' || termOf(sender) < termOf(before)) return undefined;
    const [log, other] = [logOf(state), logOf(sender)];
    const index = log.firstDifference(other);
    // Where one of the logs only ends, nothing differs: the leader may have sent more since this message.
    if (index > Math.min(commitIndex, log.lastIndex, other.lastIndex)) return undefined;
    return [
      `the logs of ${node} and ${sender.id}, which leads term ${termOf(sender)}, differ at index ${index}`,
      `${node} commits up to index ${commitIndex}`,
    ];
  }),
});

/** The fields of Figure 2. With any other, a leader may tell its followers that a heartbeat needs no check. */
const usualFields = new Set(
  'type from to term leaderId prevLogIndex prevLogTerm entries leaderCommit round'.split(' '),
);

export const heartbeatsAreChecked = everyStep({
  name: 'A heartbeat is checked like entries',
  paper: '§5.3, Fig. 2 AppendEntries 2',
  says: 'A follower accepts a heartbeat only if its log matches at prevLogIndex.',
  breaks: ifCompleted(({ node, event, effects }, before) => {
    if (event?.type !== 'AppendEntries' || !isMessage(event)) return undefined;
    const entries = field(event, 'entries');
    if (!Array.isArray(entries) || entries.length > 0) return undefined;
    const [index, term] = [field(event, 'prevLogIndex'), field(event, 'prevLogTerm')];
    if (typeof index !== 'number' || typeof term !== 'number') return undefined;
    if (logOf(before).mayHold(index, term)) return undefined;
    if (!Object.keys(event).every((name) => usualFields.has(name))) return undefined;
    if (!messagesIn(effects).some((reply) => field(reply, 'success') === true)) return undefined;
    return [
      `${node} has no entry of term ${term} at index ${index}`,
      `${node} accepts a heartbeat with prevLogIndex ${index} and prevLogTerm ${term}`,
    ];
  }),
});
