// The top of a chapter's folder has the lesson, the files with its rules and state, and a few files
// that people run or edit. The lesson and docs/api.md must lead to the rules and the state.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { isJunkFile } from '../../apps/grader/intake/items.ts';
import { chapters } from '../../chapters/chapters.ts';
import { lessonFile } from '../../lib/chapter/files.ts';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';

const filesToRunOrEdit = ['run.ts', 'exercise.ts', 'bug.ts', 'course.ts'];

/** The files at the top of a chapter's folder that have its rules or its state. */
const listSourceFiles = (chapter) =>
  readdirSync(join(packageRoot, 'chapters', chapter.name))
    .filter((file) => !isJunkFile({ name: file }))
    .filter((file) => file.endsWith('.ts') && !filesToRunOrEdit.includes(file))
    .sort();

test('a lesson links to each file with its rules or its state', (t) => {
  for (const chapter of chapters) {
    const lesson = readPackageFile(lessonFile(chapter.name));
    // finished.ts only passes on the rules that the exercise doesn't ask for.
    const files = listSourceFiles(chapter).filter((file) => file !== 'finished.ts');

    const unlinked = files.filter((file) => !lesson.includes(`](${file})`));

    t.deepEqual(unlinked, [], chapter.name);
  }
  t.end();
});

test("docs/api.md lists exactly the files with each chapter's rules and state", (t) => {
  const page = readPackageFile('docs/api.md');

  for (const chapter of chapters) {
    // | `03-voting` | `finished.ts`, `voting.ts` |
    const [, afterFirstCell = ''] = page.split(`| \`${chapter.name}\` |`);
    const [restOfRow] = afterFirstCell.split('\n');
    const listed = restOfRow.match(/[\w-]+\.ts/g) ?? [];

    t.deepEqual(listed, listSourceFiles(chapter), chapter.name);
  }
  t.end();
});
