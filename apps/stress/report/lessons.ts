// When `stress` finds a broken rule or gives advice, its report links to the part of the book that
// teaches the subject. This file maps each such topic to a chapter and a heading.

import type { LabeledLine } from '../../../lib/terminal/section.ts';
import type { StressCheck, LivelockLesson } from '../judge/checks.ts';
import { stressChecks } from '../judge/checks.ts';
import type { SlownessTopic } from '../judge/slowness/advice.ts';

/** A rule, a kind of slowness, or what a restart or a snapshot must not lose. */
export type StressLessonTopic =
  | StressCheck
  | SlownessTopic
  | LivelockLesson
  | 'restart'
  | 'snapshot';

/**
 * Returns what leads the user to a topic's lesson. The caller supplies it, because that depends on
 * where the report is shown. After a restart, the lesson on persistence may matter more than the
 * rule's.
 */
export type LessonLinker = (topic: StressLessonTopic) => string;

/** A chapter, and a heading of its lesson. */
export type LessonHeading = readonly [chapter: string, anchor: string];

const headings = new Map<StressLessonTopic, LessonHeading>([
  [stressChecks.oneVote, ['03-voting', 'vote']],
  [stressChecks.upToDate, ['04-replication', 'the-election-restriction']],
  [stressChecks.majority, ['03-voting', 'count-the-votes']],
  [stressChecks.electionSafety, ['03-voting', 'quorums-and-election-safety']],
  [stressChecks.olderTerm, ['02-terms', 'compare-terms']],
  [stressChecks.previousEntry, ['04-replication', 'log-matching']],
  [stressChecks.entriesAreKept, ['05-conflict-backoff', 'delete-only-what-conflicts']],
  [stressChecks.onlyLeaders, ['02-terms', 'compare-terms']],
  [stressChecks.appendOnly, ['04-replication', 'leader-append-only']],
  [stressChecks.logMatching, ['04-replication', 'log-matching']],
  [stressChecks.completeness, ['05-conflict-backoff', 'leader-completeness']],
  [stressChecks.commitMajority, ['04-replication', 'committed-entries']],
  [stressChecks.commitOwnTerm, ['06-partitions', 'figure-8-entries-from-older-terms']],
  [stressChecks.stateMachineSafety, ['04-replication', 'state-machine-safety']],
  [stressChecks.appliesInOrder, ['04-replication', 'state-machine-safety']],
  [stressChecks.snapshotIsIntact, ['10-snapshots', 'send-a-snapshot']],
  [stressChecks.conflictIsDiscarded, ['10-snapshots', 'what-the-follower-keeps']],
  [stressChecks.linearizability, ['09-clients', 'linearizability']],
  [stressChecks.progress, ['03-voting', 'safety-and-liveness']],
  [stressChecks.backsUp, ['05-conflict-backoff', 'the-idea']],
  [stressChecks.catchesUp, ['05-conflict-backoff', 'the-idea']],
  ['circle', ['05-conflict-backoff', 'the-idea']],
  ['install', ['10-snapshots', 'send-a-snapshot']],
  ['discarded', ['10-snapshots', 'entries-that-the-follower-has-discarded']],
  ['catch-up', ['05-conflict-backoff', 'skip-a-whole-term-at-a-time']],
  ['elections', ['03-voting', 'split-votes']],
  ['timer', ['03-voting', 'vote']],
  ['commands', ['04-replication', 'step-1-store-the-entries']],
  ['snapshot', ['10-snapshots', 'compact-the-log']],
  ['restart', ['08-persistence', 'the-idea']],
]);

export function findLessonHeading(topic: StressLessonTopic): LessonHeading {
  const heading = headings.get(topic);
  if (!heading) throw new Error('expected a lesson for every rule');
  return heading;
}

/** `Chapter 4 (replication): log matching` */
function formatLessonTitle(topic: StressLessonTopic): string {
  const [chapter, anchor] = findLessonHeading(topic);
  const [number, ...titleWords] = chapter.split('-');
  return `Chapter ${Number(number)} (${titleWords.join(' ')}): ${anchor.replaceAll('-', ' ')}`;
}

/** Returns a lesson's address, relative to the root of the website. */
export function buildLessonSitePath(topic: StressLessonTopic): string {
  const [chapter, anchor] = findLessonHeading(topic);
  return `chapters/${chapter}/index.html#${anchor}`;
}

export const buildLessonLine = (topic: StressLessonTopic, lessonOf: LessonLinker): LabeledLine => [
  'lesson',
  lessonOf(topic),
  { linkText: formatLessonTitle(topic) },
];
