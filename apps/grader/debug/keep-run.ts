// Keeps the run that a student may take over. After a repair, they repeat the printed command to
// replay the same events, but by then a later check may have replaced `safety.trace.jsonl`. So the
// command names a copy, such as `safety.1f0c3a9e.trace.jsonl`, that is named after its events.

import { hash } from 'node:crypto';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { writeAtomically } from '../../../lib/trace/files.ts';
import type { Trace } from '../../../lib/trace/trace.ts';

export const maxKeptRunsPerTest = 50;

/** Its group is the name of the test. */
const keptRunName = /^(.*)\.[0-9a-f]{8}\.trace\.jsonl$/;

/** `text` is the formatted trace. Returns the name of the file in `folder`. */
export function keepRun(trace: Trace, text: string, folder: string): string {
  const { scenario } = trace.header;
  const name = `${scenario}.${hashEvents(trace)}.trace.jsonl`;
  writeAtomically(join(folder, name), text);

  const others = readdirSync(folder)
    .filter((file) => file !== name && keptRunName.exec(file)?.[1] === scenario)
    .map((file) => join(folder, file));
  for (const path of sortNewestFirst(others).slice(maxKeptRunsPerTest - 1)) {
    rmSync(path, { force: true });
  }
  return name;
}

/** Leaves out what the nodes did, so an edit that fails in the same run adds no file. */
function hashEvents({ header, steps }: Trace): string {
  const { chapter, nodes, seed, clockRates, given, initial } = header;
  const events = steps.map(({ time, act }) => [time, act]);
  const replayed = [chapter, nodes, seed, clockRates, given && initial, events];
  return hash('sha256', JSON.stringify(replayed)).slice(0, 8);
}

/** Another command may be deleting the same files. */
const sortNewestFirst = (paths: readonly string[]): string[] =>
  paths
    .map((path) => ({ path, time: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .toSorted((one, other) => other.time - one.time)
    .map(({ path }) => path);
