// `stress` runs the tests of a lab that builds on Raft, and says where a service crashes or waits.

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

const build = sharedFolder('raft-lab-');
let built;

/** One run of the sharded service. All share one build. */
async function runSharded(t, bug = '', seed = 1) {
  built ??= await buildCourseTests(findLab(join(labWithServices(t), 'shardkv')), build, '');
  const recording = join(scratchFolder(t), 'recording.jsonl.gz');
  const job = { program: built.program, title: '', test: 'TestTwoGroups5A', servers: 0, seed };
  process.env.BUG = bug;
  const run = runCourseTest(job, undefined, recording);
  delete process.env.BUG;
  const sections = summarizeStressRun((await run).judge, () => '');
  const words = sections.flatMap(({ heading, lines }) => [heading, ...lines.flat()]);
  return { recording, says: words.join(' ').replace(/\s+/g, ' ') };
}

test(
  'naming a service runs its tests, and a failure repeats with its prints',
  skipUnlessNewGo,
  async (t) => {
    const kvraft = join(labWithServices(t), 'kvraft');
    const env = { BUG: 'service-repeats', PRINTS: '1' };
    const first = await stressLab(t, kvraft, '--seed 1 --runs 4', env);
    t.match(first.says, /Testing the service in \S+kvraft on the Raft in \S+raft /);
    t.match(first.says, /TestUnreliable4B 4 of 4 runs failed/);
    t.match(
      first.says,
      /TestUnreliable4B [2-4] runs tester: wrong value of .*? \(config\.go:\d+\)/,
    );
    t.equal(first.code, 1);

    const [, lab, flags] = /repeat npx \S+ stress (\S+) (--tests \S+ --seed \d+)/.exec(first.says);
    const again = await stressLab(t, lab.replaceAll("'", ''), flags.replaceAll("'", ''), env);
    const [prints, printsAgain] = [first, again].map(({ cwd }) =>
      readFileSync(join(cwd, 'out/prints.txt'), 'utf8'),
    );
    t.match(prints, /s {2}tester: the clerk appends 0;\n[^]*tester: wrong value of /);
    t.equal(printsAgain, prints);
  },
);

test('the clock moves for clerks and Porcupine, whose page is kept', skipUnlessNewGo, async (t) => {
  const env = { ILLEGAL_HISTORY: 'get(a) -> 1', PRINTS: '1', IDS_FROM_CLOCK: '1' };
  const args = [join(labWithServices(t), 'kvraft'), '--tests', '4A', '--seed', '1', '--out', 'out'];
  const { says, code, cwd } = await runStress(t, args, env);
  t.match(says, /TestRestarts4A failed tester history is not linearizable/);
  t.match(says, /Porcupine \S+porcupine\.html/);
  t.equal(readFileSync(join(cwd, 'out/porcupine.html'), 'utf8'), '<p>get(a) -> 1');
  const prints = readFileSync(join(cwd, 'out/prints.txt'), 'utf8');
  t.match(prints, /server \d in gid 100: the service takes a snapshot at 10\n/);
  t.match(prints, /visualization to porcupine\.html\n/);
  t.equal(code, 1);
});

test('a pass says so if Porcupine has run out of time', skipUnlessNewGo, async (t) => {
  const args = [join(labWithServices(t), 'kvraft'), '--tests', '4A', '--seed', '1', '--runs', '2'];
  const { says, code } = await runStress(t, [...args, '--out', 'out'], { HARD_HISTORY: '1' });
  t.match(says, /TestRestarts4A 2 runs passed; Porcupine timed out in 2/);
  t.match(
    says,
    /TestRestarts4A passed history The linearizability checker \(Porcupine\) timed out/,
  );
  t.equal(code, 0);
});

test(
  'ten runs of one seed have the same messages, although they compete',
  skipUnlessNewGo,
  async (t) => {
    const other = await runSharded(t, '', 2);
    t.match(other.says, /^TestTwoGroups5A passed/);
    const runs = await Promise.all(Array.from({ length: 10 }, () => runSharded(t)));
    const digests = [...new Set(runs.map(({ recording }) => digestOf(recording)))];
    t.equal(digests.length, 1);
    t.match(digests[0], /^\d{3,} messages/);
    t.notEqual(digests[0], digestOf(other.recording));
  },
);

test("a crash or a hang names the lines in the service's files", skipUnlessNewGo, async (t) => {
  const cases = {
    'service-panics': [
      /nil map .* in gid 10\d it happened here \S+server\.go:\d+ in \(\*KVServer\)\.apply/,
    ],
    'service-keeps-lock': [
      /A server hangs/,
      /a lock was taken here [^/]*\S+server\.go:\d+ in \(\*KVServer\)\.Append/,
    ],
    'asks-wrong-group': [
      /was still running after 30 s of virtual time, but its time limit is 20 s/,
      /\d+ × clients → KVServer\.Append: Err = ErrWrongGroup/,
      /the test waits to receive from a channel .*?shardkv_test\.go:\d+ in TestTwoGroups5A/,
      /clients 2 goroutines wait for an RPC to return \S+client\.go:\d+ in \(\*Clerk\)\.Append/,
    ],
    'service-never-answers': [
      /no call to a service returned/,
      /to receive from a channel \([^/]*\S+server\.go:\d+ in \(\*KVServer\)\.Append/,
    ],
  };
  for (const [bug, patterns] of Object.entries(cases)) {
    const { says } = await runSharded(t, bug);
    for (const pattern of patterns) t.match(says, pattern, bug);
    t.doesNotMatch(says, /\(\*Raft\)\.ticker/, bug);
  }
});

test(
  'a service that cannot be run gets one message, and exit code 2',
  skipUnlessNewGo,
  async (t) => {
    const kvraft = join(labWithServices(t), 'kvraft');
    writeFileSync(join(kvraft, 'more.go'), 'package kvraft\n\nvar x = missing\n');
    for (const [args, message] of [
      [
        [kvraft, '--nodes', '3'],
        /`--nodes` applies only to the Raft lab.* pass the folder \S+src\/raft instead\./,
      ],
      [[kvraft, '--tests', '5A'], /No test matches '5A'\. The lab's tests are TestRestarts4A, /],
      [[kvraft], /The service in \S+ does not compile: \S+more\.go:3:9: undefined: missing/],
    ] as const) {
      const { says, code } = await runStress(t, [...args]);
      t.match(says, message);
      t.equal(code, 2);
    }
  },
);
