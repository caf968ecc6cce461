// Exposes a leader that keeps matchIndex from an earlier term, or counts that term's acknowledgments, whatever it calls its fields.

import type { Envelope } from '../../cluster/step.ts';
import { defineSteeredRun } from '../drivers/steering.ts';

/** B acknowledges three entries, which C truncates from A's log. A leads again, and replicates only to D. It must not count B. */
export const staleMatchIndex = defineSteeredRun('leads-again', 5, (steer) => {
  const staleReplies: Envelope[] = [];
  steer.elect('A', 'B', 'C');
  steer.appendUpTo('A', 3);
  steer.replicate('A', 'B', (envelope) => {
    if (envelope.message.to === 'A') staleReplies.push(steer.copy(envelope));
    return true;
  });
  steer.elect('C', 'D', 'E');
  steer.appendUpTo('C', 1);
  steer.replicateWithoutLastAck('C', 'A');
  steer.elect('A', 'D', 'E');
  steer.appendUpTo('A', 3);
  steer.replicate('A', 'D');
  for (const envelope of staleReplies) steer.act('deliver', envelope);
  steer.fireHeartbeat('A');
});
