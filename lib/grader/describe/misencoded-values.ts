// A node may fail only because it encodes a value differently from our protocol, such as
// `votedFor: -1` for "nobody". The grader can't just read such a value as "nothing", because a
// faulty node may mean what it says. So this file looks for such values in a failing run, and gives
// advice on the right form.

import { nextIndexIsInRange } from '../../checks/properties/append-replies.ts';
import type { Step } from '../../cluster/step.ts';
import { snapshotOf, voteOf } from '../../meaning/fields.ts';
import type { ClientAnswer, NodeId, Write } from '../../node/contract.ts';
import { sayDefaultIn } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import { previewValue } from '../contract/shapes.ts';
import type { Failure } from '../judge/verdict.ts';

type Advice = string | undefined;

/** Returns advice on the first suspicious value in the run, if there is one. */
export function describeMisencodedValue(failure: Failure, steps: readonly Step[] = []): Advice {
  // A node that is built from rules needs no advice, because its types already fix the forms.
  const hasRules = steps.some(({ fired }) => fired);
  if (hasRules) return undefined;

  return steps.flatMap((step) => adviseOnStep(failure, step)).find((text) => text !== undefined);
}

function adviseOnStep({ nodes, check }: Failure, step: Step): Advice[] {
  const { before, after, effects = [] } = step;
  if (!before || !after) return [];

  if (check?.property === nextIndexIsInRange && Array.isArray(after.nextIndex)) {
    return ['nextIndex is a list, but must have the name of each peer, as in {"B": 1}.'];
  }

  const advice = [before, after].map((state) => adviseOnNodeId('votedFor', voteOf(state), nodes));
  for (const effect of effects) {
    if (effect.type === 'answer') advice.push(adviseOnAnswer(effect, nodes));
    if (effect.type === 'persist') advice.push(adviseOnWrite(effect.fields, step));
  }
  return advice;
}

function adviseOnNodeId(field: string, value: unknown, nodes: readonly unknown[]): Advice {
  if (!value || nodes.includes(value)) return undefined;
  return `${field} is ${previewValue(value)}, which is no node. For nobody, write null or "".`;
}

function adviseOnAnswer(answer: ClientAnswer, nodes: readonly NodeId[]): Advice {
  const { applied, leaderId, client, result } = answer;
  if (applied) {
    return client !== undefined && result === ''
      ? 'An answer has result "", which is a value. For a key that has no value, write null.'
      : undefined;
  }

  // A refusal may name the leader. The pattern matches `leader`, `leader_id`, and `LeaderID`.
  const misspelledField = Object.keys(answer).find(
    (name) => name !== 'leaderId' && /^leader_?(id)?$/i.test(name),
  );
  if (misspelledField && !leaderId) {
    return `An answer has the field ${misspelledField}, but clients read leaderId.`;
  }
  return adviseOnNodeId('The leaderId of an answer', leaderId, nodes);
}

/** A write gets advice only if it leaves the disk different from the node's memory. */
function adviseOnWrite(fields: Write, { after, lost, diskBefore, diskAfter }: Step): Advice {
  // If the node crashes during the step, `lost` is the state that it would have reached.
  const memory = lost ?? after;
  if (!memory || !diskBefore || !diskAfter) return undefined;
  const disk = diskAfter.latest;

  if (fields.snapshot === null && snapshotOf(memory) && !snapshotOf(disk)) {
    return 'In persist, snapshot null deletes the snapshot on disk. To keep it, leave the field out.';
  }

  const logWrite = fields.log;
  if (!logWrite) return undefined;
  const extraEntriesOnDisk = logOf(disk).lastIndex - logOf(memory).lastIndex;
  const oldLogOnDisk = logOf(diskBefore.latest);

  // The write may have emptied the log by accident, with a default such as `upTo: 0`. But after a
  // conflict at the first entry, `upTo: 0` is right.
  if (extraEntriesOnDisk < 0 && oldLogOnDisk.firstDifference(logOf(memory)) > 1) {
    return sayDefaultIn(logWrite, oldLogOnDisk);
  }
  if (extraEntriesOnDisk > 0 && typeof logWrite.upTo !== 'number') {
    return 'A log write without upTo keeps the later entries on disk. To delete them, write upTo, even if it is 0.';
  }
  return undefined;
}
