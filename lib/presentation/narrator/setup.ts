// Summarizes consecutive steps that only lead up to the interesting part of a run, so that a
// walkthrough can replace them with a sentence or two.

import type { TraceStep } from '../../trace/trace.ts';
import { list, describeActBriefly } from '../../trace/format-values.ts';
import type { Moment } from '../moment/moment.ts';
import { listChangePhrases, formatVerbPhrases } from './changes.ts';
import { describeTooFewCopies } from './consequence.ts';
import { listNotableEventsAfter } from './events.ts';
import { narrateStep } from './narrator.ts';

/** `moments` holds the state of the cluster after each step of the whole run, by step number. */
export function describeSetupSteps(
  steps: readonly TraceStep[],
  moments: readonly Moment[],
): string {
  const [firstStep] = steps;
  const first = firstStep?.step ?? 0;
  const last = steps.at(-1)?.step ?? first;
  const setupMoments = moments.slice(first, last + 1);

  const events = describeEvents(first, moments.slice(0, last + 1));
  const changes = [...describeStateChanges(setupMoments), ...describeCopyCounts(setupMoments)];

  // A prologue is a stretch that the author has marked as setup. Its first note describes it all.
  const authorNote = firstStep?.prologue && firstStep.note ? [firstStep.note] : [];
  const outcomes = setupMoments
    .map(narrateStep)
    .filter(({ isRoutine }) => !isRoutine)
    .map(({ outcome }) => outcome);
  const acts = steps.map((step) => `${describeActBriefly(step)}.`);

  // Use the most informative summary that is not empty.
  const summaries = [events, changes, authorNote, [...new Set(outcomes)], [...new Set(acts)]];
  return summaries.find(({ length }) => length > 0)?.join(' ') ?? '';
}

/**
 * Describes the notable events (such as elections, faults, and commits) from `firstStep` on, mixed
 * with the clients' requests. Requests alone make no summary, so without events, this is empty.
 */
function describeEvents(firstStep: number, moments: readonly Moment[]): string[] {
  const events = listNotableEventsAfter(firstStep - 1, moments);
  if (events.length === 0) return [];

  // A commit implies the requests before it, so only later requests are mentioned.
  const lastCommitStep = events.findLast(({ kind }) => kind === 'commit')?.moment.step ?? 0;
  const sentences: string[] = [];
  for (const moment of moments.slice(firstStep)) {
    if (moment.lastStep?.act.type === 'request' && moment.step > lastCommitStep) {
      sentences.push(narrateStep(moment).what);
    }
    const event = events.find((each) => each.moment === moment);
    if (event) sentences.push(`${event.title}.`);
  }
  return sentences;
}

/**
 * Describes each leader that has learned of more copies of an entry, but still has too few. Its
 * role and log stay the same, but that count is the point of such steps.
 */
function describeCopyCounts(moments: readonly Moment[]): string[] {
  const first = moments[0];
  const last = moments.at(-1);
  if (!first || !last) return [];

  const sentences: string[] = [];
  for (const after of Object.values(last.world.states)) {
    const before = first.before.states[after.id];
    if (!before || last.world.down.has(after.id)) continue;
    sentences.push(describeTooFewCopies(before, after, last.shows));
  }
  return sentences.filter(Boolean);
}

/** Nodes that have changed in the same way share a sentence: `C and D append the no-op.` */
function describeStateChanges(moments: readonly Moment[]): string[] {
  const before = moments[0]?.before;
  const after = moments.at(-1)?.world;
  const changes = (after?.nodes ?? []).flatMap((node) => {
    const oldState = before?.states[node];
    const newState = after?.states[node];
    const phrases = oldState && newState ? listChangePhrases(oldState, newState) : [];
    return phrases.length > 0 ? { node, phrases, says: formatVerbPhrases(phrases) } : [];
  });

  const sentences = changes.map(({ phrases, says }) => {
    const nodes = changes.filter((other) => other.says === says).map(({ node }) => node);
    return `${list(nodes)} ${formatVerbPhrases(phrases, nodes.length > 1)}.`;
  });
  return [...new Set(sentences)];
}
