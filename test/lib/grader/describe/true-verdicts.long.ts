// A verdict's account of a known mistake agrees with its run.

import test from 'tape';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { recordOf } from '../../../bugs/results.ts';

const hidden = () => undefined;

function verdictOn(name: string, rulesOf?: typeof hidden): string {
  const bug = bugs.find((each) => each.name === name);
  const { assignment, verdict } = graded(bug, 1, recordOf(bug).witnesses);
  const diagnosis = diagnoseWorstFailure(assignment, bug.node, verdict, rulesOf);
  const main = buildTestResults(assignment, verdict, { diagnosis }).find(({ isMain }) => isMain);
  return `${main.verdict}\n${main.details}`;
}

test('a stalled election is told by the candidate that should have won', (t) => {
  const said = verdictOn('both-last-term-and-length-compared', hidden);
  const [, voter, candidate] = /(\w) could vote for (\w)/.exec(said);
  t.match(said, RegExp(`${voter} receives RequestVote from ${candidate} \\d+ times`));
  t.end();
});

test('a commit that ends a joint configuration is counted by both of its groups', (t) => {
  t.match(
    verdictOn('joint-as-one-group', hidden),
    /in the joint configuration, \d of the voters A B C D E/,
  );
  t.end();
});

test('a command that is applied too late is not said to be applied twice', (t) => {
  t.match(
    verdictOn('only-the-same-number-is-known', hidden),
    /should produce k0=Ben1 \(entry \d+ is Ben #5 after #6\), but the state machine of . holds k0=Ben5\.\n/,
  );
  t.end();
});

test('a difference is one at the end of the step, whichever rule does the work', (t) => {
  t.match(
    verdictOn('always-cut-after-prev'),
    /from index 2 on[^]*you deleted entry 2; ours keeps entry 2/,
  );
  // The node sends the same reply as our skip-old-snapshot, but from another rule.
  t.match(
    verdictOn('older-snapshot-installed'),
    /from A \(a copy of step \d+\)[^]*\n {2}afterward, commitIndex is 4; with ours, it is 5/,
  );
  t.end();
});

test('a crash between two writes is told, and a short log is not called a wrong entry', (t) => {
  const said = verdictOn('snapshot-first-without-recovery');
  t.match(
    said,
    /^In step \d+, C restarts with a snapshot up to index 4, but its log ends at index 1\.\nThat breaks "The log continues after the snapshot"/,
  );
  t.match(
    said,
    /crashes +midway\n.*snapshot, and then log; ours persists log and snapshot in one write\n\nThe risk/,
  );
  t.end();
});
