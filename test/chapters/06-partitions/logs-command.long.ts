// `--logs` works as a student or a teacher types it.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { runCliIn } from '../../apps/cli/command.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';

const node = (...args: string[]) =>
  spawnSync(process.execPath, args, { cwd: packageRoot, encoding: 'utf8' });
const notebook = (...args: string[]) => runCliIn(packageRoot, args);
const ask = (...args: string[]) => notebook('run', '6', '--logs', ...args);
const figure8 = '1 2 4, 1 2, 1 2, 1, 1 3';

test('both commands print the answers, and the run that they suggest replays', (t) => {
  const { stdout, status } = node(
    '--import',
    'tsx',
    'chapters/06-partitions/run.ts',
    '--logs',
    figure8,
  );
  t.equal(status, 0);
  t.match(
    stdout,
    /^These logs can occur\.\nA, B, C, and E can win\.\nA's log is safe up to index 1\.\n[^]*^E +1\* +3 +wins with B C D E$[^]*restarted/m,
  );
  t.equal(ask(figure8).stdout, stdout);
  const [, logs, name] = /--logs "(.*)" --scenario (\S+)/.exec(stdout);
  const file = join(createEmptyFolder(t), 'loss.trace.jsonl');
  ask(logs, '--scenario', name, '--out', file);
  t.match(notebook('test', file).stdout, /^ok 1 .* in the variant without-no-op/m);
  t.match(notebook('run', file).stdout, /How entry 2 \(term 2\) can be lost/);
  t.match(ask('-, 1, 1', '--list').stdout, /^origin .*\nelect-a /);
  t.end();
});

test("the suggested command keeps the reader's names and indexes, and elect-a is still the first row", (t) => {
  const { stdout } = ask('index 10 11\nL: 2 3\nA: 2\nB: 2');
  t.match(stdout, /The first 9 entries aren't shown/);
  const [, logs, name] = /--logs "(.*)" --scenario (\S+)/.exec(stdout);
  t.match(ask(logs, '--scenario', name, '--print').stdout, /L has entry 11 \(term 3\)/);
  t.match(ask(logs, '--list').stdout, /^candidate-a +A /m);
  t.match(ask(logs, '--scenario', 'elect-a', '--print').stdout, /L wins term/);
  t.end();
});

test('a row that may be the indexes gets a hint, in the answers and with a worksheet', (t) => {
  const table = '1 2 3\n1 1 1\n1 1\n1';
  const hint = /start it with the word "index"/;
  t.match(ask(table).stdout, hint);
  t.match(ask(table, '--out', join(createEmptyFolder(t), 'logs.md')).stdout, hint);
  t.match(ask(`index ${table}`).stdout, /^A and B can win\.\nA's log is safe up to index 2\./m);
  t.end();
});

test('a worksheet has the question, then the solution with its pictures, and replaces an earlier one', (t) => {
  const folder = join(createEmptyFolder(t), 'quiz');
  const file = join(folder, 'logs.md');
  for (const logs of ['2 1, 1 3, 2 3', figure8]) t.equal(ask(logs, '--out', file).status, 0);
  const [question, solution] = readFileSync(file, 'utf8').split('## Solution');
  t.match(question, /\| \*\*A\*\* \| 1 \| 2 \| 4 \|[^]*restarted/);
  t.match(solution, /Entry 2 \(term 2\) can be lost/);
  const pictures = Array.from(solution.matchAll(/\]\((.*\.svg)\)/g), ([, name]) => name);
  t.deepEqual(readdirSync(folder).sort(), [...pictures, 'logs.md'].sort());
  t.end();
});

test('bad input gets one line and exit code 2, and writes nothing', (t) => {
  const folder = createEmptyFolder(t);
  const notes = join(folder, 'notes.md');
  writeFileSync(notes, '# My notes\n');
  for (const [{ status, stdout, stderr }, says] of [
    [ask('1 x, 1', '--out', join(folder, 'new.md')), /"x"/],
    [ask(''), /No logs were found/],
    [ask('1, 1, 1, 1, 1, 1, 1, 1'), /7 nodes/],
    [ask('1', '2,', '1'), /in one pair of quotes/],
    [ask('1', '--out', notes), /not a worksheet/],
    [ask('1', '--out', join(notes, 'new.md')), /notes\.md/],
    [ask('1', '--out', join(folder, 'new.pdf')), /must end in \.md/],
    [ask('1', '--challenge'), /Remove `--challenge`/],
    [ask('1', '--exercise'), /cannot be used with `--exercise`/],
    [ask('1', '--step', '1'), /needs a run to step through\. Choose a run with `--scenario`/],
    [ask('1', '--scenario', 'orign'), /Did you mean origin/],
    [ask('2 1', '--scenario', 'origin'), /can't occur/],
    [notebook('run', '5', '--logs', '1'), /chapter 6/],
  ] as const) {
    t.deepEqual([status, stdout, stderr.split('\n').length], [2, '', 2]);
    t.match(stderr, says);
  }
  t.deepEqual(readdirSync(folder), ['notes.md']);
  t.end();
});
