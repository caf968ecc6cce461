// Builds the stepper's runs for a student's whole node, such as their capstone: a fresh cluster, a
// lesson's run, or a saved run. The node may be written in any language, and need not resemble
// ours. So a run is never compared with our node's, and is described only by what the assignment's
// checks find in it.

import type { Assignment } from '../chapter/assignment.ts';
import { chapterOf } from '../chapter/assignment.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { recordRun } from '../chapter/scenario.ts';
import { sameContent } from '../node/canonical.ts';
import { listTraceMoments } from '../presentation/moment/moment.ts';
import { UsageError } from '../terminal/flags.ts';
import { normalizeTrace } from '../trace/readable.ts';
import type { Trace, TraceHeader, TurningPoint } from '../trace/trace.ts';
import type { ExerciseView, StudentNode } from './exercise.ts';
import { hideExerciseSpoilers } from './exercise.ts';
import type { LoadedRun } from './loaded-run.ts';
import { buildLoadedRun } from './loaded-run.ts';
import { commonFields, fitStartToNode } from './prepared-start.ts';
import type { Replay } from './replay.ts';
import {
  buildViolationPoint,
  findFirstViolation,
  formatViolations,
  listGradedProperties,
  replayActs,
  selectTellingViolations,
} from './replay.ts';

/** A student's node, and the assignment whose checks apply to it. */
export interface OwnNode {
  readonly assignment: Assignment;
  readonly exercise: ExerciseView & { readonly student: StudentNode };
}

/** By this name, `mayBeStudentRun` knows that a saved run must keep the exercise's secrets. */
export const studentRunName = 'my-exercise-run';

export const preparedStateWarning =
  'The nodes start from a prepared state, which your code did not produce, so this run is not a verdict.';

export function loadOwnRun({ assignment, exercise }: OwnNode, trace: Trace): LoadedRun {
  // A trace has to name a real chapter. But a milestone has none of that chapter's lesson.
  const { problem: _problem, ...withoutProblem } = assignment;
  const chapter: Chapter = { ...withoutProblem, name: chapterOf(assignment).name, scenarios: [] };
  return hideExerciseSpoilers(buildLoadedRun(chapter, trace), exercise);
}

/** Starts three nodes, and takes no step. */
export function recordFreshCluster({ assignment, exercise }: OwnNode, about: string): Trace {
  const description = {
    chapter: chapterOf(assignment).name,
    scenario: studentRunName,
    title: 'A new cluster',
    about,
    outcome: { says: 'Nothing has happened yet.', nodes: {} },
  };
  return recordRun(description, exercise.student.node, { nodes: ['A', 'B', 'C'] }, () => {}).trace;
}

/** Plays the events of a lesson's run. None of the lesson's captions is kept. */
export function replayLesson(own: OwnNode, lesson: Trace): Trace {
  const { scenario, title, given } = lesson.header;
  const replay = replayOnOwnNode(own, lesson);

  const about = [
    `Your nodes get the events of the lesson's run ${scenario}.`,
    ...(given ? [preparedStateWarning] : []),
  ];
  const says = [...describeReplay(own, replay, lesson), ...about.slice(1)].join(' ');
  return withFindings(own, replay, { title: `The events of “${title}”`, about, says });
}

/**
 * Plays the events of a saved run, such as the one in which the grader saw the node fail. A clean
 * replay proves little, because many wrong repairs only move the failure to another run.
 */
export function replaySavedRun(own: OwnNode, saved: Trace): Trace {
  const { header } = saved;
  if (header.log) {
    throw new UsageError('This trace is the log of a real system, so no node can replay it.');
  }
  const replay = replayOnOwnNode(own, saved);

  const isSame = repeatsRecording(replay, saved);
  const sentences = [
    isSame
      ? `Your code takes the same ${formatSteps(saved.steps.length)} as the recorded nodes.`
      : 'Your code gets the events of the recorded run.',
    ...describeReplay(own, replay, saved, isSame),
  ];
  if (isMissedDeadline(header)) {
    sentences.push('The recorded run missed a deadline, which a replay cannot judge.');
  }

  if (isLostAttack(header)) {
    sentences.push('The recorded run is a lost attack, which a replay cannot judge.');
  }

  const hasFailed = findFirstViolation(replay) !== undefined;
  if (isSame && isFromGrader(header) && hasSameFailure(replay, header)) {
    // The grader's captions are still true.
    return { ...saved, header: { ...header, about: sentences.join(' ') } };
  }

  if (header.given) sentences.push(preparedStateWarning);
  if (!hasFailed) sentences.push('Other runs may still fail, so grade your code again.');
  const texts = { title: 'Replay on your code', about: sentences, says: sentences.join(' ') };
  return withFindings(own, replay, { ...texts, scenario: studentRunName });
}

function replayOnOwnNode({ assignment, exercise: { student } }: OwnNode, recorded: Trace): Replay {
  const { node, byRule } = student;

  // These fields say which of our nodes made the recording, so they would be false of the replay.
  const { variant: _variant, myth: _myth, without: _without, ...header } = recorded.header;
  const chapter = chapterOf(assignment).name;

  // An exercise's rules use our state, so a prepared state fits them as it is. Any other node gets
  // only the fields that it has itself. A capstone gets only the common ones among those, because
  // its `votes`, for example, may mean something other than ours.
  const sharedFields = assignment.standsIn ? commonFields : undefined;
  const start = header.given && !byRule ? fitStartToNode(header, node, sharedFields) : undefined;

  const properties = listGradedProperties(assignment, node);
  const options = { start, properties, endsAtError: true };
  return replayActs({ header: { ...header, chapter }, steps: recorded.steps }, node, options);
}

/** Times are left out, because only the original run has the delays that the grader drew. */
function repeatsRecording({ trace }: Replay, recorded: Trace): boolean {
  const listBehavior = ({ header, steps }: Trace) => [
    header.initial,
    steps.map(({ act, changed, effects }) => ({ act, changed, effects })),
  ];
  return sameContent(listBehavior(trace), listBehavior(recorded));
}

/** The grader records its seed only for a missed deadline, which needs the original clock. */
const isMissedDeadline = ({ findings, violation, seed }: TraceHeader): boolean =>
  findings !== undefined && violation === undefined && seed !== undefined;

/**
 * An attack's trace is named `attack`, or after its test, as in `survives-a-late-vote`. The
 * grader's other traces have a story.
 */
const isLostAttack = ({ scenario, findings, story }: TraceHeader): boolean =>
  findings !== undefined && story === undefined && /^(attack$|survives-)/.test(scenario);

const isFromGrader = (header: TraceHeader): boolean =>
  isLostAttack(header) || (header.findings !== undefined && header.story !== undefined);

/**
 * A step that throws is recorded as a step that does nothing, and without its message. So equal
 * steps don't show that a node still throws, or that it throws the same error.
 */
function hasSameFailure({ violations, exceptions }: Replay, header: TraceHeader): boolean {
  if (exceptions.length > 0) return false;
  if (isMissedDeadline(header) || isLostAttack(header)) return true;
  return violations.some(({ property }) => property === header.violation?.property);
}

const formatSteps = (count: number) => `${count} ${count === 1 ? 'step' : 'steps'}`;

/** Says how many acts were played, and what the checks found. */
function describeReplay(
  { assignment }: OwnNode,
  replay: Replay,
  recorded: Trace,
  isSame = false,
): string[] {
  const { run, skipped } = replay;
  const total = recorded.steps.length;

  const sentences = isSame ? [] : [`It took ${run.steps} of the ${formatSteps(total)}.`];
  if (skipped > 0) {
    const were = skipped === 1 ? 'was' : 'were';
    sentences.push(
      `${skipped} ${were} skipped as impossible, such as a message that was not sent.`,
    );
  }

  const found = describeFailures(assignment, replay, replay.trace);
  sentences.push(...(found.length > 0 ? found : ['No check fails in these steps.']));
  if (run.steps + skipped < total) sentences.push('The replay ends at that error.');
  return sentences;
}

/** Says what has gone wrong in a run of a student's node. The list is empty if nothing has. */
export function describeFailures(chapter: Chapter, replay: Replay, trace: Trace): string[] {
  const [thrown] = replay.exceptions;
  const broken = selectTellingViolations(chapter, replay);

  const sentences = thrown ? [`Your code fails at step ${thrown.step}: ${thrown.says}`] : [];
  if (broken.length > 0) return [...sentences, `It breaks ${formatViolations(broken)}.`];

  // An early assignment has no check yet for a fault that the drawings show.
  const wrong = listTraceMoments(normalizeTrace(trace)).find(({ contradiction }) => contradiction);
  if (wrong?.contradiction) sentences.push(`At step ${wrong.step}: ${wrong.contradiction.says}`);
  return sentences;
}

export const listFailurePoints = (chapter: Chapter, replay: Replay): TurningPoint[] => [
  ...replay.exceptions,
  ...selectTellingViolations(chapter, replay).map(buildViolationPoint),
];

interface ReplayTexts extends Pick<TraceHeader, 'title'> {
  readonly scenario?: string;
  readonly about: readonly string[];
  /** The outcome. */
  readonly says: string;
}

function withFindings({ assignment }: OwnNode, replay: Replay, texts: ReplayTexts): Trace {
  const { about, says, ...names } = texts;
  const [violation] = replay.violations;
  const findings = listFailurePoints(assignment, replay);

  const header = {
    ...replay.trace.header,
    ...names,
    about: about.join(' '),
    outcome: { says, nodes: {} },
    ...(violation && { violation }),
    ...(findings.length > 0 && { findings }),
  };
  return { header, steps: replay.trace.steps };
}
