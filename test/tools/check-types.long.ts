// Tests that the lint's type check holds each file to what its runtimes have.

import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, parse } from 'node:path';
import test from 'tape';
import ts from 'typescript';
import { buildSubmittedFromText } from '../../apps/grader/intake/imports.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { toForwardSlashes } from '../../lib/type-check/type-scope.ts';
import { buildTypeCheckArgs, projects } from '../../tools/check-types.ts';

function runCompiler(project: string, ...flags: string[]): string {
  const args = [...buildTypeCheckArgs(project), ...flags];
  return spawnSync(process.execPath, args, { cwd: packageRoot, encoding: 'utf8' }).stdout;
}

/** Checks a file of these lines with a project's options, and returns the compiler's output. */
function checkLines(project: string, lines: string[]): string {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'raft-types-'));
  const typeRoots = [join(packageRoot, 'node_modules/@types')];
  const tsconfig = {
    extends: join(packageRoot, project),
    // From a temporary folder, the compiler wouldn't find Node's types.
    compilerOptions: { rootDir: parse(folder.path).root, typeRoots },
    files: ['lines.mts'],
    include: [],
  };
  writeFileSync(join(folder.path, 'tsconfig.json'), JSON.stringify(tsconfig));
  writeFileSync(join(folder.path, 'lines.mts'), lines.join('\n'));
  return runCompiler(folder.path);
}

const everywhere = ['[2, 1].toSorted();'];
const inBrowser = ['document.title;'];
const inNode = [
  'Map.groupBy([1], String);',
  'new Set([1]).union(new Set([2]));',
  'new Map([[1, 2]]).getOrInsert(1, 2);',
  '[1].values().map(String);',
  '/(?i:a)b/.test("Ab");',
  'Buffer.alloc(1);',
  "import 'node:fs';",
];
// Node.js strips the interface but not the export, and then fails.
const nowhere = ['interface Shape {} export default Shape;'];

for (const [runtime, rejected] of Object.entries({
  node: [...inBrowser, ...nowhere],
  browser: [...inNode, ...nowhere],
  sandbox: [...inBrowser, ...inNode, ...nowhere],
}))
  test(`the project "${runtime}" rejects exactly the code that its runtime lacks`, (t) => {
    const lines = [...everywhere, ...inBrowser, ...inNode, ...nowhere];

    const output = checkLines(projects[runtime], [...lines, '{ using resource = null; }']);

    // "/tmp/raft-types-x/lines.mts(3,1): error TS2591: Cannot find name 'Buffer'."
    t.deepEqual(
      lines.filter((_, index) => output.includes(`lines.mts(${index + 1},`)),
      rejected,
    );
    // The error about `using` has no line: "error TS2318: Cannot find global type 'Disposable'."
    t.equal(output.includes("'Disposable'"), runtime !== 'node', 'only Node.js has `using`');
    t.end();
  });

const listCheckedFiles = (project: string) =>
  runCompiler(project, '--listFilesOnly').split(/\r?\n/);
const toCompilerPath = (file: string) => toForwardSlashes(join(packageRoot, file));
const filesOfSandbox = listCheckedFiles(projects.sandbox);
const filesOfBrowser = listCheckedFiles(projects.browser);

// One `/// <reference>` in any library would make such declarations visible to all files.
test("no import brings Node's types or newer built-ins to the browser or the sandbox", (t) => {
  // "…/lib.es2024.collection.d.ts", "…/lib.esnext.disposable.d.ts", or "…/@types/node/fs.d.ts"
  const tooNew = /\/lib\.es(next|202[4-9])|\/@types\/node\//;

  for (const files of [filesOfBrowser, filesOfSandbox]) {
    t.ok(files.includes(toCompilerPath('lib/node/log.ts')), 'imported files are checked');
    t.deepEqual(
      files.filter((file) => tooNew.test(file)),
      [],
    );
  }
  t.end();
});

test("the sandbox's project has every file that an exercise may import", (t) => {
  const allowed = gradedChapters.flatMap((chapter) => buildSubmittedFromText(chapter, '').allowed);
  // A folder ends with a slash, and not every chapter has a state.ts.
  const files = [...new Set(allowed)]
    .map(toCompilerPath)
    .flatMap((path) => (path.endsWith('/') ? ts.sys.readDirectory(path, ['.ts']) : [path]))
    .filter((file) => ts.sys.fileExists(file));

  t.ok(files.includes(toCompilerPath('chapters/03-voting/voting.ts')));
  t.deepEqual(
    files.filter((file) => !filesOfSandbox.includes(file)),
    [],
  );
  t.end();
});

test('no tsconfig has `verbatimModuleSyntax`, which would make tsx refuse valid edits', (t) => {
  for (const project of [...Object.values(projects), 'chapters/tsconfig.json']) {
    t.doesNotMatch(readPackageFile(project), /verbatimModuleSyntax/, project);
  }
  t.end();
});
