// What a solved exercise offers.

import test from 'tape';
import { offersAfter } from '../../../../chapters/teaching/exercises/after-solving.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';

test('the database and the capstone are offered once a Raft has a disk', (t) => {
  const offering = (name: string) =>
    gradedChapters
      .filter((each) => offersAfter(each, true).some(({ command }) => command.join(' ') === name))
      .map((each) => parseChapterNumber(each.name));
  t.deepEqual(offering('cluster --own'), [8, 9, 10, 11, 13]);
  t.deepEqual(offering('notebook capstone'), [8, 9, 10, 11, 13]);
  t.deepEqual(offering('run 3 --challenge'), [3]);
  t.end();
});
