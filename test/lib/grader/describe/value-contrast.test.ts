// The grader tells a student how a step of their node (`theirs`) differs from the same step of the
// reference node (`ours`). Values are abbreviated, so two different values could read the same.
// These tests check that the description then picks out the part that differs.

import test from 'tape';
import { contrastValues } from '../../../../lib/grader/describe/value-contrast.ts';
import { describeDifferencesFromReference } from '../../../../lib/grader/describe/differences.ts';
import { Log } from '../../../../lib/node/log.ts';

/** `fields` is for the state. `missing` effects are only ours, and `extra` ones only theirs. */
const noDifferences = { step: 1, node: 'A', fields: [], missing: [], extra: [] };

const snapshotWith = (machine) => ({ lastIncludedIndex: 12, lastIncludedTerm: 1, machine });
const logWithEntryFrom = (from: string) => Log.of([{ term: 1, command: 'x=1', from }]);

/** A log with an entry for each digit, which is the entry's term. */
const logOfTerms = (terms: string) =>
  Log.of([...terms].map((term) => ({ term: Number(term), command: 'x=1' })));

test('two snapshots up to the same index are told apart by their state machines', (t) => {
  const theirs = snapshotWith({ x: '1' });
  const ours = snapshotWith({ x: '2' });
  const fields = [{ name: 'snapshot', theirs, ours }];

  const [description] = describeDifferencesFromReference({ ...noDifferences, fields });

  t.equal(description, 'afterward, snapshot.machine is {x 1}; with ours, it is {x 2}');
  t.end();
});

test('two entries with the same term and command are told apart by the field that differs', (t) => {
  const contrast = contrastValues('log', logWithEntryFrom('A'), logWithEntryFrom('B'));

  t.deepEqual(contrast, { name: 'log[1].from', first: 'A', second: 'B' });
  t.end();
});

test('a string and a number with the same digits are told apart by quotation marks', (t) => {
  t.deepEqual(contrastValues('term', '1', 1), { name: 'term', first: '"1"', second: '1' });
  t.end();
});

test('two equal logs have no contrast', (t) => {
  t.equal(contrastValues('log', logWithEntryFrom('A'), logWithEntryFrom('A')), undefined);
  t.end();
});

test('two answers to the same command are told apart by the field that differs', (t) => {
  const answer = { type: 'answer', command: 'x=1', applied: true, client: 'Ann' };
  const extra = [{ ...answer, sequence: 1 }];
  const missing = [{ ...answer, sequence: 2 }];

  const descriptions = describeDifferencesFromReference({ ...noDifferences, extra, missing });

  t.deepEqual(descriptions, ['in yours, answer.sequence is 1; in ours, it is 2']);
  t.end();
});

test('the description of two logs mentions only the entries that differ', (t) => {
  // The log before the step, after their step, and after ours; then the expected description.
  const cases = [
    ['11', '11', '1', 'you kept entry 2, of term 1; ours deletes it'],
    ['11', '112', '12', 'you kept entry 2, of term 1; ours replaces it with one of term 2'],
    ['111', '1', '111', 'you deleted entries 2 to 3; ours keeps entries 2 to 3'],
    ['1', '12', '1', 'you appended entry 2; our log ends at 1'],
    ['1', '1', '122', 'your log ends at 1; ours appends entries 2 to 3'],
    ['1', '13', '12', 'your entry 2 has term 3; ours has term 2'],
  ];

  for (const [before, theirs, ours, expected] of cases) {
    const logs = { before: logOfTerms(before), theirs: logOfTerms(theirs), ours: logOfTerms(ours) };
    const fields = [{ name: 'log', ...logs }];

    const [description] = describeDifferencesFromReference({ ...noDifferences, fields });

    t.equal(description, expected);
  }
  t.end();
});
