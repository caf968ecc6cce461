// A student may edit our own rules (the reference solution) in a checkout, to see what happens.
// Commands must then use the edited rules, and blame failures on the edit rather than on a crash of
// ours. The tests run real commands in one copy of the checkout, and each undoes its edits to ours.

import { spawnSync } from 'node:child_process';
import fs, {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  symlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { ruleChecksumsFile, formatEditWarning } from '../../../lib/chapter/edited-rules.ts';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { envOutsideNpm, runCliIn } from '../../apps/cli/command.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { solutionText } from '../../apps/cli/solutions.ts';
import { gradeWithStub } from '../../apps/cli/stub-gradings.ts';
import { nextCheck, withMarks } from '../../apps/cli/watch/marks.ts';
import { installPackage, packageIn } from '../../installed.ts';
import { mockFs } from '../../mock-fs.ts';
import { runInPseudoTerminal } from '../../pseudo-terminal.ts';
import { chapterNamed } from '../../support.ts';
import { copyCheckout } from '../../tools/checkout.ts';
import { noRunChanges, noRunChangesInChapter, regex } from '../../phrases.ts';

const checkout = mkdtempSync(join(tmpdir(), 'raft-edits-'));
test.onFinish(() => rmSync(checkout, { recursive: true, force: true }));
copyCheckout(checkout);

/** Our exit codes for a mistake of the user's, and for a problem with the installation. */
const userMistake = 2;
const brokenInstallation = 3;

const rulesFile = 'chapters/03-voting/voting.ts';
const exerciseFile = 'chapters/03-voting/exercise.ts';
const originalRules = readPackageFile(rulesFile);
const solution = solutionText(chapterNamed('03-voting'));

/** The line in which a voter records its vote. Without it, a node can vote twice in a term. */
const recordVote = 'me.votedFor = request.from;';
const withoutVote = (text) => text.replace(recordVote, '');

const save = (file, text) => writeFileSync(join(checkout, file), text);

/** Replaces one of our files until the test ends. */
function edit(t, file, text) {
  save(file, text);
  t.teardown(() => save(file, readPackageFile(file)));
}

const runCommand = (command) =>
  spawnSync(command, { cwd: checkout, env: envOutsideNpm, shell: true, encoding: 'utf8' });

const runNotebook = (args) => runCommand(`node bin/raft-notebook.js ${args}`);

// Commands suggest `git checkout` to undo an edit, but only in a repository.
runCommand(
  `git init && git add ${rulesFile} && git -c user.name=a -c user.email=a@example.com commit -m a`,
);

// Every test starts with this attempt of the student's at the exercise of chapter 3.
const studentAttempt = withoutVote(solution);
save(exerciseFile, studentAttempt);

test("lesson 3's experiment says which runs change, where, and what breaks", async (t) => {
  // The lesson suggests: npx tsx chapters/03-voting/run.ts --exercise
  const [command] = readPackageFile('chapters/03-voting/README.md').match(/npx [^`]* --exercise/);
  const printWith = (text) => {
    save('mine.ts', text);
    return runCliIn(checkout, ['run', '3', '--exercise', 'mine.ts']).stdout;
  };

  const unchanged = printWith(solution);
  // This node keeps its list of the votes that it has received when it adopts a newer term.
  const harmless = printWith(solution.replace('me.votesGranted = [];', ''));
  const harmful = runCommand(command).stdout.replace(/\s+/g, ' ');

  t.match(unchanged, regex`^${noRunChangesInChapter}\n\nChapter 3`);
  // "Your rules change runs 3 and 8, but no check fails there."
  t.match(harmless, /^Your rules change runs .*\d, but no check fails there\.\n/);
  // "Your rules change runs 1 to 8. … It first differs from the original at step 3: C has
  // votedFor none instead of A. It breaks … “Election Safety”"
  t.match(
    harmful,
    /^Your rules change runs 1 to \d\. .*at step 3: C has votedFor none instead of A\. It breaks .{0,200}“Election Safety”/,
  );
});

test("a chapter's tape suite tests the edited rules, and so it fails", async (t) => {
  edit(t, rulesFile, withoutVote(originalRules));

  const { stdout } = runCommand('npx tsx suites/03-voting.ts');

  // not ok 17 shows no violation of "A vote counts for one candidate"
  t.match(stdout, /^not ok .*A vote counts for one candidate/m);
});

test('after an edit that changes a run, the generator refuses', async (t) => {
  edit(t, rulesFile, withoutVote(originalRules));

  const { status, stdout, stderr } = runCommand('npm run --silent generate');

  t.same([status, stdout], [userMistake, ''], 'the generator writes nothing');
  // There are exactly three lines:
  //   The run 03-voting/one-vote-a-term no longer matches its description. It should end like …
  //   You have edited the notebook's own rules. … you can undo the edit with:
  //     git checkout HEAD chapters/03-voting/voting.ts
  t.match(stderr, /^The run 03-voting\/\S+ no longer matches its description.*\n.*\n.*\n$/);
});

test("an undefined name in our rules is reported as the user's mistake", async (t) => {
  edit(t, rulesFile, `${originalRules}countVotez;`);

  // `progress` loads the rules with the command, and `run` only once it knows the chapter.
  for (const command of ['run 5', 'progress']) {
    const { status, stderr } = runNotebook(command);

    t.same([status, /countVotez is not defined/.test(stderr)], [userMistake, true], command);
  }
});

test('a syntax error in our rules is located, and the suggested command undoes it', async (t) => {
  edit(t, rulesFile, originalRules.replace(recordVote, 'if ('));

  const { status, stderr } = runNotebook('run 5');

  const hasStackTrace = /^ +at /m.test(stderr);
  t.same([status, hasStackTrace], [userMistake, false]);
  // The output ends with:
  //   chapters/03-voting/voting.ts:98: Expected ')', got ';'. Correct that line.
  //   You have edited the notebook's own rules. … you can undo the edit with:
  //     git checkout HEAD chapters/03-voting/voting.ts
  t.match(stderr, /voting\.ts:\d+[^]*You have edited the notebook's own rules.*\n.*\n$/);

  const [undoCommand] = stderr.match(/^ {2}git .*/m);
  runCommand(undoCommand);

  t.equal(readFileSync(join(checkout, rulesFile), 'utf8'), originalRules);
});

test('if an edit derails one of our scripts, grading points to the edit', async (t) => {
  // With this edit, two of three votes elect nobody, so a script waits in vain for a leader.
  edit(t, rulesFile, originalRules.replace('>= majority(me)', '> majority(me)'));

  for (const command of ['grade 4', 'progress']) {
    const { status, stderr } = runNotebook(command);

    t.equal(status, userMistake, command);
    t.match(stderr, /The command failed, possibly because of your edit\. Error: No AppendEntries/);
    t.doesNotMatch(stderr, /crashed with an internal error/);
  }
});

test('with edited rules, a person gets a result, but a platform gets none', async (t) => {
  edit(t, rulesFile, `${originalRules}export const mine = 1;\n`);
  mkdirSync(join(checkout, 'class'));
  save('class/ada.ts', solutionText(chapterNamed('01-roles')));
  const gradeAda = (args) => runNotebook(`grade ${args} --chapter 1 --skip-types --out result`);

  const refused = gradeAda('class --format gradescope');

  t.same([refused.status, existsSync(join(checkout, 'result'))], [userMistake, false]);
  // "git checkout HEAD chapters/03-voting/voting.ts", and then "Nothing was graded, because …"
  t.match(refused.stderr, /git checkout HEAD \S+voting\.ts\s+Nothing was graded/);

  const { status, stderr } = gradeAda('class');

  t.equal(status, 0, 'a result for a person is still written');
  t.match(stderr, /^You have edited the notebook's own rules/);
});

test('with edited rules, no class is graded, and the same holds for every platform', async (t) => {
  const { readFileSync: readOriginal } = fs;
  mockFs(t, 'readFileSync', (path, options) =>
    path === join(packageRoot, rulesFile)
      ? withoutVote(originalRules)
      : readOriginal(path, options),
  );
  const platforms = ['classroom', 'classroom50', 'junit', 'exercism'];

  for (const flags of [['--all'], ...platforms.map((each) => ['--format', each])]) {
    const refusal = await gradeWithStub(createEmptyFolder(t), ...flags).catch(String);

    t.match(refusal, /own rules are edited/, flags.join(' '));
  }
});

test('an import of a missing file in our rules is not called a crash or a missing package', async (t) => {
  edit(t, rulesFile, `${originalRules}import './no-such-file.ts';\n`);

  const { status, stderr } = runNotebook('progress');

  t.equal(status, userMistake);
  t.doesNotMatch(stderr, /crashed with an internal error|npm install/);
});

const addedLine = originalRules.split('\n').length;
const anEnum = 'export enum Mood { Calm }';
const unmarkedType = "import { Entry } from '../../lib/node/log.ts';";

test('an edit that Node.js cannot load gets one message, with its line and the remedy', async (t) => {
  const remedies = {
    [anEnum]: /enum is not supported.* Rewrite that line .* `npx tsx`/,
    // This changes only types, so it doesn't count as an edit of the rules.
    [unmarkedType]: /named 'Entry'.* `import type`/,
    'let twice; let twice;': /already been declared\. Correct that line/,
    "import '../02-terms/terms';": /Cannot find module .* include its `\.ts`/,
    "import './scenarios';": /Directory import .* `\/index\.ts`/,
  };

  for (const [added, remedy] of Object.entries(remedies)) {
    edit(t, rulesFile, `${originalRules}${added}\n`);

    const { status, stderr } = runNotebook('hint 3');

    const [message] = stderr.split('\n');
    t.ok(message.startsWith(`${rulesFile}:${addedLine}: `), stderr);
    t.match(message, remedy);
    t.same([status, /^ +at /m.test(stderr)], [userMistake, false]);
  }
});

test('the same holds for a file that every command loads, and for one without rules', async (t) => {
  for (const file of ['chapters/03-voting/teaching/chapter.ts', 'lib/node/log.ts']) {
    edit(t, file, `\n${anEnum}\n${readPackageFile(file)}`);

    for (const script of ['bin/raft-notebook.js hint 3', 'chapters/03-voting/run.ts']) {
      const { status, stderr } = runCommand(`node ${script}`);

      t.ok(stderr.startsWith(`${file}:2: TypeScript enum`), stderr);
      t.equal(status, userMistake);
    }
  }
});

test('tsx and ts-node accept an enum, an unmarked import of a type, and a type error', async (t) => {
  const typeError = "export const term: number = 'one';";
  edit(t, rulesFile, `${originalRules}${anEnum}\n${unmarkedType}\n${typeError}\n`);

  for (const tool of ['tsx', 'ts-node']) {
    // The stepper imports its code for edits and for challenges only on demand.
    const command = `npx ${tool} chapters/03-voting/run.ts --challenge --print`;

    const { status, stdout, stderr } = runCommand(command);

    t.same([status, stderr], [0, ''], tool);
    t.match(stdout, regex`^${noRunChanges}[^]*Chapter 3: Voting`);
  }
});

test("under tsx, the grader's threads accept an enum, too", async (t) => {
  edit(t, rulesFile, `${originalRules}${anEnum}\n`);
  save(
    'grade.cts',
    `import { gradeFile } from 'raft-notebook';
    gradeFile('chapters/01-roles/roles.ts', 1).then(({ text }) => console.log(text));`,
  );

  const { stdout, stderr } = runCommand('npx tsx grade.cts');

  t.match(stdout, /20 of 20 points/, stderr);
});

test('`ts-node --typeCheck` finds a type error in an edited rule', async (t) => {
  edit(t, rulesFile, originalRules.replace(recordVote, 'me.votedFor = request.term;'));

  const { status, stderr } = runCommand('npx ts-node --typeCheck chapters/03-voting/run.ts --list');

  t.equal(status, userMistake);
  // "chapters/03-voting/voting.ts(98,5): error TS2322: Type 'number' is not assignable to …"
  t.match(stderr, /voting\.ts\(\d+,\d+\): error TS2322/);
});

test('a missing package is reported despite an edit, and a comment counts as no edit', async (t) => {
  // This file has no rules, so changing it doesn't count as an edit to them.
  const otherFile = 'chapters/03-voting/teaching/chapter.ts';
  edit(t, otherFile, `import 'no-such-package';${readPackageFile(otherFile)}`);

  for (const { added, isEdit } of [
    { added: '// My note', isEdit: false },
    { added: 'export const mine = 1;', isEdit: true },
  ]) {
    edit(t, rulesFile, `${originalRules}${added}\n`);

    const { status, stderr } = runNotebook('run 3 --print');

    const warnsOfEdit = stderr.includes('You have edited');
    t.match(stderr, /^Cannot find module 'no-such-package'. Run `npm install` first/);
    t.same([status, warnsOfEdit], [brokenInstallation, isEdit], added);
  }
});

const allRuleFiles = Object.keys(JSON.parse(readPackageFile(ruleChecksumsFile)));

test('watch notices edits to the points, our library, an imported file, and our rules', async (t) => {
  edit(t, rulesFile, withoutVote(originalRules));
  mkdirSync(join(checkout, 'mine'));
  save('mine/helper.ts', 'export {};');
  const rolesSolution = solutionText(chapterNamed('01-roles'));
  edit(t, 'chapters/01-roles/exercise.ts', `import '../../mine/helper.ts';\n${rolesSolution}`);
  const replaceIn = (file, from, to) => edit(t, file, readPackageFile(file).replace(from, to));

  const command = `cd '${checkout}' && node bin/raft-notebook.js watch 1 2>/dev/null`;
  const { shows, terminal } = runInPseudoTerminal(t, command, withMarks({}));
  // This throws if the next check ends without a match.
  const waitFor = (pattern) => shows(pattern, nextCheck());

  // "You have edited our rules: chapters/03-voting/voting.ts"
  await waitFor(/edited our rules: chapters\S*voting\.ts[^]*is solved/);

  // Chapter 1's other tests are worth 15 points together.
  replaceIn('chapters/points.json', '"safety": 5', '"safety": 85');
  await waitFor(/100 of 100 points/);

  // The exercise's state lacks this new field.
  replaceIn('lib/node/contract.ts', 'interface NodeState {', '$& added: number;');
  await waitFor(/Type error/);

  // This syntax error is shown under the heading "mine/helper.ts:1".
  save('mine/helper.ts', 'export const (');
  await waitFor(/helper\.ts:1/);

  // "You have edited our rules: FILE and 38 more" leaves room for the problem.
  for (const file of allRuleFiles) replaceIn(file, /$/, 'export const mine = 1;\n');
  await waitFor(/edited our rules: \S+ and \d+ more[^]*helper\.ts:1/);

  terminal.write('q');
  await shows(/code 0/);
});

test('with every file of rules edited, the warning names only the first few', async (t) => {
  // "… you can undo 3 of the 39 edits with: …"
  t.match(formatEditWarning(allRuleFiles), /undo 3 of the \d+ edits/);
});

test('an installed package says that its runs ignore an edit', async (t) => {
  const { project } = await installPackage();
  const parent = createEmptyFolder(t);
  const installed = join(parent, 'copy');
  cpSync(packageIn(project), installed, { recursive: true });
  symlinkSync(join(project, 'node_modules'), join(parent, 'node_modules'), 'junction');
  const printRuns = () =>
    runCommand(`node "${installed}/bin/raft-notebook.js" run 3 --print`).stdout;

  t.match(printRuns(), /^Chapter 3/);

  writeFileSync(join(installed, rulesFile), withoutVote(originalRules));

  t.match(printRuns(), /^These runs ignore your edit/);
});
