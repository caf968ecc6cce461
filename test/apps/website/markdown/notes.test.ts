// The notes on rules, which a lesson shares with its exercise.

import test from 'tape';
import { exercisePlans } from '../../../../chapters/teaching/exercises/exercise-plans.ts';
import { lessonFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { escapeMarkdown } from '../../../../lib/presentation/walkthrough/markdown.ts';

test('a lesson shows each note beside its rule, even if the rule comes finished', (t) => {
  for (const [chapter, { notes = {} }] of Object.entries(exercisePlans)) {
    const blocks = readPackageFile(lessonFile(chapter)).split('\n\n');
    for (const [rule, note] of Object.entries(notes)) {
      const card = blocks.find((block) => block.startsWith(`> **\`${rule}\`**`));
      t.ok(card?.includes(escapeMarkdown(note)), `${chapter} ${rule}`);
    }
  }
  t.end();
});
