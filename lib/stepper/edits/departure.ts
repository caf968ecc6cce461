// Compares a run of a reader's rules with the lesson's recorded run, and describes the "departure":
// the first step at which a node's state or effects differ. Unlike a replay, the comparison allows
// harmless differences, such as extra fields or another order of votes.

import { isRecord } from '../../node/canonical.ts';
import type { EffectRecord, Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { computeStatesByStep } from '../../trace/trace.ts';
import { list, describeEffect, formatValue } from '../../trace/format-values.ts';

const maxFieldsNamed = 3;

/** A list of names, such as votesGranted, may have any order. */
const sortIfNames = (items: readonly unknown[]) =>
  items.every((each) => typeof each === 'string') ? items.toSorted() : items;

/** True if the reader's value equals the lesson's, except that its objects may have more fields. */
function covers(actual: unknown, lesson: unknown): boolean {
  if (Array.isArray(actual) && Array.isArray(lesson)) {
    const items = sortIfNames(actual);
    return (
      actual.length === lesson.length &&
      sortIfNames(lesson).every((each, at) => covers(items[at], each))
    );
  }
  if (!isRecord(actual) || !isRecord(lesson)) return actual === lesson;

  // Anything would cover an empty object. But that is an empty table, such as a follower's
  // nextIndex, so the reader's must hold no values either.
  const lessonKeys = Object.keys(lesson);
  if (lessonKeys.length === 0) return Object.values(actual).every((value) => value === undefined);
  return lessonKeys.every((key) => covers(actual[key], lesson[key]));
}

/** Drops what may differ: the ids of messages, and the order of effects on timers. */
function normalizeEffects(step: TraceStep | undefined): EffectRecord[] {
  const effects = step?.effects ?? [];
  const otherEffects = effects
    .filter((effect) => !('timer' in effect))
    .map((effect) => (effect.type === 'send' ? { ...effect, id: 0 } : effect));

  // Only the last thing that a step does with a timer counts.
  const timerEffects = effects.filter((effect) => 'timer' in effect);
  const lastByTimer = new Map(timerEffects.map((effect) => [effect.timer, effect]));
  const lastEffects = [...lastByTimer.values()].sort((one, other) =>
    one.timer.localeCompare(other.timer),
  );
  return [...otherEffects, ...lastEffects];
}

/** `subject` names what has the fields: a node, or one of its messages. */
function describeFieldDifferences(
  subject: string,
  actual: object = {},
  lesson: object = {},
): string | undefined {
  const fields = Object.entries(lesson).flatMap(([field, value]) => {
    const found: unknown = Reflect.get(actual, field);
    if (covers(found, value)) return [];
    return `${field} ${formatValue(found, true)} instead of ${formatValue(value, true)}`;
  });
  return fields.length > 0 ? `${subject} has ${list(fields.slice(0, maxFieldsNamed))}.` : undefined;
}

function describeEffectDifference(
  node: string,
  actual?: TraceStep,
  lesson?: TraceStep,
): string | undefined {
  const actualEffects = normalizeEffects(actual);
  const lessonEffects = normalizeEffects(lesson);
  if (covers(actualEffects, lessonEffects)) return undefined;
  const added = actualEffects.find((each) => !lessonEffects.some((other) => covers(each, other)));
  const missing = lessonEffects.find((each) => !actualEffects.some((other) => covers(other, each)));

  // If the node sends the same kind of message to the same receiver, name the fields that differ.
  if (added?.type === 'send' && missing?.type === 'send') {
    const { type, to } = added.message;
    if (type === missing.message.type && to === missing.message.to) {
      return describeFieldDifferences(`${node}'s ${type} to ${to}`, added.message, missing.message);
    }
  }

  if (added) return `${node} now ${describeEffect(added, node)}.`;
  if (missing) return `${node} no longer ${describeEffect(missing, node)}.`;
  const isSameCount = actualEffects.length === lessonEffects.length;
  return `${node} does the same things, but ${isSameCount ? 'in a different order' : 'a different number of times'}.`;
}

/** Both runs must have been given the same acts (deliveries, timeouts, crashes, and so on). */
export function findDeparture(actual: Trace, lesson: Trace): TurningPoint | undefined {
  const lessonStates = computeStatesByStep(lesson);
  for (const [step, states] of computeStatesByStep(actual).entries()) {
    const actualStep = actual.steps[step - 1];
    const lessonStep = lesson.steps[step - 1];

    // Before the first step, all nodes are compared. After that, only the node that acts is.
    const actingNodes = actualStep?.node === undefined ? [] : [actualStep.node];
    const comparedNodes = actualStep ? actingNodes : actual.header.nodes;
    for (const node of comparedNodes) {
      const differences = [
        describeFieldDifferences(node, states[node], lessonStates[step]?.[node]),
        describeEffectDifference(node, actualStep, lessonStep),
      ].filter(Boolean);
      if (differences.length > 0) {
        return {
          step,
          title: 'Here the run first differs from the original',
          says: differences.join(' '),
        };
      }
    }
  }
  return undefined;
}
