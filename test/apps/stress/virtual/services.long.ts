// The later labs of MIT 6.5840 build services on Raft: kvraft, a key-value store, and shardkv, a
// sharded one. `stress` runs their Go tests, and says where a service crashes or waits. Our small
// versions are in ../services, where environment variables such as BUG switch failures on.
// A clerk is a client, a gid is a Raft group's ID, and Porcupine checks linearizability.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { buildCourseTests } from '../../../../apps/stress/virtual/course-tests.ts';
import { runCourseTest } from '../../../../apps/stress/virtual/test-run.ts';
import { runStress, scratchFolder, sharedFolder, stressLab } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { digestOf } from './digest.ts';
import { skipUnlessNewGo } from './new-go.ts';

const shardedBuildFolder = sharedFolder('raft-lab-');
let shardedBuild;

/** Runs a Go test of shardkv. Returns the recording's path, and the report as one line. */
async function runShardedTest(t, { bug = '', seed = 1 } = {}) {
  shardedBuild ??= await buildCourseTests(
    findLab(join(labWithServices(t), 'shardkv')),
    shardedBuildFolder,
    '',
  );
  const { program } = shardedBuild;
  const recording = join(scratchFolder(t), 'recording.jsonl.gz');
  const job = { program, title: '', test: 'TestTwoGroups5A', servers: 0, seed };

  // The run copies our environment as it starts.
  process.env.BUG = bug;
  const running = runCourseTest(job, undefined, recording);
  delete process.env.BUG;

  const { judge } = await running;
  const sections = summarizeStressRun(judge, () => '');
  const texts = sections.flatMap(({ heading, lines }) => [heading, ...lines.flat()]);
  return { recording, report: texts.join(' ').replace(/\s+/g, ' ') };
}

const readOutput = ({ cwd }, name) => readFileSync(join(cwd, 'out', name), 'utf8');

test(
  "a service's tests are run, and the suggested command repeats a failure with the same prints",
  skipUnlessNewGo,
  async (t) => {
    const kvraft = join(labWithServices(t), 'kvraft');
    // With this bug, the service applies a retried request a second time.
    const env = { BUG: 'service-repeats', PRINTS: '1' };

    const first = await stressLab(t, kvraft, '--seed 1 --runs 4', env);

    // "Testing the service in /tmp/…/src/kvraft on the Raft in /tmp/…/src/raft"
    t.match(first.says, /Testing the service in \S+kvraft on the Raft in \S+raft /);
    t.match(first.says, /TestUnreliable4B 4 of 4 runs failed/);
    // Similar failures share a line: "TestUnreliable4B 3 runs tester: wrong value of a, wanted:
    // 0;1;2;3; got: 0;1;2;3;3; (config.go:93)"
    t.match(
      first.says,
      /TestUnreliable4B [2-4] runs tester: wrong value of .*? \(config\.go:\d+\)/,
    );
    t.equal(first.code, 1);

    // "repeat npx raft-notebook stress /tmp/…/src/kvraft --tests '^TestRestarts4A$' --seed 1"
    const [, lab, flags] = /repeat npx \S+ stress (\S+) (--tests \S+ --seed \d+)/.exec(first.says);
    const repeated = await stressLab(t, lab.replaceAll("'", ''), flags.replaceAll("'", ''), env);

    // "0.000 s  tester: the clerk appends 0;\n … 0.385 s  tester: wrong value of a, wanted:"
    const prints = readOutput(first, 'prints.txt');
    t.match(prints, /s {2}tester: the clerk appends 0;\n[^]*tester: wrong value of /);
    t.equal(readOutput(repeated, 'prints.txt'), prints);
  },
);

test(
  "if a history is not linearizable, Porcupine's page and the prints are saved",
  skipUnlessNewGo,
  async (t) => {
    const kvraft = join(labWithServices(t), 'kvraft');
    const env = {
      // Our tester rejects the history, and has Porcupine write a page with this text.
      ILLEGAL_HISTORY: 'get(a) -> 1',
      // Clerks take their IDs from the clock. Unless virtual time moves between two readings, they
      // get the same ID, and the Go test fails before it checks the history.
      IDS_FROM_CLOCK: '1',
      PRINTS: '1',
    };

    const run = await stressLab(t, kvraft, '--tests 4A --seed 1', env);

    t.match(run.says, /TestRestarts4A failed tester history is not linearizable/);
    // "Porcupine /tmp/…/out/porcupine.html"
    t.match(run.says, /Porcupine \S+porcupine\.html/);
    t.equal(readOutput(run, 'porcupine.html'), '<p>get(a) -> 1');

    const prints = readOutput(run, 'prints.txt');
    // "0.359 s  server 2 in gid 100: the service takes a snapshot at 10"
    t.match(prints, /server \d in gid 100: the service takes a snapshot at 10\n/);
    // The tester prints a random temporary path, which would make two runs of one seed differ.
    t.match(prints, /visualization to porcupine\.html\n/);
    t.equal(run.code, 1);
  },
);

test(
  'if Porcupine times out, the test passes, but the report says so',
  skipUnlessNewGo,
  async (t) => {
    const kvraft = join(labWithServices(t), 'kvraft');
    // Our tester then prints that the check timed out.
    const env = { HARD_HISTORY: '1' };

    const { says, code } = await stressLab(t, kvraft, '--tests 4A --seed 1 --runs 2', env);

    t.match(says, /TestRestarts4A 2 runs passed; Porcupine timed out in 2/);
    t.match(
      says,
      /TestRestarts4A passed history The linearizability checker \(Porcupine\) timed out/,
    );
    t.equal(code, 0);
  },
);

test('ten simultaneous runs of one seed have the same messages', skipUnlessNewGo, async (t) => {
  // This run comes first, so that the ten runs find the program built.
  const otherSeed = await runShardedTest(t, { seed: 2 });
  t.match(otherSeed.report, /^TestTwoGroups5A passed/);

  const runs = await Promise.all(Array.from({ length: 10 }, () => runShardedTest(t, { seed: 1 })));

  // A digest reads "334 messages, eaa2faa4da9be373".
  const distinctDigests = [...new Set(runs.map(({ recording }) => digestOf(recording)))];
  t.equal(distinctDigests.length, 1);
  t.match(distinctDigests[0], /^\d{3,} messages/, 'the run has at least 100 messages');
  t.notEqual(distinctDigests[0], digestOf(otherSeed.recording), 'another seed gives another run');
});

test(
  "a crash or a hang is reported with lines of the service's files",
  skipUnlessNewGo,
  async (t) => {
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
      const { report } = await runShardedTest(t, { bug });

      for (const pattern of patterns) t.match(report, pattern, bug);
      t.doesNotMatch(report, /\(\*Raft\)\.ticker/, `${bug}: Raft's idle ticker is not listed`);
    }
  },
);

test(
  "a wrong flag, an unknown test, or a service that doesn't compile gets a message and exit code 2",
  skipUnlessNewGo,
  async (t) => {
    const kvraft = join(labWithServices(t), 'kvraft');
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
      const { says, code } = await runStress(t, [kvraft, ...flags]);

      t.match(says, message);
      t.equal(code, 2);
    }
  },
);
