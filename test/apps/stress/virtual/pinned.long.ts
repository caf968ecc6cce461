// A seed gives the same messages at the same times as in the release 41a1adc4. Never change these digests: change the code back.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { parseFaultList } from '../../../../apps/stress/faults.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { runLabScenario } from '../../../../apps/stress/virtual/scenario-run.ts';
import { buildLabScenario } from '../../../../apps/stress/virtual/scenario.ts';
import { testLabFolder, recordingOf, scratchFolder, stressLab } from '../command.ts';
import { digestOf } from './digest.ts';
import { skipUnlessNewGo } from './new-go.ts';

const release = '41a1adc4';

/** What the digests were made with. Go 1.24, and Go 1.26 on arm64, give the same; with Go 1.22, two runs differ. */
const isPinnedGo = /go1\.26\b.* linux\/amd64/.test(String(spawnSync('go', ['version']).stdout));

const seconds = 15;
/** Not `all`, which grows with each new fault. */
const seven = 'drop,delay,duplicate,partition,pause,kill,restart';
const scenarios = [
  [1, 5, seven, '2894 messages, df113ec3e99b6244'],
  [2, 5, seven, '3335 messages, 929a394da5b1d853'],
  [3, 3, seven, '1558 messages, 614f55f944e90f24'],
  [4, 7, seven, '4135 messages, 2fc30d317ffe26ff'],
  [5, 5, 'none', '3900 messages, 371acda335f78bf4'],
  [6, 5, 'drop,delay,duplicate', '3660 messages, c0ec1b991e6e9234'],
  [7, 3, 'partition', '1127 messages, 5b9f5a4f362cd316'],
  [8, 5, 'drop,partition,kill', '3127 messages, 1500f38977c50bdc'],
  [9, 5, 'delay,restart', '2923 messages, 3c70a4173cea0b03'],
  [10, 5, 'pause', '2528 messages, c7fc25387870db02'],
] as const;

const tests = [
  [1, 'TestRestarts3C', '1699 messages, ae246cc9259ee68a'],
  [2, 'TestSometimesNoMajority3B', '50 messages, 36d5a5ac67f48df6'],
] as const;

/** What the release makes of its own test lab, with this Go. There is nothing if Git lacks it, or it is too old for this Go. */
function releasedDigest(folder: string, flags: string): string | undefined {
  const [lab, out] = [join(folder, 'test/stress/lab'), join(folder, 'out')];
  if (!existsSync(folder)) {
    const archive = `${folder}.tar`;
    if (
      spawnSync('git', ['archive', '--output', archive, release], { cwd: packageRoot }).status !== 0
    )
      return undefined;
    mkdirSync(folder);
    execFileSync('tar', ['-xf', archive, '-C', folder]);
    symlinkSync(join(packageRoot, 'node_modules'), join(folder, 'node_modules'));
    cpSync(join(folder, 'test/stress/tester'), join(lab, 'src'), { recursive: true });
  }
  const args = [join(folder, 'bin/raft-notebook.js'), 'stress', lab, ...flags.split(' ')];
  const { stdout } = spawnSync(process.execPath, [...args, '--out', out]);
  const isVirtual = String(stdout).includes('(in virtual time)');
  return isVirtual ? digestOf(join(out, 'recording.jsonl.gz')) : undefined;
}

/** With another Go or processor, a run that is not the pinned one must be the one that the release makes there. */
function comparer(t: Test) {
  const folder = join(scratchFolder(t), release);
  return (recording: string, pinned: string, flags: string) => {
    const digest = digestOf(recording);
    const expected = digest === pinned || isPinnedGo ? pinned : releasedDigest(folder, flags);
    if (expected !== undefined) return t.equal(digest, expected, flags);
    console.log(`# Not compared: ${flags} differs with this Go, and ${release} can't run here.`);
  };
}

/** A kind of fault that a later version might add. */
const newFault = `package scenario
func init() { addedSituations = append(addedSituations, situation{[]string{"new"}, (*run).storm}) }`;

test(
  'the pinned runs of our scenario stay the same, also after a fault is added',
  skipUnlessNewGo,
  async (t) => {
    const build = scratchFolder(t);
    mkdirSync(join(build, 'adapter/virtual/scenario'), { recursive: true });
    writeFileSync(join(build, 'adapter/virtual/scenario/new-fault.go'), newFault);
    const scenario = { program: await buildLabScenario(findLab(testLabFolder), build), title: '' };
    const [compare, recording] = [comparer(t), join(scratchFolder(t), 'recording.jsonl.gz')];
    for (const [seed, nodes, faults, pinned] of scenarios) {
      const plan = { seed, nodes, seconds, faults: parseFaultList(faults) };
      await runLabScenario({ scenario, plan }, undefined, recording);
      const flags = `--seed ${seed} --nodes ${nodes} --seconds ${seconds} --faults ${faults}`;
      compare(recording, pinned, flags);
    }
    const digestWith = async (faults) => {
      const plan = { seed: 1, nodes: 3, seconds: 3, faults };
      await runLabScenario({ scenario, plan }, undefined, recording);
      return digestOf(recording);
    };
    t.notEqual(await digestWith(['new']), await digestWith([]), 'the new fault is there');
  },
);

test("the pinned runs of the course's tests stay the same", skipUnlessNewGo, async (t) => {
  const [compare, lab] = [comparer(t), scratchFolder(t)];
  cpSync(testLabFolder, lab, { recursive: true });
  cpSync(join(packageRoot, 'test/apps/stress/tester'), join(lab, 'src'), { recursive: true });
  for (const [seed, name, pinned] of tests) {
    const flags = `--tests ${name} --seed ${seed}`;
    compare(recordingOf(await stressLab(t, join(lab, 'src/raft'), flags)), pinned, flags);
  }
});
