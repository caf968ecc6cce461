// The later labs of MIT 6.5840 build services on Raft: kvraft, a key-value store, and shardkv, a
// sharded one. `stress` runs their Go tests, and says where a service crashes or waits. Our small
// versions are in ../services, where environment variables such as BUG switch failures on.
// A clerk is a client, a gid is a Raft group's ID, and Porcupine checks linearizability.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { computeStressVerdict } from '../../../../apps/stress/report/summary.ts';
import { isNightly } from '../../../tiers.ts';
import { runWarmStress, stressLab } from '../command.ts';
import { buildShardedTestsOnce, copyLab, sharedLab } from '../labs.ts';
import { digestOf } from './digest.ts';
import { test } from './new-go.ts';

const readOutput = ({ cwd }, name) => readFileSync(join(cwd, 'out', name), 'utf8');

test("a history that is not linearizable is saved with Porcupine's page, and the suggested command repeats it", async (t) => {
  const kvraft = await sharedLab('services', 'kvraft');
  const env = {
    // Our tester rejects the history, and has Porcupine write a page with this text.
    ILLEGAL_HISTORY: 'get(a) -> 1',
    // Clerks take their IDs from the clock. Unless virtual time moves between two readings, they
    // get the same ID, and the Go test fails before it checks the history.
    IDS_FROM_CLOCK: '1',
    PRINTS: '1',
  };

  const first = await stressLab(t, kvraft, '--seed 3 --runs 2', env);

  // "Testing the service in /tmp/…/src/kvraft on the Raft in /tmp/…/src/raft"
  t.match(first.says, /Testing the service in \S+kvraft on the Raft in \S+raft /);
  t.match(first.says, /TestRestarts4A 2 of 2 runs failed TestUnreliable4B 2 runs passed/);
  t.match(first.says, /TestRestarts4A failed tester history is not linearizable/);
  // "Porcupine /tmp/…/out/porcupine.html"
  t.match(first.says, /Porcupine \S+porcupine\.html/);
  t.equal(readOutput(first, 'porcupine.html'), '<p>get(a) -> 1');

  const prints = readOutput(first, 'prints.txt');
  // "0.000 s  tester: the clerk appends 0;\n … 2.385 s  tester: history is not linearizable"
  t.match(prints, /s {2}tester: the clerk appends 0;\n[^]*tester: history is not/);
  // "0.359 s  server 2 in gid 100: the service takes a snapshot at 10"
  t.match(prints, /server \d in gid 100: the service takes a snapshot at 10\n/);
  // The tester prints a random temporary path, which would make two runs of one seed differ.
  t.match(prints, /visualization to porcupine\.html\n/);

  // "repeat npx raft-notebook stress /tmp/…/src/kvraft --tests '^TestRestarts4A$' --seed 3"
  const [, lab, flags] = /repeat npx \S+ stress (\S+) (--tests \S+ --seed 3) /.exec(first.says);
  const repeated = await stressLab(t, lab.replaceAll("'", ''), flags.replaceAll("'", ''), env);

  t.equal(readOutput(repeated, 'prints.txt'), prints);
  t.equal(readOutput(repeated, 'porcupine.html'), '<p>get(a) -> 1');
  t.deepEqual([first.code, repeated.code], [1, 1]);
});

test('failures that differ only in their values share a line of the report', async (t) => {
  const goTests = await buildShardedTestsOnce();
  // With this bug, the service applies a retried request a second time.
  const env = { BUG: 'service-repeats' };

  const { report } = await goTests.tally('TestTwoGroups5A', { runs: 4, env });

  t.match(report, /TestTwoGroups5A 4 of 4 runs failed/);
  // "TestTwoGroups5A 3 runs tester: wrong value of a, wanted: 0;1;2;3; got: 0;1;2;3;3; (config.go:93)"
  t.match(report, /TestTwoGroups5A [2-4] runs tester: wrong value of .*? \(config\.go:\d+\)/);
});

test('if Porcupine times out, the test passes, but the report says so', async (t) => {
  const goTests = await buildShardedTestsOnce();
  // Our tester then prints that the check timed out.
  const env = { HARD_HISTORY: '1' };

  const many = await goTests.tally('TestHistory5B', { runs: 2, env });
  const one = await goTests.run(t, 'TestHistory5B', { env });

  t.equal(many.verdict, 'holds');
  t.equal(computeStressVerdict(one.judge), 'holds');
  t.match(many.report, /TestHistory5B 2 runs passed; Porcupine timed out in 2/);
  t.match(
    one.report,
    /^TestHistory5B passed history The linearizability checker \(Porcupine\) timed out/,
  );
});

test('simultaneous runs of one seed have the same messages', async (t) => {
  const goTests = await buildShardedTestsOnce();
  const runSeed = (seed: number) => goTests.run(t, 'TestTwoGroups5A', { seed });

  const otherSeed = await runSeed(2);
  const runs = await Promise.all(Array.from({ length: isNightly ? 10 : 4 }, () => runSeed(1)));

  t.match(otherSeed.report, /^TestTwoGroups5A passed/);
  // A digest reads "334 messages, eaa2faa4da9be373".
  const distinctDigests = [...new Set(runs.map(({ recording }) => digestOf(recording)))];
  t.equal(distinctDigests.length, 1);
  t.match(distinctDigests[0], /^\d{3,} messages/, 'the run has at least 100 messages');
  t.notEqual(distinctDigests[0], digestOf(otherSeed.recording), 'another seed gives another run');
});

test("a crash or a hang is reported with lines of the service's files", async (t) => {
  const goTests = await buildShardedTestsOnce();
  const patternsByBug = {
    // The service's map is nil after it restores a snapshot.
    'service-panics': [
      // "assignment to entry in nil map … n3, server 2 in gid 101 it happened here
      // /tmp/…/server.go:89 in (*KVServer).apply"
      /nil map .* in gid 10\d it happened here \S+server\.go:\d+ in \(\*KVServer\)\.apply/,
    ],
    // The handler of Append returns without unlocking.
    'service-keeps-lock': [
      /A server hangs/,
      // "a lock was taken here 28.3 s ago, and has not been released /tmp/…/server.go:70 in …"
      /a lock was taken here [^/]*\S+server\.go:\d+ in \(\*KVServer\)\.Append/,
    ],
    // The clerk sends every key to the first group, and retries forever.
    'asks-wrong-group': [
      /was still running after 30 s of virtual time, but its time limit is 20 s/,
      // "1636 × clients → KVServer.Append: Err = ErrWrongGroup"
      /\d+ × clients → KVServer\.Append: Err = ErrWrongGroup/,
      // "… from a channel /tmp/…/config.go:107 … /tmp/…/shardkv_test.go:11 in TestTwoGroups5A"
      /the test waits to receive from a channel .*?shardkv_test\.go:\d+ in TestTwoGroups5A/,
      // "… wait for an RPC to return /tmp/…/client.go:35 in (*Clerk).Append"
      /clients 2 goroutines wait for an RPC to return \S+client\.go:\d+ in \(\*Clerk\)\.Append/,
    ],
    // The handler of Append blocks on a channel that nobody sends to.
    'service-never-answers': [
      /no call to a service returned/,
      // "3 goroutines wait to receive from a channel (up to 28.3 s so far), in gid 100, gid 101
      // /tmp/…/server.go:66 in (*KVServer).Append"
      /to receive from a channel \([^/]*\S+server\.go:\d+ in \(\*KVServer\)\.Append/,
    ],
  };

  for (const [bug, patterns] of Object.entries(patternsByBug)) {
    const { report } = await goTests.run(t, 'TestTwoGroups5A', { env: { BUG: bug } });

    for (const pattern of patterns) t.match(report, pattern, bug);
    t.doesNotMatch(report, /\(\*Raft\)\.ticker/, `${bug}: Raft's idle ticker is not listed`);
  }
});

test("a wrong flag, an unknown test, or a service that doesn't compile gets a message and exit code 2", async (t) => {
  const kvraft = join(copyLab(t, 'services'), 'kvraft');
  writeFileSync(join(kvraft, 'more.go'), 'package kvraft\n\nvar x = missing\n');
  // The mistakes in the flags are noticed before anything is compiled.
  const cases = [
    {
      flags: ['--nodes', '3'],
      // "… only to the Raft lab, because … pass the folder /tmp/…/src/raft instead."
      message: /`--nodes` applies only to the Raft lab.* pass the folder \S+src\/raft instead\./,
    },
    {
      flags: ['--tests', '5A'],
      message: /No test matches '5A'\. The lab's tests are TestRestarts4A, /,
    },
    {
      flags: [],
      // "The service in /tmp/…/kvraft does not compile: /tmp/…/more.go:3:9: undefined: missing"
      message: /The service in \S+ does not compile: \S+more\.go:3:9: undefined: missing/,
    },
  ];

  for (const { flags, message } of cases) {
    const { says, code } = runWarmStress(t, [kvraft, ...flags]);

    t.match(says, message);
    t.equal(code, 2);
  }
});
