// A student experiments in a checkout, and types the commands that we suggest.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { ruleChecksumsFile, formatEditWarning } from '../../lib/edited-rules.ts';
import { readPackageFile } from '../../lib/root.ts';
import { envOutsideNpm } from '../apps/cli/command.ts';
import { solutionText } from '../apps/cli/solutions.ts';
import { runInPseudoTerminal } from '../pseudo-terminal.ts';
import { chapterNamed } from '../support.ts';
import { copyCheckout } from '../tools/checkout.ts';

const copy = mkdtempSync(join(tmpdir(), 'raft-edits-'));
test.onFinish(() => rmSync(copy, { recursive: true, force: true }));
copyCheckout(copy);

const [rules, exercise] = ['voting', 'exercise'].map((name) => `chapters/03-voting/${name}.ts`);
const vote = 'me.votedFor = request.from;';
const save = (file, text) => writeFileSync(join(copy, file), text);
const type = (command) =>
  spawnSync(command, { cwd: copy, env: envOutsideNpm, shell: true, encoding: 'utf8' });

test("lesson 3's experiment says which runs change, where, and what breaks", async (t) => {
  const [command] = readPackageFile('chapters/03-voting/README.md').match(/npx [^`]* --exercise/);
  const solution = solutionText(chapterNamed('03-voting'));
  save(exercise, solution);
  t.match(type(command).stdout, /^Your rules don't change any run in this chapter\.\n\nChapter 3/);
  save(exercise, solution.replace('me.votesGranted = [];', ''));
  t.match(type(command).stdout, /^Your rules change runs .*\d, but no check fails there\.\n/);
  save(exercise, solution.replace(vote, ''));
  t.match(
    type(command).stdout.replace(/\s+/g, ' '),
    /^Your rules change runs 1 to \d\. .*at step 3: C has votedFor none instead of A\. It breaks .{0,200}“Election Safety”/,
  );
});

test("a suite tests today's source", async (t) => {
  save(rules, readPackageFile(rules).replace(vote, ''));
  t.match(type('npx tsx suites/03-voting.ts').stdout, /^not ok .*A vote counts for one candidate/m);
  save(rules, readPackageFile(rules));
});

test('after an edit to our rules, commands name the file, and their advice undoes it', async (t) => {
  type(
    `git init && git add ${rules} && git -c user.name=a -c user.email=a@example.com commit -m a`,
  );
  save(rules, readPackageFile(rules).replace(vote, ''));
  const generated = type('npm run --silent generate');
  t.same([generated.status, generated.stdout], [2, ''], 'the generator writes nothing');
  t.match(
    generated.stderr,
    /^The run 03-voting\/\S+ no longer matches its description.*\n.*\n.*\n$/,
  );
  const { shows, terminal } = runInPseudoTerminal(
    t,
    `cd '${copy}' && node bin/raft-notebook.js watch 1 2>/dev/null`,
  );
  await shows(/edited our rules: chapters\S*voting\.ts/);
  terminal.write('q');
  save(rules, `${readPackageFile(rules)}countVotez;`);
  const misspelled = type('node bin/raft-notebook.js run 5');
  t.same([misspelled.status, /countVotez is not defined/.test(misspelled.stderr)], [2, true]);
  save(rules, readPackageFile(rules).replace(vote, 'if ('));
  const { status, stderr } = type('node bin/raft-notebook.js run 5');
  t.same([status, /^ +at /m.test(stderr)], [2, false]);
  t.match(stderr, /voting\.ts:\d+[^]*You have edited the notebook's own rules.*\n.*\n$/);
  type(stderr.match(/^ {2}git .*/m)[0]);
  t.equal(readFileSync(join(copy, rules), 'utf8'), readPackageFile(rules));
});

test('if an edit derails one of our scripts, grading points to the edit', async (t) => {
  // With this edit, two of three votes elect nobody, so a script waits in vain for a leader.
  save(rules, readPackageFile(rules).replace('>= majority(me)', '> majority(me)'));
  mkdirSync(join(copy, 'class'));
  save('class/ada.ts', solutionText(chapterNamed('04-replication')));

  for (const command of ['grade 4', 'progress']) {
    const { status, stderr } = type(`node bin/raft-notebook.js ${command}`);

    t.equal(status, 2, command);
    t.match(stderr, /The command failed, possibly because of your edit\. Error: No AppendEntries/);
    t.doesNotMatch(stderr, /crashed with an internal error/);
  }

  const { stdout } = type('node bin/raft-notebook.js grade --all class --chapter 4 --out results');

  t.match(stdout, /ada: .*Your changes to chapters\/03-voting\/voting\.ts might be the cause/);
});

test('an edit that keeps our rules from loading is no failure of ours', async (t) => {
  for (const added of ['countVotez;', "import './no-such-file.ts';"]) {
    save(rules, `${readPackageFile(rules)}${added}\n`);

    const { status, stderr } = type('node bin/raft-notebook.js progress');

    t.equal(status, 2, added);
    t.doesNotMatch(stderr, /crashed with an internal error|npm install/);
  }
});

test('a comment is no edit, and an edit does not hide a missing package', async (t) => {
  const crashing = 'chapters/03-voting/teaching/chapter.ts';
  save(crashing, `require('no-such-package');${readPackageFile(crashing)}`);
  for (const [added, warns] of [
    ['// My note', false],
    ['export const mine = 1;', true],
  ]) {
    save(rules, `${readPackageFile(rules)}${added}\n`);
    const { status, stderr } = type('node bin/raft-notebook.js run 3 --print');
    t.match(stderr, /^Cannot find module 'no-such-package'. Run `npm install` first/);
    t.same([status, stderr.includes('You have edited')], [3, warns], added);
  }
  save(crashing, readPackageFile(crashing));
});

test('with every file edited, the screen of watch still has its verdict', async (t) => {
  const files = Object.keys(JSON.parse(readPackageFile(ruleChecksumsFile)));
  for (const file of files) save(file, `${readPackageFile(file)}export const mine = 1;\n`);
  const { shows, terminal } = runInPseudoTerminal(
    t,
    `cd '${copy}' && node bin/raft-notebook.js watch 1 2>/dev/null`,
  );
  await shows(/edited our rules: \S+ and \d+ more[^]*→ /);
  terminal.write('q');
  t.match(formatEditWarning(files), /undo 3 of the \d+ edits/);
  for (const file of files) save(file, readPackageFile(file));
});

test('an installed package says that its runs ignore an edit', async (t) => {
  const run = 'node bin/raft-notebook.js run 3 --print';
  t.match(type(run).stdout, /^Chapter 3/);
  rmSync(join(copy, 'tools'), { recursive: true });
  save(rules, readPackageFile(rules).replace(vote, ''));
  t.match(type(run).stdout, /^These runs ignore your edit/);
});
