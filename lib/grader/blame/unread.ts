// Tells whether a wrong step may only follow from something that we cannot read: a field that the other node keeps under a name
// of its own, in its state or in a message. Then the mistake may be wherever that field was set.

import type { NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { Comparison } from './comparison.ts';
import { comparedFields, isRecord } from './fields.ts';
import { harmIn } from './harm.ts';
import { withValue } from './small-edits.ts';
import type { WrongStep } from './wrong-step.ts';

/** Whether our node would do the same in that step, if one such field had another value, or got one in the step. */
export function mayComeFromUnread(
  reference: RuleNode,
  comparison: Comparison,
  { step, what }: WrongStep,
): boolean {
  const { theirs, before, event } = step;
  const varied = <T extends object>(whole: T, read: readonly string[]): T[] =>
    Object.entries(whole)
      .filter(([field]) => !read.includes(field))
      .flatMap(([field, value]) =>
        otherValues(value, before).map((other) => ({ ...whole, [field]: other })),
      );
  const inState = ['id', 'peers', ...comparedFields.filter((field) => field in theirs.before)];
  const inEvent = isMessage(theirs.event)
    ? comparison.translator.certainIn(theirs.event)
    : Object.keys(event);
  // Nodes that differ only in how they write the same are not compared in this way.
  const again = comparison.stepOf(reference, step);
  if (again && !comparison.differencesIn(again).includes(what)) return false;
  const setOtherwise = comparison.explain(step).flatMap((each) =>
    Object.entries(each.changed)
      .filter(([field]) => !inState.includes(field))
      .flatMap(([field, value]) =>
        otherValues(value, before).map((other) => withValue(reference, each, field, other).node),
      ),
  );
  const harm = harmIn(step);
  return [
    ...varied(before, inState).map((other) =>
      comparison.stepOf(reference, { ...step, before: other }),
    ),
    ...varied(event, inEvent).map((other) =>
      comparison.stepOf(reference, { ...step, event: other }),
    ),
    ...setOtherwise.map((node) => comparison.stepOf(node, step)),
  ].some(
    (instead) =>
      instead !== undefined &&
      !comparison.differencesIn(instead).includes(what) &&
      // A value that trades this difference for another one explains nothing.
      harmIn(instead).every((each) => harm.includes(each)),
  );
}

/** What a node might have in a field instead: a flag, an index or a term, a set of nodes, or a number for each of them. */
function otherValues(value: unknown, state: NodeState): unknown[] {
  const { id, peers } = state;
  const { lastIndex } = logOf(state);
  const numbers = [0, lastIndex, lastIndex + 1];
  if (typeof value === 'boolean') return [!value];
  if (typeof value === 'number') return [...numbers, value - 1, value + 1];
  if (Array.isArray(value)) return [[], [id], [id, ...peers]];
  if (!isRecord(value)) return [null, id, ...peers];
  const known = Object.values(value).filter((each) => typeof each === 'number');
  const each = [...new Set([...numbers, ...known.flatMap((number) => [number - 1, number + 1])])];
  return [{}, ...each.map((number) => Object.fromEntries(peers.map((peer) => [peer, number])))];
}
