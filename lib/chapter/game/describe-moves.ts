// Puts a player's moves in a challenge into words, for a reader who watches a solution. Most moves
// are described by their last step. In the move `talk A B`, those nodes exchange messages until
// they are quiet, so its last step would say too little.

import { list, describeActBriefly } from '../../trace/format-values.ts';
import type { Attempt } from './attempt.ts';

/** Returns a sentence for each move, such as `A's election timer runs out.` or `A and B talk.` */
export function describeAttemptMoves({ moves, trace }: Attempt): string[] {
  return moves.map(({ name, ends: stepCountAfterMove }) => {
    const [verb, ...nodes] = name.split(' ');
    const lastStep = trace.steps[stepCountAfterMove - 1];
    // `lastStep` is missing only if the run has no step yet, so this move did nothing.
    if (verb === 'talk' || !lastStep) return `${list(nodes)} talk.`;

    // `nth` counts the messages of the same type, sender, and receiver. The oldest is number 1.
    const { act } = lastStep;
    const skipsOlderMessage = 'message' in act && (act.message.nth ?? 1) > 1;
    const remark = skipsOlderMessage ? ', while an older one waits' : '';
    return `${describeActBriefly(lastStep)}${remark}.`;
  });
}
