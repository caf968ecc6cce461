// What `hint` prints. A gap is a rule that an exercise leaves to the student, and is marked with
// `todo('rule-name')`. `hint 3` lists the gaps of chapter 3, and `hint 3 grant-vote 2` gives the
// second of three hints for one of them.

import test from 'tape';
import { formatHint, formatRuleHint, formatGapList } from '../../../apps/cli/hint.ts';
import { milestoneHints } from '../../../chapters/capstone/teaching/hints.ts';
import { milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { listGaps, findTodoLines } from '../../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { chapterNamed } from '../../support.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { runCliIn } from './command.ts';
import { longTest } from '../../tiers.ts';

const voting = chapterNamed('03-voting');
const unwrap = (text: string) => text.replace(/\s+/g, ' ');

/** A gap has an indented line of its own in the list. */
const listsGap = (list: string, rule: string) => list.includes(`\n  ${rule} `);

/** Returns what `hint <chapter>` prints in a project with this source as the chapter's exercise. */
function runHintWithExercise(chapter: string, source: string) {
  const project = createFolderWith({ [`chapters/${chapter}/exercise.ts`]: source });
  return runCliIn(project, ['hint', chapter]).stdout;
}

test("a chapter's list has each gap with its purpose, or else its rule's description", (t) => {
  const list = unwrap(formatGapList(voting));

  for (const { rule } of listGaps(voting)) {
    const purpose = voting.tasks[rule.name]?.purpose ?? rule.says;
    t.ok(list.includes(`${rule.name} ${purpose}`), rule.name);
  }
  t.end();
});

test('each level gives its hint in 80 columns, and the command for the next level', (t) => {
  const hints = voting.hints['grant-vote'];

  const outputs = ['1', '2', '3'].map((level) => formatRuleHint(voting, 'grant-vote', level));

  for (const [index, output] of outputs.entries()) {
    const level = index + 1;
    const fits = output.split('\n').every((line) => line.length <= 80);
    t.ok(unwrap(output).includes(`General hint ${level} of 3. ${hints[index]}`), `level ${level}`);
    t.ok(fits, 'fits 80 columns');
  }
  const nextLevels = outputs.map((output) => /npm run hint -- 3 grant-vote (\d)/.exec(output)?.[1]);
  t.deepEqual(nextLevels, ['2', '3', undefined], 'the last level offers no further one');
  t.end();
});

test('the condition that chapter 4 adds to grant-vote is in the second hint, not the first', (t) => {
  const replication = chapterNamed('04-replication');
  const newCondition = 'whose log is at least as up to date as mine';

  const outputs = ['1', '2'].map((level) => formatRuleHint(replication, 'grant-vote', level));

  const revealsCondition = outputs.map((output) => unwrap(output).includes(newCondition));
  t.deepEqual(revealsCondition, [false, true]);
  t.end();
});

test('each milestone has three hints, and each but the last offers the next', async (t) => {
  for (const name of milestoneNames) {
    const outputs = await Promise.all(['1', '2', '3'].map((level) => formatHint([name, level])));

    const hints = milestoneHints[`capstone-${name}`];
    const shown = outputs.map((output) => hints.filter((hint) => unwrap(output).includes(hint)));
    t.deepEqual(
      shown,
      hints.map((hint) => [hint]),
      name,
    );
    // "For the next hint: npm run hint -- repair 2"
    const offered = outputs.map((output) => /next hint: .* (\S+ \d)\n/.exec(output)?.[1]);
    t.deepEqual(offered, [`${name} 2`, `${name} 3`, undefined]);
  }
});

test('the list has every gap of an exercise from an earlier release', (t) => {
  const oldExercise = 'test/released/6ed37a5d/blank-10.ts.txt';

  const list = formatGapList(chapterNamed('10-snapshots'), oldExercise);

  for (const rule of findTodoLines(readPackageFile(oldExercise)).keys()) {
    t.ok(listsGap(list, rule), rule);
  }
  t.end();
});

longTest('a solved exercise has no gaps, but its rules still have hints', (t) => {
  const solution = readPackageFile('chapters/03-voting/voting.ts');

  const output = runHintWithExercise('03-voting', solution);

  t.match(output, /no gaps are left in/);
  // "To check your work: npx raft-notebook watch 3 … you can still get general hints for …
  // become-leader, … For a hint: npx raft-notebook hint 3 grant-vote"
  t.match(output, /watch 3\n[^]*become-leader[^]*hint 3 grant-vote/);
  t.end();
});

longTest('a gap whose todo is replaced leaves the list, and the next gap stays', (t) => {
  const chapter = chapterNamed('04-replication');
  // Each of the chapter's attacks is a test of one gap, so this takes the first two gaps.
  const [written, unwritten] = new Set(chapter.attacks.map(({ rule }) => rule));
  const source = readPackageFile(exerciseFile(chapter)).replaceAll(`todo('${written}')`, 'true');

  const list = runHintWithExercise(chapter.name, source);

  t.notOk(listsGap(list, written), `${written} is not listed`);
  t.ok(listsGap(list, unwritten), `${unwritten} is listed`);
  t.end();
});

/** Lists the top-level declarations that contain a todo, each with the rule that its todo names. */
function listDeclarationsWithTodo(source: string) {
  // Each part starts with the declared name, and runs up to the next declaration.
  return source.split(/^(?:export )?(?:const|function) /m).flatMap((declaration) => {
    const [name] = declaration.split(/\W/);
    const [rule] = findTodoLines(declaration).keys();
    return rule ? [{ name, rule }] : [];
  });
}

longTest("asking for a hint by a function's name suggests the rule that has its hints", (t) => {
  t.throws(() => formatRuleHint(voting, 'majority', '1'), /Did you mean become-leader\?/);

  for (const chapter of gradedChapters) {
    const file = exerciseFile(chapter);
    for (const { name, rule } of listDeclarationsWithTodo(readPackageFile(file))) {
      if (name === rule) continue;

      t.throws(
        () => formatRuleHint(chapter, name, '1', file),
        RegExp(`Did you mean ${rule}\\?`),
        `${chapter.name}: ${name}`,
      );
    }
  }
  t.end();
});
