// `stress --tests` runs a tester in the course's shape, says how often it fails, and repeats a failure.

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import {
  replaceInFile,
  testLabFolder,
  recordingOf,
  runStress,
  scratchFolder,
  stressLab,
  readGzipped,
} from '../command.ts';
import { skipUnlessNewGo } from './new-go.ts';
import { couldNotJudge, linearizability } from '../../../phrases.ts';

/** Our test lab with our tester. `change` changes each of its files. */
function labWithTester(t: Test, change = (text: string) => text) {
  const lab = scratchFolder(t);
  cpSync(testLabFolder, lab, { recursive: true });
  for (const file of ['labrpc/labrpc.go', 'raft/config.go', 'raft/raft_test.go']) {
    const text = readFileSync(join(packageRoot, 'test/apps/stress/tester', file), 'utf8');
    writeFileSync(join(lab, 'src', file), change(text));
  }
  return lab;
}

const eventsOf = (run: { cwd: string }) => readGzipped(recordingOf(run));

test('a correct lab passes, and the judge has seen what it applies', skipUnlessNewGo, async (t) => {
  // As in the days of GOPATH.
  const lab = labWithTester(t, (text) => text.replace('"6.5840/labrpc"', '"labrpc"'));
  const { says, code } = await stressLab(t, lab, '--tests 3C --runs 5 --seed 1');
  t.match(says, /TestRestarts3C 5 runs passed/);
  t.match(says, /no broken rule, and all 13 message rules were checked/);
  t.match(says, /[1-9]\d+ entries checked .* plus [1-9]\d* snapshots/);
  for (const words of [couldNotJudge, linearizability]) t.doesNotMatch(says, words);
  t.equal(code, 0);
});

test("a failure has the tester's words, and its command repeats it", skipUnlessNewGo, async (t) => {
  const lab = labWithTester(t);
  const first = await stressLab(t, lab, '--tests 3B --runs 10 --seed 1');
  t.match(first.says, /TestSometimesNoMajority3B [1-9] of 10 runs failed/);
  t.match(first.says, /no agreement on 2 at config\.go:\d+, raft_test\.go:\d+/);
  t.equal(first.code, 1);
  const flags = /repeat npx .*? (--tests \S+ --seed \d+)/.exec(first.says)?.[1] ?? '';
  const again = await stressLab(t, lab, flags.replaceAll("'", ''));
  t.ok(eventsOf(again) === eventsOf(first));
  const judged = await runStress(t, [recordingOf(first)]);
  t.match(judged.says, /TestSometimesNoMajority3B failed tester no agreement on 2/);
  t.deepEqual([again.code, judged.code], [1, 1]);
});

/** Its follower refuses the end of its own snapshot. */
function labWithCircle(t: Test, change?: (text: string) => string) {
  const lab = labWithTester(t, change);
  const refusal = 'prev <= rf.base && rf.base > 0';
  replaceInFile(join(lab, 'src/raft/replication.go'), /prev < .* "ping-pong"/, refusal);
  return lab;
}

test('a test that fails in a circle gets one turn of it', skipUnlessNewGo, async (t) => {
  const { says } = await stressLab(t, labWithCircle(t), '--tests 3C --seed 1');
  t.match(
    says,
    /TestRestarts3C failed .* go around in circles .* the cycle begins.*10#send-a-snap/,
  );
});

test('a test that hangs in a circle is stopped early', skipUnlessNewGo, async (t) => {
  const lab = labWithCircle(t, (text) => text.replace(/try < \d+/, 'true'));
  const { says, code } = await stressLab(t, lab, '--tests 3C --seed 1');
  t.match(says, /TestRestarts3C could not be finished .* flooded the network.* around in circles/);
  t.equal(code, 1);
});

test(
  'the judge names a broken rule in a run that the tester passes',
  skipUnlessNewGo,
  async (t) => {
    const flags = '--tests 3C --runs 3 --seed 1';
    const { says, code } = await stressLab(t, labWithTester(t), flags, { BUG: 'asyncapply' });
    t.ok(says.includes(`tester: passed judge: ${stressChecks.appliesInOrder.wrong}`));
    const heading = `Broken: ${stressChecks.appliesInOrder.wrong}`;
    t.ok(says.includes(`(in virtual time) ${heading}`), 'the headline');
    t.match(says, /TestRestarts3C a rule is broken in \d of 3 runs;.* the tester passed 3/);
    t.match(says, new RegExp(`seed \\d ${heading} .* TestRestarts3C passed`));
    t.equal(code, 1);
  },
);

test('a loop that polls fails no test, and go test is offered', skipUnlessNewGo, async (t) => {
  const lab = labWithTester(t);
  const polls = 'ticker() { for at := time.Now(); time.Since(at) < time.Millisecond; {}';
  replaceInFile(join(lab, 'src/raft/raft.go'), 'ticker() {', polls);
  const { says, code } = await stressLab(t, lab, '--tests 3C --runs 2 --seed 1');
  t.match(
    says,
    /\(in virtual time\) Check this: Virtual time can't run .* 2 of 2 runs could not be/,
  );
  t.match(says, /raft\.go:\d+ in \(\*Raft\)\.ticker .* run `go test`/);
  t.doesNotMatch(says, /Broken|runs failed|--real-time/);
  t.equal(code, 1);
});

test(
  'a test that hangs fails, and an unusual use of applyCh is not judged',
  skipUnlessNewGo,
  async (t) => {
    const lab = labWithTester(t, (text) =>
      text.replace('m := range applyCh {', 'x := range applyCh { m := x'),
    );
    const { says, code } = await stressLab(t, lab, '--tests 3A --seed 1');
    t.match(says, /TestHangs3A failed tester test timed out/);
    t.match(says, /applied This run does not show what the nodes apply, [^.]* were not checked/);
    t.equal(code, 1);
  },
);

test('tests that cannot be run get one message, and exit code 2', async (t) => {
  const withoutTests = labWithTester(t);
  rmSync(join(withoutTests, 'src/raft/raft_test.go'));
  const changed = labWithTester(t, (text) => text.replace('function.Call', 'call'));
  for (const [lab, pattern, message] of [
    [labWithTester(t), '4A', /No test matches '4A'\. The lab's tests are TestRestarts3C, /],
    [labWithTester(t), '3(', /`--tests` expects a regular expression/],
    [withoutTests, '3C', /The course's tests were not found in /],
    [changed, '3C', /is missing from \S+labrpc\.go: function\.Call\(…\)/],
  ] as const) {
    const { says, code } = await stressLab(t, lab, `--tests ${pattern}`);
    t.match(says, message);
    t.equal(code, 2);
  }
});
