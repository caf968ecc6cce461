// Says what a comparison has found with only the names that the other node has, because its author has never seen ours.

import { messagesIn } from '../checks/effects.ts';
import type { Effect } from '../node/contract.ts';
import { compareEffects } from '../scenario/effects.ts';
import type { Comparison } from './comparison.ts';
import type { ComparedStep } from './difference.ts';
import type { Cause, HandledStep } from './evidence.ts';
import { valuesIn } from './evidence.ts';
import { harmIn, isOptional } from './harm.ts';
import type { Edit } from './small-edits.ts';

/** How a step differs from ours. `original` is the step as the node took it, before any translation. */
export function inTheirWords(
  comparison: Comparison,
  step: ComparedStep,
  original: HandledStep,
): Pick<Cause, 'step' | 'node' | 'event' | 'fields' | 'missing' | 'extra'> {
  const { theirs, ours, fields } = step;
  // Beside a difference that can do harm, one that is only a matter of design would be a false lead.
  const isHarmful = harmIn(step).length > 0;
  const harmful = (effects: readonly Effect[]) =>
    effects.filter((each) => !isHarmful || !isOptional(each, step));
  const [missing, extra] = [harmful(step.missing), harmful(step.extra)];
  const asSent = (effect: Effect): Effect => {
    const message = messagesIn(original.effects)[comparison.places.get(effect) ?? -1];
    return message ? { type: 'send', message } : effect;
  };
  const asTheyWould = (effect: Effect): Effect =>
    effect.type === 'send'
      ? { ...effect, message: comparison.translator.inTheirWords(effect.message) }
      : effect;
  // Two messages that differ only in what the other node does not say are the same to its author.
  const [onlyOurs, onlyTheirs] = compareEffects(missing.map(asTheyWould), extra.map(asSent));
  const values = valuesIn(fields, { ...theirs.state, ...original.state }, ours.state);
  return {
    step: original.number,
    node: original.before.id,
    event: original.event,
    fields: [
      ...values.flatMap((each) => {
        const name = comparison.fields.nameOf(each.name, original.state);
        return name === undefined ? [] : { ...each, name };
      }),
      ...comparison.fields.valuesIn(
        isHarmful ? [] : comparison.newPrivateDifferences(step),
        ours.state,
        theirs.state,
      ),
    ],
    missing: onlyOurs,
    extra: onlyTheirs,
  };
}

/** The edit with which our node makes the same mistake. */
export function sayEdit(
  { lacks, field, condition }: Edit,
  comparison: Comparison,
  { state }: HandledStep,
): Pick<Cause, 'says' | 'condition'> {
  const name = field && comparison.fields.nameOf(field, state);
  const ofField = name === undefined ? 'a part of that rule' : `${lacks} ${name}`;
  const part = lacks === 'everything' ? 'that rule' : field === undefined ? lacks : ofField;
  return {
    says: `Without ${part}, our node does the same, and fails, too.`,
    ...(condition !== undefined && { condition }),
  };
}
