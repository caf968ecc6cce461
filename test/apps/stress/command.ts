// Runs `raft-notebook stress` as a user does, and knows what each planted bug should be called.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import type { Test } from 'tape';
import { checks } from '../../../apps/stress/judge/checks.ts';
import { root } from '../../../lib/root.ts';
import { quoted } from '../../../lib/terminal/typed.ts';
import { claimBuildFolder } from './build-folders.js';

export const ownNode = (flags = '') =>
  `node ${quoted(join(root, 'test/apps/stress/maelstrom/raft.js'))} ${flags}`;

export const ownLab = join(root, 'test/apps/stress/lab');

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
    join(root, 'bin/raft-notebook.js'),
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

export const unzipped = (file: string) => String(gunzipSync(readFileSync(file)));

/** Changes the first place in a file that matches. */
export function edit(file: string, at: string | RegExp, becomes: string) {
  const before = readFileSync(file, 'utf8');
  const after = before.replace(at, becomes);
  if (after === before) throw new Error(`expected ${at} in ${file}`);
  writeFileSync(file, after);
}

/** Writes each text to its path in a folder. */
export function withFiles(folder: string, files: Record<string, string>) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

/** The rules that describe each bug. One that loses or changes entries can show in several ways. */
export const describedBy = {
  'votes-twice': [checks.oneVote],
  'votes-for-stale-log': [checks.upToDate],
  'leads-without-majority': [checks.majority],
  'leads-after-stepping-down': [checks.electionSafety, checks.majority],
  'obeys-old-term': [checks.olderTerm],
  // A lab may apply the wrong entry before its messages prove why.
  'skips-prev-check': [checks.previousEntry, checks.stateMachineSafety],
  'truncates-on-late-append': [checks.entriesAreKept, checks.upToDate],
  'leader-overwrites': [checks.appendOnly],
  'restamps-entries': [checks.logMatching, checks.entriesAreKept],
  'leader-drops-entries': [checks.completeness, checks.appendOnly],
  'commits-without-majority': [checks.commitMajority],
  'commits-old-term': [checks.commitOwnTerm],
  'forgets-vote': [checks.oneVote],
  'forgets-log': [checks.entriesAreKept, checks.upToDate],
  'stale-read': [checks.linearizability],
  'stops-campaigning': [checks.progress],
};

/** Only a lab shows what it applies. */
export const labOnly = {
  followercommit: [checks.stateMachineSafety],
  asyncapply: [checks.appliesInOrder],
  keepapplied: [checks.appliesInOrder],
};

/** It takes virtual time to find these. The stale ones act on what they read before they released a lock. */
export const virtualOnly = {
  'ping-pong': [checks.catchesUp],
  'keeps-conflicting-tail': [checks.conflictIsDiscarded],
  'stale-vote': [checks.oneVote],
  'stale-role': [checks.electionSafety, checks.majority],
};

export const hasGo = () => spawnSync('go', ['version']).status === 0;

/** Four runs at once are twenty processes, which keeps a small machine busy. */
export async function inParallel(jobs: (() => Promise<void>)[]) {
  const work = async () => {
    for (let job = jobs.shift(); job; job = jobs.shift()) await job();
  };
  await Promise.all([work(), work(), work(), work()]);
}
