// Takes away each condition that an exercise asks for, and finds those that nothing misses.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { unchecked } from '../../../../chapters/teaching/exercises/unchecked.ts';
import { gapsOf } from '../../../../lib/exercise/gaps.ts';
import { assess } from '../../../../lib/grader/assess.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { inThisPart } from '../../../tiers.ts';

const passes = (chapter: Chapter, node: RaftNode) =>
  judgeAttacks(chapter, node).every(({ status }) => status !== 'lost') &&
  assess(assignmentNamed(chapter.name), node, 1, { stopsAtFailure: true })
    .unexplained()
    .every(({ status }) => status === 'passed');

for (const chapter of inThisPart(gradedChapters)) {
  test(`${chapter.name}: a teacher is told of exactly the conditions that no run needs`, (t) => {
    const found = gapsOf(chapter).flatMap(({ rule: { name, conditions, refines } }) => {
      const task = chapter.tasks?.[name];
      const names = conditions
        .filter((each) => !refines?.conditions.includes(each))
        .map((each) => each.name)
        .filter(
          (each) =>
            !task ||
            Object.values(task.when ?? {})
              .flat()
              .includes(each),
        )
        .filter((condition) => passes(chapter, chapter.node.without(name, condition)));
      return names.length > 0 ? [[name, names]] : [];
    });
    t.deepEqual(Object.fromEntries(found), unchecked[chapter.name] ?? {});
    t.end();
  });
}
