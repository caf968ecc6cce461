// A user debugs their own node by printing. In a cluster, several nodes print on every heartbeat,
// which would bury the terminal, and in time fill the disk. So each node's prints go to a file of
// bounded size. The database never reads that file, and keeps running if it can't write it.

import { appendFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId, RaftNode } from '../../lib/node/contract.ts';

export type Print = (text: string) => void;

export const maxPrintsBytes = 1_000_000;

/** The file is outside the node's folder, whose existence says that the node is a member. */
export const printsPathOf = (data: string, node: NodeId): string =>
  join(data, `${node}.prints.txt`);

/** Returns a function that appends to the file. `warn` hears of the first write that fails. */
export function createPrintsWriter(path: string, warn: (text: string) => void): Print {
  let hasWarned = false;
  return (text) => {
    try {
      appendWithinLimit(path, Buffer.from(text));
    } catch (error) {
      if (hasWarned) return;
      hasWarned = true;

      const reason = error instanceof Error ? error.message : String(error);
      // While a node's step runs, the console leads back to this file.
      queueMicrotask(() =>
        warn(`The file ${path} cannot be written (${reason}). The node goes on, but loses prints.`),
      );
    }
  };
}

/** The file is opened anew each time, so that the user may delete or empty it. */
function appendWithinLimit(path: string, bytes: Buffer): void {
  const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (size + bytes.length <= maxPrintsBytes) return appendFileSync(path, bytes);

  // Keeping only half makes this rare. The file is rewritten in place, which `tail -f` follows.
  const earlier = size > 0 ? readFileSync(path) : Buffer.alloc(0);
  const newest = Buffer.concat([earlier, bytes]).subarray(-maxPrintsBytes / 2);

  // The cut has split a line. Drop the rest of it, unless it is the only one.
  const secondLineStart = newest.indexOf('\n') + 1;
  writeFileSync(path, secondLineStart < newest.length ? newest.subarray(secondLineStart) : newest);
}

/** Wraps a node that runs in this process, so that its console writes to `print`. */
export const redirectPrints = (node: RaftNode, print: Print): RaftNode => ({
  init: (...args) => capturePrints(() => node.init(...args), print),
  step: (...args) => capturePrints(() => node.step(...args), print),
});

/** Runs a synchronous task, and passes on what it writes to standard output and standard error. */
export function capturePrints<T>(task: () => T, print: Print): T {
  const write = (chunk: string | Uint8Array) => {
    print(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString());
    return true;
  };

  const { stdout, stderr } = process;
  const writeOutput = stdout.write;
  const writeError = stderr.write;
  stdout.write = write;
  stderr.write = write;
  try {
    return task();
  } finally {
    stdout.write = writeOutput;
    stderr.write = writeError;
  }
}
