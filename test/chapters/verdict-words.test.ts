// A verdict quotes the checks and the goals of its chapter, so they can use only words that the student has met.

import test from 'tape';
import { gradedChapters } from '../../chapters/chapters.ts';
import { parseChapterNumber } from '../../lib/chapter/files.ts';

/** By the chapter that introduces them. */
const words = {
  4: /\b(entry|entries|commit\w*|state machine)\b/gi,
  5: /\bconflict(Term|Index)\b/g,
  6: /\b(check-?quorum|no-op)/gi,
  7: /\b(pre-?vote|pre-candidate|contact timer)/gi,
  8: /\b(disk|persist|durable)/gi,
  9: /\b(lease|session|lineariz|numbered command)/gi,
  10: /\b(snapshot|chunk|compact)/gi,
  11: /\b(joint|configuration|learner|transfer)/gi,
};

test('no check or goal uses the words of a later chapter', (t) => {
  for (const { name, rubric } of gradedChapters) {
    const texts = [
      ...rubric.checks.flatMap(({ property, harm }) => [property.name, property.says, harm]),
      ...rubric.goals.flatMap(({ title, says }) => [title, says]),
    ];
    const later = Object.entries(words).filter(
      ([chapter]) => Number(chapter) > parseChapterNumber(name),
    );
    t.deepEqual(
      texts.filter((text) => later.some(([, word]) => text.match(word))),
      [],
      name,
    );
  }
  t.end();
});
