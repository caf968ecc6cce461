// `stress` meets programs as they are: those that rely on details of Maelstrom, and labs that have only elections.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { testLabFolder, runStress, readGzipped } from './command.ts';
import { nothingIsBroken } from '../../phrases.ts';

const withGo = { skip: spawnSync('go', ['version']).status !== 0 };
const envelope = [
  '--exec',
  `node ${quoteForShell(join(packageRoot, 'test/apps/stress/maelstrom/envelope.cjs'))}`,
  '--nodes',
  '3',
];

test('messages from clients and from nodes have an id', async (t) => {
  const { code, says } = await runStress(t, envelope, { NEED: 'id' });
  t.equal(code, 1, says);
  t.match(says, /One vote per term/);
});

test('a program that sends to n0 is told of the flag, and runs with it', async (t) => {
  const without = await runStress(t, envelope, { NEED: 'n0' });
  t.equal(without.code, 2);
  t.match(without.says, /sent a message to "n0".* add `--first-node n0`/);
  const { code, says } = await runStress(t, [...envelope, '--first-node', 'n0'], { NEED: 'n0' });
  t.equal(code, 1, says);
  t.match(says, /One vote per term/);
  const wrong = await runStress(t, [...envelope, '--first-node', 'n7']);
  t.deepEqual([wrong.code, /expects n0 or n1/.test(wrong.says)], [2, true]);
});

test('a lab with only elections gets faults, and is told what was checked', withGo, async (t) => {
  const args = [testLabFolder, '--real-time', '--nodes', '3', '--seconds', '2', '--out', '.'];
  const { code, says, cwd } = await runStress(t, args, { ONLY_ELECTIONS: '1', BUG: '' });
  t.equal(code, 2, says);
  t.ok(says.includes(`Testing the Raft in ${join(testLabFolder, 'src/raft')}`));
  t.match(says, /only elections so far, and breaks none of the 4 rules/);
  t.match(says, /faults \d+ partitions?, (1 pause, )?1 kill/);
  for (const words of [/--names/, nothingIsBroken]) t.doesNotMatch(says, words);
  const [header] = readGzipped(join(cwd, 'recording.jsonl.gz')).split('\n');
  t.equal(JSON.parse(header).firstServer, 0);
  const again = await runStress(t, ['recording.jsonl.gz'], {}, cwd);
  t.match(again.says, /only elections so far/);
});

test('a lab with only elections is caught voting twice', withGo, async (t) => {
  const args = [testLabFolder, '--real-time', '--faults', 'delay', '--seconds', '60', '--out', '.'];
  const { code, says } = await runStress(t, args, { ONLY_ELECTIONS: '1', BUG: 'votes-twice' });
  t.equal(code, 1, says);
  t.match(says, /One vote per term/);
  t.doesNotMatch(says, /--names/);
});
