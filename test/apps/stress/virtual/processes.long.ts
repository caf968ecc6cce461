// `stress --tests` runs a tester in the shape of 2026, which starts a process for each server.

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import test from 'tape';
import type { Test } from 'tape';
import { root } from '../../../../lib/root.ts';
import { checks } from '../../../../apps/stress/judge/checks.ts';
import { runStress } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { withNewGo } from './new-go.ts';

function labOf2026(t: Test) {
  const src = labWithServices(t);
  cpSync(join(root, 'test/apps/stress/processes'), src, { recursive: true });
  return src;
}

const stress = (t: Test, lab: string, flags: string, env = {}) =>
  runStress(t, [lab, ...flags.split(' '), '--out', 'out'], env);

const eventsOf = ({ cwd }: { cwd: string }) =>
  String(gunzipSync(readFileSync(join(cwd, 'out/recording.jsonl.gz'))));

test('the judge watches Rafts in processes, and a seed repeats', withNewGo, async (t) => {
  const lab = labOf2026(t);
  const first = await stress(t, lab, '--tests . --runs 3 --seed 1');
  t.match(first.says, /TestRestarts3C 3 runs passed TestNoMajority3B 3 of 3 runs failed/);
  t.match(first.says, /no agreement on 2 at test\.go:\d+, raft_test\.go:\d+/);
  t.match(first.says, /up to 13 of the 13 rules .* applyCh checked/);
  t.doesNotMatch(first.says, /rule is broken/);
  t.match(first.says, /share package variables.* bug \(raft\.go:\d+\)/);
  const again = await stress(t, lab, '--tests 3B --seed 1');
  t.ok(eventsOf(again) === eventsOf(first));
  t.deepEqual([first.code, again.code], [1, 1]);

  const { says } = await stress(t, lab, '--tests 3C --runs 3 --seed 1', { BUG: 'asyncapply' });
  t.ok(says.includes(`judge: ${checks.appliesInOrder.wrong}`));
});

test('a service runs in processes, and its panic has its line', withNewGo, async (t) => {
  const lab = join(labOf2026(t), 'kvraft');
  const correct = await stress(t, lab, '--seed 1');
  t.match(correct.says, /TestRestarts4A passed .* all 13 rules .* 7 restarts/);
  t.equal(correct.code, 0);
  const { says, code } = await stress(t, lab, '--seed 1', { BUG: 'service-panics' });
  t.match(says, /nil map.*\/server\.go:\d+ in \(\*KVServer\)\.apply/);
  t.equal(code, 1);
});

test('a tester that has changed gets one message, and exit code 2', async (t) => {
  const changed = labOf2026(t);
  const file = join(changed, 'tester1/config.go');
  writeFileSync(file, readFileSync(file, 'utf8').replace('exec.Command', 'spawn'));
  const withoutProgram = labOf2026(t);
  rmSync(join(withoutProgram, 'main/raft1d.go'));
  for (const [lab, message] of [
    [changed, /we find no call of exec\.Command in \S+\/tester1\. Restore/],
    [withoutProgram, /start the program raft1d, but there is no \S+\/main\/raft1d\.go/],
  ] as const) {
    const { says, code } = await stress(t, lab, '--tests 3C');
    t.match(says, message);
    t.equal(code, 2);
  }
});
