// Tells which differences between two nodes may do harm. Most do not.

import { sameContent } from '../../node/canonical.ts';
import type { Effect } from '../../node/contract.ts';
import type { RuleExplanation } from '../../rules/step.ts';
import { changedFields } from '../../rules/step.ts';
import type { ComparedStep } from './difference.ts';
import { ofStateMachine } from './fields.ts';

/** What a rule is about if it has this effect: a type of message, a timer, … */
export function kindOf(effect: Effect): string {
  if (effect.type === 'send') return effect.message.type;
  if (effect.type === 'answer' && !effect.applied) return 'refusal';
  return 'timer' in effect ? `${effect.timer} timer` : effect.type;
}

/**
 * The same for effects that others lack. A write stands for the fields that the others write differently, because the rule that
 * sets a field also writes it.
 */
export const outputsOfEffects = (
  effects: readonly Effect[],
  others: readonly Effect[] = [],
): string[] =>
  effects.flatMap((effect) => {
    if (effect.type !== 'persist') return [kindOf(effect)];
    const counterpart = others.find((other) => other.type === 'persist')?.fields ?? {};
    const different = Object.keys(changedFields(counterpart, effect.fields));
    // If it writes the same, it writes it in another way.
    const isSame =
      different.length + Object.keys(changedFields(effect.fields, counterpart)).length === 0;
    return isSame ? Object.keys(effect.fields) : different;
  });

/** The outputs of a rule: the fields that it sets, and the kinds of its effects. */
export const outputsOfRule = ({
  changed,
  effects,
}: Pick<RuleExplanation, 'changed' | 'effects'>): string[] => [
  ...new Set(Object.keys(changed).map(outputOfField)),
  ...outputsOfEffects(effects),
];

/** Sessions are a part of the state machine (§8). */
export const outputOfField = (field: string): string =>
  ofStateMachine.includes(field) ? 'machine' : field;

/**
 * The fields and effects of a step that differ and may do harm. nextIndex may be any index after matchIndex, messages may say
 * more or less, and a leader may send entries now or later.
 */
export function harmIn(step: ComparedStep): string[] {
  const { theirs, event, fields, missing, extra } = step;
  if (commitsLess(step) || differsInNoOp(step)) return [];
  const only = (these: readonly Effect[], those: readonly Effect[]) =>
    these
      .filter((each) => !isOptional(each, step))
      .filter((each) => !those.some((other) => sameContent(claimOf(each), claimOf(other))));
  const nextIndex = theirs.state.nextIndex ?? {};
  const matchIndex = theirs.state.matchIndex ?? {};
  // A late rejection may lower it further (Fig. 2).
  const isRejected = 'success' in event && event.success === false;
  const isFree = theirs.state.peers.every(
    (id) => (nextIndex[id] ?? Infinity) > (isRejected ? 0 : (matchIndex[id] ?? 0)),
  );
  return [
    ...fields.filter((field) => field !== 'nextIndex' || !isFree),
    ...outputsOfEffects(only(missing, extra), extra),
    // A leader may send more heartbeats than it has to.
    ...outputsOfEffects(
      only(extra, missing).filter(
        (each) => theirs.state.role !== 'leader' || kindOf(each) !== 'AppendEntries',
      ),
      missing,
    ),
  ];
}

/** A leader has to send only when it is elected, and with each heartbeat. */
export const isOptional = (effect: Effect, { event, fields }: ComparedStep): boolean =>
  event.type !== 'HeartbeatTimeout' &&
  !fields.includes('role') &&
  ['AppendEntries', 'InstallSnapshot'].includes(kindOf(effect));

/** What properties read of an effect. */
function claimOf(effect: Effect) {
  if (effect.type === 'persist') return effect;
  if (effect.type === 'answer') return [effect.applied, effect.result];
  if (effect.type !== 'send') return effect.type;
  const { type, to, term, voteGranted, success }: Readonly<Record<string, unknown>> = {
    ...effect.message,
  };
  return { type, to, term, voteGranted, success };
}

/** Whether the other node only commits less. It may do so later, and some are stricter than our first chapters (§5.4.2). */
const commitsLess = ({ fields, ours, theirs }: ComparedStep): boolean =>
  fields.every((field) => field === 'commitIndex' || field === 'lastApplied') &&
  (theirs.state.commitIndex ?? 0) < (ours.state.commitIndex ?? 0);

/** A new leader may begin its term with a no-op or without (§8). */
const differsInNoOp = ({ fields, theirs }: ComparedStep): boolean =>
  theirs.before.role !== 'leader' &&
  theirs.state.role === 'leader' &&
  fields.includes('log') &&
  fields.every((field) => field === 'log' || field === 'nextIndex');
