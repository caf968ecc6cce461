// The grader's explanation of a failure must agree with what happened in the run. Each test grades
// a known bug from test/bugs for which a simpler explanation would be false.

import test from 'tape';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugNamed } from '../witness.ts';

/**
 * Grades a known bug with only the runs that are known to expose it (its witnesses), and returns
 * the explanation. With `hidesRules`, the grader can't look into the node's rules, as with a
 * program in another language.
 */
function explainBug(name: string, { hidesRules = false } = {}): string {
  const bug = bugNamed(name);
  const { assignment, verdict } = graded(bug, 1, bug.witnesses);

  const getRules = hidesRules ? () => undefined : undefined;
  const diagnosis = diagnoseWorstFailure(assignment, bug.node, verdict, getRules);
  const main = buildTestResults(assignment, verdict, { diagnosis }).find(({ isMain }) => isMain);
  return `${main.verdict}\n${main.details}`;
}

test('a stalled election is explained by the requests of the candidate that should win', (t) => {
  // This voter demands a log that is at least as long as its own, even if it ends in a newer term.
  const explanation = explainBug('both-last-term-and-length-compared', { hidesRules: true });

  // "A could vote for B … From step 46 on, A receives RequestVote from B 26 times, …"
  const [, voter, candidate] = /(\w) could vote for (\w)/.exec(explanation);
  t.match(explanation, RegExp(`${voter} receives RequestVote from ${candidate} \\d+ times`));
  t.end();
});

test('a commit that ends a joint configuration is still counted by that configuration', (t) => {
  // This node takes one majority of all voters together, instead of one in each group.
  const explanation = explainBug('joint-as-one-group', { hidesRules: true });

  // "in the joint configuration, 3 of the voters A B C D E and 1 of A B C ever stored the entry"
  t.match(explanation, /in the joint configuration, \d of the voters A B C D E/);
  t.end();
});

test('a command that is applied too late is not said to be applied twice', (t) => {
  // This node skips a client's command only if it has the latest number, and not a lower one.
  const explanation = explainBug('only-the-same-number-is-known', { hidesRules: true });

  // "… should produce k0=Ben1 (entry 4 is Ben #5 after #6), but …". Nothing follows on that line.
  t.match(
    explanation,
    /should produce k0=Ben1 \(entry \d+ is Ben #5 after #6\), but the state machine of . holds k0=Ben5\.\n/,
  );
  t.end();
});

test('a follower that deletes a matching entry is told that ours ends the step with it', (t) => {
  // This follower deletes all entries after prevLogIndex, even without a conflict.
  const explanation = explainBug('always-cut-after-prev');

  // C deletes its entries from index 2 on, although nothing conflicts.
  // …
  //   you deleted entry 2; ours keeps entry 2
  t.match(explanation, /from index 2 on[^]*you deleted entry 2; ours keeps entry 2/);
  t.end();
});

test('a follower that installs an old snapshot is told how its state differs from ours', (t) => {
  // This node lacks the rule skip-old-snapshot. It sends the same reply from another rule, so the
  // reply is not a difference.
  const explanation = explainBug('older-snapshot-installed');

  // ▶ 18  C  gets    InstallSnapshot from A (a copy of step 11): term 2, …
  //   afterward, commitIndex is 4; with ours, it is 5
  t.match(
    explanation,
    /from A \(a copy of step \d+\)[^]*\n {2}afterward, commitIndex is 4; with ours, it is 5/,
  );
  t.end();
});

test('a crash between two writes is explained by the short log and the order of the writes', (t) => {
  // This follower writes a snapshot and then its log, and a restart doesn't finish the job.
  const explanation = explainBug('snapshot-first-without-recovery');

  // "In step 24, C restarts with a snapshot …"
  t.match(
    explanation,
    /^In step \d+, C restarts with a snapshot up to index 4, but its log ends at index 1\.\nThat breaks "The log continues after the snapshot"/,
  );
  //          crashes  midway
  //   yours persists snapshot, and then log; ours persists log and snapshot in one write
  t.match(
    explanation,
    /crashes +midway\n.*snapshot, and then log; ours persists log and snapshot in one write\n\nThe risk/,
  );
  t.end();
});
