// Every command that a reader is told to type must work, both in a checkout of this repository and
// in a project from `init`. The commands come from the lessons, the headers of exercises, and the
// walkthroughs (the generated pages in traces/). test/package.long.ts tests that npx finds them.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { listMarkdownPages } from '../../apps/generate/walkthroughs/files.ts';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { runCliIn } from '../apps/cli/short-gradings.ts';
import { solutionText } from '../apps/cli/solutions.ts';
import { port } from '../apps/database/clusters.ts';
import { startInteractiveCli } from '../apps/database/terminal.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { chapterNamed } from '../support.ts';
import { isNightly, sampleUnlessNightly } from '../tiers.ts';

/**
 * Finds the arguments of each `npx raft-notebook …` or `npx tsx …` in a text. A command ends at a
 * backtick, at the end of its line, or at the two spaces before a comment.
 *
 * `npx tsx chapters/01-roles/run.ts` becomes `run 01-roles`, which needs no new process.
 * test/apps/cli/run-chapter.long.ts compares the two, and test/apps/cli/init/own-project.long.ts
 * finds each file that a page names.
 */
const findCommands = (text: string): string[] =>
  [...text.matchAll(/npx (?:raft-notebook |(?=tsx ))(.*?)(?= {2}|`|$)/gm)].map(([, args]) =>
    args.replace(/^tsx chapters\/(\d\d-[\w-]+)\/run\.ts/, 'run $1'),
  );

/** Splits at spaces, as a shell does: a text in double quotes is one word, without the quotes. */
const splitWords = (command: string) =>
  command.match(/"[^"]*"|\S+/g).map((word) => word.replace(/"/g, ''));

const pagesIn = (folder: string) => listMarkdownPages().filter((file) => file.startsWith(folder));

/**
 * Lists the `run` commands of the walkthroughs. One generator writes all those of a folder, so its
 * last one stands for the rest, except in the nightly tests.
 */
function listWalkthroughCommands(): string[] {
  const lastCommands = new Map<string, string>();
  for (const page of pagesIn('traces/')) {
    for (const command of findCommands(readPackageFile(page))) {
      if (!command.startsWith('run ')) continue;
      lastCommands.set(isNightly ? command : dirname(page), command);
    }
  }
  return [...lastCommands.values()];
}

/** Adds what some commands assume: a solved chapter 8, a begun capstone, and a second one. */
function setUpReaderFiles(cwd: string, chapter8Solution: string): void {
  runCliIn(cwd, ['init', '.']);
  writeFileSync(join(cwd, 'chapters/08-persistence/exercise.ts'), chapter8Solution);

  // This node has a state, but does nothing, so grading it stops early.
  const capstone = join(cwd, 'capstone/raft.ts');
  const fields = 'currentTerm: 0, votedFor: null, log: [], commitIndex: 0, lastApplied: 0';
  writeFileSync(
    capstone,
    readFileSync(capstone, 'utf8').replace("role: 'follower'", `$&, ${fields}`),
  );
  cpSync(capstone, join(cwd, 'attempt.ts'));
}

async function assertCommandWorks(t: test.Test, cwd: string, command: string): Promise<void> {
  const words = splitWords(command);
  const [name] = words;

  // These need the reader's whole Raft. test/apps/database/capstone.long.ts runs such programs.
  if (words.includes('--node') || words.includes('--exec')) return;

  // So does this, in an installed project. test/apps/cli/grade/test-capstone.long.ts runs it there.
  if (command === 'test capstone') return;

  // A cluster runs until it is stopped, so it only has to get as far as its prompt.
  if (name === 'cluster') {
    const cluster = startInteractiveCli(t, cwd, [...words, '--port', `${port}`]);
    await cluster.type('', /Type a command/);
    await cluster.stop();
    return;
  }

  const args = name === 'watch' ? [...words, '--once'] : words;
  const { status, stdout, stderr } = runCliIn(cwd, args);

  // A blank exercise fails, and so may the lesson's logs.
  const allowedStatuses = ['watch', 'grade', 'check-log'].includes(name) ? [0, 1] : [0];
  t.ok(allowedStatuses.includes(status) && stdout !== '', `${command} ${stderr}`);
}

function listCommands(cwd: string): string[] {
  const inLessons = pagesIn('chapters/').map(readPackageFile).flatMap(findCommands);
  const inHeaders = ['exercise.ts', 'bug.ts'].flatMap((file) =>
    findCommands(readFileSync(join(cwd, 'chapters/03-voting', file), 'utf8')),
  );

  // One generator writes `watch N` into every lesson, so the header's `watch 3` stands for them.
  const toRun = inLessons.filter((command) => isNightly || !/^watch \d+$/.test(command));
  return [...new Set([...toRun, ...inHeaders, ...listWalkthroughCommands()])];
}

const solution = solutionText(chapterNamed('08-persistence'));

test('the commands of the lessons and the walkthroughs work in a checkout', async (t) => {
  // The commands write files, so they get a copy of the parts of the repository that they read.
  const checkout = createFolderWith({});
  for (const part of ['package.json', 'chapters', 'lib']) {
    cpSync(join(packageRoot, part), join(checkout, part), { recursive: true });
  }
  setUpReaderFiles(checkout, solution);

  for (const command of sampleUnlessNightly(listCommands(checkout), 1)) {
    await assertCommandWorks(t, checkout, command);
  }
});

test('the commands of the lessons and the walkthroughs work in a project', async (t) => {
  const project = createFolderWith({});
  const solutionWithPackageImports = solution
    .replaceAll("'../../", "'raft-notebook/")
    .replaceAll("'../", "'raft-notebook/chapters/");
  setUpReaderFiles(project, solutionWithPackageImports);
  const commands = listCommands(project);

  t.ok(commands.includes('run 01-roles'), 'the commands of the lessons are found');
  for (const command of commands) await assertCommandWorks(t, project, command);
});
