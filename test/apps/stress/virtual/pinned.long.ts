// A seed that someone has written down must keep its run: the same messages at the same times as
// in the release 41a1adc4. These tests run our test lab (a Raft in Go), and compare each run's
// digest (see digest.ts) with a pinned one. Never change these digests: change the code back.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { parseFaultList } from '../../../../apps/stress/faults.ts';
import { scratchFolder } from '../command.ts';
import { buildGoTestsOnce, runScenario, sharedLab } from '../labs.ts';
import { digestOf } from './digest.ts';
import { test } from './new-go.ts';

const release = '41a1adc4';

/**
 * Whether this is the Go that the digests were made with: 1.26 for linux/amd64. Go 1.24, and Go
 * 1.26 on arm64, give the same digests. With Go 1.22, two of them differ.
 */
const isPinnedGo = /go1\.26\b.* linux\/amd64/.test(String(spawnSync('go', ['version']).stdout));

const seconds = 15;

/** All faults that the release had. `all` won't do, because it grows with each new fault. */
const releasedFaults = 'drop,delay,duplicate,partition,pause,kill,restart';

/** Runs of our own scenario. The columns are the seed, the nodes, the faults, and the digest. */
const pinnedScenarioRuns = [
  [1, 5, releasedFaults, '2894 messages, df113ec3e99b6244'],
  [2, 5, releasedFaults, '3335 messages, 929a394da5b1d853'],
  [3, 3, releasedFaults, '1558 messages, 614f55f944e90f24'],
  [4, 7, releasedFaults, '4135 messages, 2fc30d317ffe26ff'],
  [5, 5, 'none', '3900 messages, 371acda335f78bf4'],
  [6, 5, 'drop,delay,duplicate', '3660 messages, c0ec1b991e6e9234'],
  [7, 3, 'partition', '1127 messages, 5b9f5a4f362cd316'],
  [8, 5, 'drop,partition,kill', '3127 messages, 1500f38977c50bdc'],
  [9, 5, 'delay,restart', '2923 messages, 3c70a4173cea0b03'],
  [10, 5, 'pause', '2528 messages, c7fc25387870db02'],
] as const;

const pinnedCourseTests = [
  { seed: 1, name: 'TestRestarts3C', pinned: '1699 messages, ae246cc9259ee68a' },
  { seed: 2, name: 'TestSometimesNoMajority3B', pinned: '50 messages, 36d5a5ac67f48df6' },
];

/** Unpacks the release into a new folder, ready to run. Returns false if Git lacks the release. */
function unpackRelease(folder: string): boolean {
  const archive = `${folder}.tar`;
  const git = spawnSync('git', ['archive', '--output', archive, release], { cwd: packageRoot });
  if (git.status !== 0) return false;

  mkdirSync(folder);
  execFileSync('tar', ['-xf', archive, '-C', folder]);
  symlinkSync(join(packageRoot, 'node_modules'), join(folder, 'node_modules'));
  cpSync(join(folder, 'test/stress/tester'), join(folder, 'test/stress/lab/src'), {
    recursive: true,
  });
  return true;
}

/**
 * Runs the release's `stress` on the release's test lab, and returns the digest. Returns undefined
 * if Git lacks the release, or if the release has no virtual time with the installed Go.
 */
function runRelease(folder: string, flags: string): string | undefined {
  const isUnpacked = existsSync(folder) || unpackRelease(folder);
  if (!isUnpacked) return undefined;

  const lab = join(folder, 'test/stress/lab');
  const out = join(folder, 'out');
  const args = [join(folder, 'bin/raft-notebook.js'), 'stress', lab, ...flags.split(' ')];
  const { stdout } = spawnSync(process.execPath, [...args, '--out', out]);

  const isVirtual = String(stdout).includes('(in virtual time)');
  return isVirtual ? digestOf(join(out, 'recording.jsonl.gz')) : undefined;
}

/**
 * Returns a function that asserts that a recording has its pinned digest. With another Go or
 * processor, the digest may differ, but then the release must give the same one with these flags.
 */
function createDigestAssertion(t: Test) {
  const releaseFolder = join(scratchFolder(t), release);

  return (recording: string, pinned: string, flags: string) => {
    const digest = digestOf(recording);
    const expected = digest === pinned || isPinnedGo ? pinned : runRelease(releaseFolder, flags);
    if (expected === undefined) {
      console.log(`# Not compared: ${flags} differs with this Go, and ${release} can't run here.`);
      return;
    }
    t.equal(digest, expected, flags);
  };
}

test('the pinned runs of our scenario stay the same, even in a build with an added fault', async (t) => {
  const assertDigest = createDigestAssertion(t);
  const recording = join(scratchFolder(t), 'recording.jsonl.gz');

  for (const [seed, nodes, faults, pinned] of pinnedScenarioRuns) {
    await runScenario({ seed, nodes, seconds, faults: parseFaultList(faults) }, {}, recording);

    const flags = `--seed ${seed} --nodes ${nodes} --seconds ${seconds} --faults ${faults}`;
    assertDigest(recording, pinned, flags);
  }

  // Make sure that the build really has the fault that ../labs.ts adds.
  async function runWithFaults(faults) {
    await runScenario({ nodes: 3, seconds: 3, faults }, {}, recording);
    return digestOf(recording);
  }
  const digestWithNewFault = await runWithFaults(['new']);
  const digestWithoutFaults = await runWithFaults([]);
  t.notEqual(digestWithNewFault, digestWithoutFaults, 'the new fault changes a run that has it');
});

test("the pinned runs of the course's tests stay the same", async (t) => {
  const assertDigest = createDigestAssertion(t);
  const goTests = await buildGoTestsOnce('raft', await sharedLab('raft', 'raft'));

  for (const { seed, name, pinned } of pinnedCourseTests) {
    const { recording } = await goTests.run(t, name, { seed });

    assertDigest(recording, pinned, `--tests ${name} --seed ${seed}`);
  }
});
