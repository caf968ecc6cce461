// A follower's log may diverge from its leader's, and a heartbeat brings no entries to repair it.
// These properties check that such a follower neither commits the divergent entries nor skips the
// consistency check. `before` and `state` are its states before and after a step, and
// `received.sender` is the sender's state at the time of sending (see ../property.ts).

import { messageEntriesOf, messageField, successOf } from '../../node-readers/messages.ts';
import { canonical } from '../../node/canonical.ts';
import type { Message } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { listSentMessages } from '../effects.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { isFromLeader, termOf } from '../steps.ts';

/**
 * Invariant: a follower commits only entries that match its leader's log (§5.3). It is checked
 * whenever commitIndex rises.
 */
export const onlyMatchingEntriesCommit = everyStep({
  name: 'Only entries that match the leader count',
  paper: '§5.3, Fig. 2 AppendEntries 2 and 5',
  says: "After a message from its leader, a follower commits only entries that are also in the leader's log.",
  needsHistory: true,
  breaks: unlessCrashed((now, before) => {
    const { node, state, received } = now;
    const { commitIndex = 0 } = state;
    if (commitIndex <= (before.commitIndex ?? 0)) return undefined;
    if (!received || !isFromLeader(now)) return undefined;

    // Only the log of a leader that is not stale says which entries are right.
    const { sender } = received;
    if (sender.role !== 'leader' || termOf(sender) < termOf(before)) return undefined;

    const log = logOf(state);
    const leaderLog = logOf(sender);
    const index = log.firstDifference(leaderLog);
    // Only an index that both logs have can conflict: the leader may have sent more entries since
    // this message.
    if (index > Math.min(commitIndex, log.lastIndex, leaderLog.lastIndex)) return undefined;

    return [
      `the logs of ${node} and ${sender.id}, the leader of term ${termOf(sender)}, differ at index ${index}`,
      `${node} commits up to index ${commitIndex}`,
    ];
  }),
});

/** The fields of AppendEntries in Figure 2 and in our own nodes. */
const standardFields = new Set(
  'type from to term leaderId prevLogIndex prevLogTerm entries leaderCommit round'.split(' '),
);

/** Lists the fields that are not in `standardFields` as text, each with its value. */
const listExtraFields = (message: Message): string[] =>
  Object.entries(message)
    .filter(([name]) => !standardFields.has(name))
    .map((extra) => canonical(extra));

export const heartbeatsGetConsistencyCheck = everyStep({
  name: 'A heartbeat is checked like entries',
  paper: '§5.3, Fig. 2 AppendEntries 2',
  says: 'A follower accepts a heartbeat only if its log has an entry at prevLogIndex whose term is prevLogTerm.',
  watch() {
    /**
     * The extra fields, with their values, that have come with entries. Any other extra field, such
     * as `isHeartbeat: true`, may mark a heartbeat that needs no consistency check.
     */
    const extrasSeenWithEntries = new Set<string>();

    return unlessCrashed(({ node, event, effects }, before) => {
      if (event?.type !== 'AppendEntries' || !isMessage(event)) return undefined;

      // A message that omits `entries` counts as a heartbeat. If it has entries under another name,
      // they are an extra field, which excuses it below.
      const entries = 'entries' in event ? messageEntriesOf(event) : [];
      // If `entries` is not a list, we can't tell whether this is a heartbeat.
      if (!entries) return undefined;
      if (entries.length > 0) {
        for (const extra of listExtraFields(event)) extrasSeenWithEntries.add(extra);
        return undefined;
      }

      const index = messageField(event, 'prevLogIndex');
      const term = messageField(event, 'prevLogTerm');
      if (typeof index !== 'number' || typeof term !== 'number') return undefined;
      const passesConsistencyCheck = logOf(before).mayHold(index, term);
      if (passesConsistencyCheck) return undefined;

      // Excuse a heartbeat that has a field that may mark it as needing no check.
      const mayBeExempt = listExtraFields(event).some((extra) => !extrasSeenWithEntries.has(extra));
      if (mayBeExempt) return undefined;

      const accepts = listSentMessages(effects).some(successOf);
      if (!accepts) return undefined;

      return [
        `${node} has no entry of term ${term} at index ${index}`,
        `${node} accepts a heartbeat with prevLogIndex ${index} and prevLogTerm ${term}`,
      ];
    });
  },
});
