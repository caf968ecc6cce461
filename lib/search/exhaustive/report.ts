// Formats the progress and the result of an exhaustive search (see problem.ts) for people to read.

import type { Violation } from '../../checks/property.ts';
import { describeViolation } from '../../checks/property.ts';
import type { Trace } from '../../trace/trace.ts';
import { describeAct } from '../../trace/format-values.ts';
import type { PassProgress } from './passes.ts';
import type { SearchBounds, SearchResult } from './problem.ts';

const formatCount = (count: number) => Math.round(count).toLocaleString('en');

/** Formats the bounds that apply, for example as `terms ≤ 3, log ≤ 2, no restart`. */
export function formatSearchBounds(bounds: SearchBounds): string {
  const { terms, log, requests, restarts, changes = 0, depth } = bounds;
  const phrases = [`terms ≤ ${terms}`];
  if (log > 0) phrases.push(`log ≤ ${log}`);
  if (requests > 0 && requests < Infinity) phrases.push(`requests ≤ ${requests}`);
  phrases.push(restarts > 0 ? `restarts ≤ ${restarts}` : 'no restart');
  if (changes > 0) phrases.push(`changes ≤ ${changes}`);
  if (depth < Infinity) phrases.push(`steps ≤ ${depth}`);
  return phrases.join(', ');
}

export const formatPassProgress = ({ earlier, states, depth }: PassProgress): string =>
  `Pass ${earlier.length + 1}: ${formatCount(states)} states, ${depth} steps from the start`;

/** Describes a violation, followed by the numbered steps of the run that leads to it. */
export function describeViolatingRun(violation: Violation, { steps }: Trace): string {
  const lines = steps.map((step) => `${String(step.step).padStart(4)}  ${describeAct(step)}`);
  return [describeViolation(violation), '', ...lines].join('\n');
}

/**
 * Says what a search has shown. To save states, a search may forget messages. `isProof` is false if
 * that may have hidden some runs.
 */
export function describeSearchResult(result: SearchResult): string {
  const { outcome, states, depth, bounds, isProof } = result;
  const scope = `${formatCount(states)} states (${formatSearchBounds(bounds)})`;
  const caveat = 'The search discarded messages that had no effect when they arrived';
  switch (outcome) {
    case 'violation':
      return isProof
        ? `Found after searching ${scope}. No run within these bounds violates a property in fewer steps.`
        : `Found after searching ${scope}. ${caveat}, so a shorter run may exist.`;
    case 'stopped':
      return isProof
        ? `Stopped after ${scope}. No run of up to ${depth} steps violates a property.`
        : `Stopped after ${scope} without a violation. ${caveat}.`;
    case 'exhausted':
      if (!isProof) return `No violation in ${scope}. ${caveat}, so this is not a proof.`;
      return `No violation in ${scope}. There are no other states within these bounds.`;
  }
}
