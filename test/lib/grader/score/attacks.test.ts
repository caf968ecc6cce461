// Whether the test of an attack passes, given how the attack went, and whether the node passes
// `safety`. An attack is played with one of the student's rules alone, and then with the whole node.

import test from 'tape';
import { decideAttack, settleForSafeNode } from '../../../../lib/grader/score/attacks.ts';
import { listAttackTests, listGradedTests } from '../../../../lib/grader/score/score.ts';
import { assignment } from '../made-up.ts';

const loss = { kind: 'beaten', story: {} };
const slowLoss = { kind: 'beaten', story: { isOnlySlower: true } };

const lostAsWhole = { status: 'lost', loss, wholeLoss: loss };

// Columns: what happens, the outcome, and the decision for a safe node and for any other.
const cases = [
  ['the rule survives alone', { status: 'survived' }, 'passed', 'passed'],
  ['the rule is unwritten', { status: 'unwritten' }, 'waitsForTodo', 'waitsForTodo'],
  ['only the whole node survives', { status: 'disputed', loss }, 'passed', 'waitsForSafety'],
  [
    "the rule loses, and the whole node's script is stuck",
    { status: 'lost', loss },
    'passed',
    'lost',
  ],
  ['the whole node loses, too', lostAsWhole, 'lost', 'lost'],
  ['it is only slower', { status: 'lost', loss: slowLoss, wholeLoss: slowLoss }, 'lost', 'lost'],
  [
    'a node with a hidden rule survives',
    { status: 'disputed', isRuleHidden: true },
    'passed',
    'waitsForSafety',
  ],
  ['a node with a hidden rule loses', { ...lostAsWhole, isRuleHidden: true }, 'lost', 'lost'],
  ['the attack is not played', undefined, 'passed', 'waitsForSafety'],
];

test('a rule that survives alone passes, and the whole node counts only if it is safe', (t) => {
  for (const [behavior, outcome, ifSafe, otherwise] of cases) {
    const decisions = [decideAttack(outcome, true), decideAttack(outcome, false)];

    t.deepEqual(decisions, [ifSafe, otherwise], behavior);
  }
  t.end();
});

test('a safe node is shown as surviving exactly the attacks whose tests it passes', (t) => {
  for (const [behavior, outcome, ifSafe] of cases.filter(([, played]) => played)) {
    const settled = settleForSafeNode(outcome);

    t.equal(settled.status === 'survived', ifSafe === 'passed', behavior);
    t.equal(decideAttack(settled, true), ifSafe, behavior);
  }
  t.end();
});

const chapter = { ...assignment, attacks: [{ name: "an old leader's AppendEntries" }] };

test("an attack's test is named after the attack, and comes after the other tests", (t) => {
  const names = listGradedTests(chapter).map(({ name }) => name);

  t.deepEqual(names.slice(-2), ['safety', 'survives-an-old-leader-s-appendentries']);
  t.end();
});

test('an assignment that only borrows a chapter has no tests of attacks', (t) => {
  t.deepEqual(listAttackTests({ ...chapter, standsIn: chapter }), []);
  t.end();
});
