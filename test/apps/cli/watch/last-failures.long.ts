// After a save, `watch capstone` first tries the run that failed last time. If that fails in the
// same way, it shows a "preliminary" answer until the full check ends. These tests check when it
// does, and that the final answer never depends on it. The gradings play only a few runs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createCapstoneWatchTarget } from '../../../../apps/cli/watch/capstone.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { withEdits } from '../../../bugs/edited.ts';
import { countingVotesTwice, nodeAfter } from '../../../chapters/capstone/partial.ts';
import { isNightly } from '../../../tiers.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { withShortGradings } from '../short-gradings.ts';
import { readSubmittedText } from '../stub-workers.ts';
import { passAll, playRuns } from './once.ts';

const correct = nodeAfter(5);
const persisting = (fields: string) =>
  withEdits(correct, [['fields: { currentTerm, votedFor }', `fields: { ${fields} }`]]);
const losingVote = persisting('currentTerm');

const isFullCheck = ({ retries }) => retries === undefined;

/**
 * Watches a raft.ts in this process, without a type check. `milestone` defaults to all. A job that
 * `isPlayed` refuses passes without being run.
 */
async function watchCapstone(milestone: string | undefined, isPlayed = (_job) => true) {
  const file = join(createFolderWith({ 'raft.ts': correct }), 'raft.ts');
  let isCancelledAt = (_job) => false;
  const run = async (job) => {
    // The result of a cancelled full check is never used. A cancelled retry must not show its own.
    const isUnused = isCancelledAt(job) && isFullCheck(job);
    return isPlayed(job) && !isUnused ? playRuns({ ...job, skipsSandbox: true }) : passAll(job);
  };
  const target = await createCapstoneWatchTarget({ node: file, milestone }, {}, { run });

  /** Saves and checks a text. Another save cancels the check during a job that `isCut` accepts. */
  return async function save(text: string, isCut = (_job) => false) {
    writeFileSync(file, text);
    const check = new AbortController();
    isCancelledAt = (job) => {
      if (isCut(job)) check.abort();
      return check.signal.aborted;
    };

    const early = [];
    const listener = { signal: check.signal, onEarlyAnswer: (answer) => early.push(answer) };
    const final = await withShortGradings(() => target.check(listener)).catch((error) => {
      if (!check.signal.aborted) throw error;
    });
    return { early, final };
  };
}

const headingOf = ({ progress }) => stripStyles(progress);

test('a mistake in Restart is shown early for as long as it is there, and decides nothing', async (t) => {
  // Of a full check, only the milestones with a mistake are played.
  const mayFail = (job) =>
    job.chapter === 'capstone-restart'
      ? readSubmittedText(job) !== correct
      : job.chapter === 'capstone-elect' && readSubmittedText(job) !== losingVote;
  const save = await watchCapstone(undefined, (job) => !isFullCheck(job) || mayFail(job));

  const first = await save(losingVote);
  t.same(first.early, [], 'the first check has no run to try');

  // This mistake is in the first milestone, but the run of Restart fails as before.
  const brokenElect = await save(countingVotesTwice(losingVote));
  const [preliminary] = brokenElect.early;
  t.equal(headingOf(preliminary), 'Preliminary: Restart still fails as before');
  t.same(preliminary.problem, first.final.problem);
  t.ok(preliminary.openRun && preliminary.hints.length > 0, 'the keys work');
  t.equal(preliminary.tests, undefined, 'there are no points');
  t.match(headingOf(brokenElect.final), /0 of 5 reached · Milestone 1, Elect/);

  const syntaxError = await save(`${losingVote}\n}`);
  t.same(syntaxError.early, []);
  t.match(syntaxError.final.problem.says, /cannot be loaded/);

  const cutInRetry = await save(losingVote, (job) => !isFullCheck(job));
  t.same(cutInRetry, { early: [], final: undefined }, 'a cancelled retry shows nothing');

  const cutInFullCheck = await save(losingVote, isFullCheck);
  t.same(cutInFullCheck.early.map(headingOf), [headingOf(preliminary)], 'the run is remembered');

  const fixed = await save(correct);
  t.same(fixed.early, []);
  t.equal(fixed.final.kind, 'solved');
});

/** Each of these nodes fails Restart in another way. `says` is a part of its verdict. */
const mistakes = [
  { kind: 'a broken check', says: /votedFor/, text: losingVote },
  {
    kind: 'the same check, broken by another field',
    says: /currentTerm/,
    text: persisting('votedFor'),
  },
  {
    kind: 'an exception',
    says: /fails in a step: .*lost/,
    text: withEdits(correct, [
      ['saved?.votedFor ?? null,', '$& isRestarted: saved !== undefined,'],
      ['node.votedFor = votedFor;', "$& if (node.isRestarted) throw new Error('lost');"],
    ]),
  },
  {
    kind: 'a breach of the contract',
    says: /contract/,
    text: persisting('currentTerm, votedFor, log: 7'),
  },
];

test('each kind of failure is shown early if it repeats, and not if it is new', async (t) => {
  const save = await watchCapstone('restart', ({ chapter }) => chapter === 'capstone-restart');

  for (const { kind, says, text } of isNightly ? mistakes : mistakes.slice(0, 2)) {
    const first = await save(text);
    const again = await save(`${text}\n// Saved.`, isFullCheck);

    t.match(first.final.problem.says, says, kind);
    t.same(first.early, [], `${kind} is new`);
    t.same(
      again.early.map(({ problem }) => problem),
      [first.final.problem],
      `${kind} repeats`,
    );
  }
});

test('a missed goal is shown early, with the explanation that the full check gave', async (t) => {
  const save = await watchCapstone('repair', ({ chapter }) => chapter === 'capstone-repair');
  // This node never repairs a follower's log.
  const text = nodeAfter(2);

  const first = await save(text);
  const again = await save(text, isFullCheck);

  t.same(again.early[0].problem, first.final.problem);
});
