// What a printed run leaves out, and how it says so: the steps that share one line, and the heartbeats that its script skips.

import { heartbeatInterval } from '../cluster/random.ts';
import { isMessage } from '../node/contract.ts';
import { formatShortLabel } from '../presentation/narrator/messages.ts';
import { narrateStep } from '../presentation/narrator/narrator.ts';
import { describeSetupSteps } from '../presentation/narrator/setup.ts';
import type { TraceStep } from '../trace/trace.ts';
import { formatNumberList, formatStepTime } from '../trace/format-values.ts';
import { listPrintedLines } from './stop-text.ts';
import type { LoadedRun } from './loaded-run.ts';

/** Whether an author tells the run in turning points. Any other run may be evidence, so it is printed in full. */
export const hasAuthoredStory = ({ trace: { header } }: LoadedRun): boolean =>
  header.story !== undefined && header.turningPoints !== undefined;

/** Fewer are as quick to read as the line that would replace them. */
const fewestFolded = 3;

interface Fold {
  readonly kind: 'setup' | 'again';
  readonly steps: TraceStep[];
  /** The earlier steps that these repeat. */
  readonly like: Set<number>;
}

/** The prologue, and routine steps that repeat earlier ones. The first step of each fold has its line, and the others have none. */
export function summarizeFoldedSteps(scene: LoadedRun): ReadonlyMap<number, string> {
  const { trace, known } = scene;
  const lines = new Map<number, string>();
  for (const { kind, steps, like } of hasAuthoredStory(scene) ? foldsOf(scene) : []) {
    if (steps.length < fewestFolded) continue;
    const numbers = steps.map(({ step }) => step);
    const until = formatStepTime(trace.header, steps.at(-1)?.time ?? 0);
    const says =
      kind === 'setup'
        ? describeSetupSteps(steps, known)
        : `More steps like ${formatNumberList([...like].sort((one, other) => one - other))}.`;
    for (const [place, step] of numbers.entries()) {
      lines.set(
        step,
        place > 0 ? '' : `Steps ${formatNumberList(numbers)}, until ${until}: ${says}`,
      );
    }
  }
  return lines;
}

function foldsOf(scene: LoadedRun): Fold[] {
  const { trace, known, moments } = scene;
  const folds: Fold[] = [];
  const firstSteps = new Map<string, number>();
  for (const moment of moments) {
    const now = known[moment.step];
    if (moment.kind !== 'step' || !now) continue;
    const { step, event, prologue, question } = moment.record;
    const { what, isRoutine } = narrateStep(now);
    // A fault is news every time.
    const canRecur = isRoutine && event !== undefined && !prologue;
    const routine = canRecur && `${what} ${isMessage(event) ? formatShortLabel(event) : ''}`;
    const like = routine ? firstSteps.get(routine) : undefined;
    if (routine && like === undefined) firstSteps.set(routine, step);
    const standsAlone =
      moment.point ||
      question ||
      step === trace.steps.length ||
      listPrintedLines(scene, moment).length > 0;
    if (standsAlone || (!prologue && like === undefined)) continue;
    const kind = prologue ? 'setup' : 'again';
    const last = folds.at(-1);
    if (last?.kind !== kind || last.steps.at(-1)?.step !== step - 1) {
      folds.push({ kind, steps: [], like: new Set() });
    }
    folds.at(-1)?.steps.push(moment.record);
    if (like !== undefined) folds.at(-1)?.like.add(like);
  }
  return folds;
}

/**
 * A script fires only the timers that its story needs, so the clock may pass a leader's next heartbeat. Without a word about that,
 * a reader would take the leader for late. Finds the first step after the prologue by which a whole round is missing.
 */
export function findSkippedHeartbeat(scene: LoadedRun): { step: number; says: string } | undefined {
  if (!hasAuthoredStory(scene)) return undefined;
  const { header, steps } = scene.trace;
  const dueAfter = (node: string, timeMs: number) =>
    timeMs + heartbeatInterval / (header.clockRates?.[node] ?? 1);
  const due = new Map<string, number>();
  for (const [node, { role }] of Object.entries(header.initial)) {
    if (role === 'leader') due.set(node, dueAfter(node, 0));
  }
  // A leader that waits for its disk is late indeed.
  const stalled = new Set<string>();
  for (const { step, time, node = '', effects = [], prologue, disk } of steps) {
    const before = scene.known[step]?.before;
    for (const [id, dueMs] of due) {
      const leads = before?.states[id]?.role === 'leader' && !before.down.has(id);
      if (leads && time >= dueAfter(id, dueMs) && !prologue && !stalled.has(id)) {
        const example = `${id}'s at ${formatStepTime(header, Math.round(dueMs))}`;
        return { step, says: `(This run skips some heartbeats, such as ${example}.)` };
      }
    }
    if (disk) stalled.add(node);
    if (effects.some((each) => each.type === 'restartTimer' && each.timer === 'heartbeat')) {
      due.set(node, dueAfter(node, time));
    }
  }
  return undefined;
}
