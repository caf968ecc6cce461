// Replays the traces (recorded runs) that are stored in traces/ as tests. A failure names the file,
// the first difference, and the command that records the trace again.

import { existsSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Test } from 'tape';
import { isJunkFile } from '../apps/grader/intake/items.ts';
import { findReplayMismatch } from '../lib/chapter/replay.ts';
import type { RaftNode } from '../lib/node/contract.ts';
import { packageRoot } from '../lib/files/root.ts';
import { readTrace } from '../lib/trace/files.ts';
import { findValueMismatch, describeReplayMismatch } from '../lib/trace/mismatch.ts';
import type { Trace } from '../lib/trace/trace.ts';
import { withFrozenInputs } from './support.ts';

interface Expected {
  readonly name: string;
  readonly node: RaftNode;
  /** Records the run anew, to compare what a replay doesn't: texts, times, and names of rules. */
  readonly again: () => Trace;
}

function findProblem(path: string, { node, again }: Expected): string | undefined {
  if (!existsSync(path)) return 'The file is missing.';
  try {
    const stored = readTrace(path);
    const mismatch =
      findReplayMismatch(stored, withFrozenInputs(node)) ?? findFirstChange(stored, again());
    return mismatch && describeReplayMismatch(stored, mismatch);
  } catch (error) {
    // "TraceError: <path>:3: …" becomes "Line 3: …".
    return String(error).replace(`TraceError: ${path}:`, 'Line ');
  }
}

const findFirstChange = (stored: Trace, now: Trace) =>
  stored.steps.map((step, at) => findValueMismatch(at + 1, step, now.steps[at])).find(Boolean) ??
  findValueMismatch(0, stored.header, now.header);

/** Asserts that the folder has exactly these traces, unchanged. Returns how many of them pass. */
export function replayFolder(
  t: Test,
  folder: string,
  runs: readonly Expected[],
  command: string,
): number {
  const expected = new Map(runs.map((run) => [`${run.name}.trace.jsonl`, run]));
  const path = resolve(packageRoot, folder);
  const stored = existsSync(path) ? readdirSync(path).filter((name) => !isJunkFile({ name })) : [];

  const unexpected = stored.filter((name) => name.endsWith('.jsonl') && !expected.has(name));
  for (const name of unexpected) {
    t.fail(
      `${folder}/${name}\nNo run of the book records this file. Move it elsewhere, or delete it.`,
    );
  }

  let passedCount = 0;
  for (const [name, run] of expected) {
    const problem = findProblem(resolve(path, name), run);
    if (problem === undefined) {
      t.pass(`${folder}/${name} repeats`);
      passedCount++;
    } else {
      t.fail(
        `${folder}/${name}\n${problem}\nIf today's rules are right, record it again: ${command}`,
      );
    }
  }
  return passedCount;
}

/** `8 traces`, or `7 of 8 traces`. */
export const formatShare = (count: number, all: number, noun: string): string =>
  `${count === all ? '' : `${count} of `}${all} ${noun}${all === 1 ? '' : 's'}`;
