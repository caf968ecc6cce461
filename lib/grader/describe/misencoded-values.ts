// Finds a value in a failing run that its author may have meant as "nothing", and says its right form. We can't read such a value
// as nothing, because a faulty node may mean what it says.

import { nextIndexIsInRange } from '../../checks/properties/append-replies.ts';
import type { Step } from '../../cluster/step.ts';
import { snapshotOf, voteOf } from '../../meaning/fields.ts';
import type { ClientAnswer, NodeId, Write } from '../../node/contract.ts';
import { sayDefaultIn } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import { previewValue } from '../contract/shapes.ts';
import type { Failure } from '../judge/verdict.ts';

type Advice = string | undefined;

/** Advice on the first such value. A node with rules gets none, because its types already fix the forms. */
export function describeMisencodedValue(failure: Failure, steps: readonly Step[] = []): Advice {
  if (steps.some(({ fired }) => fired)) return undefined;
  return steps.flatMap((step) => adviceOnStep(failure, step)).find((each) => each !== undefined);
}

function adviceOnStep({ nodes, check }: Failure, step: Step): Advice[] {
  const { before, after, effects = [] } = step;
  if (!before || !after) return [];
  if (check?.property === nextIndexIsInRange && Array.isArray(after.nextIndex)) {
    return ['nextIndex is a list, but must have the name of each peer, as in {"B": 1}.'];
  }
  return [
    ...[before, after].map((state) => adviceOnName('votedFor', voteOf(state), nodes)),
    ...effects.map((effect) => {
      if (effect.type === 'answer') return adviceOnAnswer(effect, nodes);
      return effect.type === 'persist' ? adviceOnWrite(effect.fields, step) : undefined;
    }),
  ];
}

const adviceOnName = (field: string, name: unknown, nodes: readonly unknown[]): Advice =>
  name && !nodes.includes(name)
    ? `${field} is ${previewValue(name)}, which is no node. For nobody, write null or "".`
    : undefined;

function adviceOnAnswer(answer: ClientAnswer, nodes: readonly NodeId[]): Advice {
  const { applied, leaderId, client, result } = answer;
  if (applied) {
    return client !== undefined && result === ''
      ? 'An answer has result "", which is a value. For a key that has no value, write null.'
      : undefined;
  }
  const other = Object.keys(answer).find(
    (name) => name !== 'leaderId' && /^leader_?(id)?$/i.test(name),
  );
  if (other && !leaderId) return `An answer has the field ${other}, but clients read leaderId.`;
  return adviceOnName('The leaderId of an answer', leaderId, nodes);
}

/** Only a write that leaves the disk different from the node's memory gets advice. */
function adviceOnWrite(
  fields: Write,
  { after, lost: state = after, diskBefore, diskAfter }: Step,
): Advice {
  if (!state || !diskBefore || !diskAfter) return undefined;
  const saved = diskAfter.latest;
  if (fields.snapshot === null && snapshotOf(state) && !snapshotOf(saved)) {
    return 'In persist, snapshot null deletes the snapshot on disk. To keep it, leave the field out.';
  }
  const { log: write } = fields;
  if (!write) return undefined;
  const extraOnDisk = logOf(saved).lastIndex - logOf(state).lastIndex;
  const old = logOf(diskBefore.latest);
  // After a conflict at the first entry, `upTo: 0` is right.
  if (extraOnDisk < 0 && old.firstDifference(logOf(state)) > 1) return sayDefaultIn(write, old);
  return extraOnDisk > 0 && typeof write.upTo !== 'number'
    ? 'A log write without upTo keeps the later entries on disk. To delete them, write upTo, even if it is 0.'
    : undefined;
}
