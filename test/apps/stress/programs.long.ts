// `stress` runs programs without changes: nodes that rely on details of Maelstrom, and labs (Go
// code for MIT 6.5840) that have only elections so far. It exits with 1 if a rule is broken, and
// with 2 if it can't judge the run or rejects a flag.

import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { describeLabLines } from '../../../apps/stress/report/format.ts';
import { hasGo, testLabFolder, runStress, runWarmStress, readGzipped } from './command.ts';
import { nothingIsBroken } from '../../phrases.ts';

const withGo = { skip: !hasGo() };

/** Runs a node that votes for everybody, so a run that works ends with a broken rule. */
const pickyNodeArgs = [
  '--exec',
  `node ${quoteForShell(join(packageRoot, 'test/apps/stress/maelstrom/envelope.cjs'))}`,
  '--nodes',
  '3',
];

test('a node that counts from n0 is told to add --first-node n0', async (t) => {
  const { code, says } = runWarmStress(t, pickyNodeArgs);

  t.equal(code, 2);
  // 'Node n1 sent a message to "n0", … If your program counts from n0, add `--first-node n0`.'
  t.match(says, /sent a message to "n0".* add `--first-node n0`/);
});

test('with --first-node n0, a node that counts from n0 and needs an id in each message is judged', async (t) => {
  const args = [...pickyNodeArgs, '--first-node', 'n0'];

  const { code, says } = runWarmStress(t, args);

  t.equal(code, 1, says);
  t.match(says, /One vote per term/);
});

test('--first-node n7 is refused', async (t) => {
  const { code, says } = runWarmStress(t, [...pickyNodeArgs, '--first-node', 'n7']);

  const namesChoices = /expects n0 or n1/.test(says);
  t.deepEqual([code, namesChoices], [2, true], 'it exits with 2, and names the valid choices');
});

test('a lab with only elections gets faults, and is told what was checked', withGo, async (t) => {
  const args = [testLabFolder, '--real-time', '--nodes', '3', '--seconds', '2', '--out', '.'];

  // With ONLY_ELECTIONS, our lab's Start ignores commands, as in the course's skeleton.
  const { code, says, cwd } = await runStress(t, args, { ONLY_ELECTIONS: '1', BUG: '' });

  t.equal(code, 2, says);
  t.ok(says.includes(`Testing the Raft in ${join(testLabFolder, 'src/raft')}`));
  t.match(says, /only elections so far, and breaks none of the 4 rules/);
  // "faults 4 partitions, 1 pause, 1 kill, 43 lost messages"
  t.match(says, /faults \d+ partitions?, (1 pause, )?1 kill/);
  t.doesNotMatch(says, /--names/, "the other rules aren't off because of unknown field names");
  t.doesNotMatch(says, nothingIsBroken);

  const lines = readGzipped(join(cwd, 'recording.jsonl.gz')).trimEnd().split('\n');
  const [header, ...events] = lines.map((line) => JSON.parse(line));
  const places = [...new Set(events.map(({ code }) => describeLabLines(code)))].join();
  const bootReports = events.filter(({ type }) => type === 'boot');
  t.equal(header.firstServer, 0, 'the recording notes that n1 is server 0 in the lab');
  t.equal(bootReports.length, 3, "it has the nodes' reports to the judge");
  // "sent at replication.go:121 in sendEntries, …,AppendEntries ran to its end at replication.go:83"
  t.match(places, /sent at replication\.go:\d+ in sendEntries.*AppendEntries ran to its end/);

  // Judging the recording again comes to the same conclusion.
  const rejudged = runWarmStress(t, ['recording.jsonl.gz'], cwd);
  t.match(rejudged.says, /only elections so far/);
});
