// The attacks of chapter 3. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import test from 'tape';
import { chapter } from '../../../chapters/03-voting/teaching/chapter.ts';
import { checkAttacks, lossesIn, storyOf } from './check-attacks.ts';
import { student, wrongForSeven } from './students/03-voting.ts';

checkAttacks(chapter, student, [
  // A vote counts only if it is from a newer term.
  [
    { 'count-vote': ['reply.term > me.currentTerm'] },
    'a voter that says no',
    /The rule is too strict/,
  ],

  // Every yes counts, even a second one from the same voter.
  [
    { 'count-vote': ['reply.voteGranted'] },
    'a vote that arrives twice',
    // "The network delivers B's yes twice. Your A takes the lead. Then D and E elect C, and term 1
    // has two leaders."
    /twice.*has two leaders/,
  ],

  // A majority is taken to be the whole cluster.
  [
    { 'become-leader': ['me.peers.length + 1'] },
    'a cluster that splits in half',
    /The rule is too strict/,
  ],
]);

test('a cluster of seven exposes a majority that is right for four nodes, but wrong for seven', async (t) => {
  const solvedRules = student(() => true);
  // The `kind` of a loss is 'beaten' if the rule falls for the attack, and 'job' if it fails at its
  // ordinary job.
  const cases = [
    { formulas: wrongForSeven.tooSmall, kind: 'beaten', story: /term 1 has two leaders/ },
    { formulas: wrongForSeven.tooLarge, kind: 'job', story: /The rule is too strict/ },
  ];

  for (const { formulas, kind, story } of cases) {
    for (const formula of formulas) {
      const losses = await lossesIn(chapter, solvedRules, { 'become-leader': [formula] });

      // `wholeLoss` is how the student's whole node loses, as opposed to this rule among ours.
      t.deepEqual(
        losses.map(({ attack, wholeLoss }) => [attack.name, wholeLoss?.kind]),
        [['a cluster of seven', kind]],
        formula,
      );
      t.match(losses.map(storyOf).join(), story);
    }
  }
});
