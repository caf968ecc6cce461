// Describes the values in the step that the grader blames for a failure: what the student's rule
// finds, and what it does. We know where the rule differs from the reference solution, but these
// lines never say what the reference does, so they can be shown without giving the repair away.

import type { Effect } from '../../node/contract.ts';
import { sameContent } from '../../node/canonical.ts';
import { Log } from '../../node/log.ts';
import { describeEffect, formatValue } from '../../trace/format-values.ts';
import type { CauseBySwapping } from '../diagnose/evidence.ts';
import { contrastValues } from './value-contrast.ts';
import { describeBlamedConditions } from './differences.ts';
import { truncateFact } from './sentences.ts';

/** A longer log would push the other values off the screen. */
const maxCharactersOfLog = 60;

export function abbreviateValue(value: unknown): string {
  const text = formatValue(value, true);
  if (value instanceof Log && text.length > maxCharactersOfLog) {
    return `[up to entry ${value.lastIndex}, of term ${value.termAt(value.lastIndex)}]`;
  }
  return text;
}

/** Describes the relevant state and the rule's conditions, without showing a field in both. */
export function describeRuleInputs(cause: CauseBySwapping): string[] {
  const { node, state = {}, conditions = [] } = cause;
  const fields = Object.entries(state);

  // If the conditions read every field, their lines already show the state.
  const readFields = conditions.flatMap(({ values }) => values.map(({ field }) => field));
  if (fields.every(([name]) => readFields.includes(name))) return describeBlamedConditions(cause);

  // Otherwise, the state gets a line of its own, and the conditions' lines don't repeat its fields.
  const values = fields.map(([name, value]) => `${name} ${abbreviateValue(value)}`);
  const conditionsWithoutState = conditions.map((condition) => ({
    ...condition,
    values: condition.values.filter(({ field }) => !(field in state)),
  }));
  return [
    truncateFact(`the rule sees ${node} with ${values.join(', ')}`),
    ...describeBlamedConditions({ ...cause, conditions: conditionsWithoutState }),
  ];
}

/**
 * Says what the student's node does wherever it differs from the reference, as in "afterward,
 * votedFor is still null". The first wrong field comes first, then the effects, then other fields.
 */
export function describeWrongChanges(cause: CauseBySwapping): string[] {
  const fieldLines: string[] = [];
  for (const { name, theirs: submitted, ours: reference, before } of cause.fields) {
    const contrast = contrastValues(name, submitted, reference);
    if (!contrast) continue;
    const still = sameContent(submitted, before) ? 'still ' : '';
    fieldLines.push(truncateFact(`afterward, ${contrast.name} is ${still}${contrast.first}`));
  }

  // Only the student's node has the `extra` effects, and only the reference has the `missing` ones.
  const differingTypes = new Set([...cause.extra, ...cause.missing].map(({ type }) => type));
  const effectLines = [...differingTypes].map((type) => describeEffectsOfType(cause, type));

  return [...fieldLines.slice(0, 1), ...effectLines, ...fieldLines.slice(1)];
}

const phrasesForNoEffect: Readonly<Record<Effect['type'], string>> = {
  send: 'sends nothing',
  persist: 'writes nothing to disk',
  restartTimer: 'resets no timer',
  stopTimer: 'stops no timer',
  apply: 'applies nothing',
  answer: 'answers nobody',
};

function describeEffectsOfType(cause: CauseBySwapping, type: Effect['type']): string {
  const { node, extra, effects = [] } = cause;
  const allOfType = effects.filter((effect) => effect.type === type);
  const wrongOfType = extra.filter((effect) => effect.type === type);

  // One example is enough, preferably a wrong one. With no wrong one, an effect is just missing.
  const examples = wrongOfType.length > 0 ? wrongOfType : allOfType;
  // Writes are all shown, though, because a crash can come between any two of them.
  const shown = type === 'persist' ? allOfType : examples.slice(0, 1);

  const phrase = shown.map((effect) => describeEffect(effect, node)).join(', and then ');
  return truncateFact(`in this step, ${node} ${phrase || phrasesForNoEffect[type]}`);
}
