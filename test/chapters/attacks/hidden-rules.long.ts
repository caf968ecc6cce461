// A node that hides its rules faces the attacks as a whole. It may keep its log in another form
// than ours, or send other messages, and must not lose for that.

import test from 'tape';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { variants } from '../../bugs/variants/variants.ts';
import figure2 from '../../plain/figure-2.ts';
import { storyOf } from './check-attacks.ts';

const listWholeLosses = (chapterName, node) =>
  judgeAttacks(assignmentNamed(chapterName), node)
    .filter(({ wholeLoss }) => wholeLoss)
    .map(storyOf);

test('Figure 2 as a plain program, whose messages have no size limit, survives chapter 4', async (t) => {
  t.deepEqual(listWholeLosses('04-replication', figure2), []);
});

test('a plain program whose log is a list survives the attacks of chapter 8', async (t) => {
  const { chapter, node } = variants.find(
    ({ chapter, name }) => chapter === '08-persistence' && name === 'plain-with-features',
  );

  t.deepEqual(listWholeLosses(chapter, node), []);
});
