// A student's project has none of a checkout's scripts and files, so nothing that a student reads may name them.

import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import {
  listFilesRecursively,
  listMarkdownPages,
} from '../../../../apps/website/markdown/files.ts';
import { resolveNotebookPage } from '../../../../apps/cli/notebook.ts';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { runCliIn } from '../short-gradings.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { solutionText } from '../solutions.ts';

const project = createFolderWith({});

const filesIn = (folder: string) =>
  listFilesRecursively(folder).filter((file) => statSync(join(folder, file)).isFile());

/** As npx starts it there. */
function typed(...args: string[]): string {
  const ran = runCliIn(project, args, { npm_package_name: 'my-raft', npm_command: 'exec' });
  return ran.stdout + ran.stderr;
}

/** The commands in a text that would fail in the project. */
function failingIn(text: string): string[] {
  const { scripts, dependencies } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
  const found = (pattern: RegExp, works: (name: string) => unknown) =>
    [...text.matchAll(pattern)].filter(([, name]) => !works(name)).map(([command]) => command);
  return [
    ...found(/npm\s+(?:run\s+|(?=start|test))([\w-]+)/g, (name) => name in scripts),
    ...found(/npx (?!raft-notebook)(\S+)/g, (name) => name in dependencies),
    ...found(/npx tsx ([^\s`]+)/g, (file) => existsSync(join(project, file))),
    ...found(/npx raft-notebook notebook ([\w./-]+)/g, resolveNotebookPage),
  ];
}

test('the files of a new project name only commands and pages that it has', (t) => {
  t.deepEqual(failingIn(typed('init', '.')), []);
  for (const file of filesIn(project))
    t.deepEqual(failingIn(readFileSync(join(project, file), 'utf8')), [], file);
  t.deepEqual(failingIn('npm run watch -- 1, npm test'), ['npm run watch']);
  t.end();
});

test('what the commands print leads to the notebook, and not into the package', (t) => {
  writeFileSync(
    join(project, 'chapters/01-roles/exercise.ts'),
    solutionText(chapterNamed('01-roles')).replaceAll("'../../", "'raft-notebook/"),
  );
  for (const file of filesIn(project).filter((each) => /^chapters\/(?!0[12]|.*run\.ts)/.test(each)))
    rmSync(join(project, file));
  for (const [args, says] of [
    [
      'watch 1 --once',
      /is solved[^]*npx raft-notebook notebook 2\n\n.*npx raft-notebook watch 2\n/,
    ],
    ['progress', /npx raft-notebook watch 2\n[^]*npx raft-notebook notebook 2\n/],
    ['hint 2', /npx raft-notebook hint 2 /],
    ['grade capstone --skip-types', /npx raft-notebook notebook capstone\n/],
  ] as const) {
    const text = typed(...args.split(' '));
    t.match(text, says);
    t.deepEqual(failingIn(text), [], args);
    t.doesNotMatch(text, /\.md\b/, args);
  }
  t.end();
});

test('the lessons and the runs in the notebook name only commands that a project has', (t) => {
  for (const file of listMarkdownPages().filter((each) => /^(chapters|traces)\//.test(each))) {
    const failing = failingIn(readPackageFile(file).replace(/<!--.*?-->/gs, ''));
    if (failing.length > 0) t.fail(`${file}: ${failing.join(', ')}`);
  }
  const scripts = filesIn(join(packageRoot, 'apps/website/browser')).map((file) =>
    readPackageFile(`apps/website/browser/${file}`).replace(/^\/\/.*/gm, ''),
  );
  t.deepEqual(scripts.flatMap(failingIn), []);
  t.end();
});

test('a page has the name of its chapter or of its file', (t) => {
  t.equal(resolveNotebookPage('3'), 'chapters/03-voting/index.html');
  t.equal(
    resolveNotebookPage('5#on-the-follower'),
    'chapters/05-conflict-backoff/index.html#on-the-follower',
  );
  t.equal(resolveNotebookPage('capstone'), 'chapters/capstone/index.html');
  for (const name of ['figure-2', 'docs/figure-2.md'])
    t.equal(resolveNotebookPage(name), 'docs/figure-2.html');
  for (const name of ['15', 'run.jsonl', '../README', ''])
    t.equal(resolveNotebookPage(name), undefined, name);
  t.end();
});
