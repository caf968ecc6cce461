// Chapters 4 and 6 are tried inside our next chapter before they are called solved.

import test from 'tape';
import { submittedText } from '../../../apps/grader/intake/imports.ts';
import { carryIntoNextChapter } from '../../../apps/grader/next-chapter.ts';
import { nextChapterCheckFor } from '../../../chapters/next-chapter.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { gapsOf } from '../../../lib/exercise/gaps.ts';
import { chapterNamed } from '../../support.ts';
import { holding } from '../grader/handed-in.ts';
import { typedIn } from './command.ts';
import { answerTo, commitsToLogEnd, onlySetsRole } from './exposed-later.ts';

const [four, six] = ['04-replication', '06-partitions'].map((name) => chapterNamed(name));

test('an exercise is tried only if all of its own code runs in the next chapter', (t) => {
  for (const [about, chapter, from, to, isTried] of [
    ['chapter 4', four, '', '', true],
    ['chapter 6', six, '', '', true],
    ['state of its own', six, 'heardFrom: []', '$&, mine: 0', true],
    ['an added rule', six, '    stepDown,', "$& rule({ name: 'forget', then() {} }),", false],
    ['another order', six, /( {4}stepDown,)(\n.*)/, '$2$1', false],
    ['a rule that is not exported', six, 'export const stepDown', 'const stepDown', false],
    ['a renamed node, whose init is lost', six, 'const partitions', 'const mine', false],
    ['a changed action that ours replaces', four, 'act.reply(replyTo(', 'me.mine = 0; $&', false],
  ]) {
    const own = submittedText(chapter, answerTo(chapter.name).replace(from, to));
    t.equal(carryIntoNextChapter(nextChapterCheckFor(chapter), own) !== undefined, isTried, about);
  }
  t.end();
});

for (const [chapter, text, rule] of [
  [four, commitsToLogEnd, 'learn-commit-index'],
  [six, onlySetsRole, 'step-down'],
])
  test(`watch shows the mistake in ${rule} at no cost, and spoils nothing`, (t) => {
    const home = holding({ [exerciseFile(chapter)]: text });
    const { status, stdout } = typedIn(home, ['watch', chapter.name, '--once']);
    t.equal(status, 0);
    t.match(
      stdout,
      RegExp(`(\\d+) of \\1 points\\s+✗ Not solved yet.*exercise.ts:\\d+ +in ${rule}`, 's'),
    );
    const secrets = gapsOf(nextChapterCheckFor(chapter).next).flatMap((gap) => [
      gap.rule,
      ...gap.rule.conditions,
    ]);
    t.deepEqual(
      secrets.filter(({ name }) => stdout.includes(name) && !text.includes(name)),
      [],
    );
    t.end();
  });

test('progress holds back such an exercise, but not a correct one', (t) => {
  const home = holding({
    [exerciseFile(four)]: commitsToLogEnd,
    [exerciseFile(six)]: answerTo(six.name),
  });
  t.match(
    typedIn(home, ['progress']).stdout,
    /\d\n +✗ Not solved yet.*\n 6 .*✓ solved\n+Next: .*watch 4/,
  );
  t.end();
});
