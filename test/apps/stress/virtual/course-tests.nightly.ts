// `stress LAB --tests` runs the Go tests of MIT 6.5840 (the "tester") on a student's Raft (the
// "lab") in virtual time, while our judge checks the messages against Raft's rules. Our stand-in
// for the tester (../tester/) has three tests: 3C passes, 3B fails by chance, and 3A hangs.
// `says` is the command's output, with a single space for each run of whitespace.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Test } from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { replaceInFile, recordingOf, runStress, stressLab, readGzipped } from '../command.ts';
import { copyLab } from '../labs.ts';
import { test } from './new-go.ts';
import { appliesUnchecked, couldNotJudge, linearizability, regex } from '../../../phrases.ts';

/** A copy of our correct lab with our tester. `change` edits each file of the tester. */
function labWithTester(t: Test, change = (text: string) => text) {
  const src = copyLab(t, 'raft');
  for (const file of ['labrpc/labrpc.go', 'raft/config.go', 'raft/raft_test.go']) {
    writeFileSync(join(src, file), change(readFileSync(join(src, file), 'utf8')));
  }
  return dirname(src);
}

const readRecording = (run: { cwd: string }) => readGzipped(recordingOf(run));

test('a correct lab passes, and the judge checks what it applies', async (t) => {
  // This tester imports labrpc without a module's name, as labs that use GOPATH do.
  const lab = labWithTester(t, (text) => text.replace('"6.5840/labrpc"', '"labrpc"'));

  const { says, code } = await stressLab(t, lab, '--tests 3C --runs 5 --seed 1');

  t.match(says, /TestRestarts3C 5 runs passed/);
  t.match(says, /no broken rule, and all 13 message rules were checked/);
  // "130 entries checked for State Machine Safety and apply order, plus 17 snapshots"
  t.match(says, /[1-9]\d+ entries checked .* plus [1-9]\d* snapshots/);
  t.doesNotMatch(says, couldNotJudge);
  t.doesNotMatch(says, linearizability, 'this run has no clients whose answers could be checked');
  t.equal(code, 0);
});

test("a failed test is reported in the tester's words, and the suggested command repeats it", async (t) => {
  const lab = labWithTester(t);

  const first = await stressLab(t, lab, '--tests 3B --runs 10 --seed 1');

  // "TestSometimesNoMajority3B 5 of 10 runs failed"
  t.match(first.says, /TestSometimesNoMajority3B [1-9] of 10 runs failed/);
  // "no agreement on 2 at config.go:70, raft_test.go:29"
  t.match(first.says, /no agreement on 2 at config\.go:\d+, raft_test\.go:\d+/);
  t.equal(first.code, 1);

  // The line with the label "repeat" has the flags for the failed run. No shell removes their
  // quotes here.
  const suggestedFlags = /repeat npx .*? (--tests \S+ --seed \d+)/.exec(first.says)?.[1] ?? '';
  const repeated = await stressLab(t, lab, suggestedFlags.replaceAll("'", ''));

  t.ok(readRecording(repeated) === readRecording(first), 'the same recording');

  // The recording alone has the tester's words, too.
  const rejudged = await runStress(t, [recordingOf(first)]);

  t.match(rejudged.says, /TestSometimesNoMajority3B failed tester no agreement on 2/);
  t.deepEqual([repeated.code, rejudged.code], [1, 1]);
});

/**
 * Our follower accepts an AppendEntries that follows the end of its snapshot (`rf.base`). This one
 * refuses it, and sends the leader back to index 1. So the leader sends the snapshot again, then
 * the same AppendEntries, and so on forever.
 */
function labWithLivelock(t: Test, changeTester?: (text: string) => string) {
  const lab = labWithTester(t, changeTester);
  // This matches the condition of a planted bug: prev < rf.base && bug == "ping-pong"
  const oldCondition = /prev < .* "ping-pong"/;
  const newCondition = 'prev <= rf.base && rf.base > 0';
  replaceInFile(join(lab, 'src/raft/replication.go'), oldCondition, newCondition);
  return lab;
}

test('if a livelock fails a test, the report shows its cycle', async (t) => {
  const { says } = await stressLab(t, labWithLivelock(t), '--tests 3C --seed 1');

  // "TestRestarts3C failed … A leader and a follower go around in circles … the cycle begins …
  // lesson npx raft-notebook notebook '10#send-a-snapshot'"
  t.match(
    says,
    /TestRestarts3C failed .* go around in circles .* the cycle begins.*10#send-a-snap/,
  );
});

test('if a livelock hangs a test, the run is stopped early', async (t) => {
  // Our tester gives up on a command at `try < 20`. This one tries forever.
  const lab = labWithLivelock(t, (text) => text.replace(/try < \d+/, 'true'));

  const { says, code } = await stressLab(t, lab, '--tests 3C --seed 1');

  // "TestRestarts3C could not be finished The run was stopped early, because … flooded the network.
  // Check this: A leader and a follower go around in circles"
  t.match(says, /TestRestarts3C could not be finished .* flooded the network.* around in circles/);
  t.equal(code, 1);
});

test('the judge names a broken rule in a run that the tester passes', async (t) => {
  // This bug applies each entry in a goroutine of its own. Our tester doesn't check their order.
  const env = { BUG: 'asyncapply' };
  const problem = stressChecks.appliesInOrder.wrong;
  const heading = `Broken: ${problem}`;

  const flags = '--tests 3C --runs 3 --seed 1';
  const { says, code } = await stressLab(t, labWithTester(t), flags, env);

  t.ok(says.includes(`tester: passed judge: ${problem}`), 'both verdicts are listed');
  t.ok(says.includes(`(in virtual time) ${heading}`), 'the broken rule is the headline');
  // "… a rule is broken in 1 of 3 runs; a rule may be broken in 2; the tester passed 3"
  t.match(says, /TestRestarts3C a rule is broken in \d of 3 runs;.* the tester passed 3/);
  // "seed 3 Broken: An entry was applied out of order … TestRestarts3C passed despite …"
  t.match(says, new RegExp(`seed \\d ${heading} .* TestRestarts3C passed`));
  t.equal(code, 1);
});

test('a lab that polls the clock is not said to fail the test, but is told to run `go test`', async (t) => {
  // This ticker starts with a busy wait of 1 ms. That works on a real clock, but virtual time
  // passes only while the code sleeps or blocks.
  const lab = labWithTester(t);
  const busyTicker = 'ticker() { for at := time.Now(); time.Since(at) < time.Millisecond; {}';
  replaceInFile(join(lab, 'src/raft/raft.go'), 'ticker() {', busyTicker);

  const { says, code } = await stressLab(t, lab, '--tests 3C --runs 2 --seed 1');

  // "… Virtual time can't run code that never waits … 2 of 2 runs could not be finished"
  t.match(
    says,
    /\(in virtual time\) Check this: Virtual time can't run .* 2 of 2 runs could not be/,
  );
  // "raft.go:154 in (*Raft).ticker … Add a short time.Sleep to the loop, or run `go test`."
  t.match(says, /raft\.go:\d+ in \(\*Raft\)\.ticker .* run `go test`/);
  t.doesNotMatch(says, /Broken|runs failed|--real-time/);
  t.equal(code, 1);
});

test("a test that hangs times out, and the report admits if it couldn't watch applyCh", async (t) => {
  // `stress` learns what is applied by patching the tester's loop over applyCh. It doesn't
  // recognize this spelling of the loop.
  const lab = labWithTester(t, (text) =>
    text.replace('m := range applyCh {', 'x := range applyCh { m := x'),
  );

  const { says, code } = await stressLab(t, lab, '--tests 3A --seed 1');

  t.match(says, /TestHangs3A failed tester test timed out/);
  // "… apply, so State Machine Safety, apply order, and snapshots were not checked"
  t.match(says, regex`applied ${appliesUnchecked}`);
  t.equal(code, 1);
});

test('tests that cannot be run get an explanation, and exit code 2', async (t) => {
  const withoutTests = labWithTester(t);
  rmSync(join(withoutTests, 'src/raft/raft_test.go'));
  // `stress` watches the RPCs by patching the call `function.Call` in the tester's labrpc.go.
  const withChangedRpc = labWithTester(t, (text) => text.replace('function.Call', 'call'));
  const cases = [
    {
      lab: labWithTester(t),
      tests: '4A',
      expected: /No test matches '4A'\. The lab's tests are TestRestarts3C, /,
    },
    { lab: labWithTester(t), tests: '3(', expected: /`--tests` expects a regular expression/ },
    { lab: withoutTests, tests: '3C', expected: /The course's tests were not found in / },
    {
      lab: withChangedRpc,
      tests: '3C',
      // "… a piece of code that is missing from /tmp/…/src/labrpc/labrpc.go: function.Call(…)."
      expected: /is missing from \S+labrpc\.go: function\.Call\(…\)/,
    },
  ];

  for (const { lab, tests, expected } of cases) {
    const { says, code } = await stressLab(t, lab, `--tests ${tests}`);

    t.match(says, expected);
    t.equal(code, 2);
  }
});
