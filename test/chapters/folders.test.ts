// A reader who opens the folder of a chapter finds the lesson, Raft, and what a student runs or edits.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { isJunkFile } from '../../apps/grader/intake/items.ts';
import { chapters } from '../../chapters/chapters.ts';
import { lessonFile } from '../../lib/chapter/files.ts';
import { packageRoot, readPackageFile } from '../../lib/root.ts';

/** The files at the top of a chapter's folder that are not a student's or a teacher's to run or edit. */
const sourcesOf = ({ name }) =>
  readdirSync(join(packageRoot, 'chapters', name))
    .filter((file) => !isJunkFile({ name: file }))
    .filter((file) => file.endsWith('.ts') && !/^(run|exercise|bug|course)\.ts$/.test(file))
    .sort();

test('a lesson links to each file with its rules or its state', (t) => {
  for (const chapter of chapters) {
    const lesson = readPackageFile(lessonFile(chapter.name));
    const unlinked = sourcesOf(chapter).filter(
      (file) => file !== 'finished.ts' && !lesson.includes(`](${file})`),
    );
    t.deepEqual(unlinked, [], chapter.name);
  }
  t.end();
});

test('docs/api.md lists exactly the public files of each chapter', (t) => {
  for (const chapter of chapters) {
    const [, row = ''] = readPackageFile('docs/api.md').split(`| \`${chapter.name}\` |`);
    const listed = row.split('\n')[0].match(/[\w-]+\.ts/g) ?? [];
    t.deepEqual(listed, sourcesOf(chapter), chapter.name);
  }
  t.end();
});
