// What the runs of an exercise's steps are made of.

import { listSentMessages } from '../../lib/checks/effects.ts';
import type { ClusterOptions } from '../../lib/cluster/cluster.ts';
import type { Run } from '../../lib/cluster/run.ts';
import type { Step } from '../../lib/cluster/step.ts';
import { differences, sameContent } from '../../lib/node/canonical.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';
import type { Shows } from '../../lib/trace/trace.ts';
import { formatValue } from '../../lib/trace/format-values.ts';
import { missGoal } from '../../lib/trials/trial.ts';

/** A few rules of an exercise, and a run that works once they and those of the earlier steps are written. */
export interface ExerciseStep extends ClusterOptions {
  /** What works then, in plain words: `A write reaches the followers`. */
  readonly goal: string;
  /** In the order in which to write them. */
  readonly rules: readonly string[];
  /** What happens in the run if it works, in a sentence or two. */
  readonly about: string;
  /** What its pictures have to draw, so that a student sees the values that it asks for. */
  readonly shows?: Shows;
  /** Plays the run, and throws at the first wrong value. It must not depend on the order in which a rule sends its messages. */
  readonly play: (run: Run) => void;
}

/** A node's timer runs out, and every message arrives until the cluster is quiet. */
export function timeOut(run: Run, node: NodeId, timer?: 'heartbeat' | 'contact'): void {
  run.timeout(node, timer);
  run.settle();
}

/** A is elected, and its first heartbeat tells the others what is committed. */
export function electA(run: Run): void {
  timeOut(run, 'A');
  timeOut(run, 'A', 'heartbeat');
}

export { collectClientResults as resultsIn } from '../../lib/chapter/attack-moves.ts';

/** Ends the run if a value is wrong. `name` begins a sentence: `A's nextIndex for B`. */
export function expectValue(name: string, value: unknown, right: unknown): void {
  if (sameContent(value, right)) return;
  // Such as the number 1 and the text "1".
  const say = formatValue(value) === formatValue(right) ? JSON.stringify : formatValue;
  missGoal(`${name} is ${say(value)}, but should be ${say(right)}`);
}

export const expectField = (run: Run, id: NodeId, field: string, right: unknown): void =>
  expectValue(`${id}'s ${field}`, Reflect.get(run.stateOf(id), field), right);

export const expectIndex = (
  run: Run,
  leader: NodeId,
  field: 'nextIndex' | 'matchIndex',
  follower: NodeId,
  right: number,
): void =>
  expectValue(
    `${leader}'s ${field} for ${follower}`,
    run.stateOf(leader)[field]?.[follower],
    right,
  );

export const expectEntry = (run: Run, id: NodeId, index: number, command: string): void =>
  expectValue(
    `${id}'s entry at index ${index}`,
    logOf(run.stateOf(id)).entryAt(index)?.command,
    command,
  );

/** Ends the run unless a step sends a message of this type with these fields. */
export function expectMessage({ node, event, effects }: Step, type: string, fields: object): void {
  const sent = listSentMessages(effects).filter((message) => message.type === type);
  if (sent.some((message) => differences(fields, message).length === 0)) return;
  const message = sent[0] ?? missGoal(`${node} receives ${event?.type}, but sends no ${type}`);
  for (const { field, actual, expected } of differences(fields, message))
    expectValue(`In the ${type} from ${node} to ${message.to}, ${field}`, actual, expected);
}
