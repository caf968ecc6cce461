// Reads the files that commit 41a1adc4 has made, for the quick and the slow tests of that release.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Test } from 'tape';
import { Run, solution } from '../../apps/api/index.ts';
import { nodeIn } from '../../lib/node/exports.ts';
import { hasPart, lacking } from '../../lib/rules/node.ts';
import { loadTrusted } from '../../lib/sandbox/trusted.ts';
import { releasedFolder } from '../apps/database/folders.ts';
import type { StoredRun } from './steps.ts';
import { differenceFrom } from './steps.ts';

export const pathOf = (name: string) => join(__dirname, '41a1adc4', name);

export function stored(name: string): string {
  const bytes = readFileSync(pathOf(name));
  return String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes);
}

export const storedJson = (name: string) => JSON.parse(stored(name));

/** The chapters that had an exercise. */
export const chapterNames = readdirSync(pathOf('solved/chapters')).sort();

/** The rules of a chapter's solution, and seeded runs of it. The first two have random faults, and the others reach what these miss. */
const stepsOf = (chapter: string): { rules: string[]; runs: StoredRun[] } =>
  storedJson(`steps/${chapter}.json.gz`);

/** The solved exercises, with today's code behind their imports. */
export function solvedExercises(t: Test) {
  const folder = releasedFolder(t, '41a1adc4/solved');
  return async (chapter: string) =>
    nodeIn(await loadTrusted(join(folder, 'chapters', chapter, 'exercise.ts')));
}

/** Today's solution, without the rules that were added since. */
export function solutionAsReleased(chapter: string) {
  const { rules } = stepsOf(chapter);
  const node = solution(Number.parseInt(chapter, 10));
  const newer = node.rules.filter(({ name }) => !rules.includes(name));
  return newer.reduce((left, { name }) => left.without(name), node);
}

/** "Upgrade" lists this correction. It also spares one message after a late rejection, which some stored runs have. */
const correction = { rule: 'catch-up', condition: 'it would not repeat a rejected attempt' };

/** Expects a node to take the stored steps of a chapter, in its first runs or in all of them, apart from the correction. */
export function takesSameSteps(t: Test, chapter: string, given, count = Infinity): void {
  const node = hasPart(given, correction) ? lacking(given, correction) : given;
  for (const run of stepsOf(chapter).runs.slice(0, count)) {
    const difference = differenceFrom(run, new Run(node, { nodes: run.nodes }));
    t.ok(difference === undefined, `${chapter}: ${difference ?? run.name}`);
  }
}
