// The 2026 tester of MIT 6.5840 starts a process for each server. `stress --tests` rewrites it to
// run all servers in one process, in virtual time, where the judge can check Raft's rules. These
// tests use our small imitation of that tester in ../processes. BUG switches a planted bug on.

import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { replaceInFile, recordingOf, stressLab, readGzipped } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { skipUnlessNewGo } from './new-go.ts';

/** Copies our test lab (a Raft and services in Go) with the 2026 tester, and returns the folder. */
function createLabOf2026(t: Test) {
  const src = labWithServices(t);
  cpSync(join(packageRoot, 'test/apps/stress/processes'), src, { recursive: true });
  return src;
}

/** Matches "a rule is broken in 3 of 3 runs". */
const brokenRule = /rule is broken/;

test(
  "a correct Raft breaks no rule in the 2026 tests, and a failed test's seed repeats",
  skipUnlessNewGo,
  async (t) => {
    const lab = createLabOf2026(t);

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

    const onlyFailed = await stressLab(t, lab, '--tests 3B --seed 1');

    t.ok(
      readGzipped(recordingOf(onlyFailed)) === readGzipped(recordingOf(all)),
      'the failed test has the same recording when it runs alone',
    );
    t.deepEqual([all.code, onlyFailed.code], [1, 1]);
  },
);

test(
  'the judge catches a Raft that applies out of order in the 2026 tests',
  skipUnlessNewGo,
  async (t) => {
    const lab = createLabOf2026(t);

    const { says } = await stressLab(t, lab, '--tests 3C --runs 3 --seed 1', { BUG: 'asyncapply' });

    t.ok(says.includes(`judge: ${stressChecks.appliesInOrder.wrong}`));
    t.match(says, brokenRule);
  },
);

test('a correct key-value service passes the 2026 tests', skipUnlessNewGo, async (t) => {
  const kvraft = join(createLabOf2026(t), 'kvraft');

  const { says, code } = await stressLab(t, kvraft, '--seed 1');

  // "TestRestarts4A passed … all 13 message rules were checked … faults 7 restarts"
  // The Go test restarts a server after every fourth of its 30 appends.
  t.match(says, /TestRestarts4A passed .* all 13 message rules .* 7 restarts/);
  t.equal(code, 0);
});

test(
  "a service's panic in the 2026 tests is reported with its line",
  skipUnlessNewGo,
  async (t) => {
    const kvraft = join(createLabOf2026(t), 'kvraft');

    const { says, code } = await stressLab(t, kvraft, '--seed 1', { BUG: 'service-panics' });

    // "assignment to entry in nil map … it happened here /tmp/…/server.go:89 in (*KVServer).apply"
    t.match(says, /nil map.*\/server\.go:\d+ in \(\*KVServer\)\.apply/);
    t.equal(code, 1);
  },
);

test('a tester that starts its processes in an unknown way is refused', async (t) => {
  // `stress` looks for the call of exec.Command, in order to replace it.
  const lab = createLabOf2026(t);
  replaceInFile(join(lab, 'tester1/config.go'), 'exec.Command', 'spawn');

  const { says, code } = await stressLab(t, lab, '--tests 3C');

  // "… code that is missing from /tmp/…/tester1: call of exec.Command. Restore the course's …"
  t.match(says, /is missing from \S+\/tester1: call of exec\.Command\. Restore/);
  t.equal(code, 2);
});

test("a lab without the source of the servers' program is refused", async (t) => {
  const lab = createLabOf2026(t);
  rmSync(join(lab, 'main/raft1d.go'));

  const { says, code } = await stressLab(t, lab, '--tests 3C');

  // "The tests start the program raft1d, but its source file /tmp/…/main/raft1d.go is missing."
  t.match(says, /start the program raft1d, but its source file \S+\/main\/raft1d\.go is missing/);
  t.equal(code, 2);
});
