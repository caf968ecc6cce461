// A verdict's account of a known mistake agrees with its run.

import test from 'tape';
import { explain } from '../../../lib/grader/explain.ts';
import { resultsOf } from '../../../lib/grader/results.ts';
import { graded } from '../../../tools/zoo.ts';
import { bugs } from '../../bugs/bugs.ts';
import { recordOf } from '../../bugs/results.ts';
import { longTest } from '../../tiers.ts';

function verdictOn(name: string): string {
  const bug = bugs.find((each) => each.name === name);
  const { assignment, verdict } = graded(bug, 1, recordOf(bug).witnesses);
  const explanation = explain(assignment, bug.node, verdict, () => undefined);
  const main = resultsOf(assignment, verdict, { explanation }).find(({ isMain }) => isMain);
  return `${main.verdict}\n${main.details}`;
}

test('a stalled election is told by the candidate that should have won', (t) => {
  const said = verdictOn('both-last-term-and-length-compared');
  const [, voter, candidate] = /(\w) could vote for (\w)/.exec(said);
  t.match(said, RegExp(`${voter} receives RequestVote from ${candidate} \\d+ times`));
  t.end();
});

longTest('a commit that ends a joint configuration is counted by both of its groups', (t) => {
  t.match(verdictOn('joint-as-one-group'), /in the joint configuration, of the voters A B C D E/);
  t.end();
});

longTest('a command that is applied too late is not said to be applied twice', (t) => {
  t.match(verdictOn('only-the-same-number-is-known'), /skipped unless its number is/);
  t.end();
});
