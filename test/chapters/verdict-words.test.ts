// The grader explains a failure by quoting from the chapter's rubric: its checks (what must never
// go wrong) and its goals (what must happen in time). So these may use only words that the student
// has met by that chapter.

import test from 'tape';
import { gradedChapters } from '../../chapters/chapters.ts';
import { parseChapterNumber } from '../../lib/chapter/files.ts';

/** Technical words, such as "committed" or "PreVote", by the chapter that introduces them. */
const wordsByChapter = {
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
    const laterWords = Object.entries(wordsByChapter)
      .filter(([introducedIn]) => Number(introducedIn) > parseChapterNumber(name))
      .map(([, pattern]) => pattern);
    // From chapter 11 on, the student knows all of the words.
    if (laterWords.length === 0) continue;

    const tooEarly = texts.filter((text) => laterWords.some((pattern) => text.match(pattern)));

    t.deepEqual(tooEarly, [], name);
  }
  t.end();
});
