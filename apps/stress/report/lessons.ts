// Where the lessons teach each rule that `stress` checks.

import type { LabeledLine } from '../../../lib/terminal/section.ts';
import type { Check, Lesson } from '../judge/checks.ts';
import { checks } from '../judge/checks.ts';
import type { Delay } from '../judge/slowness/advice.ts';

/** A rule, a kind of slowness, or what a restart or a snapshot must not lose. */
export type Topic = Check | Delay | Lesson | 'restart' | 'snapshot';

/** Where our lessons teach a rule. After a restart, the lesson on persistence may matter more. */
export type LessonOf = (topic: Topic) => string;

/** A chapter, and a heading of its lesson. */
export type LessonHeading = readonly [chapter: string, anchor: string];

const places = new Map<Topic, LessonHeading>([
  [checks.oneVote, ['03-voting', 'vote']],
  [checks.upToDate, ['04-replication', 'the-election-restriction']],
  [checks.majority, ['03-voting', 'count-the-votes']],
  [checks.electionSafety, ['03-voting', 'quorums-and-election-safety']],
  [checks.olderTerm, ['02-terms', 'compare-terms']],
  [checks.previousEntry, ['04-replication', 'log-matching']],
  [checks.entriesAreKept, ['05-conflict-backoff', 'delete-only-what-conflicts']],
  [checks.onlyLeaders, ['02-terms', 'compare-terms']],
  [checks.appendOnly, ['04-replication', 'leader-append-only']],
  [checks.logMatching, ['04-replication', 'log-matching']],
  [checks.completeness, ['05-conflict-backoff', 'leader-completeness']],
  [checks.commitMajority, ['04-replication', 'committed-entries']],
  [checks.commitOwnTerm, ['06-partitions', 'figure-8-entries-from-older-terms']],
  [checks.stateMachineSafety, ['04-replication', 'state-machine-safety']],
  [checks.appliesInOrder, ['04-replication', 'state-machine-safety']],
  [checks.snapshotIsIntact, ['10-snapshots', 'send-a-snapshot']],
  [checks.conflictIsDiscarded, ['10-snapshots', 'what-the-follower-keeps']],
  [checks.linearizability, ['09-clients', 'linearizability']],
  [checks.progress, ['03-voting', 'safety-and-liveness']],
  [checks.backsUp, ['05-conflict-backoff', 'the-idea']],
  [checks.catchesUp, ['05-conflict-backoff', 'the-idea']],
  ['circle', ['05-conflict-backoff', 'the-idea']],
  ['install', ['10-snapshots', 'send-a-snapshot']],
  ['discarded', ['10-snapshots', 'optional-entries-that-the-follower-has-discarded']],
  ['catch-up', ['05-conflict-backoff', 'skip-a-whole-term-at-a-time']],
  ['elections', ['03-voting', 'split-votes']],
  ['timer', ['03-voting', 'vote']],
  ['commands', ['04-replication', 'step-1-store-the-entries']],
  ['snapshot', ['10-snapshots', 'step-1-compact-the-log']],
  ['restart', ['08-persistence', 'the-idea']],
]);

export function placeOf(topic: Topic): LessonHeading {
  const place = places.get(topic);
  if (!place) throw new Error('expected a lesson for every rule');
  return place;
}

/** `Chapter 4 (replication): log matching` */
function sayLesson(topic: Topic): string {
  const [chapter, anchor] = placeOf(topic);
  const [number, ...words] = chapter.split('-');
  return `Chapter ${Number(number)} (${words.join(' ')}): ${anchor.replaceAll('-', ' ')}`;
}

/** The same as an address, from the root of the website. */
export function lessonOnSite(topic: Topic): string {
  const [chapter, anchor] = placeOf(topic);
  return `chapters/${chapter}/index.html#${anchor}`;
}

export const lessonLine = (topic: Topic, lessonOf: LessonOf): LabeledLine => [
  'lesson',
  lessonOf(topic),
  { linkText: sayLesson(topic) },
];
