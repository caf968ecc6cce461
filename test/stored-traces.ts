// Replays the traces that are stored in traces/ as tests. A failure names the file, the first difference, and how to record it again.

import { existsSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Test } from 'tape';
import { isJunkFile } from '../apps/grader/intake/items.ts';
import { findReplayMismatch } from '../lib/chapter/replay.ts';
import type { RaftNode } from '../lib/node/contract.ts';
import { packageRoot } from '../lib/root.ts';
import { readTrace } from '../lib/trace/files.ts';
import { findValueMismatch, describeReplayMismatch } from '../lib/trace/mismatch.ts';
import type { Trace } from '../lib/trace/trace.ts';
import { withFrozenInputs } from './support.ts';

interface Expected {
  readonly name: string;
  readonly node: RaftNode;
  /** What recording it again gives. That also has the words, the times, and the names of the rules. */
  readonly again: () => Trace;
}

function problemIn(path: string, { node, again }: Expected): string | undefined {
  if (!existsSync(path)) return 'The file is missing.';
  try {
    const stored = readTrace(path);
    const mismatch =
      findReplayMismatch(stored, withFrozenInputs(node)) ?? firstChange(stored, again());
    return mismatch && describeReplayMismatch(stored, mismatch);
  } catch (error) {
    return String(error).replace(`TraceError: ${path}:`, 'Line ');
  }
}

const firstChange = (stored: Trace, now: Trace) =>
  stored.steps.map((step, at) => findValueMismatch(at + 1, step, now.steps[at])).find(Boolean) ??
  findValueMismatch(0, stored.header, now.header);

/** The folder must have exactly these traces. Returns how many of them repeat. */
export function replayFolder(
  t: Test,
  folder: string,
  runs: readonly Expected[],
  command: string,
): number {
  const expected = new Map(runs.map((run) => [`${run.name}.trace.jsonl`, run]));
  const path = resolve(packageRoot, folder);
  const stored = existsSync(path) ? readdirSync(path).filter((name) => !isJunkFile({ name })) : [];
  for (const name of stored.filter((each) => each.endsWith('.jsonl') && !expected.has(each)))
    t.fail(
      `${folder}/${name}\nNo run of the book records this file. Move it elsewhere, or delete it.`,
    );
  return [...expected].filter(([name, run]) => {
    const problem = problemIn(resolve(path, name), run);
    if (problem === undefined) t.pass(`${folder}/${name} repeats`);
    else
      t.fail(
        `${folder}/${name}\n${problem}\nIf today's rules are right, record it again: ${command}`,
      );
    return problem === undefined;
  }).length;
}

/** `8 traces`, or `7 of 8 traces`. */
export const formatShare = (count: number, all: number, noun: string): string =>
  `${count === all ? '' : `${count} of `}${all} ${noun}${all === 1 ? '' : 's'}`;
