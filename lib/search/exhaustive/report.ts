// Says in plain words how far a search has come, and what it has found.

import type { Violation } from '../../checks/property.ts';
import { describeViolation } from '../../checks/property.ts';
import type { Trace } from '../../trace/trace.ts';
import { describeAct } from '../../trace/format-values.ts';
import type { PassProgress } from './passes.ts';
import type { SearchBounds, SearchResult } from './problem.ts';

const grouped = (count: number) => Math.round(count).toLocaleString('en');

/** `terms ≤ 3, log ≤ 2, no restart`. */
export const formatSearchBounds = ({
  terms,
  log,
  requests,
  restarts,
  changes = 0,
  depth,
}: SearchBounds): string =>
  [
    `terms ≤ ${terms}`,
    ...(log > 0 ? [`log ≤ ${log}`] : []),
    ...(requests > 0 && requests < Infinity ? [`requests ≤ ${requests}`] : []),
    restarts > 0 ? `restarts ≤ ${restarts}` : 'no restart',
    ...(changes > 0 ? [`changes ≤ ${changes}`] : []),
    ...(depth < Infinity ? [`steps ≤ ${depth}`] : []),
  ].join(', ');

/** One line on how far a search has come. */
export const formatPassProgress = ({ earlier, states, depth }: PassProgress): string =>
  `Pass ${earlier.length + 1}: ${grouped(states)} states, ${depth} steps from the start`;

/** A violation, and the steps of the run that leads to it. */
export function describeViolatingRun(violation: Violation, { steps }: Trace): string {
  const lines = steps.map((step) => `${String(step.step).padStart(4)}  ${describeAct(step)}`);
  return [describeViolation(violation), '', ...lines].join('\n');
}

/** What a search has shown. */
export function describeSearchResult(result: SearchResult): string {
  const { outcome, states, depth, bounds, isProof } = result;
  const within = `${grouped(states)} states (${formatSearchBounds(bounds)})`;
  const forgets = 'The search forgot messages that changed nothing when they arrived';
  switch (outcome) {
    case 'violation':
      return isProof
        ? `Found among ${within}. No run within these bounds violates a property in fewer steps.`
        : `Found among ${within}. ${forgets}, so a shorter run may exist.`;
    case 'stopped':
      return isProof
        ? `Stopped after ${within}. No run of up to ${depth} steps violates a property.`
        : `Stopped after ${within} without a violation. ${forgets}.`;
    case 'exhausted':
      if (!isProof) return `No violation in ${within}. ${forgets}, so this is no proof.`;
      return `No violation in ${within}. There are no other states within these bounds.`;
  }
}
