// Finds the first step at which a run leaves the lesson's, and says how. Unlike a replay, it allows for harmless differences.

import { isRecord } from '../../node/canonical.ts';
import type { EffectRecord, Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { computeStatesByStep } from '../../trace/trace.ts';
import { list, describeEffect, formatValue } from '../../trace/format-values.ts';

const maxFieldsNamed = 3;

/** A list of names, such as votesGranted, may have any order. */
const inOrder = (items: readonly unknown[]) =>
  items.every((each) => typeof each === 'string') ? items.toSorted() : items;

/** Whether a value has all that the lesson's has. It may have more fields. */
function covers(own: unknown, lesson: unknown): boolean {
  if (Array.isArray(own) && Array.isArray(lesson)) {
    const items = inOrder(own);
    return (
      own.length === lesson.length && inOrder(lesson).every((each, at) => covers(items[at], each))
    );
  }
  if (!isRecord(own) || !isRecord(lesson)) return own === lesson;
  // An empty table, such as a follower's nextIndex, is a value of its own.
  const keys = Object.keys(Object.keys(lesson).length > 0 ? lesson : own);
  return keys.every((key) => covers(own[key], lesson[key]));
}

/** Only the last thing that a step does with a timer counts, and it doesn't matter when. */
function effectsIn({ effects = [] }: Partial<TraceStep> = {}): EffectRecord[] {
  const timers = new Map(effects.flatMap((each) => ('timer' in each ? [[each.timer, each]] : [])));
  return [
    ...effects.flatMap<EffectRecord>((each) =>
      'timer' in each ? [] : each.type === 'send' ? { ...each, id: 0 } : each,
    ),
    ...[...timers.values()].sort((one, other) => one.timer.localeCompare(other.timer)),
  ];
}

function sayOtherFields(node: string, own: object = {}, lesson: object = {}): string | undefined {
  const fields = Object.entries(lesson).flatMap(([field, value]) => {
    const found: unknown = Reflect.get(own, field);
    if (covers(found, value)) return [];
    return `${field} ${formatValue(found, true)} instead of ${formatValue(value, true)}`;
  });
  return fields.length > 0 ? `${node} has ${list(fields.slice(0, maxFieldsNamed))}.` : undefined;
}

function sayOtherEffects(node: string, own?: TraceStep, lesson?: TraceStep): string | undefined {
  const [does, did] = [effectsIn(own), effectsIn(lesson)];
  if (covers(does, did)) return undefined;
  const added = does.find((each) => !did.some((other) => covers(each, other)));
  const gone = did.find((each) => !does.some((other) => covers(other, each)));
  if (added?.type === 'send' && gone?.type === 'send') {
    const { type, to } = added.message;
    if (type === gone.message.type && to === gone.message.to) {
      return sayOtherFields(`${node}'s ${type} to ${to}`, added.message, gone.message);
    }
  }
  if (added) return `${node} now ${describeEffect(added, node)}.`;
  if (gone) return `${node} no longer ${describeEffect(gone, node)}.`;
  return `${node} does the same things, but ${does.length === did.length ? 'in another order' : 'another number of times'}.`;
}

/** Both runs must have been given the same acts. */
export function findDeparture(own: Trace, lesson: Trace): TurningPoint | undefined {
  const lessonStates = computeStatesByStep(lesson);
  for (const [step, states] of computeStatesByStep(own).entries()) {
    const [is, was] = [own.steps[step - 1], lesson.steps[step - 1]];
    for (const node of is ? [is.node ?? []].flat() : own.header.nodes) {
      const says = [
        sayOtherFields(node, states[node], lessonStates[step]?.[node]),
        sayOtherEffects(node, is, was),
      ].filter(Boolean);
      if (says.length > 0) {
        return { step, title: 'Here your rules first differ from ours', says: says.join(' ') };
      }
    }
  }
  return undefined;
}
