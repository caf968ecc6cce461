// The attacks of chapter 3.

import test from 'tape';
import { chapter } from '../../../chapters/03-voting/teaching/chapter.ts';
import { checkAttacks, lossesIn, storyOf } from './check-attacks.ts';
import { student, wrongForSeven } from './students/03-voting.ts';

checkAttacks(chapter, student, [
  [{ 'count-vote': ['reply.term > me.currentTerm'] }, 'a voter that says no', /too strict/],
  [{ 'count-vote': ['reply.voteGranted'] }, 'a vote that arrives twice', /twice.*has two leaders/],
  [{ 'become-leader': ['me.peers.length + 1'] }, 'a cluster that splits in half', /too strict/],
]);

test('seven nodes tell a majority that is too small from one that is too large', async (t) => {
  for (const [majorities, kind, story] of [
    [wrongForSeven.tooSmall, 'beaten', /term 1 has two leaders/],
    [wrongForSeven.tooLarge, 'job', /too strict/],
  ] as const)
    for (const code of majorities) {
      const losses = await lossesIn(chapter, { ...student(() => true), 'become-leader': [code] });
      t.deepEqual(
        losses.map(({ attack, wholeLoss }) => [attack.name, wholeLoss?.kind]),
        [['a cluster of seven', kind]],
        code,
      );
      t.match(losses.map(storyOf).join(), story);
    }
});
