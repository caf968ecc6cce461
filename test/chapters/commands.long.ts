// Every command in a lesson works in a checkout, and in a project from `init`. test/package.long.ts tests that npx finds it in both.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { listMarkdownPages } from '../../apps/website/markdown/files.ts';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { runCliIn } from '../apps/cli/short-gradings.ts';
import { solutionText } from '../apps/cli/solutions.ts';
import { port } from '../apps/database/clusters.ts';
import { startInteractiveCli } from '../apps/database/terminal.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { chapterNamed } from '../support.ts';
import { isNightly } from '../tiers.ts';

/**
 * The arguments of each command, without a comment after it. A run.ts counts as `run`, which needs no new process:
 * test/apps/cli/run-chapter.long.ts compares the two, and own-project.long.ts finds each file that a page names.
 */
const commandsIn = (text: string): string[] =>
  [...text.matchAll(/npx (?:raft-notebook |(?=tsx ))(.*?)(?= {2}|`|$)/gm)].map(([, args]) =>
    args.replace(/^tsx chapters\/(\d\d-[\w-]+)\/run\.ts/, 'run $1'),
  );

const wordsOf = (args: string) => args.match(/"[^"]*"|\S+/g).map((word) => word.replace(/"/g, ''));

const pagesIn = (folder: string) => listMarkdownPages().filter((file) => file.startsWith(folder));

/** One generator writes the commands of a folder, so its last one stands for all. */
function ofWalkthroughs(): string[] {
  const all = pagesIn('traces/').flatMap((file) =>
    commandsIn(readPackageFile(file))
      .filter((args) => args.startsWith('run '))
      .map((args) => [isNightly ? args : dirname(file), args] as const),
  );
  return [...new Map(all).values()];
}

/** The reader has solved chapter 8, and has a second file for the capstone. */
async function tryCommands(t: test.Test, cwd: string, solution: string): Promise<void> {
  runCliIn(cwd, ['init', '.']);
  const headers = ['exercise', 'bug'].map((name) =>
    readFileSync(join(cwd, `chapters/03-voting/${name}.ts`), 'utf8'),
  );
  writeFileSync(join(cwd, 'chapters/08-persistence/exercise.ts'), solution);
  cpSync(join(cwd, 'capstone/raft.ts'), join(cwd, 'attempt.ts'));
  const ofLessons = pagesIn('chapters/').map(readPackageFile).flatMap(commandsIn);
  t.ok(ofLessons.includes('run 01-roles'));
  for (const args of new Set([...ofLessons, ...headers.flatMap(commandsIn), ...ofWalkthroughs()])) {
    const words = wordsOf(args);
    const [name] = words;
    // These need the reader's whole Raft. test/apps/database/capstone.long.ts runs clusters of such programs.
    if (words.includes('--node') || words.includes('--exec')) continue;
    if (name === 'cluster') {
      const cluster = startInteractiveCli(t, cwd, [...words, '--port', `${port}`]);
      await cluster.type('', /Type a command/);
      await cluster.stop();
      continue;
    }
    const { status, stdout, stderr } = runCliIn(
      cwd,
      name === 'watch' ? [...words, '--once'] : words,
    );
    // A blank exercise fails, and so may the lesson's logs.
    const allowed = ['watch', 'grade', 'check-log'].includes(name) ? [0, 1] : [0];
    t.ok(allowed.includes(status) && stdout !== '', `${args} ${stderr}`);
  }
}

const solution = solutionText(chapterNamed('08-persistence'));

test('the commands of the lessons and the walkthroughs work in a checkout', async (t) => {
  const checkout = createFolderWith({});
  // The commands write into it, so this is a copy of what they read there.
  for (const part of ['package.json', 'chapters', 'lib'])
    cpSync(join(packageRoot, part), join(checkout, part), { recursive: true });
  await tryCommands(t, checkout, solution);
});

test('the commands of the lessons and the walkthroughs work in a project', (t) =>
  tryCommands(
    t,
    createFolderWith({}),
    solution
      .replaceAll("'../../", "'raft-notebook/")
      .replaceAll("'../", "'raft-notebook/chapters/"),
  ));
