// Tells one turn of a circle, how often it repeats, and what to check. It doesn't say which of the two nodes is wrong.

import type { ApplyReport } from '../applies.ts';
import type { EvidenceItem, LivelockLesson } from '../checks.ts';
import { lastCoveredIndex } from '../message.ts';
import type { Livelock, RepairStep } from './livelock-trail.ts';

export interface LivelockDescription {
  readonly says: string;
  readonly exhibits: readonly EvidenceItem[];
  readonly remedy: string;
  readonly lesson: LivelockLesson;
}

/** Of a longer turn, the middle is left out. */
const maxShownSteps = 3;

const remedies = {
  discarded:
    "Check what AppendEntries does with a prevLogIndex that the follower's own snapshot covers. Those entries are committed, so they match the leader's, and the answer must not send the leader further back.",
  notPast: 'Check that the answer to a snapshot moves nextIndex and matchIndex past it.',
  refusesEnd:
    'Check that the follower accepts a prevLogIndex at the end of its snapshot, where the term is lastIncludedTerm, and does not send the leader further back for one inside it.',
  notLowered: "Check that each refusal lowers nextIndex, whatever the follower's hint says.",
  raised:
    'Check that nextIndex goes up again only as far as the entries that the follower has accepted.',
} as const;

/** Only what the turn leaves open. A leader that asks about the end of its snapshot, for example, has moved past it. */
function remedyOf(lesson: LivelockLesson, steps: Livelock['steps']): string {
  if (lesson === 'discarded') return remedies.discarded;
  const turn = steps.map((step, at) => ({ ...step, next: steps[at + 1] ?? steps[0] }));
  const refusals = turn.filter(({ answer }) => answer === 'refusal');
  const isNotPast = turn.some(
    ({ request, answer, next }) =>
      answer === 'snapshot' && !(Number(next.probePoint) >= lastCoveredIndex(request)),
  );
  const isNotLowered = refusals.some(
    ({ probePoint: place, next }) => Number(next.probePoint) >= Number(place),
  );
  return [
    isNotPast && remedies.notPast,
    lesson === 'install' && refusals.length > 0 && remedies.refusesEnd,
    isNotLowered && remedies.notLowered,
    lesson === 'circle' && steps.length > 1 && remedies.raised,
  ]
    .filter(Boolean)
    .join(' ');
}

/** What the follower did. */
function sayStep({ request: { parsed: says }, answer, probePoint: place }: RepairStep): string {
  if (says.kind === 'InstallSnapshot') return `answered a snapshot up to entry ${says.index}`;
  return `${answer === 'refusal' ? 'refused' : 'accepted'} prevLogIndex ${place}`;
}

function exhibitsOf(step: RepairStep, at: number): EvidenceItem[] {
  const { request, reply, answer, probePoint: place } = step;
  const { from: leader, to: follower } = request;
  const asks =
    answer === 'snapshot' ? 'sends its snapshot' : `asks whether ${follower} has entry ${place}`;
  const answers = {
    refusal: 'refuses in the same term',
    snapshot: 'answers',
    'nothing-new': 'accepts, but no more than it had accepted before',
  }[answer];
  return [
    [request, `${at === 0 ? 'a turn begins:' : 'then'} ${leader} ${asks}`],
    [reply, `${follower} ${answers}, and this reaches ${leader}`],
  ];
}

/** `saved` is the follower's latest snapshot, if a lab has reported one. */
export function describeLivelock(
  { steps, again, turns, firstMs, lastMs }: Livelock,
  saved: readonly [report: ApplyReport, index: number] | undefined,
): LivelockDescription {
  const { from: leader, to: follower, parsed: says } = again;
  const left = steps.length - maxShownSteps;
  const shown = left > 0 ? steps.toSpliced(maxShownSteps - 1, left) : steps;
  const parts = shown.map(sayStep);
  if (left > 0) parts.splice(-1, 0, `answered ${left} more ${left === 1 ? 'request' : 'requests'}`);
  const [report, savedIndex = 0] = saved ?? [];
  const covered = steps.find(
    ({ answer, probePoint: place, request }) =>
      answer === 'refusal' && Number(place) <= savedIndex && request.line > (report?.line ?? 0),
  );
  const hasReport = report !== undefined && covered !== undefined && savedIndex > 0;
  const isInside = hasReport && Number(covered.probePoint) < savedIndex;
  const hasSnapshot = hasReport || steps.some(({ answer }) => answer === 'snapshot');
  const lesson = isInside ? 'discarded' : hasSnapshot ? 'install' : 'circle';
  const where = isInside ? 'is inside this snapshot' : 'is the last of this snapshot';
  return {
    says:
      `In term ${says.term}, ${leader} came back to the same request at least ${turns.toLocaleString('en-US')} times in ${((lastMs - firstMs) / 1000).toFixed(1)} s, and got no further with ${follower}. ` +
      `In the last turn, ${follower} ${parts.join(', and then ')}.`,
    exhibits: [
      ...(hasReport
        ? [
            [
              report,
              `entry ${covered.probePoint}, at which ${follower} refuses below, ${where}`,
            ] as const,
          ]
        : []),
      ...shown.flatMap(exhibitsOf),
      [again, `${leader} is back where it began`],
    ],
    remedy: remedyOf(lesson, steps),
    lesson,
  };
}
