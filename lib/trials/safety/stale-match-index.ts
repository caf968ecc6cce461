// Exposes a leader that keeps matchIndex from an earlier term, or counts that term's
// acknowledgments. The script reads no such field, so it works whatever a node calls it. It shows
// the bug by tempting the leader to commit entries that only two of five nodes store. `steer` plays
// the network and the timers, and drops each message that the script neither delivers nor copies.

import type { Envelope } from '../../cluster/step.ts';
import { defineSteeredRun } from '../drivers/steering.ts';

export const staleMatchIndex = defineSteeredRun('leads-again', 5, (steer) => {
  const staleReplies: Envelope[] = [];

  // B acknowledges three entries, and the network keeps copies of its replies.
  steer.elect('A', 'B', 'C');
  steer.appendUpTo('A', 3);
  steer.replicate('A', 'B', (envelope) => {
    if (envelope.message.to === 'A') staleReplies.push(steer.copy(envelope));
    return true;
  });

  // C leads, and truncates those entries from A's log.
  steer.elect('C', 'D', 'E');
  steer.appendUpTo('C', 1);
  steer.replicateWithoutLastAck('C', 'A');

  // A leads again, and replicates new entries only to D. It must not count B.
  steer.elect('A', 'D', 'E');
  steer.appendUpTo('A', 3);
  steer.replicate('A', 'D');
  for (const envelope of staleReplies) steer.act('deliver', envelope);
  steer.fireHeartbeat('A');
});
