// The grader accepts the rules of every chapter, whichever runs it draws.

import test from 'tape';
import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { graded } from '../../../../tools/zoo.ts';

for (const chapter of chapters) {
  test(`the rules of ${chapter.name} get full credit with five seeds`, (t) => {
    for (let seed = 1; seed <= 5; seed++) {
      t.deepEqual(
        graded({ chapter: chapter.name, node: chapter.node }, seed).failed,
        [],
        `seed ${seed}`,
      );
    }
    t.end();
  });
}
