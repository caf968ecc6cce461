// Puts the moves of an attempt into words, for a reader who watches a solution.

import { list, describeActBriefly } from '../../trace/format-values.ts';
import type { Attempt } from './attempt.ts';

/** A sentence for each move: `A's election timer runs out.`, `A and B talk.` */
export const describeAttemptMoves = ({ moves, trace }: Attempt): string[] =>
  moves.map(({ name, ends }) => {
    const [verb, ...among] = name.split(' ');
    const step = trace.steps[ends - 1];
    if (verb === 'talk' || !step) return `${list(among)} talk.`;
    const { act } = step;
    const isNewer = 'message' in act && (act.message.nth ?? 1) > 1;
    return `${describeActBriefly(step)}${isNewer ? ', while an older one waits' : ''}.`;
  });
