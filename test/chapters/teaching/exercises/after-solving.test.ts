// Once an exercise is solved, `offersAfter` suggests commands that the student could run next.

import test from 'tape';
import { offersAfter } from '../../../../chapters/teaching/exercises/after-solving.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../../lib/chapter/files.ts';

/** The numbers of the chapters after which this command is offered. */
function listChaptersOffering(commandLine: string) {
  const isInProject = true; // Otherwise, `cluster --own` would not find the student's node.
  return gradedChapters
    .filter((chapter) =>
      offersAfter(chapter, isInProject).some(({ command }) => command.join(' ') === commandLine),
    )
    .map(({ name }) => parseChapterNumber(name));
}

test("the database and the capstone are offered once the student's Raft has a disk", (t) => {
  // Chapter 8 adds the disk. Chapter 12 is about Paxos, and doesn't build on it.
  const chaptersWithDisk = [8, 9, 10, 11, 13];

  t.deepEqual(listChaptersOffering('cluster --own'), chaptersWithDisk);
  t.deepEqual(listChaptersOffering('notebook capstone'), chaptersWithDisk);
  t.end();
});

test("chapter 3's challenge is offered only after chapter 3", (t) => {
  t.deepEqual(listChaptersOffering('run 3 --challenge'), [3]);
  t.end();
});
