// `run 6 --logs` takes a cluster's logs, and answers whether they can occur, who can win an
// election, and which entries are safe. It offers runs that show its answers, and can write a
// worksheet. A log is written as the terms of its entries, with commas or line breaks between logs.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { runCliIn } from '../../apps/cli/command.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { firstRowHint, regex, tooManyLogs } from '../../phrases.ts';

const runCli = (...args: string[]) => runCliIn(packageRoot, args);
const runWithLogs = (...args: string[]) => runCli('run', '6', '--logs', ...args);

/** Runs the chapter's own script, as a reader with a checkout does. */
const runChapterScript = (...args: string[]) =>
  spawnSync(process.execPath, ['--import', 'tsx', 'chapters/06-partitions/run.ts', ...args], {
    cwd: packageRoot,
    encoding: 'utf8',
  });

/** The logs of A to E in the paper's Figure 8 (c). */
const figure8 = '1 2 4, 1 2, 1 2, 1, 1 3';

/** The answers end with a command such as `… run 6 --logs "1 2 4, …" --scenario lose-2-term-2`. */
function parseSuggestedCommand(answers: string) {
  const [, logs, scenario] = /--logs "(.*)" --scenario (\S+)/.exec(answers);
  return { logs, scenario };
}

test("the chapter's script and the CLI print the same answers, and the suggested run replays", (t) => {
  const fromScript = runChapterScript('--logs', figure8);
  const fromCli = runWithLogs(figure8);

  t.equal(fromScript.status, 0);
  // After the three answers come a table, with the row "E      1*  3       wins with B C D E", and
  // the sentence "Assume that all nodes have just restarted, …".
  t.match(
    fromScript.stdout,
    /^These logs can occur\.\nA, B, C, and E can win\.\nA's log is safe up to index 1\.\n[^]*^E +1\* +3 +wins with B C D E$[^]*restarted/m,
  );
  t.equal(fromCli.stdout, fromScript.stdout);

  // Save the suggested run as a trace, which `test` replays and `run` shows.
  const { logs, scenario } = parseSuggestedCommand(fromScript.stdout);
  const traceFile = join(createEmptyFolder(t), 'loss.trace.jsonl');
  runWithLogs(logs, '--scenario', scenario, '--out', traceFile);
  const replayed = runCli('test', traceFile);
  const shown = runCli('run', traceFile);

  // "ok 1 - …/loss.trace.jsonl repeats with the rules of 06-partitions, in the variant …"
  t.match(replayed.stdout, /^ok 1 .* in the variant without-no-op/m);
  t.match(shown.stdout, /How entry 2 \(term 2\) can be lost/);
  t.end();
});

test('--list names the run that leads to the logs first, and then the elections', (t) => {
  const { stdout } = runWithLogs('-, 1, 1', '--list');

  // "origin   How these logs can come about", and then "elect-a  A runs for election"
  t.match(stdout, /^origin .*\nelect-a /);
  t.end();
});

test("the suggested command keeps the reader's names and indexes, and elect-a still means the first row", (t) => {
  // The logs begin at index 10, and the node named A is in the second row.
  const answers = runWithLogs('index 10 11\nL: 2 3\nA: 2\nB: 2').stdout;
  const { logs, scenario } = parseSuggestedCommand(answers);

  const suggestedRun = runWithLogs(logs, '--scenario', scenario, '--print').stdout;
  const list = runWithLogs(logs, '--list').stdout;
  const firstRowElection = runWithLogs(logs, '--scenario', 'elect-a', '--print').stdout;

  t.match(answers, /The first 9 entries aren't shown/);
  t.match(suggestedRun, /L has entry 11 \(term 3\)/);
  // "candidate-a     A runs for election"
  t.match(list, /^candidate-a +A /m);
  t.match(firstRowElection, /L wins term/);
  t.end();
});

test('a first row that may be the indexes gets a hint, and following the hint works', (t) => {
  const table = '1 2 3\n1 1 1\n1 1\n1';
  const hint = regex`${firstRowHint}, start it with the word "index"`;

  const answers = runWithLogs(table);
  const withWorksheet = runWithLogs(table, '--out', join(createEmptyFolder(t), 'logs.md'));
  const corrected = runWithLogs(`index ${table}`);

  t.match(answers.stdout, hint);
  t.match(withWorksheet.stdout, hint);
  t.match(corrected.stdout, /^A and B can win\.\nA's log is safe up to index 2\./m);
  t.end();
});

test('a worksheet has the question, then the solution with its pictures, and replaces an earlier one', (t) => {
  const folder = join(createEmptyFolder(t), 'quiz');
  const file = join(folder, 'logs.md');

  const earlier = runWithLogs('2 1, 1 3, 2 3', '--out', file);
  const later = runWithLogs(figure8, '--out', file);

  t.equal(earlier.status, 0);
  t.equal(later.status, 0);
  const [question, solution] = readFileSync(file, 'utf8').split('## Solution');
  // The row "| **A** | 1 | 2 | 4 |", and later "So assume that every node has just restarted"
  t.match(question, /\| \*\*A\*\* \| 1 \| 2 \| 4 \|[^]*restarted/);
  t.match(solution, /Entry 2 \(term 2\) can be lost/);
  const linkedPictures = Array.from(solution.matchAll(/\]\((.*\.svg)\)/g), ([, name]) => name);
  t.deepEqual(
    readdirSync(folder).sort(),
    [...linkedPictures, 'logs.md'].sort(),
    'the folder has every linked picture, and nothing else',
  );
  t.end();
});

function assertRefusal(t, { status, stdout, stderr }, says: RegExp) {
  // One line and its line break split into two parts.
  t.deepEqual(
    [status, stdout, stderr.split('\n').length],
    [2, '', 2],
    'exit code 2, no output, and one line on stderr',
  );
  t.match(stderr, says);
}

test('bad input gets one line and exit code 2, and writes nothing', (t) => {
  const folder = createEmptyFolder(t);
  const notes = join(folder, 'notes.md');
  writeFileSync(notes, '# My notes\n');
  const cases = [
    { args: ['1 x, 1', '--out', join(folder, 'new.md')], says: /"x" in "1 x" is not a term/ },
    { args: [''], says: /No logs were found/ },
    { args: ['1, 1, 1, 1, 1, 1, 1, 1'], says: tooManyLogs },
    { args: ['1,', '1'], says: /in one pair of quotes/ },
    { args: ['1', '2,', '1'], says: /in one pair of quotes/ },
    { args: ['1', '--out', notes], says: /not a worksheet/ },
    // A file is used as a folder. The operating system words this error, which names the file.
    { args: ['1', '--out', join(notes, 'new.md')], says: /notes\.md/ },
    { args: ['1', '--out', join(folder, 'new.pdf')], says: /must end in \.md/ },
    { args: ['1', '--challenge'], says: /Remove `--challenge`/ },
    { args: ['1', '--exercise'], says: /cannot be used with `--exercise`/ },
    {
      args: ['1', '--step', '1'],
      says: /needs a run to step through\. Choose a run with `--scenario`/,
    },
    { args: ['1', '--scenario', 'orign'], says: /Did you mean origin/ },
    // The terms in a log never decrease, so no run leads to this one.
    { args: ['2 1', '--scenario', 'origin'], says: /These logs can't occur/ },
  ];

  for (const { args, says } of cases) {
    const result = runWithLogs(...args);

    assertRefusal(t, result, says);
  }
  t.deepEqual(readdirSync(folder), ['notes.md']);
  t.end();
});

test('--logs is refused in another chapter', (t) => {
  const result = runCli('run', '5', '--logs', '1');

  assertRefusal(t, result, /works only in chapter 6/);
  t.end();
});
