// For a solved exercise, `watch` lists the attacks that the node has survived, and suggests
// commands to try. All of that must fit on the screen, and each command must work.

import test from 'tape';
import { resolveNotebookPage } from '../../../../apps/cli/notebook.ts';
import { layOutWatchScreen } from '../../../../apps/cli/watch/screen.ts';
import { buildSolvedAnswer } from '../../../../apps/cli/watch/solved.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { needsPython3 } from '../../../capabilities.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';
import { solutionText } from '../solutions.ts';
import { passAll, unwrap, watchOnceIn } from './once.ts';

const persistence = chapterNamed('08-persistence');

/** The text for a solved exercise at this path: a headline (`says`), and lines (`facts`). */
function describeSolved(chapter: Chapter, submission = exerciseFile(chapter)) {
  const answer = buildSolvedAnswer({
    chapter,
    next: gradedChapters[gradedChapters.indexOf(chapter) + 1],
    isBugHunt: false,
    attacks: (chapter.attacks ?? []).map(({ name }) => ({ name, status: 'survived' })),
    report: { submission, tests: [] },
  });
  return answer.problem;
}

/**
 * Finds a suggested command in the text. Both "npx raft-notebook cluster --own" and
 * "npm run cluster -- --own" give ['cluster', '--own'].
 */
function findSuggestedCommand(text: string, name: string) {
  const [, command] = new RegExp(`(?:npx raft-notebook|npm run) (${name} .*)`).exec(text);
  return command.split(' ').filter((word) => word !== '--');
}

/** Lets texts be compared however their lines are wrapped. */
const withoutSpacing = (text: string) => stripStyles(text.replace(/\s/g, ''));

test('for every chapter, the text fits 80 by 24, even with news and earlier chapters', (t) => {
  const background = [
    'Your node also works with your code from chapters 3, 4, 5, 6, 7, 8, 9, and 10.',
    "Your code is in 10 of this node's 20 rules.",
    "Our code is used for chapters 1 and 2, which you haven't written.",
  ];

  for (const chapter of gradedChapters) {
    const problem = describeSolved(chapter);
    const answer = {
      kind: 'solved',
      progress: '',
      news: ['It survives.'],
      problem: { ...problem, background },
    };

    const { lines } = layOutWatchScreen(answer, { hint: 0 }, { columns: 80, rows: 24 });

    const screen = withoutSpacing(lines.join(''));
    const attackNames = (chapter.attacks ?? []).map(({ name }) => name);
    const expectedTexts = [problem.says, ...problem.facts, ...attackNames, ...background];
    const missingTexts = expectedTexts.filter((text) => !screen.includes(withoutSpacing(text)));
    t.deepEqual(missingTexts, [], chapter.name);
  }
  t.end();
});

test('in a project, the commands that are suggested after chapter 8 work', async (t) => {
  const project = createFolderWith({ [exerciseFile(persistence)]: solutionText(persistence) });

  const { output } = await watchOnceIn(project, ['8'], passAll);

  for (const { name } of persistence.attacks) t.ok(unwrap(output).includes(name), name);
  // "Find a planted bug: npx raft-notebook watch 8 --bug"
  t.match(output, /Find a planted bug: .*watch.* 8 --bug/);

  // The `run` command opens the chapter's challenge, both in the project and in a checkout.
  const [challenge] = persistence.challenges;
  t.ok(output.includes(challenge.title));
  for (const folder of [project, packageRoot]) {
    const opened = runCliIn(folder, findSuggestedCommand(output, 'run'));
    t.ok(opened.stdout.includes(challenge.title));
  }

  // The first `notebook` command leads to the capstone.
  const [, page] = findSuggestedCommand(output, 'notebook');
  t.equal(resolveNotebookPage(page), 'chapters/capstone/index.html');

  // student-raft.long.ts runs this command.
  t.same(findSuggestedCommand(output, 'cluster'), ['cluster', '--own']);
});

test('for a file that `cluster --own` would not find, the manual is suggested instead', (t) => {
  const elsewhere = describeSolved(persistence, 'elsewhere/raft.ts').facts.join('\n');

  t.doesNotMatch(elsewhere, /--own/);
  const [, page] = findSuggestedCommand(elsewhere, 'notebook');
  t.equal(resolveNotebookPage(page), 'docs/database-own-node.html');
  t.end();
});

test("the command for a program's next chapter names that program", needsPython3, async (t) => {
  const folder = createFolderWith({ 'node.py': readPackageFile('starters/python/node.py') });
  const cases = [
    { node: ['node.py'], advice: 'watch 2 node.py' },
    { node: ['--exec', 'python3 node.py'], advice: "watch 2 . --exec 'python3 node.py'" },
  ];

  for (const { node, advice } of cases) {
    const { output, jobs } = await watchOnceIn(folder, ['1', ...node], passAll);

    t.match(jobs[0].submitted.command, /node\.py/, 'that program is graded');
    t.equal(findSuggestedCommand(output.split('The exercise:')[1], 'watch').join(' '), advice);
  }
});
