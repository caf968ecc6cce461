// A node may fail only because it encodes a value differently from our protocol, such as
// `votedFor: -1` for "nobody". The grader can't just read such a value as "nothing", because a
// faulty node may mean what it says. So this file looks for such values in a failing run, and gives
// advice on the right form.

import { nextIndexIsInRange } from '../../checks/properties/append-replies.ts';
import type { Step } from '../../cluster/step.ts';
import { snapshotOf, voteOf } from '../../node-readers/fields.ts';
import type { ClientAnswer, NodeId, Write } from '../../node/contract.ts';
import { sayDefaultIn as adviseOnZeroThatDeletesLog } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import { previewValue } from '../contract/shapes.ts';
import type { Failure } from '../judge/verdict.ts';

type Advice = string | undefined;

/** Returns advice on the first suspicious value in the run, if there is one. */
export function describeMisencodedValue(failure: Failure, steps: readonly Step[] = []): Advice {
  // A node that is built from rules needs no advice, because its types already fix the forms.
  // Only the steps of such a node report which rules `fired`.
  const hasRules = steps.some(({ fired }) => fired);
  if (hasRules) return undefined;

  return steps.flatMap((step) => adviseOnStep(failure, step)).find((text) => text !== undefined);
}

function adviseOnStep({ nodes, check }: Failure, step: Step): Advice[] {
  const { before, after, effects = [] } = step;
  if (!before || !after) return [];

  if (check?.property === nextIndexIsInRange && Array.isArray(after.nextIndex)) {
    return [
      '`nextIndex` is an array, but it must be an object keyed by peer name, such as {"B": 1}.',
    ];
  }

  const advice = [before, after].map((state) => adviseOnNodeId('votedFor', voteOf(state), nodes));
  for (const effect of effects) {
    if (effect.type === 'answer') advice.push(adviseOnAnswer(effect, nodes));
    if (effect.type === 'persist') advice.push(adviseOnWrite(effect.fields, step));
  }
  return advice;
}

function adviseOnNodeId(field: string, value: unknown, nodes: readonly unknown[]): Advice {
  // Any falsy value is accepted as "nobody".
  if (!value || nodes.includes(value)) return undefined;
  return `${field} is ${previewValue(value)}, which is not a node name. Use null or "" to mean no node.`;
}

function adviseOnAnswer(answer: ClientAnswer, nodes: readonly NodeId[]): Advice {
  const { applied, leaderId, client, result } = answer;
  if (applied) {
    return client !== undefined && result === ''
      ? 'An answer has the result "", which counts as a value. Use null for a key that has no value.'
      : undefined;
  }

  // A refusal may name the leader. The pattern matches `leader`, `leader_id`, and `LeaderID`.
  const misspelledField = Object.keys(answer).find(
    (name) => name !== 'leaderId' && /^leader_?(id)?$/i.test(name),
  );
  if (misspelledField && !leaderId) {
    return `An answer has the field \`${misspelledField}\`, but clients look for \`leaderId\`.`;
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
    return 'Persisting `snapshot: null` deletes the snapshot on disk. To keep the snapshot, omit that field.';
  }

  const logWrite = fields.log;
  if (!logWrite) return undefined;
  const logInMemory = logOf(memory);
  const lastIndexOnDisk = logOf(disk).lastIndex;
  const logBeforeWrite = logOf(diskBefore.latest);

  // If the disk is left with too few entries, an unset field that was written as 0, such as
  // `upTo: 0`, may have emptied it.
  if (lastIndexOnDisk < logInMemory.lastIndex) {
    // But deleting everything is right if even the first entry (index 1) had to be replaced.
    const keepsFirstEntry = logBeforeWrite.firstDifference(logInMemory) > 1;
    return keepsFirstEntry ? adviseOnZeroThatDeletesLog(logWrite, logBeforeWrite) : undefined;
  }

  // If the disk is left with too many entries, the write may have failed to delete them.
  if (lastIndexOnDisk > logInMemory.lastIndex && typeof logWrite.upTo !== 'number') {
    return 'A log write without `upTo` does not truncate the log on disk. To delete old entries, include `upTo`, even if it is 0.';
  }
  return undefined;
}
