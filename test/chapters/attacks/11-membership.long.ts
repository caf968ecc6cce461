// The attacks of chapter 11. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import test from 'tape';
import { chapter } from '../../../chapters/11-membership/teaching/chapter.ts';
import { difference } from '../../../chapters/11-membership/state.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { checkAttacks, lossesIn, storyOf } from './check-attacks.ts';
import { hesitations, idleness, student } from './students/11-membership.ts';

checkAttacks(chapter, student, [
  // A change may begin only once an entry after the latest configuration is committed.
  [
    { 'begin-change': ['latestConfiguration(me).index < me.commitIndex'] },
    'a second change before the first is committed',
    /The rule is too strict/,
  ],

  // A leader does not wait for the latest configuration to be committed.
  [
    { 'begin-change': ['me.change === null'] },
    'a second change before the first is committed',
    /elects B, which lacks that write/,
  ],

  // A leader does not wait until it has committed an entry of its own term.
  [
    { 'begin-change': ['latestConfiguration(me).index <= me.commitIndex'] },
    'a change that an earlier leader left behind',
    /elect A, which lacks that write/,
  ],

  // A leader leaves the joint configuration only once an entry after it is committed.
  [
    { 'leave-joint': ['latestConfiguration(me).index < me.commitIndex'] },
    'old voters that have not heard of the change',
    /The rule is too strict/,
  ],

  // In a joint configuration, only the old voters count.
  [
    {
      'become-leader': [
        'me.configuration[0].filter((id) => me.votesGranted.includes(id)).length >= 2',
      ],
    },
    'a majority of the wrong nodes',
    /had already finished the change/,
  ],

  // Exactly half of the voters count as a majority.
  [
    {
      'become-leader': [
        'me.configuration.every((ids) => ids.filter((id) => me.votesGranted.includes(id)).length >= ids.length / 2)',
      ],
    },
    'a majority of the wrong nodes',
    /That is not a quorum/,
  ],

  // A candidate needs every vote.
  [
    { 'become-leader': ['me.configuration.flat().every((id) => me.votesGranted.includes(id))'] },
    'a majority of the wrong nodes',
    /The rule is too strict/,
  ],

  // A leader resigns without checking that it has been removed.
  [
    { resign: ['latestConfiguration(me).index <= me.commitIndex'] },
    'a removal that only the leader knows of',
    /nobody has asked to remove it/,
  ],

  // Followers disregard a needless candidate, but the leader itself does not.
  [
    { 'disregard-candidate': ['me.hearsLeader'] },
    'a candidate that would depose a healthy leader',
    /your A steps down/,
  ],

  // Every candidate is disregarded.
  [
    { 'disregard-candidate': ['true'] },
    'a candidate that would depose a healthy leader',
    /A and B ignore/,
  ],

  // A node also disregards a candidate that it does not know as a voter yet.
  [
    {
      'disregard-candidate': [
        "me.hearsLeader || me.role === 'leader' || !isVoter(me.configuration, request.from)",
      ],
    },
    'a candidate that would depose a healthy leader',
    // "C adds D while B is cut off, and then crashes. D needs the votes of both A and B. Your B
    // ignores it."
    /adds D.*Your B ignores/,
  ],
]);

const solvedRules = student(() => true);

/** The attacks that a correct exercise loses once this rule has one more condition. */
function lossesWithExtraCondition(rule: string, condition: string) {
  const stricterCode = solvedRules[rule].map((code) => `${code} && (${condition})`);
  return lossesIn(chapter, solvedRules, { [rule]: stricterCode });
}

test('a rule that waits until clients stop writing loses its attack, in each phase of a removal', async (t) => {
  // Each story begins with "Clients keep writing."
  const phases = [
    // "After 15 writes, your A still has the voters [A, B, C, D, E]."
    { rule: 'begin-change', story: /keep writing.*still has the voters \[A, B, C, D, E\]/ },
    // "After 15 writes, your A is still in joint consensus."
    { rule: 'leave-joint', story: /keep writing.*still in joint consensus/ },
    // "After 15 writes, your C still leads, although it is no longer a voter."
    { rule: 'resign', story: /keep writing.*still leads/ },
  ];

  for (const { rule, story } of phases) {
    // No condition in `idleness` ever holds while clients keep writing.
    for (const condition of idleness) {
      const losses = await lossesWithExtraCondition(rule, condition);

      // The student's whole node fails at its ordinary job, and is not excused as only slower.
      t.deepEqual(
        losses.map(({ attack, wholeLoss }) => [
          attack.rule,
          wholeLoss?.kind,
          wholeLoss?.story.isOnlySlower,
        ]),
        [[rule, 'job', undefined]],
        `${rule}: ${condition}`,
      );
      t.match(losses.map(storyOf).join(), story);
    }
  }
});

test('a rule that only delays a change survives, because the administrator tries again', async (t) => {
  for (const [rule, condition] of hesitations) {
    const losses = await lossesWithExtraCondition(rule, condition);

    t.deepEqual(losses.map(storyOf), [], condition);
  }
});

test('a leader that changes only one voter at a time survives every attack', (t) => {
  const changesOneVoter = {
    name: 'one voter changes',
    holds: (me, { voters }) => difference({ ...me, change: { voters } }).length === 1,
  };
  const node = chapter.node.edited('begin-change', (rule) => ({
    ...rule,
    conditions: [...rule.conditions, changesOneVoter],
  }));

  const outcomes = judgeAttacks(chapter, node);

  t.deepEqual(
    outcomes.map(({ status }) => status),
    chapter.attacks.map(() => 'survived'),
  );
  t.end();
});
