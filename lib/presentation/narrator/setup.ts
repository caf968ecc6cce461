// Tells several steps that only lead up to something in a sentence or two.

import type { TraceStep } from '../../trace/trace.ts';
import { list, describeActBriefly } from '../../trace/format-values.ts';
import type { Moment } from '../moment/moment.ts';
import { listChangePhrases, formatVerbPhrases } from './changes.ts';
import { describeTooFewCopies } from './consequence.ts';
import { listNotableEventsAfter } from './events.ts';
import { narrateStep } from './narrator.ts';

/** The events among consecutive steps. If there are none, it falls back on what has changed, the author's note, what the nodes replied, and last the acts. */
export function describeSetupSteps(
  steps: readonly TraceStep[],
  moments: readonly Moment[],
): string {
  const [first = 0, last = first] = [steps[0]?.step, steps.at(-1)?.step];
  const own = moments.slice(first, last + 1);
  const turns = listNotableEventsAfter(first - 1, moments.slice(0, last + 1));
  // A commit stands for the requests before it.
  const committedAt = turns.findLast(({ kind }) => kind === 'commit')?.moment.step ?? 0;
  const events = own.flatMap((moment) => [
    ...(moment.lastStep?.act.type === 'request' && moment.step > committedAt
      ? [narrateStep(moment).what]
      : []),
    ...turns.filter((turn) => turn.moment === moment).map(({ title }) => `${title}.`),
  ]);
  const candidates = [
    turns.length > 0 ? events : [],
    [...sayChangesIn(own), ...sayCopiesIn(own)],
    steps[0]?.prologue && steps[0].note ? [steps[0].note] : [],
    [
      ...new Set(
        own.map(narrateStep).flatMap(({ outcome, isRoutine }) => (isRoutine ? [] : outcome)),
      ),
    ],
    [...new Set(steps.map((step) => `${describeActBriefly(step)}.`))],
  ];
  return candidates.find(({ length }) => length > 0)?.join(' ') ?? '';
}

/** A leader that only counts copies keeps its role and its log, but its count is what the steps were for. */
function sayCopiesIn(moments: readonly Moment[]): string[] {
  const [first, last] = [moments[0], moments.at(-1)];
  return Object.values(last?.world.states ?? {}).flatMap((is) => {
    const was = first?.before.states[is.id];
    return (
      (was && !last?.world.down.has(is.id) && describeTooFewCopies(was, is, last?.shows)) || []
    );
  });
}

/** Nodes that have changed in the same way share a sentence: `C and D append the no-op.` */
function sayChangesIn(moments: readonly Moment[]): string[] {
  const [before, after] = [moments[0]?.before, moments.at(-1)?.world];
  const changes = (after?.nodes ?? []).flatMap((node) => {
    const [was, is] = [before?.states[node], after?.states[node]];
    const phrases = was && is ? listChangePhrases(was, is) : [];
    return phrases.length > 0 ? { node, phrases, says: formatVerbPhrases(phrases) } : [];
  });
  const sentences = changes.map(({ phrases, says }) => {
    const nodes = changes.filter((other) => other.says === says).map(({ node }) => node);
    return `${list(nodes)} ${formatVerbPhrases(phrases, nodes.length > 1)}.`;
  });
  return [...new Set(sentences)];
}
