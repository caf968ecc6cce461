// A run that shows whether a leader trusts what it knew in an earlier term, whatever it calls matchIndex.

import type { Envelope } from '../../cluster/step.ts';
import { steered } from '../drivers/steering.ts';

/** B acknowledges entries that A then loses. When A leads again, those acknowledgments say nothing about its new entries. */
export const leadsAgain = steered('leads-again', 5, (steer) => {
  const old: Envelope[] = [];
  steer.elect('A', 'B', 'C');
  steer.fill('A', 3);
  steer.replicate('A', 'B', (envelope) => {
    if (envelope.message.to === 'A') old.push(steer.copy(envelope));
    return true;
  });
  steer.elect('C', 'D', 'E');
  steer.fill('C', 1);
  steer.spread('C', 'A');
  steer.elect('A', 'D', 'E');
  steer.fill('A', 3);
  steer.replicate('A', 'D');
  for (const envelope of old) steer.act('deliver', envelope);
  steer.beat('A');
});
