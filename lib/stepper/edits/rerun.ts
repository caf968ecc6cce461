// Replays the acts of a lesson's recorded run (its deliveries, timeouts, and crashes) with a
// reader's rules, which are edited or come from an exercise. It reports where the new run first
// differs from the lesson's (its "departure"), whether the code throws, and which checks fail.
// A `TurningPoint` is a step with a title and a caption (`says`).

import { traceFile } from '../../chapter/files.ts';
import type { Chapter, Scenario } from '../../chapter/scenario.ts';
import type { Violation } from '../../checks/property.ts';
import type { Start } from '../../cluster/cluster.ts';
import type { RaftNode } from '../../node/contract.ts';
import { readPackageFile } from '../../files/root.ts';
import { listTraceMoments } from '../../presentation/moment/moment.ts';
import { deriveTurningPoints } from '../../presentation/narrator/turning-points.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { Trace, TraceHeader, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { formatNumberList } from '../../trace/format-values.ts';
import {
  buildViolationPoint,
  findFirstViolation,
  formatViolations,
  listGradedProperties,
  replayActs,
  selectTellingViolations,
} from '../replay.ts';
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
  const properties = listGradedProperties(chapter, node);
  const replay = replayActs(lesson, node, { start, properties });
  const { trace, run, exceptions } = replay;
  const [thrown] = exceptions;
  const broken = selectTellingViolations(chapter, replay);
  const violation = findFirstViolation(replay);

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

const formatWhen = ({ step }: TurningPoint) =>
  step > 0 ? `at step ${step}` : 'before its first step';

/** The result is in the order of the steps. */
const listFirstPointOfEachStep = (points: readonly TurningPoint[]): TurningPoint[] =>
  points
    .filter((point) => point === points.find(({ step }) => step === point.step))
    .sort((one, other) => one.step - other.step);

function describeBrokenChecks(
  broken: readonly Violation[],
  trace: Trace,
  departsWithoutError: boolean,
): string {
  if (broken.length > 0) return `It breaks ${formatViolations(broken)}.`;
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
