// The attacks of chapter 11.

import test from 'tape';
import { chapter } from '../../../chapters/11-membership/teaching/chapter.ts';
import { difference } from '../../../chapters/11-membership/state.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { checkAttacks, lossesIn, storyOf } from './check-attacks.ts';
import { hesitations, idleness, student } from './students/11-membership.ts';

checkAttacks(chapter, student, [
  [
    { 'begin-change': ['latestConfiguration(me).index < me.commitIndex'] },
    'a second change before the first is committed',
    /too strict/,
  ],
  [
    { 'begin-change': ['me.change === null'] },
    'a second change before the first is committed',
    /lacks that write/,
  ],
  [
    { 'begin-change': ['latestConfiguration(me).index <= me.commitIndex'] },
    'a change that an earlier leader left behind',
    /lacks that write/,
  ],
  [
    { 'leave-joint': ['latestConfiguration(me).index < me.commitIndex'] },
    'old voters that have not heard of the change',
    /too strict/,
  ],
  [
    {
      'become-leader': [
        'me.configuration[0].filter((id) => me.votesGranted.includes(id)).length >= 2',
      ],
    },
    'a majority of the wrong nodes',
    /finished the change/,
  ],
  [
    {
      'become-leader': [
        'me.configuration.every((ids) => ids.filter((id) => me.votesGranted.includes(id)).length >= ids.length / 2)',
      ],
    },
    'a majority of the wrong nodes',
    /not a quorum/,
  ],
  [
    { 'become-leader': ['me.configuration.flat().every((id) => me.votesGranted.includes(id))'] },
    'a majority of the wrong nodes',
    /too strict/,
  ],
  [
    { resign: ['latestConfiguration(me).index <= me.commitIndex'] },
    'a removal that only the leader knows of',
    /nobody has asked/,
  ],
  [
    { 'disregard-candidate': ['me.hearsLeader'] },
    'a candidate that would depose a healthy leader',
    /A steps down/,
  ],
  [
    { 'disregard-candidate': ['true'] },
    'a candidate that would depose a healthy leader',
    /A and B ignore/,
  ],
  [
    {
      'disregard-candidate': [
        "me.hearsLeader || me.role === 'leader' || !isVoter(me.configuration, request.from)",
      ],
    },
    'a candidate that would depose a healthy leader',
    /adds D.*Your B ignores/,
  ],
]);

const solved = student(() => true);
const lossesWith = (rule: string, condition: string) =>
  lossesIn(chapter, { ...solved, [rule]: solved[rule].map((code) => `${code} && (${condition})`) });

test('a rule that waits until clients stop writing comes to harm, in each phase of a removal', async (t) => {
  for (const [rule, story] of [
    ['begin-change', /keep writing.*still has the voters \[A, B, C, D, E\]/],
    ['leave-joint', /keep writing.*still in joint consensus/],
    ['resign', /keep writing.*still leads/],
  ] as const)
    for (const condition of idleness) {
      const losses = await lossesWith(rule, condition);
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
});

test('a rule that lets some chances pass survives, because the administrator tries again', async (t) => {
  for (const [rule, condition] of hesitations)
    t.deepEqual((await lossesWith(rule, condition)).map(storyOf), [], condition);
});

test('a leader that changes only one voter at a time survives', (t) => {
  const isSingle = {
    name: 'one voter changes',
    holds: (me, { voters }) => difference({ ...me, change: { voters } }).length === 1,
  };
  const node = chapter.node.edited('begin-change', (rule) => ({
    ...rule,
    conditions: [...rule.conditions, isSingle],
  }));
  t.deepEqual(
    judgeAttacks(chapter, node).map(({ status }) => status),
    chapter.attacks.map(() => 'survived'),
  );
  t.end();
});
