// Describes the blamed step: its event, the rule's conditions, and what the node does differently from ours.

import { listSentMessages } from '../../checks/effects.ts';
import type { Fact } from '../../checks/property.ts';
import type { Cause } from '../diagnose/evidence.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Effect } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { changedFields } from '../../rules/step.ts';
import {
  list,
  describeEffect,
  formatFields,
  formatMessage,
  describeConditionValues,
} from '../../trace/format-values.ts';
import { contrastValues, contrastNestedValues, describeLogDifference } from './value-contrast.ts';
import { abbreviateMessage } from '../diagnose/stall.ts';

/** A longer event is abbreviated, to leave room for the notes below it. */
const maxCharactersOfEvent = 144;

export function describeBlamedEvent({
  step,
  node,
  event,
  crashes,
  fate = '',
}: Pick<Cause, 'step' | 'node' | 'event' | 'crashes' | 'fate'>): Fact {
  if (!event) return { step, says: `${node} starts` };
  // Even a short list may not fit, but the numbers beside it still tell which message this is.
  const forms = [formatMessage(event), abbreviateMessage(event), abbreviateMessage(event, 0)];
  const said = forms.find(({ length }) => length <= maxCharactersOfEvent) ?? event.type;
  const handles = isMessage(event) ? `receives ${said} from ${event.from}` : `handles ${said}`;
  return { step, says: `${node} ${handles}${fate}${crashes ? ', and crashes midway' : ''}` };
}

export const describeBlamedConditions = (cause: Cause): string[] =>
  (cause.foundBy === 'swapping' ? (cause.conditions ?? []) : []).map((each) => {
    const held = each.held === undefined ? 'throws' : `is ${each.held}`;
    const values = describeConditionValues(each);
    return `your '${each.name}' ${held}${values === '' ? '' : `: ${values}`}`;
  });

/** What the node does differently from ours, the most telling first. */
export function describeDifferencesFromReference(cause: Cause): string[] {
  if (cause.foundBy === 'line') return [];
  const { node, fields, missing, extra } = cause;
  const describeFirst = (who: string, [first, ...rest]: readonly Effect[]) =>
    first
      ? [
          `${who} ${describeEffect(first, node)}${rest.length > 0 ? `, and has ${rest.length} more ${rest.length === 1 ? 'effect' : 'effects'}` : ''}`,
        ]
      : [];
  const changes = fields.flatMap(({ name, theirs, ours, before }) => {
    const ofLogs = name === 'log' ? describeLogDifference(theirs, ours, before) : undefined;
    const part = contrastValues(name, theirs, ours);
    return (
      ofLogs ?? (part ? `afterward, ${part.name} is ${part.theirs}; with ours, ${part.ours}` : [])
    );
  });
  return [
    ...changes.slice(0, 1),
    ...(contrastMessages(extra, missing) ??
      contrastWrites(extra, missing) ??
      contrastLookalikes(extra, missing, node) ?? [
        ...describeFirst('only yours', extra),
        ...describeFirst('only ours', missing),
      ]),
    ...changes.slice(1, 3),
  ];
}

/** The fields that differ, if both nodes send the same type of message to the same peer. */
function contrastMessages(extra: readonly Effect[], missing: readonly Effect[]) {
  const [theirs] = listSentMessages(extra);
  const [ours] = listSentMessages(missing);
  if (!theirs || theirs.type !== ours?.type || theirs.to !== ours.to) return undefined;
  const names = Object.keys(changedFields(theirs, ours)).filter(
    (name) => name in theirs && name in ours,
  );
  if (names.length === 0) return undefined;
  const [own, other] = [theirs, ours].map((message) =>
    formatFields(
      Object.fromEntries(Object.entries(message).filter(([name]) => names.includes(name))),
    ),
  );
  if (own === other) return undefined;
  return [`yours sends ${theirs.type} to ${theirs.to} with ${own}; ours, with ${other}`];
}

/** How each node groups the same fields into writes. If term and vote are written separately, a crash can come between them. */
function contrastWrites(extra: readonly Effect[], missing: readonly Effect[]) {
  const [theirs = [], ours = []] = [extra, missing].map((effects) =>
    effects.flatMap((each) => (each.type === 'persist' ? [Object.keys(each.fields).sort()] : [])),
  );
  const fieldsIn = (writes: string[][]) => [...new Set(writes.flat())].sort();
  if (theirs.length === ours.length || !sameContent(fieldsIn(theirs), fieldsIn(ours))) {
    return undefined;
  }
  const say = (writes: string[][]) =>
    `${writes.map(list).join(', and then ')}${writes.length === 1 ? ' in one write' : ''}`;
  return [`yours writes to disk: ${say(theirs)}; ours, ${say(ours)}`];
}

/** The field that differs between two effects that print alike, such as the `sequence` of two answers. */
function contrastLookalikes([theirs]: readonly Effect[], [ours]: readonly Effect[], node: string) {
  if (!theirs || !ours || describeEffect(theirs, node) !== describeEffect(ours, node)) {
    return undefined;
  }
  const part = contrastNestedValues(theirs.type, theirs, ours);
  return part ? [`in yours, ${part.name} is ${part.theirs}; in ours, ${part.ours}`] : [];
}
