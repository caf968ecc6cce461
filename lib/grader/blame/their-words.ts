// Says what a comparison has found with only the fields that the other node has, and whose meaning is certain.

import { messagesIn } from '../../checks/effects.ts';
import type { Effect } from '../../node/contract.ts';
import { compareEffects } from '../../chapter/effects.ts';
import type { Comparison } from './comparison.ts';
import type { ComparedStep } from './difference.ts';
import type { Cause, HandledStep } from './evidence.ts';
import { valuesIn } from './evidence.ts';
import { comparedFields } from './fields.ts';
import { harmIn, isOptional } from './harm.ts';
import type { Edit } from './small-edits.ts';

/** How a step differs from ours. `original` is the step as the node took it, before any translation. */
export function inTheirWords(
  comparison: Comparison,
  step: ComparedStep,
  original: HandledStep,
): Pick<Cause, 'step' | 'node' | 'event' | 'fields' | 'missing' | 'extra'> {
  const { ours, fields } = step;
  // Beside a difference that can do harm, one that is only a matter of design would be a false lead.
  const isHarmful = harmIn(step).length > 0;
  const harmful = (effects: readonly Effect[]) =>
    effects.filter((each) => !isHarmful || !isOptional(each, step));
  const missing = harmful(step.missing);
  const extra = harmful(step.extra);
  const certain = (effect: Effect): Effect =>
    effect.type === 'send'
      ? { ...effect, message: comparison.translator.certainPartOf(effect.message) }
      : effect;
  const asSent = (effect: Effect): Effect => {
    const message = messagesIn(original.effects)[comparison.places.get(effect) ?? -1];
    return certain(message ? { type: 'send', message } : effect);
  };
  // Two messages that differ only in other fields may well say the same.
  const [onlyOurs, onlyTheirs] = compareEffects(missing.map(certain), extra.map(asSent));
  return {
    step: original.number,
    node: original.before.id,
    event: original.event,
    fields: valuesIn(fields, original.state, ours.state, original.before),
    missing: onlyOurs,
    extra: onlyTheirs,
  };
}

/** The edit with which our node makes the same mistake. */
export function sayEdit(
  { lacks, field, condition }: Edit,
  { state }: HandledStep,
): Pick<Cause, 'says' | 'condition'> {
  const isRead = comparedFields.some((each) => each === field && each in state);
  const ofField = isRead ? `${lacks} ${field}` : 'a part of that rule';
  const part = lacks === 'everything' ? 'that rule' : field === undefined ? lacks : ofField;
  return {
    says: `Without ${part}, our node does the same, and fails, too.`,
    ...(condition !== undefined && { condition }),
  };
}
