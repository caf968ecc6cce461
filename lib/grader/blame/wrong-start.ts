// Finds a start, or a restart, after which a node is not in the state that it should be in.

import { sameContent } from '../../node/canonical.ts';
import type { NodeId, NodeState, RaftNode, Saved } from '../../node/contract.ts';
import type { Cause, Started } from './evidence.ts';
import { valuesIn } from './evidence.ts';
import { contractFields, ofLeaders, ofStateMachine } from './fields.ts';
import { isSame } from './harmless.ts';

export const causeInInit = (
  step: number,
  fields: readonly string[],
  theirs: NodeState,
  ours: NodeState,
): Cause => ({
  rule: 'init',
  paper: 'Fig. 2 State',
  isInSubmission: true,
  step,
  node: theirs.id,
  fields: valuesIn(fields, theirs, ours),
  missing: [],
  extra: [],
});

/** The first start after which a node knows more or less than ours would. `differencesIn` compares the two. */
export function wrongStart(
  reference: RaftNode,
  nodes: readonly NodeId[],
  starts: readonly Started[],
  differencesIn: (
    ours: NodeState,
    theirs: NodeState,
    saved?: Saved,
  ) => readonly string[] = differencesAtStart,
): Cause | undefined {
  for (const { number, state, saved } of starts) {
    const ours = reference.init(
      state.id,
      nodes.filter((id) => id !== state.id),
      saved,
    );
    const fields = differencesIn(ours, state, saved);
    if (fields.length > 0) return causeInInit(number, fields, state, ours);
  }
  return undefined;
}

function differencesAtStart(
  ours: NodeState,
  theirs: NodeState,
  saved: Saved = {},
): readonly string[] {
  // A node may also keep its commitIndex on disk, or its state machine together with lastApplied (thesis §3.8).
  const { commitIndex, lastApplied, machine, sessions }: Readonly<Record<string, unknown>> = saved;
  const restored: Readonly<Record<string, unknown>> = machine
    ? { commitIndex: commitIndex ?? lastApplied, lastApplied, machine, sessions }
    : { commitIndex };
  const isRestored = (field: string) => sameContent(restored[field], Reflect.get(theirs, field));
  // Ours finds nothing in a snapshot that has a field under another name.
  const isCompared = (field: string) =>
    Reflect.get(ours, field) !== undefined && field in theirs && !isRestored(field);
  return [
    ...contractFields.filter(
      (field) => isCompared(field) && !ofLeaders.includes(field) && !isSame(field, ours, theirs),
    ),
    ...ofStateMachine.filter(
      (field) =>
        isCompared(field) && !sameContent(Reflect.get(ours, field), Reflect.get(theirs, field)),
    ),
  ];
}
