// The screen of every attack fits 80 by 24. With SHOW_STORIES=1, it prints each one.

import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { screenAfter } from './screens.ts';
import { studentOf } from './student-of.ts';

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
      const titles = [name, `${rule} fails at its basic job`];
      t.ok(
        titles.some((title) => has(`Attack ${place + 1}: ${title}`)),
        'the title is there',
      );
      // The other values may give way to the drawing, but not what the rule has done.
      const wanted = [...story, facts.at(-1)];
      t.deepEqual(
        wanted.filter((text) => !has(text)),
        [],
        name,
      );
      t.deepEqual(
        nodes.filter((id) => !RegExp(`^  [▶ ] ${id} [ ✗]`, 'm').test(screen)),
        [],
        'every node is drawn',
      );
      t.match(screen, /^exercise\.ts:\d+ in .*\n.* │ /m, 'the code is there');
      t.doesNotMatch(screen, /^exercise\.ts:\d+ in .*\n(?!.* │ )/m, 'no heading lacks its code');
      t.notOk(
        chapter.attacks
          .slice(place + 1)
          .some((ahead) => [`: ${ahead.name}`, `survives ${ahead.name}`].some(has)),
        'no attack ahead is named',
      );
    }
  });
}
