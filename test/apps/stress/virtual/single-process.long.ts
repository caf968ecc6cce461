// `stress --tests` runs a tester in the shape of 2026, which starts a process for each server.

import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { replaceInFile, recordingOf, stressLab, readGzipped } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { skipUnlessNewGo } from './new-go.ts';

function labOf2026(t: Test) {
  const src = labWithServices(t);
  cpSync(join(packageRoot, 'test/apps/stress/processes'), src, { recursive: true });
  return src;
}

test('the judge watches Rafts in processes, and a seed repeats', skipUnlessNewGo, async (t) => {
  const lab = labOf2026(t);
  const first = await stressLab(t, lab, '--tests . --runs 3 --seed 1');
  t.match(first.says, /TestRestarts3C 3 runs passed TestNoMajority3B 3 of 3 runs failed/);
  t.match(first.says, /no agreement on 2 at test\.go:\d+, raft_test\.go:\d+/);
  t.match(first.says, /up to 13 of the 13 rules .* applyCh checked/);
  const accusation = /rule is broken/;
  t.doesNotMatch(first.says, accusation);
  t.match(first.says, /share any package-level variables.* bug \(raft\.go:\d+\)/);
  const again = await stressLab(t, lab, '--tests 3B --seed 1');
  t.ok(readGzipped(recordingOf(again)) === readGzipped(recordingOf(first)));
  t.deepEqual([first.code, again.code], [1, 1]);

  const { says } = await stressLab(t, lab, '--tests 3C --runs 3 --seed 1', { BUG: 'asyncapply' });
  t.ok(says.includes(`judge: ${stressChecks.appliesInOrder.wrong}`));
  t.match(says, accusation);
});

test('a service runs in processes, and its panic has its line', skipUnlessNewGo, async (t) => {
  const lab = join(labOf2026(t), 'kvraft');
  const correct = await stressLab(t, lab, '--seed 1');
  t.match(correct.says, /TestRestarts4A passed .* all 13 message rules .* 7 restarts/);
  t.equal(correct.code, 0);
  const { says, code } = await stressLab(t, lab, '--seed 1', { BUG: 'service-panics' });
  t.match(says, /nil map.*\/server\.go:\d+ in \(\*KVServer\)\.apply/);
  t.equal(code, 1);
});

test('a tester that has changed gets one message, and exit code 2', async (t) => {
  const changed = labOf2026(t);
  replaceInFile(join(changed, 'tester1/config.go'), 'exec.Command', 'spawn');
  const withoutProgram = labOf2026(t);
  rmSync(join(withoutProgram, 'main/raft1d.go'));
  for (const [lab, message] of [
    [changed, /is missing from \S+\/tester1: call of exec\.Command\. Restore/],
    [
      withoutProgram,
      /start the program raft1d, but its source file \S+\/main\/raft1d\.go is missing/,
    ],
  ] as const) {
    const { says, code } = await stressLab(t, lab, '--tests 3C');
    t.match(says, message);
    t.equal(code, 2);
  }
});
