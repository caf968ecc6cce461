// A walkthrough is a page that explains a recorded run step by step. Explaining every step in full
// would be tedious, so this file groups the steps into passages that get more or less detail.
// Steps that only set the scene, or that repeat an earlier step, are shown without their rules.
// A turning point is a step with a title, and `prologue` marks a step that leads up to the story.

import { isNo } from '../../node-readers/messages.ts';
import { listTraceMoments } from '../moment/moment.ts';
import { listTurningPoints } from '../narrator/turning-points.ts';
import { listViolationFacts } from '../../checks/property.ts';
import type { Violation } from '../../checks/property.ts';
import type { Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { endsInCrash } from '../../trace/trace.ts';
import { describeActBriefly } from '../../trace/format-values.ts';

/** Consecutive steps that are described together. */
export interface StepPassage {
  /**
   * - `setup`: steps that set the scene.
   * - `again`: steps in which the same nodes do the same as in earlier steps.
   * - `point`: one step that a question, a note, a turning point, or a check refers to.
   * - `plain`: any other single step.
   */
  readonly kind: 'setup' | 'again' | 'point' | 'plain';
  readonly steps: readonly TraceStep[];
  /** The earlier steps in which the same rules did the same, perhaps with other values. */
  readonly like: readonly number[];
}

/** A step that later steps may turn out to repeat. */
interface SeenStep {
  readonly step: number;
  readonly behavior: string;
  readonly actors: string;
}

/**
 * Returns a function that splits the steps after `from`, and up to `to`, into passages. It
 * remembers the steps that it has seen, so call it in the order of the page.
 */
export function createPassageSplitter(
  trace: Trace,
  points: readonly TurningPoint[],
  violation: Violation | undefined = trace.header.violation,
) {
  const { header, steps } = trace;
  const evidence = [
    ...(violation ? listViolationFacts(violation) : []),
    ...(header.findings ?? []),
  ];
  // The setup ends at the first turning point or question. In `points`, the first turning point
  // may have been merged into a later one, so the original list is consulted as well.
  const openingStep = Math.min(
    listTurningPoints(trace, listTraceMoments(trace))[0]?.step ?? 0,
    points[0]?.step ?? 0,
    steps.find((each) => each.question)?.step ?? Infinity,
  );

  const isPoint = ({ step, note, question, prologue }: TraceStep) => {
    if (question !== undefined) return true;
    if (evidence.some((fact) => fact.step === step)) return true;
    if (prologue) return false;
    if (points.some((point) => point.step === step)) return true;
    return step >= openingStep && note !== undefined;
  };

  const seen: SeenStep[] = [];
  const classify = (record: TraceStep): StepPassage => {
    const oneStep = [record];
    const kind = isPoint(record) ? 'point' : 'plain';
    const isEarly = record.prologue || record.step < openingStep;
    if (kind === 'plain' && isEarly) return { kind: 'setup', steps: oneStep, like: [] };

    // Apart from a lost message, a fault is worth describing every time.
    const hasEvent = record.event !== undefined;
    const canRecur = (hasEvent || record.act.type === 'drop') && !endsInCrash(record);
    if (!canRecur) return { kind, steps: oneStep, like: [] };

    // A point is described in full even if it repeats a step, but later steps may refer to it.
    const behavior = behaviorKeyOf(record);
    const actors = actorsKeyOf(record) ?? '';
    const similar = kind === 'plain' ? seen.filter((other) => other.behavior === behavior) : [];
    const same = similar.find((other) => other.actors === actors);
    if (same) return { kind: 'again', steps: oneStep, like: [same.step] };

    seen.push({ step: record.step, behavior, actors });
    // If other nodes have done the same, the step refers to their rules. A loss has no rules.
    const [firstSimilar] = similar;
    return { kind, steps: oneStep, like: record.event && firstSimilar ? [firstSimilar.step] : [] };
  };

  return (from: number, to: number): StepPassage[] =>
    mergeNeighbors(steps.slice(from, to).map(classify));
}

/** Joins consecutive `setup` passages, and consecutive `again` passages. */
function mergeNeighbors(passages: readonly StepPassage[]): StepPassage[] {
  const merged: StepPassage[] = [];
  for (const next of passages) {
    const last = merged.at(-1);
    const isMergeable = next.kind === 'setup' || next.kind === 'again';
    if (isMergeable && last?.kind === next.kind) {
      merged[merged.length - 1] = {
        kind: next.kind,
        steps: [...last.steps, ...next.steps],
        like: [...new Set([...last.like, ...next.like])].sort((one, other) => one - other),
      };
    } else {
      merged.push(next);
    }
  }
  return merged;
}

/** Returns a key for what a node does in a step, which ignores node names and values. */
const behaviorKeyOf = ({ event, fired, changed = {}, effects = [] }: TraceStep): string =>
  JSON.stringify([
    event && [event.type, isNo(event)],
    fired,
    Object.keys(changed),
    effects.map((effect) =>
      effect.type === 'send'
        ? [effect.message.type, isNo(effect.message), effect.lost]
        : effect.type,
    ),
  ]);

/** Returns a key for who takes part in a step. Requests to a node match whatever their commands. */
const actorsKeyOf = (step: TraceStep): string | undefined =>
  step.act.type === 'request' ? step.node : describeActBriefly(step);
