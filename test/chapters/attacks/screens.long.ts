// The screen of every attack fits 80 by 24. With SHOW_STORIES=1, it prints each one.

import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { plainText } from '../../../lib/terminal/text.ts';
import { screenAfter } from './screens.ts';
import { studentOf } from './student-of.ts';

/** Longer code may need the rows of the drawing. */
const maxRowsBesideDrawing = 6;

const letters = (text: string) => text.replace(/\s/g, '');

for (const chapter of gradedChapters.filter(({ attacks }) => attacks)) {
  test(`each attack of ${chapter.name} has its story, drawing, code, and values on one screen`, async (t) => {
    const student = await studentOf(chapter);
    for (const [place, { name, rule, nodes }] of chapter.attacks.entries()) {
      const { answer, screen } = await screenAfter(chapter, student, place, {
        hasOthersRight: true,
      });
      if (process.env.SHOW_STORIES) console.log(screen.replace(/^/gm, '# '));
      const has = (text: string) => letters(screen).includes(letters(text));
      const { story, facts } = answer.problem;
      const titles = [name, `${rule} fails its ordinary job`];
      t.ok(
        titles.some((title) => has(`Attack ${place + 1}: ${title}`)),
        'the title is there',
      );
      const wanted = [...story, ...facts.slice(0, 2)];
      t.deepEqual(
        wanted.filter((text) => !has(text)),
        [],
        name,
      );
      const rowsOfCode = screen.match(/^[ ⋮>][ \d]{3} │ /gm) ?? [];
      const drawn =
        rowsOfCode.length > maxRowsBesideDrawing
          ? answer
              .draw(78)
              .map((row) => `  ${plainText(row)}`)
              .join('\n')
          : screen;
      t.deepEqual(
        nodes.filter((id) => !RegExp(`^  [▶ ] ${id} [ ✗]`, 'm').test(drawn)),
        [],
        'every node is drawn, and only long code takes the place of the drawing',
      );
      t.match(screen, /^exercise\.ts:\d+ in .*\n.* │ /m, 'the code is there');
      t.notOk(
        chapter.attacks
          .slice(place + 1)
          .some((ahead) => [`: ${ahead.name}`, `survives ${ahead.name}`].some(has)),
        'no attack ahead is named',
      );
    }
  });
}
