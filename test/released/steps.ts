// Compares a run with one that an earlier release has stored. A stored run has its acts (what was
// done to the cluster, such as delivering a message), and a short digest of what came of each.

import { createHash } from 'node:crypto';
import type { Run, RunOptions } from '../../lib/cluster/run.ts';
import type { Act, Step } from '../../lib/cluster/step.ts';

interface StoredRun {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly start?: RunOptions['start'];
  /** The fields of a state in that release. Only they are compared, so others may be added. */
  readonly fields: readonly string[];
  readonly acts: readonly Act[];
  /** For each step, the digest of the state of its node afterward, and that of its effects. */
  readonly states: readonly string[];
  readonly effects: readonly string[];
}

/** A replacer for JSON.stringify that sorts the keys of each object. */
const sortKeys = (_: string, value: unknown) =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
    : value;

/** This avoids lib/node/canonical.ts, because stored digests must outlast changes to our code. */
export const digestOf = (value: unknown, digits = 4) =>
  createHash('sha1').update(JSON.stringify(value, sortKeys)).digest('hex').slice(0, digits);

const digestsOf = ({ after, effects = [] }: Step, fields: readonly string[]) => ({
  state: digestOf(fields.map((field) => after?.[field])),
  effects: digestOf(effects),
});

/** Carries out the stored acts in a new run. Describes the first step that differs, if any. */
export function differenceFrom(stored: StoredRun, run: Run): string | undefined {
  for (const [place, act] of stored.acts.entries()) {
    const step = run.attempt(act);
    const problem = step ? describeStepDifference(step, stored, place) : 'this act is not possible';
    if (problem)
      return `the run "${stored.name}" first differs at step ${place + 1}, ${JSON.stringify(act)}: ${problem}`;
  }
  return undefined;
}

function describeStepDifference(step: Step, stored: StoredRun, place: number): string | undefined {
  const { node, error, after, fired = [] } = step;
  if (error !== undefined) return `${node} throws: ${error}`;

  const { state, effects } = digestsOf(step, stored.fields);
  const problems = [];
  if (state !== stored.states[place])
    problems.push(`${node} gets into another state, ${JSON.stringify(after)}.`);
  if (effects !== stored.effects[place])
    problems.push(`${node} has other effects, ${JSON.stringify(step.effects)}.`);
  if (problems.length === 0) return undefined;

  const rules = fired.flatMap(({ rule, refused }) => (refused ? [] : rule));
  return `${problems.join(' ')} Rules that fired: ${rules.join(', ') || 'none'}.`;
}

/**
 * What happened in each step of a trace's text, whose first line is its header. This leaves out the
 * rules that a step lists, because they include those that did not fire, and later releases have
 * more of them.
 */
export const happenedIn = (text: string) =>
  text
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => JSON.parse(line))
    .map(({ act, changed, effects, sent }) => ({ act, changed, effects, sent }));
