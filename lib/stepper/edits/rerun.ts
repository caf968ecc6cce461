// Replays the acts of a lesson's recorded run (its deliveries, timeouts, and crashes) with a
// reader's rules, which are edited or come from an exercise. It reports where the new run first
// differs from the lesson's (its "departure"), whether the code throws, and which checks fail.
// A `TurningPoint` is a step with a title and a caption (`says`).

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
import { readPackageFile } from '../../files/root.ts';
import { listTraceMoments } from '../../presentation/moment/moment.ts';
import { deriveTurningPoints } from '../../presentation/narrator/turning-points.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { Trace, TraceHeader, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { list, formatNumberList } from '../../trace/format-values.ts';
import { findDeparture } from './departure.ts';

/**
 * Returns undefined if the trace is damaged or missing, as for a new or test-only scenario. These
 * files are our own, so they are not validated against the schema, which takes long to load.
 */
export function readStoredTrace(chapter: Chapter, { name }: Scenario): Trace | undefined {
  const file = traceFile({ chapter: chapter.name, scenario: name });
  try {
    // Each line is a JSON value, so commas turn the lines into the items of an array.
    const lines = readPackageFile(file).trim().replaceAll('\n', ',');
    const [header, ...steps] = JSON.parse(`[${lines}]`) as [TraceHeader?, ...TraceStep[]];
    const isConsecutive = steps.every(({ step }, at) => step === at + 1);
    return header?.nodes && isConsecutive ? { header, steps } : undefined;
  } catch {
    return undefined;
  }
}

/** Messages take no time, because the lesson's steps set the clock. */
const timing = () => ({ ...scriptedTiming, latency: () => 0 });

/**
 * Adds the first violation of each check to `violations` as the run goes on. A run itself keeps
 * only one violation, so a second vote would hide the second leader that it leads to.
 */
function collectViolations(chapter: Chapter, run: Run, violations: Violation[]): void {
  const report = (violation: Violation) => {
    if (violations.every(({ property }) => property !== violation.property)) {
      violations.push(violation);
    }
  };
  const check = createChecker(listFaultProperties(chapter), report);
  for (const node of run.cluster.nodes) check({ step: 0, node, state: run.stateOf(node) });
  run.listen((step) => {
    if (step.error !== undefined) return;
    const nodeStep = nodeStepOf(run.steps, step, run.cluster);
    if (nodeStep) check(nodeStep);
  });
}

export interface RerunResult {
  /** The new run. Of the lesson's text, it keeps the title, and `about` unless it departs. */
  readonly trace: Trace;
  /** The first step at which the rules do something else than in the lesson. */
  readonly departsAt: number | undefined;
  /** Set for a run that departs. True if nothing throws, and no check or guarantee is broken. */
  readonly passesChecks?: boolean;
}

interface RerunOptions {
  /** Replaces the states from which the lesson's run starts. */
  readonly start?: Start | undefined;
  /** What to compare with, if not the lesson's run itself. */
  readonly expected?: Trace;
}

export function rerunLesson(
  chapter: Chapter,
  lesson: Trace,
  node: RaftNode,
  { start, expected = lesson }: RerunOptions = {},
): RerunResult {
  const { trace, run, violations, thrown } = replayActs(chapter, lesson, node, start);

  // Most failed checks after the first are its echoes, so a later one is kept only if it is one of
  // the chapter's own properties.
  const broken = violations.filter(
    ({ property }, position) =>
      position === 0 || chapter.properties.some(({ name }) => name === property),
  );

  // The trace's header has room for one violation, so it gets the earliest. A violation names two
  // conflicting steps, and happens at the `later` one.
  const allViolations = run.violation ? [run.violation, ...broken] : broken;
  const [violation] = allViolations.toSorted((one, other) => one.later.step - other.later.step);

  // An exception is a departure, too.
  const differences = listFirstPointOfEachStep(
    [thrown, findDeparture(trace, expected)].filter((point) => point !== undefined),
  );
  const [departure] = differences;

  const { violates } = lesson.header.outcome;
  const sentences = [
    `Your node took ${run.steps} of the ${lesson.steps.length} steps of this scenario.`,
  ];
  if (departure && departure !== thrown) {
    sentences.push(
      `It first differs from the original ${formatWhen(departure)}: ${departure.says}`,
    );
  }
  if (thrown) sentences.push(`It fails at step ${thrown.step}: ${thrown.says}`);
  const departsWithoutError = departure !== undefined && !thrown;
  sentences.push(describeBrokenChecks(broken, trace, departsWithoutError));
  if (violates) sentences.push(`The original run in the lesson breaks “${violates}”.`);

  const outcome = { says: sentences.filter(Boolean).join(' '), nodes: {} };
  const header = { ...trace.header, outcome, ...(violation && { violation }) };
  if (!departure) return { trace: { ...trace, header }, departsAt: undefined };

  // The lesson's captions don't fit a run that departs, so derive new ones from what went wrong.
  const findings = [...differences, ...broken.map(buildViolationPoint)];
  const withFindings = normalizeTrace({ ...trace, header: { ...trace.header, findings } });
  const moments = listTraceMoments(withFindings);
  const turningPoints = deriveTurningPoints(withFindings, moments);
  const throwRemark = thrown ? ` Your code fails at step ${thrown.step}.` : '';
  const about = `With your rules, this run first differs from the original ${formatWhen(departure)}.${throwRemark}`;
  return {
    trace: { ...trace, header: { ...header, about, turningPoints } },
    departsAt: departure.step,
    passesChecks: !thrown && !violation && !moments.some(({ contradiction }) => contradiction),
  };
}

/** An impossible act is skipped, such as the delivery of a message that was never sent. */
function replayActs(chapter: Chapter, lesson: Trace, node: RaftNode, start: Start | undefined) {
  const { story: _story, violation: _violation, ...header } = lesson.header;

  // `start` applies only if the lesson begins from given states, and not with fresh nodes.
  const startOverride = header.given && start ? { start } : {};
  const options = { ...clusterOptionsOf(header), ...startOverride, timing };
  const violations: Violation[] = [];
  const exceptions: TurningPoint[] = [];

  const { trace, run } = recordRun(header, node, options, (run) => {
    collectViolations(chapter, run, violations);
    for (const { act, time } of lesson.steps) {
      run.cluster.advanceTo(time);
      const { error, node: id } = run.attempt(act) ?? {};
      if (error === undefined) continue;
      const says = `${error.replace(/\.$/, '')}. So ${id} does nothing in this step.`;
      exceptions.push({ step: run.steps, title: 'Your code fails', says });
    }
  });
  return { trace, run, violations, thrown: exceptions.at(0) };
}

const formatWhen = ({ step }: TurningPoint) =>
  step > 0 ? `at step ${step}` : 'before its first step';

/** The result is in the order of the steps. */
const listFirstPointOfEachStep = (points: readonly TurningPoint[]): TurningPoint[] =>
  points
    .filter((point) => point === points.find(({ step }) => step === point.step))
    .sort((one, other) => one.step - other.step);

const buildViolationPoint = (violation: Violation): TurningPoint => ({
  step: violation.later.step,
  title: `This breaks “${violation.property}”`,
  says: describeViolationFacts(violation),
});

function describeBrokenChecks(
  broken: readonly Violation[],
  trace: Trace,
  departsWithoutError: boolean,
): string {
  const names = broken.map(
    ({ property, paper, later }) => `“${property}” (${paper}) at step ${later.step}`,
  );
  if (names.length > 0) return `It breaks ${list(names)}.`;
  if (!departsWithoutError) return '';

  // An early chapter has no check yet for what it still gets wrong, so look for a visible fault.
  const wrong = listTraceMoments(normalizeTrace(trace)).find(({ contradiction }) => contradiction);
  return wrong?.contradiction
    ? `At step ${wrong.step}: ${wrong.contradiction.says}`
    : "None of the chapter's checks fail in this run. The difference might be harmless, or it might cause a failure in another run.";
}

/** Names the chapter's runs that an edit changes. Most stay the same, so readers need the hint. */
export function describeChangedRuns(reruns: readonly RerunResult[]): string {
  const runs = reruns.flatMap(({ departsAt }, at) => (departsAt === undefined ? [] : at + 1));
  if (runs.length === 0) return "Your rules don't change any run in this chapter.";
  const changes = `Your rules change ${runs.length > 1 ? 'runs' : 'run'} ${formatNumberList(runs)}`;
  const passes = reruns.every(
    ({ departsAt, passesChecks }) => departsAt === undefined || passesChecks,
  );
  return passes ? `${changes}, but no check fails there.` : `${changes}.`;
}
