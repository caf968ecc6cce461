// Tests `run` with a student's own node in Python: a new cluster, a lesson's run, and a saved run.
// `--moves` stands in for the keyboard.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../lib/files/root.ts';
import type { Edit } from '../../bugs/edited.ts';
import { withEdits } from '../../bugs/edited.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { runCliIn } from './command.ts';

const skip = spawnSync('python3', ['--version']).status !== 0 && !process.env.NO_SKIPS;

const pythonWith = (...edits: Edit[]) => withEdits(readPackageFile('test/plain/raft.py'), edits);

const withoutCommitRule: Edit = [' and term_at(me, n) == me["currentTerm"]', ''];

/** Runs this line at the end of each step. */
const inEachStep = (line: string): Edit => [
  'def commit_and_apply(me):\n',
  `def commit_and_apply(me):\n    ${line}\n`,
];

const project = createFolderWith({
  'chapters/01-roles/exercise.ts': '',
  'capstone/raft.py': pythonWith(withoutCommitRule),
  'repaired.py': pythonWith(),
  'my node/prints.py': pythonWith(
    inEachStep('print("\\x1b[2Jterm", me["currentTerm"], file=sys.stderr)'),
  ),
  'crashes.py': pythonWith(inEachStep('assert me["id"] != "B", "not B"')),
});

/** The text has single spaces in place of line breaks. */
function run(...args: string[]) {
  const { status, stdout, stderr } = runCliIn(project, ['run', ...args]);
  return { status, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

test('`run capstone` opens a cluster that takes moves, and names its checks', { skip }, (t) => {
  // A client's command is possible even at the first milestone, whose chapter has no log.
  const { text } = run('capstone', '--moves', 'expire A, talk A B, ask A x=1');

  t.match(text, /^raft\.py · checks of capstone-elect /);
  t.match(text, /A becomes leader in term 1/);
  t.match(text, /A appends x=1/);
  t.match(text, /No check fails in these steps/);
  t.end();
});

test('a node without the commit rule loses the write in Figure 8', { skip }, (t) => {
  const faulty = run('commit-safely', '--scenario', 'figure-8').text;
  const repaired = run('commit-safely', 'repaired.py', '--scenario', 'figure-8').text;

  t.match(faulty, /This breaks “A leader commits by an entry of its own term”/);
  t.match(faulty, /This breaks “Leader Completeness”/);
  t.match(faulty, /prepared state, .*? so this run is not a verdict/);
  t.match(repaired, /No check fails in these steps/);
  t.end();
});

test("a prepared state doesn't give a node a store that it never updates", { skip }, (t) => {
  const flags = ['--scenario', 'figure-8', '--step', '26'];

  const ours = run('5', ...flags).text;
  const theirs = run('5', '--exercise', 'capstone/raft.py', ...flags).text;

  t.match(ours, /machine \{/);
  t.match(theirs, /Step 26/);
  t.doesNotMatch(theirs, /machine \{|x is 1/);
  t.end();
});

test("after a move, the milestone's checks apply, and not only the guarantees", { skip }, (t) => {
  // In step 9 of the lesson, this reply tells A that a majority has the entry of term 2.
  const flags = ['--scenario', 'figure-8', '--step', '8'];

  const { text } = run('commit-safely', ...flags, '--moves', 'deliver AppendEntriesReply C A');

  t.match(text, /Outcome It breaks “A leader commits by an entry of its own term”/);
  t.end();
});

test('a saved run is replayed on the node that the command names, or on none', { skip }, (t) => {
  run('commit-safely', '--scenario', 'figure-8', '--out', 'lost.trace.jsonl');

  const same = run('lost.trace.jsonl', 'capstone').text;
  const repaired = run('lost.trace.jsonl', 'repaired.py', '--step', '9').text;
  const alone = run('lost.trace.jsonl', '--moves', 'crash A');

  t.match(same, /checks of capstone-commit-safely .* takes the same 34 steps .* It breaks/);
  t.match(repaired, /No check fails in these steps\. .* Other runs may still fail/);
  t.doesNotMatch(repaired, /It breaks/);
  t.equal(alone.status, 2, 'the capstone is not started for a trace alone');
  t.end();
});

test('a replay counts the acts that it skips, and judges no deadline', { skip }, (t) => {
  // The grader's trace of a missed deadline has findings and a seed, but no violation.
  const lesson = readPackageFile('traces/07-prevote/clean-pre-vote.trace.jsonl');
  const findings = [{ step: 1, title: 'Too late', says: 'Nobody was elected.' }];
  const fields = JSON.stringify({ seed: 1, findings }).slice(1, -1);
  writeFileSync(join(project, 'late.jsonl'), lesson.replace('"nodes":[', `${fields},"nodes":[`));

  const { text } = run('late.jsonl', 'repaired.py');

  // "It took 5 of the 13 steps. 8 were skipped as impossible"
  t.match(text, /It took \d+ of the 13 steps\. \d+ were skipped/);
  t.match(text, /missed a deadline, which a replay cannot judge/);
  t.doesNotMatch(text, /Nobody was elected/);
  t.end();
});

test('a replay does not judge a lost attack, even if no check fails', { skip }, (t) => {
  run('elect', '--moves', 'expire A', '--out', 'attack.jsonl');
  const file = join(project, 'attack.jsonl');
  const findings = [{ step: 1, title: 'Here it goes wrong', says: 'A is too strict.' }];
  const fields = JSON.stringify({ scenario: 'attack', findings }).slice(1, -1);
  writeFileSync(file, readFileSync(file, 'utf8').replace('"scenario":"my-exercise-run"', fields));

  const { text } = run('attack.jsonl', 'capstone');

  t.match(text, /takes the same 1 step .* a lost attack, which a replay cannot judge/);
  t.match(text, /A is too strict/);
  t.end();
});

test('each step shows what the node printed, without control characters', { skip }, (t) => {
  const exec = ['--exec', 'python3 prints.py'];

  const { text } = run('capstone', 'my node', ...exec, '--moves', 'expire A, expire A');

  t.match(text, /Step 1,.* Printed A: \ufffd\[2Jterm 1 .*Step 2,.* Printed A: \ufffd\[2Jterm 2 /);
  t.end();
});

test('a crash in a move names its line, and the next move works', { skip }, (t) => {
  const lines = readFileSync(join(project, 'crashes.py'), 'utf8').split('\n');
  const line = lines.findIndex((each) => each.includes('not B')) + 1;

  const { text } = run('capstone', 'crashes.py', '--moves', 'expire B, expire A, talk A C');

  t.match(text, new RegExp(`Your code fails .*not B.*crashes\\.py:${line}.* So B does nothing`));
  t.match(text, /A becomes leader/);
  t.end();
});
