// A student's project from `init` has none of this checkout's npm scripts and Markdown files. So
// whatever a student reads must name only commands that work in the project, and must refer to a
// page with `raft-notebook notebook <page>`, which opens it in the browser.

import { cpSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import {
  listFilesRecursively,
  listMarkdownPages,
} from '../../../../apps/generate/walkthroughs/files.ts';
import { resolveNotebookPage } from '../../../../apps/cli/notebook.ts';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { solutionText } from '../solutions.ts';
import { runCliIn } from '../tiny-gradings.ts';

/** Runs the command with the variables that npx sets in a project, and returns all its output. */
function runWithNpx(cwd: string, line: string): string {
  const env = { npm_package_name: 'my-raft', npm_command: 'exec' };
  const { stdout, stderr } = runCliIn(cwd, line.split(' '), env);
  return stdout + stderr;
}

/** No test changes this project. */
const newProject = createFolderWith({});
const initOutput = runWithNpx(newProject, 'init .');

const listFiles = (folder: string) =>
  listFilesRecursively(folder).filter((file) => statSync(join(folder, file)).isFile());

/** Returns the commands in a text that would fail in the project. */
function findBrokenCommands(text: string, project = newProject): string[] {
  const { scripts, dependencies } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
  // `works` gets what the pattern's group has captured.
  const kindsOfCommand = [
    // "npm run watch", "npm start", or "npm test"
    { pattern: /npm\s+(?:run\s+|(?=start|test))([\w-]+)/g, works: (script) => script in scripts },
    // "npx tsx", or any other package but ours
    { pattern: /npx (?!raft-notebook)(\S+)/g, works: (name) => name in dependencies },
    // "npx tsx chapters/01-roles/run.ts"
    { pattern: /npx tsx ([^\s`]+)/g, works: (file) => existsSync(join(project, file)) },
    // "npx raft-notebook notebook 2"
    { pattern: /npx raft-notebook notebook ([\w./-]+)/g, works: resolveNotebookPage },
  ];

  return kindsOfCommand.flatMap(({ pattern, works }) =>
    [...text.matchAll(pattern)].filter(([, name]) => !works(name)).map(([command]) => command),
  );
}

test('the search for broken commands finds `npm run watch`, and accepts `npm test`', (t) => {
  t.deepEqual(findBrokenCommands('npm run watch -- 1, npm test'), ['npm run watch']);
  t.end();
});

test('the output of `init` and the files that it writes name no broken command', (t) => {
  t.deepEqual(findBrokenCommands(initOutput), [], 'the output');
  for (const file of listFiles(newProject)) {
    t.deepEqual(findBrokenCommands(readFileSync(join(newProject, file), 'utf8')), [], file);
  }
  t.end();
});

test('commands suggest a next step that works in the project, and name no Markdown file', (t) => {
  const project = createFolderWith({});
  cpSync(newProject, project, { recursive: true });
  writeFileSync(
    join(project, 'chapters/01-roles/exercise.ts'),
    solutionText(chapterNamed('01-roles')).replaceAll("'../../", "'raft-notebook/"),
  );

  const nextStepByCommand = {
    // "✓ Chapter 1 is solved. … The lesson: npx raft-notebook notebook 2\n\nThe exercise: npx …"
    'watch 1 --once': /is solved[^]*npx raft-notebook notebook 2\n\n.*npx raft-notebook watch 2\n/,
    // "Next: npx raft-notebook watch 2\n … The lesson: npx raft-notebook notebook 2\n"
    progress: /npx raft-notebook watch 2\n[^]*npx raft-notebook notebook 2\n/,
    'hint 2': /npx raft-notebook hint 2 /,
    'grade capstone --skip-types': /npx raft-notebook notebook capstone\n/,
  };

  for (const [command, nextStep] of Object.entries(nextStepByCommand)) {
    const output = runWithNpx(project, command);

    t.match(output, nextStep);
    t.deepEqual(findBrokenCommands(output, project), [], command);
    t.doesNotMatch(output, /\.md\b/, command);
  }
  t.end();
});

test("the notebook's lessons, recorded runs, and browser scripts name no broken command", (t) => {
  // Students don't see comments, so those are removed from both the pages and the scripts.
  const pages = listMarkdownPages().filter((file) => /^(chapters|traces)\//.test(file));
  for (const file of pages) {
    const visibleText = readPackageFile(file).replace(/<!--.*?-->/gs, '');
    const broken = findBrokenCommands(visibleText);
    if (broken.length > 0) t.fail(`${file}: ${broken.join(', ')}`);
  }

  const scripts = listFiles(join(packageRoot, 'apps/website/browser')).map((file) =>
    readPackageFile(`apps/website/browser/${file}`).replace(/^\/\/.*/gm, ''),
  );
  const brokenInScripts = scripts.flatMap((script) => findBrokenCommands(script));
  t.deepEqual(brokenInScripts, []);
  t.end();
});

test("`notebook` finds a page by its chapter or its file's name", (t) => {
  t.equal(resolveNotebookPage('3'), 'chapters/03-voting/index.html');
  t.equal(
    resolveNotebookPage('5#catch-up-quickly'),
    'chapters/05-conflict-backoff/index.html#catch-up-quickly',
  );
  t.equal(resolveNotebookPage('capstone'), 'chapters/capstone/index.html');
  t.equal(resolveNotebookPage('figure-2'), 'docs/figure-2.html');
  t.equal(resolveNotebookPage('docs/figure-2.md'), 'docs/figure-2.html');
  t.end();
});

test('`notebook` finds no page for an unknown chapter, a trace, an outside path, or no name', (t) => {
  for (const name of ['15', 'run.jsonl', '../README', '']) {
    t.equal(resolveNotebookPage(name), undefined, name);
  }
  t.end();
});
