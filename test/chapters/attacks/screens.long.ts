// For every attack, a simulated student (see students/) loses it, and all that `watch` must then
// show has to fit a terminal of 80 by 24.

import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { screenAt } from './screens.ts';

const withoutWhitespace = (text: string) => text.replace(/\s/g, '');

/** Matches a node's row in the drawing, such as "  ▶ A  LEADER" or "    C  follower". */
const rowOfNode = (id: string) => RegExp(`^  [▶ ] ${id} [ ✗]`, 'm');

// The student's code has a heading:
//   exercise.ts:48 in become-leader (all other rules are ours)
//     48 │   'is a candidate': (me) => me.role !== 'leader',
const headingWithCode = /^exercise\.ts:\d+ in .*\n.* │ /m;
const headingWithoutCode = /^exercise\.ts:\d+ in .*\n(?!.* │ )/m;

for (const chapter of gradedChapters.filter(({ attacks }) => attacks)) {
  test(`each attack of ${chapter.name} has its story, drawing, code, and values on one screen`, async (t) => {
    for (const [index, { name, rule, nodes }] of chapter.attacks.entries()) {
      const { answer, screen } = await screenAt(chapter, {
        attack: index + 1,
        hasOthersRight: true,
      });
      // The screen may wrap a text anywhere.
      const isShown = (text: string) => withoutWhitespace(screen).includes(withoutWhitespace(text));

      const possibleTitles = [name, `${rule} fails at its basic job`];
      const hasTitle = possibleTitles.some((title) => isShown(`Attack ${index + 1}: ${title}`));
      t.ok(hasTitle, 'the title is there');

      // The last fact says what the rule has done. The others may give way to the drawing.
      const { story, facts } = answer.problem;
      const missingTexts = [...story, facts.at(-1)].filter((text) => !isShown(text));
      t.deepEqual(missingTexts, [], name);

      const missingNodes = nodes.filter((id) => !rowOfNode(id).test(screen));
      t.deepEqual(missingNodes, [], 'every node is drawn');

      t.match(screen, headingWithCode, 'the code is there');
      t.doesNotMatch(screen, headingWithoutCode, 'no heading lacks its code');

      // A name would appear as "Attack 7: <name>", or as "Your node now survives <name>".
      const laterAttacks = chapter.attacks.slice(index + 1);
      const namesLaterAttack = laterAttacks.some(
        (later) => isShown(`: ${later.name}`) || isShown(`survives ${later.name}`),
      );
      t.notOk(namesLaterAttack, 'no later attack is named');
    }
  });
}
