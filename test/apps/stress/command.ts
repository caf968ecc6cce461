// Runs `raft-notebook stress` as a user does, and knows what each planted bug should be called.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Test } from 'tape';
import { checks } from '../../../apps/stress/judge/checks.ts';
import { root } from '../../../lib/root.ts';
import { quoted } from '../../../lib/terminal/typed.ts';

export const ownNode = (flags = '') =>
  `node ${quoted(join(root, 'test/apps/stress/maelstrom/raft.js'))} ${flags}`;

export const ownLab = join(root, 'test/apps/stress/lab');

export function scratchFolder(t: Test) {
  const folder = mkdtempSync(join(tmpdir(), 'stress-test-'));
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export function startStress(t: Test, args: string[], env = {}, cwd = scratchFolder(t)) {
  const child = spawn(process.execPath, [join(root, 'bin/raft-notebook.js'), 'stress', ...args], {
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
  'stale-vote': [checks.oneVote],
  'stale-role': [checks.electionSafety, checks.majority],
};
