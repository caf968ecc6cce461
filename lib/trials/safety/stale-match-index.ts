// Exposes a leader that keeps matchIndex from an earlier term, or counts that term's acknowledgments, whatever it calls its fields.

import type { Envelope } from '../../cluster/step.ts';
import { steered } from '../drivers/steering.ts';

/**
 * B acknowledges three entries, which C then truncates from A's log. When A leads again, only D gets its new entries. If A still
 * counts B, it commits them with two replicas out of five.
 */
export const leadsAgain = steered('leads-again', 5, (steer) => {
  const staleReplies: Envelope[] = [];
  steer.elect('A', 'B', 'C');
  steer.fill('A', 3);
  steer.replicate('A', 'B', (envelope) => {
    if (envelope.message.to === 'A') staleReplies.push(steer.copy(envelope));
    return true;
  });
  steer.elect('C', 'D', 'E');
  steer.fill('C', 1);
  steer.spread('C', 'A');
  steer.elect('A', 'D', 'E');
  steer.fill('A', 3);
  steer.replicate('A', 'D');
  for (const envelope of staleReplies) steer.act('deliver', envelope);
  steer.beat('A');
});
