// A program that follows the manual of the latest release must work unchanged with today's package.
// These tests use what its `init` wrote, its suites, and the import paths that its manual shows.
// Such a program gets the package either installed, with compiled code, or as a link to a clone,
// which runs its sources.

import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { compileSuiteFile } from '../../apps/grader/course/suite-file.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { runSuite } from '../../lib/grader/suite.ts';
import { runCliIn } from '../apps/cli/command.ts';
import { withShortGradings } from '../apps/cli/short-gradings.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { env, installPackage, runNode, tape, tsc, tsNode, tsx } from '../installed.ts';
import { isNightly } from '../tiers.ts';
import { copyCheckout } from '../tools/checkout.ts';
import { filesOf, latestRelease, unpackFile, unpackWithPackage, withPackagePath } from './files.ts';

const { storedJson } = filesOf(latestRelease);
const chapterNames = Object.keys(storedJson('gaps.json'));

/** Returns a node_modules folder with a link to a clone that has just been upgraded. */
function linkClone(): string {
  const clone = createFolderWith({});
  copyCheckout(clone);
  mkdirSync(join(clone, 'dist/apps/grader'), { recursive: true });
  writeFileSync(join(clone, 'dist/apps/grader/debug-step.js'), 'throw new Error("outdated");');
  // This is what `npm ci` runs there.
  execFileSync(process.execPath, ['bin/prepare.js'], { cwd: clone, env });

  const modules = join(createFolderWith({}), 'node_modules');
  const { dependencies } = JSON.parse(readPackageFile('package.json'));
  // A course's tsconfig.json names @types/node, which npm installs because @types/tape needs it.
  for (const name of [...Object.keys(dependencies), '@types/node']) {
    mkdirSync(dirname(join(modules, name)), { recursive: true });
    symlinkSync(join(packageRoot, 'node_modules', name), join(modules, name), 'junction');
  }
  symlinkSync(clone, join(modules, 'raft-notebook'), 'junction');
  return modules;
}

const findInstalledModules = async () => join((await installPackage()).project, 'node_modules');

let modulesWithClone: string | undefined;
const setups = {
  'the installed package': findInstalledModules,
  'a linked clone': async () => (modulesWithClone ??= linkClone()),
};

/** Unpacks a folder that `init` wrote, and gives it today's package. */
async function install(t: test.Test, folder: string, findModules = findInstalledModules) {
  const copy = copyReleasedFolder(t, `${latestRelease}/${folder}`);
  symlinkSync(await findModules(), join(copy, 'node_modules'), 'junction');
  return copy;
}

/** The exercises of 0.14.0 differ only in comments, so their solutions serve here, too. */
const copySolutions = (t: test.Test, folder: string) =>
  cpSync(copyReleasedFolder(t, '401df15c/solved/chapters'), folder, { recursive: true });

/** Gets the class `Log` in four ways, of which a CommonJS file turns the first two into `require`. */
const compareClasses = `import { Log } from 'raft-notebook/lib/node/log.ts';
import { Log as LogOfApi, solution } from 'raft-notebook';

// ts-node would turn a plain \`import()\` into \`require\`, too.
void eval("import('raft-notebook/lib/node/log.ts')").then((imported: { Log: unknown }) => {
  const { log } = solution(4).init('A', []);
  console.log('#', [LogOfApi, imported.Log, log?.constructor].map((each) => each === Log).join());
});
`;

for (const [setup, findModules] of Object.entries(setups)) {
  for (const [name, runner] of Object.entries({ tsx, 'ts-node': tsNode })) {
    test(`with ${setup}, the project's run.ts plays a solved exercise under ${name}`, async (t) => {
      const project = await install(t, 'project', findModules);
      copySolutions(t, join(project, 'chapters'));
      const args = ['chapters/03-voting/run.ts', '--print', '--exercise'];

      const { status, stdout, stderr } = runNode(project, runner, ...args);

      t.deepEqual([status, stderr], [0, '']);
      // "Step 3, 160 ms: C receives RequestVote from A."
      t.match(stdout, /^Step 3\b/m);
    });
  }

  for (const [name, runner] of Object.entries({ tsx, 'ts-node': tsNode, tape })) {
    test(`with ${setup} and ${name}, the course's test passes, and gets one copy of a class`, async (t) => {
      const course = await install(t, 'course', findModules);
      appendFileSync(join(course, '03-voting/course.ts'), compareClasses);

      const { status, stdout, stderr } = runNode(course, runner, '03-voting/course.ts');

      t.equal(status, 0, stderr);
      t.match(stdout, /^# pass +1$/m);
      t.match(stdout, /^# true,true,true$/m);
    });
  }

  for (const folder of ['course', 'handout']) {
    test(`with ${setup}, \`tsc\` finds no error in the ${folder}, which has an own chapter`, async (t) => {
      const { status, stdout } = runNode(await install(t, folder, findModules), tsc, '-p', '.');

      t.equal(status, 0, stdout);
    });
  }

  test(`with ${setup}, the handout's blank exercise loads under tsx`, async (t) => {
    const handout = await install(t, 'handout', findModules);

    const { status, stderr } = runNode(handout, tsx, 'chapters/20-commit-notice/exercise.ts');

    t.equal(status, 0, stderr);
  });

  test(`with ${setup}, a stored ask.cjs that names a file in dist/ asks its question`, async (t) => {
    const root = join(await findModules(), 'raft-notebook');
    const script = withPackagePath(filesOf('d845b0f2').stored('ask/ask.cjs.gz'), root);

    const { stdout } = runNode(createFolderWith({ 'ask.cjs': script }), 'ask.cjs', 'raft.py');

    t.match(stdout, /\[y\/N\]/);
  });
}

test("under tsx, a mistake in the flags of the project's run.ts gets a message, not a crash", async (t) => {
  // The code that refuses the file is imported later than the code that prints the message.
  const args = ['chapters/03-voting/run.ts', '--exercise', 'missing.ts'];

  const { status, stderr } = runNode(await install(t, 'project'), tsx, ...args);

  t.equal(status, 2);
  t.match(stderr, /^.*missing\.ts.*\n$/);
});

test("each chapter's blank exercise and bug.ts load under tsx, and so does the capstone", async (t) => {
  const project = await install(t, 'project');
  const files = globSync('{chapters/*/{exercise,bug},capstone/raft}.ts', { cwd: project });
  writeFileSync(join(project, 'load.ts'), files.map((file) => `import './${file}';`).join('\n'));

  const { status, stderr } = runNode(project, tsx, 'load.ts');

  t.equal(files.length, 2 * chapterNames.length + 1);
  t.equal(status, 0, stderr);
});

/** For each import path in docs/api.md, the names that the manual and the exercises show. */
const shownImports = Object.entries<{ values: string[]; types: string[] }>(
  storedJson('imports.json.gz'),
);

test('every import path in the manual gives its values to `require` and to `import`', async (t) => {
  const project = await install(t, 'project');
  writeFileSync(
    join(project, 'missing.mjs'),
    `import { createRequire } from 'node:module';
    const require = createRequire(import.meta.url);
    for (const [path, { values }] of ${JSON.stringify(shownImports)}) {
      for (const exported of [require(path), await import(path)]) {
        for (const name of values) if (exported[name] === undefined) console.log(name, path);
      }
    }
    if (!require('raft-notebook/package.json').version) console.log('version');`,
  );

  const { status, stdout, stderr } = runNode(project, 'missing.mjs');

  t.equal(shownImports.length, 109, 'the stored list has been read');
  t.equal(status, 0, stderr);
  t.equal(stdout, '', 'no name is missing');
});

test("`tsc` accepts the project's files, solved exercises, and every import in the manual", async (t) => {
  const project = await install(t, 'project');
  const solved = join(project, 'solved');
  copySolutions(t, solved);
  cpSync(join(project, 'chapters/tsconfig.json'), join(solved, 'tsconfig.json'));
  // Several paths export the same name, so each gets an alias, as in `Run as Run_4`.
  const imports = shownImports.map(([path, { values, types }], index) => {
    const names = [...values, ...types].map((name) => `${name} as ${name}_${index}`);
    return `import type { ${names.join(', ')} } from '${path}';`;
  });
  // The project's own tsconfig.json covers this file, and the chapters' run.ts files.
  writeFileSync(join(project, 'chapters/imports.ts'), imports.join('\n'));

  for (const folder of ['.', 'chapters', 'solved', 'capstone', 'tests']) {
    const { status, stdout } = runNode(project, tsc, '-p', folder);

    t.deepEqual([status, stdout], [0, ''], folder);
  }
});

test('the package has the files that the commands in the manual use', async (t) => {
  const installed = join(await findInstalledModules(), 'raft-notebook');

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

  t.deepEqual(missing, []);
});

test("the course's example test passes under `test`, with the course's seed", (t) => {
  const course = unpackWithPackage(t, `${latestRelease}/course`);

  const { status, stdout } = runCliIn(course, ['test', '03-voting/course.ts']);

  t.equal(status, 0, stdout);
  t.ok(stdout.includes(`seed ${storedJson('course/course.json.gz').seed}`));
  t.end();
});

test("the project's example test of the capstone passes with a correct node", (t) => {
  const project = unpackWithPackage(t, `${latestRelease}/project`);
  const correctNode = join(packageRoot, 'test/plain/figure-2.ts');

  const { status, stdout } = runCliIn(project, ['test', 'tests/capstone.test.ts', correctNode]);

  t.equal(status, 0, stdout);
  t.end();
});

// A teacher may copy tests from suites/, where they name goals, checks, and attacks.
test("a copy of each chapter's tape suite passes with our solution", async (t) => {
  // The suites from chapter 10 on use the same API, and take most of the time.
  for (const chapter of chapterNames.filter((name) => isNightly || name < '10')) {
    const assignment = assignmentNamed(chapter);
    const file = unpackFile(`${latestRelease}/suites/${chapter}.ts.gz`);
    const suite = await compileSuiteFile(file);
    const seed = 1;

    const results = await withShortGradings(() =>
      runSuite(assignment, suite, assignment.node, seed),
    );

    const testCount = readFileSync(file, 'utf8').match(/^ *test\(/gm).length;
    const failed = results.filter(({ status }) => status !== 'passed');
    t.deepEqual([results.length, failed], [testCount, []], `${chapter}: all tests run, and pass`);
  }
});
