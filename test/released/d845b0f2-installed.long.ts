// A program that follows the manual of release 0.15.0 (commit d845b0f2) must work unchanged with
// today's package. These tests use the project that its `init` wrote, and the import paths that its
// manual shows. A link to this checkout would not do as the package: a checkout has files that the
// package lacks, and may lack the type declarations.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import '../../bin/refresh.js';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { envOutsideNpm } from '../apps/cli/command.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { copyLatestFolder, filesOf } from './files.ts';

const { storedJson } = filesOf('d845b0f2');

const binaryOf = (name: string, file: string) => join(packageRoot, 'node_modules', name, file);

const tsx = binaryOf('tsx', 'dist/cli.mjs');
const tsNode = binaryOf('ts-node', 'dist/bin.js');
/** The version of TypeScript that a project gets with the package. */
const tsc = binaryOf('typescript', 'bin/tsc');
const nativeTsc = binaryOf('typescript-native', 'bin/tsc');

const runNode = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, args, { cwd, env: envOutsideNpm, encoding: 'utf8' });

/**
 * Returns a node_modules folder with today's package and its dependencies. test/package.long.ts
 * tries the real `npm pack`, which is much slower, because it compiles everything again and builds
 * the website.
 */
function installPackage(): string {
  const modules = join(createFolderWith({}), 'node_modules');
  const installed = join(modules, 'raft-notebook');
  const { files, dependencies } = JSON.parse(readPackageFile('package.json'));

  // In `files`, an entry such as "!dist/apps/website" leaves out a part of another entry.
  const isExclusion = (entry: string) => entry.startsWith('!');
  const excluded = files.filter(isExclusion).map((entry) => join(packageRoot, entry.slice(1)));
  excluded.push(join(packageRoot, 'dist/site'));
  // Other tests may be compiling into dist/. The compiler's temporary files end in a number.
  const filter = (path: string) => !excluded.includes(path) && !/\.\d+$/.test(path);
  for (const entry of ['package.json', ...files.filter((each) => !isExclusion(each))]) {
    cpSync(join(packageRoot, entry), join(installed, entry), { recursive: true, filter });
  }

  const declarationFlags = ['-p', 'tools/tsconfig.types.json', '--outDir', join(installed, 'dist')];
  execFileSync(process.execPath, [nativeTsc, ...declarationFlags], { cwd: packageRoot });

  // A course's tsconfig.json names @types/node, which npm installs because @types/tape needs it.
  for (const name of new Set([...Object.keys(dependencies), '@types/node'])) {
    mkdirSync(dirname(join(modules, name)), { recursive: true });
    symlinkSync(join(packageRoot, 'node_modules', name), join(modules, name), 'junction');
  }
  return modules;
}

const modules = installPackage();

/** Unpacks the stored project, with its blank exercises, and gives it today's package. */
function installProject(t: test.Test): string {
  const project = copyLatestFolder(t, 'project');
  symlinkSync(modules, join(project, 'node_modules'), 'junction');
  return project;
}

/** The exercises of 0.14.0 differ only in comments, so their solutions serve here, too. */
function installSolvedProject(t: test.Test): string {
  const project = installProject(t);
  cpSync(copyReleasedFolder(t, '401df15c/solved'), project, { recursive: true });
  return project;
}

for (const [name, runner] of Object.entries({ tsx, 'ts-node': tsNode })) {
  test(`the project's run.ts plays a solved exercise under ${name}`, (t) => {
    const args = ['chapters/03-voting/run.ts', '--print', '--exercise'];

    const { status, stdout, stderr } = runNode(installSolvedProject(t), runner, ...args);

    t.equal(status, 0, stderr);
    // "Step 3, 160 ms: C receives RequestVote from A."
    t.match(stdout, /^Step 3\b/m);
    t.end();
  });
}

test("each chapter's blank exercise and bug.ts load, and so does the capstone", (t) => {
  const project = installProject(t);
  const chapters = Object.keys(filesOf('401df15c').storedJson('gaps.json'));
  const files = chapters.flatMap((chapter) =>
    ['exercise.ts', 'bug.ts'].map((file) => `./chapters/${chapter}/${file}`),
  );
  const imports = [...files, './capstone/raft.ts'].map((file) => `import '${file}';`);
  writeFileSync(join(project, 'load.ts'), imports.join('\n'));

  const { status, stderr } = runNode(project, tsx, 'load.ts');

  t.equal(status, 0, stderr);
  t.end();
});

for (const [kind, install, folder] of [
  ['blank', installProject, 'chapters'],
  ['solved', installSolvedProject, 'chapters'],
  ['blank', installProject, 'capstone'],
] as const) {
  test(`\`tsc -p ${folder}\` finds no error in the ${kind} project`, (t) => {
    const { status, stdout } = runNode(install(t), tsc, '-p', folder);

    t.equal(status, 0, stdout);
    t.end();
  });
}

for (const [name, unpack] of Object.entries({
  course: (t) => copyLatestFolder(t, 'course'),
  handout: (t) => copyReleasedFolder(t, 'd845b0f2/handout'),
})) {
  test(`\`tsc\` finds no error in the ${name}, which has an instructor's own chapter`, (t) => {
    const copy = unpack(t);
    symlinkSync(modules, join(copy, 'node_modules'), 'junction');

    const { status, stdout } = runNode(copy, nativeTsc, '--noEmit', '-p', '.');

    t.equal(status, 0, stdout);
    t.end();
  });
}

/** For each import path in docs/api.md, the names that the manual shows. */
const shownImports = Object.entries<{ values: string[]; types: string[] }>(
  storedJson('imports.json.gz'),
);

test('every import path in the manual gives its values to `require` and to `import`', (t) => {
  const project = installProject(t);
  writeFileSync(
    join(project, 'missing.mjs'),
    `import { createRequire } from 'node:module';
    const require = createRequire(import.meta.url);
    for (const [path, { values }] of ${JSON.stringify(shownImports)}) {
      for (const exported of [require(path), await import(path)]) {
        for (const name of values) if (exported[name] === undefined) console.log(name, path);
      }
    }`,
  );

  const { status, stdout, stderr } = runNode(project, 'missing.mjs');

  t.equal(shownImports.length, 108, 'the stored list has been read');
  t.equal(status, 0, stderr);
  t.equal(stdout, '', 'no name is missing');
  t.end();
});

test('every import path in the manual declares its values and types', (t) => {
  const project = installProject(t);
  // Several paths export the same name, so each gets an alias, as in `Run as Run_4`.
  const imports = shownImports.map(([path, { values, types }], index) => {
    const names = [...values, ...types].map((name) => `${name} as ${name}_${index}`);
    return `import type { ${names.join(', ')} } from '${path}';`;
  });
  writeFileSync(join(project, 'chapters/imports.ts'), imports.join('\n'));

  // The project's own tsconfig.json covers this file, and the chapters' run.ts files.
  const { status, stdout } = runNode(project, nativeTsc, '-p', '.');

  t.equal(status, 0, stdout);
  t.end();
});

test('the package has its version, and the files that the commands in the manual use', (t) => {
  const installed = join(modules, 'raft-notebook');
  const printVersion = ['--print', "require('raft-notebook/package.json').version"];

  const { stdout } = runNode(installProject(t), ...printVersion);
  const missing = [
    'chapters/03-voting/voting.ts',
    'chapters/14-operations/logs/m1.jsonl',
    'docs/etcd-logs/two-leaders.ndjson.gz',
    'starters/capstone',
    'starters/etcd',
    'starters/go',
    'starters/python',
    'suites/03-voting.ts',
  ].filter((file) => !existsSync(join(installed, file)));

  // "0.15.0"
  t.match(stdout, /^\d+\.\d+\.\d+/);
  t.deepEqual(missing, []);
  t.end();
});
