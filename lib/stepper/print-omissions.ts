// Decides what a run leaves out when it is printed as plain text, and how it admits that. A fold is
// a series of dull steps that share one line: the prologue (the run's setup), or routine steps that
// repeat earlier ones. A scripted run may also skip heartbeats, which gets a remark.

import { heartbeatInterval } from '../cluster/random.ts';
import { isMessage } from '../node/contract.ts';
import type { Moment } from '../presentation/moment/moment.ts';
import { formatShortLabel } from '../presentation/narrator/messages.ts';
import { narrateStep } from '../presentation/narrator/narrator.ts';
import { describeSetupSteps } from '../presentation/narrator/setup.ts';
import type { TraceStep } from '../trace/trace.ts';
import { formatNumberList, formatStepTime } from '../trace/format-values.ts';
import { listPrintedLines } from './stop-text.ts';
import type { LoadedRun, StepperStop } from './loaded-run.ts';

/**
 * Whether an author has written the run's story and its turning points (the steps that matter).
 * Any other run may be the evidence of a bug, so it is printed in full.
 */
export const hasAuthoredStory = ({ trace: { header } }: LoadedRun): boolean =>
  header.story !== undefined && header.turningPoints !== undefined;

/** Fewer steps are as quick to read as the line that would replace them. */
const minStepsPerFold = 3;

interface Fold {
  readonly kind: 'setup' | 'repetition';
  readonly steps: TraceStep[];
  /** The numbers of the earlier steps that these steps repeat. */
  readonly originals: Set<number>;
}

/** Maps the first step of each fold to the fold's line, and its other steps to an empty string. */
export function summarizeFoldedSteps(run: LoadedRun): ReadonlyMap<number, string> {
  const linesByStep = new Map<number, string>();
  if (!hasAuthoredStory(run)) return linesByStep;

  for (const fold of listFolds(run)) {
    if (fold.steps.length < minStepsPerFold) continue;

    for (const [position, { step }] of fold.steps.entries()) {
      linesByStep.set(step, position === 0 ? describeFold(run, fold) : '');
    }
  }
  return linesByStep;
}

function describeFold(
  { trace, momentsByStep }: LoadedRun,
  { kind, steps, originals }: Fold,
): string {
  const numbers = formatNumberList(steps.map(({ step }) => step));
  const endTime = formatStepTime(trace.header, steps.at(-1)?.time ?? 0);
  const summary =
    kind === 'setup'
      ? describeSetupSteps(steps, momentsByStep)
      : `More steps like ${formatNumberList([...originals].sort((a, b) => a - b))}.`;
  return `Steps ${numbers}, until ${endTime}: ${summary}`;
}

function listFolds(run: LoadedRun): Fold[] {
  const folds: Fold[] = [];
  const firstStepByKey = new Map<string, number>();

  for (const stop of run.stops) {
    const moment = run.momentsByStep[stop.step];
    if (stop.kind !== 'step' || !moment) continue;

    const { record } = stop;
    const key = findRoutineKey(record, moment);

    // `original` is the earlier step that this one repeats. If there is none, later steps may
    // repeat this one.
    const original = key === undefined ? undefined : firstStepByKey.get(key);
    if (key !== undefined && original === undefined) firstStepByKey.set(key, record.step);

    if (needsItsOwnLine(run, stop, record)) continue;
    if (record.prologue || original !== undefined) addToFolds(folds, record, original);
  }
  return folds;
}

/** Returns a key that is equal for routine steps that read the same, or undefined for the rest. */
function findRoutineKey({ event, prologue }: TraceStep, moment: Moment): string | undefined {
  // A step without an event is a fault, which is worth a line every time.
  const { what, isRoutine } = narrateStep(moment);
  if (!isRoutine || event === undefined || prologue) return undefined;
  return `${what} ${isMessage(event) ? formatShortLabel(event) : ''}`;
}

function needsItsOwnLine(run: LoadedRun, stop: StepperStop, record: TraceStep): boolean {
  const isLastStep = record.step === run.trace.steps.length;
  if (stop.point || record.question || isLastStep) return true;
  return listPrintedLines(run, stop).length > 0;
}

/** Extends the last fold if the step directly follows it and is of its kind, or starts a fold. */
function addToFolds(folds: Fold[], record: TraceStep, original: number | undefined): void {
  const kind = record.prologue ? 'setup' : 'repetition';
  let fold = folds.at(-1);
  if (fold?.kind !== kind || fold.steps.at(-1)?.step !== record.step - 1) {
    fold = { kind, steps: [], originals: new Set() };
    folds.push(fold);
  }

  fold.steps.push(record);
  if (original !== undefined) fold.originals.add(original);
}

/**
 * A script fires only the timers that its story needs, so the clock may pass a leader's next
 * heartbeat. Without a remark, a reader would think that the leader is late. This finds the first
 * step after the prologue by which a heartbeat is overdue by a whole interval.
 */
export function findSkippedHeartbeat(run: LoadedRun): { step: number; says: string } | undefined {
  if (!hasAuthoredStory(run)) return undefined;

  const { header, steps } = run.trace;
  const addInterval = (node: string, timeMs: number) =>
    timeMs + heartbeatInterval / (header.clockRates?.[node] ?? 1);

  const dueMsByNode = new Map<string, number>();
  for (const [node, { role }] of Object.entries(header.initial)) {
    if (role === 'leader') dueMsByNode.set(node, addInterval(node, 0));
  }

  // A leader that waits for its disk really is late.
  const stalledNodes = new Set<string>();

  for (const { step, time, node = '', effects = [], prologue, disk } of steps) {
    const before = run.momentsByStep[step]?.before;
    for (const [id, dueMs] of dueMsByNode) {
      const isLiveLeader = before?.states[id]?.role === 'leader' && !before.down.has(id);
      const isOverdue = time >= addInterval(id, dueMs);
      if (isLiveLeader && isOverdue && !prologue && !stalledNodes.has(id)) {
        const example = `${id}'s at ${formatStepTime(header, Math.round(dueMs))}`;
        return { step, says: `(This run skips some heartbeats, such as ${example}.)` };
      }
    }

    // A step has `disk` if its node's disk stalls or is destroyed.
    if (disk) stalledNodes.add(node);
    if (effects.some((each) => each.type === 'restartTimer' && each.timer === 'heartbeat')) {
      dueMsByNode.set(node, addInterval(node, time));
    }
  }
  return undefined;
}
