// Says the values of a blamed step: what the student's rule finds, and what it does. None of it tells what ours would do.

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
  const said = formatValue(value, true);
  return value instanceof Log && said.length > maxCharactersOfLog
    ? `[up to entry ${value.lastIndex}, of term ${value.termAt(value.lastIndex)}]`
    : said;
}

/** The state and the rule's conditions, with each value once. */
export function describeRuleInputs(cause: CauseBySwapping): string[] {
  const { node, state = {}, conditions = [] } = cause;
  const read = conditions.flatMap(({ values }) => values.map(({ field }) => field));
  const fields = Object.entries(state);
  if (fields.every(([name]) => read.includes(name))) return describeBlamedConditions(cause);
  const values = fields.map(([name, value]) => `${name} ${abbreviateValue(value)}`);
  const ofEvent = conditions.map((each) => ({
    ...each,
    values: each.values.filter(({ field }) => !(field in state)),
  }));
  return [
    truncateFact(`the rule finds ${node} with ${values.join(', ')}`),
    ...describeBlamedConditions({ ...cause, conditions: ofEvent }),
  ];
}

const absentEffects: Readonly<Record<Effect['type'], string>> = {
  send: 'sends nothing',
  persist: 'writes nothing to disk',
  restartTimer: 'resets no timer',
  stopTimer: 'stops no timer',
  apply: 'applies nothing',
  answer: 'answers nobody',
};

/** What the student's node does wherever it differs from ours, such as "afterward, votedFor is still null". */
export function describeWrongChanges(cause: CauseBySwapping): string[] {
  const { node, fields, missing, extra, effects = [] } = cause;
  const changes = fields.flatMap(({ name, theirs, ours, before }) => {
    const part = contrastValues(name, theirs, ours);
    const still = sameContent(theirs, before) ? 'still ' : '';
    return part ? truncateFact(`afterward, ${part.name} is ${still}${part.theirs}`) : [];
  });
  const actions = [...new Set([...extra, ...missing].map(({ type }) => type))].map((type) => {
    const [wrong, all] = [extra, effects].map((some) => some.filter((each) => each.type === type));
    // A crash can come between two writes, so each of them matters.
    const shown = type === 'persist' ? all : (wrong?.length ? wrong : all)?.slice(0, 1);
    const said = shown?.map((each) => describeEffect(each, node)).join(', and then ');
    return truncateFact(`in this step, ${node} ${said || absentEffects[type]}`);
  });
  return [...changes.slice(0, 1), ...actions, ...changes.slice(1)];
}
