// Finds the write that a message relies on, if the node makes it too late or not at all. That needs no comparison of values:
// the same node passes once it makes that write first.

import type { Effect, NodeState, RaftNode } from '../../node/contract.ts';
import { list } from '../../trace/words.ts';
import type { Comparison } from './comparison.ts';
import type { ComparedStep } from './difference.ts';
import type { Cause, Evidence, HandledStep } from './evidence.ts';

const isWrite = (effect: Effect) => effect.type === 'persist';

const fieldsWritten = (effects: readonly Effect[]): string[] => [
  ...new Set(effects.flatMap((effect) => (isWrite(effect) ? Object.keys(effect.fields) : []))),
];

type Result = Pick<HandledStep, 'before' | 'state' | 'effects'>;

/** Whether a step changes the term or the vote, in memory or on disk, and leaves different values there. */
function forgets({ before, state, effects }: Result, field: 'currentTerm' | 'votedFor'): boolean {
  const write = effects.filter(isWrite).findLast(({ fields }) => field in fields);
  return (write?.fields ?? before)[field] !== state[field];
}

export function unwritten(
  node: RaftNode,
  comparison: Comparison,
  steps: readonly ComparedStep[],
  { violation, replays }: Evidence,
): Cause | undefined {
  const last = steps.at(-1);
  if (!last || violation?.later.step !== last.theirs.number) return undefined;
  const { effects, before } = last.theirs;
  const at = effects.findIndex(({ type }) => type === 'send');
  const sent = effects[at];
  if (sent?.type !== 'send') return undefined;
  /** Names our rule that writes these fields in a step, if the node passes with its effects repaired. */
  const causeIn = (
    step: ComparedStep | undefined,
    fields: readonly string[],
    says: string,
    repaired: (result: Result) => Effect[],
  ): Cause | undefined => {
    const writer = (step ? comparison.explain(step) : []).findLast((each) =>
      fieldsWritten(each.effects).some((field) => fields.includes(field)),
    );
    const variant: RaftNode = {
      init: (...given) => node.init(...given),
      step(before: NodeState, event) {
        const { state, effects } = node.step(before, event);
        return { state, effects: repaired({ before, state, effects }) };
      },
    };
    if (!step || !writer || replays.some((fails) => fails(variant))) return undefined;
    const { number, event } = step.theirs;
    const place = { rule: writer.rule.name, paper: 'Fig. 2 Persistent state' };
    const shown = { step: number, node: before.id, event, fields: [], missing: [], extra: [] };
    return { ...place, isInSubmission: false, says, ...shown };
  };
  const late = fieldsWritten(effects.slice(at));
  const never = (field: 'currentTerm' | 'votedFor') =>
    causeIn(
      steps.findLast(({ theirs }) => theirs.before.id === before.id && forgets(theirs, field)),
      [field],
      `It changes ${field}, and does not write the new value to disk. With that write, this run passes.`,
      (result) => {
        const place = result.effects.findLastIndex(isWrite) + 1;
        const write: Effect = { type: 'persist', fields: { [field]: result.state[field] } };
        return result.effects.toSpliced(place, 0, ...(forgets(result, field) ? [write] : []));
      },
    );
  return (
    causeIn(
      last,
      late,
      `It sends ${sent.message.type} before it writes ${list(late)} to disk. With the write first, this run passes.`,
      ({ effects }) => [...effects.filter(isWrite), ...effects.filter((each) => !isWrite(each))],
    ) ??
    never('currentTerm') ??
    never('votedFor')
  );
}
