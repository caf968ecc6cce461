// A task shows the code that it inherits, and asks only for what is new.

import test from 'tape';
import { collectInheritedCode } from '../../../../apps/grader/exercises/inherited.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exercisePlans } from '../../../../chapters/teaching/exercises/exercise-plans.ts';
import { isActionName } from '../../../../lib/exercise/blanks.ts';
import { listGaps } from '../../../../lib/exercise/gaps.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

test('a task shows what all earlier chapters do, and nothing of its solution', (t) => {
  const { lines, task } = collectInheritedCode(chapterNamed('02-terms'))['start-election'];
  t.match(lines.join('\n'), /role = 'candidate'/);
  t.doesNotMatch(lines.join('\n'), /currentTerm/);
  t.match(task, /only what is new: the node starts a new term/);
  t.end();
});

test('a task shows `last` if its rule inherits that', (t) => {
  const inherited = collectInheritedCode(chapterNamed('13-database'));

  t.match(inherited['read-by-index'].lines.join('\n'), /^last: true, .*later rules don't see/m);
  t.doesNotMatch(inherited['append-command'].lines.join('\n'), /last: true/);
  t.end();
});

longTest('each task shows the conditions that it keeps, and each `also` says what it adds', (t) => {
  for (const chapter of gradedChapters) {
    const inherited = collectInheritedCode(chapter);
    const rules = listGaps(chapter).flatMap(({ rule }) => (rule.refines ? rule : []));
    for (const { name, conditions, refines } of rules) {
      const task = chapter.tasks?.[name];
      // The student writes only a function that this rule calls.
      if (task && !task.when && !task.writes.some(isActionName)) continue;
      const code = inherited[name].lines.join('\n');
      t.deepEqual(
        conditions.filter((each) => code.includes(each.name)),
        conditions.filter((each) => refines.conditions.includes(each)),
        `${chapter.name} ${name}`,
      );
    }
    const adding = rules
      .map(({ name }) => name)
      .filter((name) => !chapter.tasks?.[name] && inherited[name].task.includes('`also`'));
    for (const name of adding) t.ok(exercisePlans[chapter.name].adds[name], name);
  }
  t.end();
});
