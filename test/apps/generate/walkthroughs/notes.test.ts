// The plan of a chapter's exercise may have a note on a rule. The lesson must show the same note in
// the rule's card, which is a block quote that starts with the rule's name.

import test from 'tape';
import { exercisePlans } from '../../../../chapters/teaching/exercises/exercise-plans.ts';
import { lessonFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { escapeMarkdown } from '../../../../lib/presentation/walkthrough/markdown.ts';

test("a lesson shows each note in its rule's card, even if the exercise provides that rule", (t) => {
  for (const [chapter, { notes = {} }] of Object.entries(exercisePlans)) {
    const paragraphs = readPackageFile(lessonFile(chapter)).split('\n\n');

    for (const [rule, note] of Object.entries(notes)) {
      const card = paragraphs.find((paragraph) => paragraph.startsWith(`> **\`${rule}\`**`));

      t.ok(card?.includes(escapeMarkdown(note)), `${chapter} ${rule}`);
    }
  }
  t.end();
});
