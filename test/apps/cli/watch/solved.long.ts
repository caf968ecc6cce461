// What `watch` says about a solved exercise fits on the screen, and each command that it offers works.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { resolveNotebookPage } from '../../../../apps/cli/notebook.ts';
import { layOutWatchScreen } from '../../../../apps/cli/watch/screen.ts';
import { buildSolvedAnswer } from '../../../../apps/cli/watch/solved.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { chapterNamed } from '../../../support.ts';
import { port } from '../../database/clusters.ts';
import { startInteractiveCli } from '../../database/terminal.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../short-gradings.ts';
import { solutionText } from '../solutions.ts';

const persistence = chapterNamed('08-persistence');

const findingFor = (chapter: Chapter, submission = exerciseFile(chapter)) =>
  buildSolvedAnswer({
    chapter,
    next: gradedChapters[gradedChapters.indexOf(chapter) + 1],
    isBugHunt: false,
    attacks: (chapter.attacks ?? []).map(({ name }) => ({ name, status: 'survived' })),
    report: { submission, tests: [] },
  });

const commandIn = (text: string, name: string) =>
  new RegExp(`(?:npx raft-notebook|npm run) (${name} .*)`)
    .exec(text)[1]
    .split(' ')
    .filter((word) => word !== '--');

test('all of it fits 80 by 24, with the news about earlier chapters', (t) => {
  const background = [
    'Your node also works with your code from chapters 3, 4, 5, 6, 7, 8, 9, and 10.',
    "Your code is in 10 of this node's 20 rules.",
    "Our code is used for chapters 1 and 2, which you haven't written.",
  ];
  const letters = (text: string) => stripStyles(text.replace(/\s/g, ''));
  for (const chapter of gradedChapters) {
    const { problem } = findingFor(chapter);
    const answer = {
      kind: 'solved',
      progress: '',
      news: ['It survives.'],
      problem: { ...problem, background },
    };
    const screen = letters(
      layOutWatchScreen(answer, { hint: 0 }, { columns: 80, rows: 24 }).lines.join(''),
    );
    const attacks = (chapter.attacks ?? []).map(({ name }) => name);
    const all = [problem.says, ...problem.facts, ...attacks, ...background];
    t.deepEqual(
      all.filter((each) => !screen.includes(letters(each))),
      [],
      chapter.name,
    );
  }
  t.end();
});

test('in a project, the challenge opens, the database runs, and the capstone has its page', async (t) => {
  const project = createFolderWith({});
  runCliIn(project, ['init', '.']);
  writeFileSync(
    join(project, exerciseFile(persistence)),
    solutionText(persistence)
      .replaceAll("'../../", "'raft-notebook/")
      .replaceAll("'../", "'raft-notebook/chapters/"),
  );
  const said = runCliIn(project, ['watch', '8', '--once']).stdout;
  for (const { name: attack } of persistence.attacks)
    t.ok(said.replace(/\s+/g, ' ').includes(attack), attack);
  t.match(said, /Find a planted bug: .*watch.* 8 --bug/);
  const [{ title }] = persistence.challenges;
  t.ok(said.includes(title));
  for (const folder of [project, packageRoot])
    t.ok(runCliIn(folder, commandIn(said, 'run')).stdout.includes(title));
  t.equal(resolveNotebookPage(commandIn(said, 'notebook')[1]), 'chapters/capstone/index.html');
  const cluster = startInteractiveCli(t, project, [
    ...commandIn(said, 'cluster'),
    '--port',
    `${port}`,
  ]);
  await cluster.type('set x 1\nget x\n', /your Raft from chapter 8[^]*^(get x: )?1$/m);
});

test('a node that `cluster --own` would not find is sent to the manual', (t) => {
  const said = (submission?: string) =>
    findingFor(persistence, submission).problem.facts.join('\n');
  t.match(said(), /cluster.* --own/);
  t.doesNotMatch(said('elsewhere/raft.ts'), /--own/);
  const [, page] = commandIn(said('elsewhere/raft.ts'), 'notebook');
  t.equal(resolveNotebookPage(page), 'docs/database-own-node.html');
  t.end();
});
