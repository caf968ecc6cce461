// Gives the acts of a lesson's run to a reader's rules, edited or from an exercise, and tells what comes of them.

import { traceFile } from '../../chapter/files.ts';
import { clusterOptionsOf } from '../../chapter/replay.ts';
import type { Chapter, Scenario } from '../../chapter/scenario.ts';
import { listFaultProperties, recordRun } from '../../chapter/scenario.ts';
import { createChecker } from '../../checks/checker.ts';
import type { Violation } from '../../checks/property.ts';
import { describeViolationFacts } from '../../checks/property.ts';
import type { Start } from '../../cluster/cluster.ts';
import { scriptedTiming } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import { nodeStepOf } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import { readPackageFile } from '../../root.ts';
import { listTraceMoments } from '../../presentation/moment/moment.ts';
import { deriveTurningPoints } from '../../presentation/narrator/turning-points.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { Trace, TraceHeader, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { list, formatNumberList } from '../../trace/format-values.ts';
import { findDeparture } from './departure.ts';

/** Undefined if it is damaged, or the scenario is new or only for tests. Our own files need no schema, which takes long to load. */
export function readStoredTrace(chapter: Chapter, { name }: Scenario): Trace | undefined {
  const file = traceFile({ chapter: chapter.name, scenario: name });
  try {
    const lines = readPackageFile(file).trim().replaceAll('\n', ',');
    const [header, ...steps] = JSON.parse(`[${lines}]`) as [TraceHeader?, ...TraceStep[]];
    const isConsecutive = steps.every(({ step }, at) => step === at + 1);
    return header?.nodes && isConsecutive ? { header, steps } : undefined;
  } catch {
    return undefined;
  }
}

/** The lesson's steps set the clock. */
const timing = () => ({ ...scriptedTiming, latency: () => 0 });

/** Collects the first violation of each check. A run keeps only one, so a second vote would hide the second leader. */
function checkAll(chapter: Chapter, run: Run, found: Violation[]): void {
  const report = (violation: Violation) => {
    if (found.every(({ property }) => property !== violation.property)) found.push(violation);
  };
  const check = createChecker(listFaultProperties(chapter), report);
  for (const node of run.cluster.nodes) check({ step: 0, node, state: run.stateOf(node) });
  run.listen((step) => {
    const now = step.error === undefined && nodeStepOf(run.steps, step, run.cluster);
    if (now) check(now);
  });
}

export interface RerunResult {
  /** Of the lesson's words, it has only the title, and `about` unless it departs. */
  readonly trace: Trace;
  /** The first step at which the rules do something else than in the lesson. */
  readonly departsAt: number | undefined;
  /** Only for a run that departs: whether nothing throws in it, no check fails, and no nodes contradict each other. */
  readonly passesChecks?: boolean;
}

interface RerunOptions {
  /** Replaces the states from which the lesson's run starts. */
  readonly start?: Start | undefined;
  /** What to compare with, if not the lesson's run itself. */
  readonly expected?: Trace;
}

/** An act is skipped if it is no longer possible, such as the delivery of a message that was never sent. */
export function rerunLesson(
  chapter: Chapter,
  lesson: Trace,
  node: RaftNode,
  { start, expected = lesson }: RerunOptions = {},
): RerunResult {
  const { story: _story, violation: _violation, ...about } = lesson.header;
  const found: Violation[] = [];
  let thrown: TurningPoint | undefined;
  const options = { ...clusterOptionsOf(about), ...(about.given && start && { start }), timing };
  const { trace, run } = recordRun(about, node, options, (run) => {
    checkAll(chapter, run, found);
    for (const { act, time } of lesson.steps) {
      run.cluster.advanceTo(time);
      const { error, node: id } = run.attempt(act) ?? {};
      if (error === undefined) continue;
      const says = `${error.replace(/\.$/, '')}. So ${id} does nothing in this step.`;
      thrown ??= { step: run.steps, title: 'Your code throws', says };
    }
  });
  // After the first failed check, most others are its echoes.
  const broken = found.filter(
    ({ property }, at) => at === 0 || chapter.properties.some(({ name }) => name === property),
  );
  const [departure, ...more] = byStep([thrown ?? [], findDeparture(trace, expected) ?? []].flat());
  const violation = byStep(
    [run.violation ?? [], broken].flat().map((each) => ({ step: each.later.step, each })),
  )[0]?.each;
  const says = [
    `Your node took ${run.steps} of the ${lesson.steps.length} steps of this scenario.`,
    departure &&
      departure !== thrown &&
      `It first differs from ours ${sayWhen(departure)}: ${departure.says}`,
    thrown && `It throws at step ${thrown.step}: ${thrown.says}`,
    sayBroken(broken, trace, departure !== undefined && !thrown),
    about.outcome.violates && `The lesson's own run breaks “${about.outcome.violates}”.`,
  ];
  const header = {
    ...trace.header,
    outcome: { says: says.filter(Boolean).join(' '), nodes: {} },
    ...(violation && { violation }),
  };
  if (!departure) return { trace: { ...trace, header }, departsAt: undefined };
  const findings = [departure, ...more, ...broken.map(pointOf)];
  const told = normalizeTrace({ ...trace, header: { ...trace.header, findings } });
  const moments = listTraceMoments(told);
  const turningPoints = deriveTurningPoints(told, moments);
  const opening = `With your rules, this run first differs ${sayWhen(departure)}.${thrown ? ` Your code throws at step ${thrown.step}.` : ''}`;
  return {
    trace: { ...trace, header: { ...header, about: opening, turningPoints } },
    departsAt: departure.step,
    passesChecks: !thrown && !violation && !moments.some(({ contradiction }) => contradiction),
  };
}

const sayWhen = ({ step }: TurningPoint) =>
  step > 0 ? `at step ${step}` : 'before its first step';

/** Sorted, with only the first of each step. */
const byStep = <T extends { readonly step: number }>(all: readonly T[]): T[] =>
  all
    .filter((each) => each === all.find(({ step }) => step === each.step))
    .sort((one, other) => one.step - other.step);

const pointOf = (violation: Violation): TurningPoint => ({
  step: violation.later.step,
  title: `This breaks “${violation.property}”`,
  says: describeViolationFacts(violation),
});

function sayBroken(broken: readonly Violation[], trace: Trace, departs: boolean): string {
  const names = broken.map(
    ({ property, paper, later }) => `“${property}” (${paper}) at step ${later.step}`,
  );
  if (names.length > 0) return `It breaks ${list(names)}.`;
  if (!departs) return '';
  // An early chapter has no check yet for what it still gets wrong.
  const wrong = listTraceMoments(normalizeTrace(trace)).find(({ contradiction }) => contradiction);
  return wrong?.contradiction
    ? `At step ${wrong.step}: ${wrong.contradiction.says}`
    : "None of the chapter's checks fails in this run. The difference may be harmless, or do harm in another run.";
}

/** Most edits leave most runs as they are, so the reader must be told where to look. `reruns` are those of a whole chapter. */
export function describeChangedRuns(reruns: readonly RerunResult[]): string {
  const runs = reruns.flatMap(({ departsAt }, at) => (departsAt === undefined ? [] : at + 1));
  if (runs.length === 0) return 'Your rules change no run of this chapter.';
  const changes = `Your rules change ${runs.length > 1 ? 'runs' : 'run'} ${formatNumberList(runs)}`;
  const passes = reruns.every(
    ({ departsAt, passesChecks }) => departsAt === undefined || passesChecks,
  );
  return passes ? `${changes}, but break no check there.` : `${changes}.`;
}
