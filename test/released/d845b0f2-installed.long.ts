// A program that follows the manual of release 0.15.0 (commit d845b0f2) must work unchanged with
// today's package. These tests use the project that its `init` wrote, and the import paths that its
// manual shows. Such a program gets the package either installed, with compiled code, or as a link
// to a clone, which runs its sources.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { compilePackage } from '../../tools/build.ts';
import { envOutsideNpm } from '../apps/cli/command.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { copyCheckout } from '../tools/checkout.ts';
import { copyLatestFolder, filesOf } from './files.ts';

const { stored, storedJson } = filesOf('d845b0f2');

const binaryOf = (name: string, file: string) => join(packageRoot, 'node_modules', name, file);

const tape = binaryOf('tape', 'bin/tape');
const tsx = binaryOf('tsx', 'dist/cli.mjs');
const tsNode = binaryOf('ts-node', 'dist/bin.js');
/** The version of TypeScript that a project gets with the package. */
const tsc = binaryOf('typescript', 'bin/tsc');
const nativeTsc = binaryOf('typescript-native', 'bin/tsc');

const runNode = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, args, { cwd, env: envOutsideNpm, encoding: 'utf8' });

/** Returns a node_modules folder with our dependencies. */
function linkDependencies(): string {
  const modules = join(createFolderWith({}), 'node_modules');
  const { dependencies } = JSON.parse(readPackageFile('package.json'));

  // A course's tsconfig.json names @types/node, which npm installs because @types/tape needs it.
  for (const name of new Set([...Object.keys(dependencies), '@types/node'])) {
    mkdirSync(dirname(join(modules, name)), { recursive: true });
    symlinkSync(join(packageRoot, 'node_modules', name), join(modules, name), 'junction');
  }
  return modules;
}

/**
 * Returns a node_modules folder with today's package. test/package.long.ts tries the real
 * `npm pack`, which is much slower, because it builds the website.
 */
function installPackage(): string {
  const modules = linkDependencies();
  const installed = join(modules, 'raft-notebook');
  const { files } = JSON.parse(readPackageFile('package.json'));

  // In `files`, an entry such as "!dist/apps/website" leaves out a part of another entry.
  const isExclusion = (entry: string) => entry.startsWith('!');
  for (const entry of files.filter((each) => !isExclusion(each) && each !== 'dist')) {
    cpSync(join(packageRoot, entry), join(installed, entry), { recursive: true });
  }
  compilePackage(installed);
  for (const entry of files.filter(isExclusion)) {
    rmSync(join(installed, entry.slice(1)), { recursive: true, force: true });
  }
  return modules;
}

/** Returns a node_modules folder with a link to a clone that has just been upgraded. */
function linkClone(): string {
  const clone = createFolderWith({});
  copyCheckout(clone);
  mkdirSync(join(clone, 'dist/apps/grader'), { recursive: true });
  writeFileSync(join(clone, 'dist/apps/grader/debug-step.js'), 'throw new Error("outdated");');
  // This is what `npm ci` runs there.
  execFileSync(process.execPath, ['bin/prepare.js'], { cwd: clone, env: envOutsideNpm });

  const modules = linkDependencies();
  symlinkSync(clone, join(modules, 'raft-notebook'), 'junction');
  return modules;
}

const modules = installPackage();
const setups = { 'the installed package': modules, 'a linked clone': linkClone() };

function withModules(folder: string, modulesFolder: string): string {
  symlinkSync(modulesFolder, join(folder, 'node_modules'), 'junction');
  return folder;
}

/** Unpacks the stored project, with its blank exercises, and gives it today's package. */
const installProject = (t: test.Test, modulesFolder = modules) =>
  withModules(copyLatestFolder(t, 'project'), modulesFolder);

/** The exercises of 0.14.0 differ only in comments, so their solutions serve here, too. */
function installSolvedProject(t: test.Test, modulesFolder = modules): string {
  const project = installProject(t, modulesFolder);
  cpSync(copyReleasedFolder(t, '401df15c/solved'), project, { recursive: true });
  return project;
}

/** Gets the class `Log` in four ways, of which a CommonJS file turns the first two into `require`. */
const compareClasses = `import { Log } from 'raft-notebook/lib/node/log.ts';
import { Log as LogOfApi, solution } from 'raft-notebook';

// ts-node would turn a plain \`import()\` into \`require\`, too.
void eval("import('raft-notebook/lib/node/log.ts')").then((imported: { Log: unknown }) => {
  const { log } = solution(4).init('A', []);
  console.log([LogOfApi, imported.Log, log?.constructor].map((each) => each === Log).join());
});
`;

for (const [setup, modulesFolder] of Object.entries(setups)) {
  const installCourse = (t) => withModules(copyLatestFolder(t, 'course'), modulesFolder);

  for (const [name, runner] of Object.entries({ tsx, 'ts-node': tsNode })) {
    test(`with ${setup}, the project's run.ts plays a solved exercise under ${name}`, (t) => {
      const project = installSolvedProject(t, modulesFolder);
      const args = ['chapters/03-voting/run.ts', '--print', '--exercise'];

      const { status, stdout, stderr } = runNode(project, runner, ...args);

      t.deepEqual([status, stderr], [0, '']);
      // "Step 3, 160 ms: C receives RequestVote from A."
      t.match(stdout, /^Step 3\b/m);
      t.end();
    });

    test(`with ${setup}, a script under ${name} gets one copy of a class`, (t) => {
      const course = installCourse(t);
      writeFileSync(join(course, 'compare.ts'), compareClasses);

      const { stdout, stderr } = runNode(course, runner, 'compare.ts');

      t.equal(stdout, 'true,true,true\n', stderr);
      t.end();
    });
  }

  for (const [name, runner] of Object.entries({ tsx, 'ts-node': tsNode, tape })) {
    test(`with ${setup}, the course's example test passes under ${name}`, (t) => {
      const course = installCourse(t);

      const { status, stdout, stderr } = runNode(course, runner, '03-voting/course.ts');

      t.equal(status, 0, stderr);
      t.match(stdout, /^# pass +1$/m);
      t.end();
    });
  }

  for (const [name, unpack] of Object.entries({
    course: (t) => copyLatestFolder(t, 'course'),
    handout: (t) => copyReleasedFolder(t, 'd845b0f2/handout'),
  })) {
    test(`with ${setup}, \`tsc\` finds no error in the ${name}, which has an own chapter`, (t) => {
      const copy = withModules(unpack(t), modulesFolder);

      const { status, stdout } = runNode(copy, nativeTsc, '--noEmit', '-p', '.');

      t.equal(status, 0, stdout);
      t.end();
    });
  }

  test(`with ${setup}, the handout's blank exercise loads under tsx`, (t) => {
    const handout = withModules(copyReleasedFolder(t, 'd845b0f2/handout'), modulesFolder);

    const { status, stderr } = runNode(handout, tsx, 'chapters/20-commit-notice/exercise.ts');

    t.equal(status, 0, stderr);
    t.end();
  });

  test(`with ${setup}, a stored ask.cjs, which names a file in dist/, asks its question`, (t) => {
    const root = JSON.stringify(join(modulesFolder, 'raft-notebook')).slice(1, -1);
    const folder = createFolderWith({
      'ask.cjs': stored('ask/ask.cjs.gz').replace('<package>', root),
    });

    const { stdout } = runNode(folder, 'ask.cjs', 'raft.py');

    t.match(stdout, /will run raft\.py outside the sandbox/);
    t.end();
  });
}

test("under tsx, a mistake in the flags of the project's run.ts gets a message, not a crash", (t) => {
  // The code that refuses the file is imported later than the code that prints the message.
  const args = ['chapters/03-voting/run.ts', '--exercise', 'missing.ts'];

  const { status, stderr } = runNode(installProject(t), tsx, ...args);

  t.equal(status, 2);
  t.match(stderr, /^.*missing\.ts.*\n$/);
  t.end();
});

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
