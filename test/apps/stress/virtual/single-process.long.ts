// The 2026 tester of MIT 6.5840 starts a process for each server. `stress --tests` rewrites it to
// run all servers in one process, in virtual time, where the judge can check Raft's rules. These
// tests use our small imitation of that tester in ../processes. BUG switches a planted bug on.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { computeStressVerdict } from '../../../../apps/stress/report/summary.ts';
import { replaceInFile, recordingOf, runWarmStress, stressLab, readGzipped } from '../command.ts';
import { buildGoTestsOnce, copyLab, sharedLab } from '../labs.ts';
import { test } from './new-go.ts';

/** Builds the 2026 tests of a package, `raft` or `kvraft`. */
const buildTestsOf = async (name: string) =>
  buildGoTestsOnce(`${name}-2026`, await sharedLab('processes', name));

/** Matches "a rule is broken in 3 of 3 runs". */
const brokenRule = /rule is broken/;

/** The recording without its first line, the header. */
const readEvents = (recording: string) => readGzipped(recording).replace(/.*/, '');

test("a correct Raft breaks no rule in the 2026 tests, and a failed test's seed repeats", async (t) => {
  const lab = await sharedLab('processes', 'raft');

  const all = await stressLab(t, lab, '--tests . --runs 3 --seed 1');

  // TestNoMajority3B fails on purpose: it kills two of three servers, and then expects agreement.
  t.match(all.says, /TestRestarts3C 3 runs passed TestNoMajority3B 3 of 3 runs failed/);
  // "no agreement on 2 at test.go:32, raft_test.go:31"
  t.match(all.says, /no agreement on 2 at test\.go:\d+, raft_test\.go:\d+/);
  // "up to 13 of the 13 rules could be checked in a run applyCh checked"
  t.match(all.says, /up to 13 of the 13 rules .* applyCh checked/);
  t.doesNotMatch(all.says, brokenRule);
  // "The servers share any package-level variables, … leaked (crashes.go:13), bug (raft.go:16)."
  t.match(all.says, /share any package-level variables.* bug \(raft\.go:\d+\)/);
  t.equal(all.code, 1);

  const goTests = await buildTestsOf('raft');
  const onlyFailed = await goTests.run(t, 'TestNoMajority3B');

  t.ok(
    readEvents(onlyFailed.recording) === readEvents(recordingOf(all)),
    'the failed test has the same recording when it runs alone',
  );
});

test('the judge catches a Raft that applies out of order in the 2026 tests', async (t) => {
  const goTests = await buildTestsOf('raft');

  const { report } = await goTests.tally('TestRestarts3C', { runs: 3, env: { BUG: 'asyncapply' } });

  t.ok(report.includes(`judge: ${stressChecks.appliesInOrder.wrong}`));
  t.match(report, brokenRule);
});

test('a correct key-value service passes the 2026 tests', async (t) => {
  const goTests = await buildTestsOf('kvraft');

  const { judge, report } = await goTests.run(t, 'TestRestarts4A');

  // "TestRestarts4A passed … all 13 message rules were checked … faults 7 restarts"
  // The Go test restarts a server after every fourth of its 30 appends.
  t.match(report, /TestRestarts4A passed .* all 13 message rules .* 7 restarts/);
  t.equal(computeStressVerdict(judge), 'holds');
});

test("a service's panic in the 2026 tests is reported with its line", async (t) => {
  const goTests = await buildTestsOf('kvraft');
  const env = { BUG: 'service-panics' };

  const { judge, report } = await goTests.run(t, 'TestRestarts4A', { env });

  // "assignment to entry in nil map … it happened here /tmp/…/server.go:89 in (*KVServer).apply"
  t.match(report, /nil map.*\/server\.go:\d+ in \(\*KVServer\)\.apply/);
  t.equal(computeStressVerdict(judge), 'broken');
});

test('a tester that starts its processes in an unknown way is refused', async (t) => {
  // `stress` looks for the call of exec.Command, in order to replace it.
  const lab = copyLab(t, 'processes');
  replaceInFile(join(lab, 'tester1/config.go'), 'exec.Command', 'spawn');

  const { says, code } = runWarmStress(t, [lab, '--tests', '3C']);

  // "… code that is missing from /tmp/…/tester1: call of exec.Command. Restore the course's …"
  t.match(says, /is missing from \S+\/tester1: call of exec\.Command\. Restore/);
  t.equal(code, 2);
});

test("a lab without the source of the servers' program is refused", async (t) => {
  const lab = copyLab(t, 'processes');
  rmSync(join(lab, 'main/raft1d.go'));

  const { says, code } = runWarmStress(t, [lab, '--tests', '3C']);

  // "The tests start the program raft1d, but its source file /tmp/…/main/raft1d.go is missing."
  t.match(says, /start the program raft1d, but its source file \S+\/main\/raft1d\.go is missing/);
  t.equal(code, 2);
});
