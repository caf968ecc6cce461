// A chapter's rule may refine a rule of an earlier chapter, and then inherits code that is not in
// the exercise. For each such rule, `collectInheritedCode` returns that code (`lines`), and a
// sentence about what the student must add (`task`). A rule has conditions and actions; an `also`
// is an action that runs after the inherited one.

import test from 'tape';
import { collectInheritedCode } from '../../../../apps/generate/exercises/exercises.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exercisePlans } from '../../../../chapters/teaching/exercises/exercise-plans.ts';
import { isActionName } from '../../../../apps/generate/exercises/blank-rule.ts';
import { listGaps } from '../../../../lib/exercise/gaps.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

test('start-election in chapter 2 shows the code of chapter 1, but not the solution', (t) => {
  const { lines, task } = collectInheritedCode(chapterNamed('02-terms'))['start-election'];

  const code = lines.join('\n');
  t.match(code, /role = 'candidate'/, 'chapter 1 changes the role');
  t.doesNotMatch(code, /currentTerm/, 'the term is left to the student');
  t.match(task, /only what is new: the node starts a new term/);
  t.end();
});

test('the flag `last` is shown only for a rule that inherits it', (t) => {
  const inherited = collectInheritedCode(chapterNamed('13-database'));

  // "last: true, // If this rule fires, later rules don't see the event."
  t.match(inherited['read-by-index'].lines.join('\n'), /^last: true, .*later rules don't see/m);
  t.doesNotMatch(inherited['append-command'].lines.join('\n'), /last: true/);
  t.end();
});

/** The rules that a chapter's exercise leaves to the student, and that refine an earlier rule. */
const listRefiningRules = (chapter) =>
  listGaps(chapter)
    .map(({ rule }) => rule)
    .filter((rule) => rule.refines);

longTest('every refining rule shows the conditions that it inherits, and no new one', (t) => {
  for (const chapter of gradedChapters) {
    const inherited = collectInheritedCode(chapter);

    for (const { name, conditions, refines } of listRefiningRules(chapter)) {
      // No code is shown if the student writes only a function that the rule calls.
      const task = chapter.tasks?.[name];
      const writesOnlyHelper = task && !task.when && !task.writes.some(isActionName);
      if (writesOnlyHelper) continue;

      const code = inherited[name].lines.join('\n');
      const shownConditions = conditions.filter((each) => code.includes(each.name));
      const inheritedConditions = conditions.filter((each) => refines.conditions.includes(each));
      t.deepEqual(shownConditions, inheritedConditions, `${chapter.name} ${name}`);
    }
  }
  t.end();
});

longTest('if a student must write an `also`, the exercise says what it adds', (t) => {
  for (const chapter of gradedChapters) {
    const inherited = collectInheritedCode(chapter);

    for (const { name } of listRefiningRules(chapter)) {
      // An entry in `chapter.tasks` leaves it to the student to work out what is new.
      const needsDescription = !chapter.tasks?.[name] && inherited[name].task.includes('`also`');
      if (needsDescription) t.ok(exercisePlans[chapter.name].adds[name], name);
    }
  }
  t.end();
});
