// Describes a livelock in log repair to the user: a leader and a follower repeat the same steps,
// each a request and its reply, and get no further (see livelock.ts). One repetition is a turn. The
// description shows the last turn, and says what to check, but not which node is wrong.

import type { ApplyReport } from '../applies.ts';
import type { EvidenceItem, LivelockLesson } from '../checks.ts';
import { lastCoveredIndex } from '../message.ts';
import type { Livelock, RepairStep } from './livelock-trail.ts';

export interface LivelockDescription {
  readonly says: string;
  /** The messages of the turn, each with a caption. */
  readonly exhibits: readonly EvidenceItem[];
  readonly remedy: string;
  /**
   * It is 'discarded' if the follower refuses an index inside its own snapshot, 'install' if a
   * snapshot is involved in another way, and 'circle' if none is.
   */
  readonly lesson: LivelockLesson;
}

/** The middle of a longer turn is left out. */
const maxShownSteps = 3;

const remedies = {
  discarded:
    "Check how AppendEntries handles a prevLogIndex that is inside the follower's own snapshot. The entries in a snapshot are committed, so they match the leader's entries. The follower's reply therefore must not make the leader back up further.",
  notPastSnapshot:
    'Check that the reply to InstallSnapshot makes the leader advance nextIndex and matchIndex past the entries in the snapshot.',
  refusesEnd:
    'Check that the follower accepts a prevLogIndex at the end of its snapshot, where the term is lastIncludedTerm. For a prevLogIndex inside the snapshot, the follower must not make the leader back up further.',
  notLowered:
    "Check that the leader lowers nextIndex each time an AppendEntries is refused, whatever index the follower's reply suggests.",
  raised:
    'Check that the leader advances nextIndex only past entries that the follower has accepted.',
} as const;

/**
 * Omits the advice that the turn rules out. For example, a leader that asks about the end of its
 * snapshot has moved past the snapshot.
 */
function chooseRemedies(lesson: LivelockLesson, steps: Livelock['steps']): string {
  if (lesson === 'discarded') return remedies.discarded;

  // A turn is a cycle, so the first step follows the last.
  const turn = steps.map((step, position) => ({ ...step, next: steps[position + 1] ?? steps[0] }));
  const refusals = turn.filter(({ answer }) => answer === 'refusal');

  // A probe point is a prevLogIndex, or a snapshot's fingerprint. The latter becomes NaN, for which
  // every comparison is false, so another snapshot does not count as moving past the first.
  const isNotPastSnapshot = turn.some(
    ({ request, answer, next }) =>
      answer === 'snapshot' && !(Number(next.probePoint) >= lastCoveredIndex(request)),
  );
  const isNotLowered = refusals.some(
    ({ probePoint, next }) => Number(next.probePoint) >= Number(probePoint),
  );

  const chosen: string[] = [];
  if (isNotPastSnapshot) chosen.push(remedies.notPastSnapshot);
  if (lesson === 'install' && refusals.length > 0) chosen.push(remedies.refusesEnd);
  if (isNotLowered) chosen.push(remedies.notLowered);
  if (lesson === 'circle' && steps.length > 1) chosen.push(remedies.raised);
  return chosen.join(' ');
}

function describeAnswer({ request: { parsed }, answer, probePoint }: RepairStep): string {
  if (parsed.kind === 'InstallSnapshot') return `answered a snapshot up to entry ${parsed.index}`;
  return `${answer === 'refusal' ? 'refused' : 'accepted'} prevLogIndex ${probePoint}`;
}

function citeStep(step: RepairStep, position: number): EvidenceItem[] {
  const { request, reply, answer, probePoint } = step;
  const { from: leader, to: follower } = request;
  const asks =
    answer === 'snapshot'
      ? 'sends its snapshot'
      : `asks whether ${follower} has entry ${probePoint}`;
  const answers = {
    refusal: 'refuses in the same term',
    snapshot: 'answers',
    'nothing-new': 'accepts, but no more than it had accepted before',
  }[answer];
  return [
    [request, `${position === 0 ? 'the cycle begins:' : 'then'} ${leader} ${asks}`],
    [reply, `${follower} ${answers}, and this reaches ${leader}`],
  ];
}

type ReportedSnapshot = readonly [report: ApplyReport, index: number];

/** `snapshot` is the follower's latest one. Only labs (Go code for MIT 6.5840) report snapshots. */
export function describeLivelock(
  { steps, again, turns, firstMs, lastMs }: Livelock,
  snapshot: ReportedSnapshot | undefined,
): LivelockDescription {
  const { from: leader, to: follower, parsed } = again;

  const omitted = steps.length - maxShownSteps;
  // Of a long turn, show the first two steps and the last, with a note for the gap before the last.
  const shown = omitted > 0 ? steps.toSpliced(maxShownSteps - 1, omitted) : steps;
  const answers = shown.map(describeAnswer);
  if (omitted > 0) {
    answers.splice(-1, 0, `answered ${omitted} more ${omitted === 1 ? 'request' : 'requests'}`);
  }

  const covered = snapshot && findCoveredRefusal(steps, snapshot);
  const exhibits: EvidenceItem[] = [];
  if (covered) {
    const where = covered.isInside
      ? 'is inside this snapshot'
      : 'is the last entry in this snapshot';
    exhibits.push([
      covered.report,
      `entry ${covered.probePoint}, at which ${follower} refuses below, ${where}`,
    ]);
  }
  exhibits.push(...shown.flatMap(citeStep), [again, `${leader} is back where it began`]);

  let lesson: LivelockLesson = 'circle';
  if (covered?.isInside) lesson = 'discarded';
  else if (covered || steps.some(({ answer }) => answer === 'snapshot')) lesson = 'install';

  const seconds = ((lastMs - firstMs) / 1000).toFixed(1);
  return {
    says:
      `In term ${parsed.term}, the leader ${leader} cycled back to the same request at least ${turns.toLocaleString('en-US')} times in ${seconds} s, and made no progress with ${follower}. ` +
      `In the last cycle, ${follower} ${answers.join(', and then ')}.`,
    exhibits,
    remedy: chooseRemedies(lesson, steps),
    lesson,
  };
}

/** Finds the first refusal of a prevLogIndex that the follower's snapshot covered at the time. */
function findCoveredRefusal(steps: Livelock['steps'], [report, snapshotIndex]: ReportedSnapshot) {
  // A node that starts without a snapshot reports index 0.
  if (snapshotIndex <= 0) return undefined;

  const step = steps.find(
    ({ answer, probePoint, request }) =>
      answer === 'refusal' && Number(probePoint) <= snapshotIndex && request.line > report.line,
  );
  if (!step) return undefined;
  return { report, probePoint: step.probePoint, isInside: Number(step.probePoint) < snapshotIndex };
}
