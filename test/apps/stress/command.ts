// Runs `raft-notebook stress` as a user does, and knows what each planted bug should be called.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import type { Test } from 'tape';
import { stressChecks } from '../../../apps/stress/judge/checks.ts';
import { packageRoot } from '../../../lib/root.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { claimBuildFolder } from './build-folders.js';

export const testNodeCommand = (flags = '') =>
  `node ${quoteForShell(join(packageRoot, 'test/apps/stress/maelstrom/raft.js'))} ${flags}`;

export const testLabFolder = join(packageRoot, 'test/apps/stress/lab');

export function scratchFolder(t: Test) {
  const folder = mkdtempSync(join(tmpdir(), 'stress-test-'));
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export function buildFolder(t: Test) {
  const folder = claimBuildFolder();
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** For a build that all tests of a file share. */
export function sharedFolder(prefix: string) {
  const folder = mkdtempSync(join(tmpdir(), prefix));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export function startStress(t: Test, args: string[], env = {}, cwd = scratchFolder(t)) {
  const command = [
    '--require',
    require.resolve('./build-folders.js'),
    join(packageRoot, 'bin/raft-notebook.js'),
  ];
  const child = spawn(process.execPath, [...command, 'stress', ...args], {
    cwd,
    env: { ...process.env, npm_package_name: '', ...env },
  });
  const result = Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]).then(
    // Without the line breaks of the terminal.
    ([output, errors, [code]]) => ({ says: `${output} ${errors}`.replace(/\s+/g, ' '), code, cwd }),
  );
  return { child, result };
}

export const runStress = (...args: Parameters<typeof startStress>) => startStress(...args).result;

/** Leaves the results in `out`. */
export const stressLab = (t: Test, lab: string, flags: string, env = {}) =>
  runStress(t, [lab, ...flags.split(' '), '--out', 'out'], env);

export const recordingOf = ({ cwd }: { cwd: string }) => join(cwd, 'out/recording.jsonl.gz');

export const readGzipped = (file: string) => String(gunzipSync(readFileSync(file)));

/** Changes the first place in a file that matches. */
export function replaceInFile(file: string, at: string | RegExp, becomes: string) {
  const before = readFileSync(file, 'utf8');
  const after = before.replace(at, becomes);
  if (after === before) throw new Error(`expected ${at} in ${file}`);
  writeFileSync(file, after);
}

/** Writes each text to its path in a folder. */
export function writeFilesInto(folder: string, files: Record<string, string>) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

/** The rules that describe each bug. One that loses or changes entries can show in several ways. */
export const rulesByBug = {
  'votes-twice': [stressChecks.oneVote],
  'votes-for-stale-log': [stressChecks.upToDate],
  'leads-without-majority': [stressChecks.majority],
  'leads-after-stepping-down': [stressChecks.electionSafety, stressChecks.majority],
  'obeys-old-term': [stressChecks.olderTerm],
  // A lab may apply the wrong entry before its messages prove why.
  'skips-prev-check': [stressChecks.previousEntry, stressChecks.stateMachineSafety],
  'truncates-on-late-append': [stressChecks.entriesAreKept, stressChecks.upToDate],
  'leader-overwrites': [stressChecks.appendOnly],
  'restamps-entries': [stressChecks.logMatching, stressChecks.entriesAreKept],
  'leader-drops-entries': [stressChecks.completeness, stressChecks.appendOnly],
  'commits-without-majority': [stressChecks.commitMajority],
  'commits-old-term': [stressChecks.commitOwnTerm],
  'forgets-vote': [stressChecks.oneVote],
  'forgets-log': [stressChecks.entriesAreKept, stressChecks.upToDate],
  'stale-read': [stressChecks.linearizability],
  'stops-campaigning': [stressChecks.progress],
};

/** Only a lab shows what it applies. */
export const rulesByLabOnlyBug = {
  followercommit: [stressChecks.stateMachineSafety],
  asyncapply: [stressChecks.appliesInOrder],
  keepapplied: [stressChecks.appliesInOrder],
};

/** It takes virtual time to find these. The stale ones act on what they read before they released a lock. */
export const rulesByVirtualTimeBug = {
  'ping-pong': [stressChecks.catchesUp],
  'keeps-conflicting-tail': [stressChecks.conflictIsDiscarded],
  'stale-vote': [stressChecks.oneVote],
  'stale-role': [stressChecks.electionSafety, stressChecks.majority],
};

export const hasGo = () => spawnSync('go', ['version']).status === 0;

/** Four runs at once are twenty processes, which keeps a small machine busy. */
export async function inParallel(jobs: (() => Promise<void>)[]) {
  const work = async () => {
    for (let job = jobs.shift(); job; job = jobs.shift()) await job();
  };
  await Promise.all([work(), work(), work(), work()]);
}
