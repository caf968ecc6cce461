// Prepares a node's effects, such as a write to disk or an answer to a client, for a trace (a
// recorded run). A student's node may return extra fields, fields that are false or null instead of
// absent, or values of the wrong type. This file keeps only the fields that have a meaning.

import type { Effect } from '../node/contract.ts';

/** A `send` is recorded elsewhere, because it needs the ID that the network gives its message. */
type NonSendEffect = Exclude<Effect, { type: 'send' }>;

type Answer = Extract<Effect, { type: 'answer' }>;

export function toRecordableEffect(effect: NonSendEffect): NonSendEffect {
  switch (effect.type) {
    case 'persist':
      return { type: effect.type, fields: effect.fields, ...(effect.lazily && { lazily: true }) };
    case 'restartTimer':
    case 'stopTimer':
      return { type: effect.type, timer: effect.timer };
    case 'apply':
      return { type: effect.type, index: effect.index, command: effect.command };
    case 'answer':
      return toRecordableAnswer(effect);
  }
}

function toRecordableAnswer(effect: Answer): Answer {
  const { type, command, applied, leaderId, client, sequence, result } = effect;

  let answer: Answer = { type, command, applied, leaderId: leaderId ? toText(leaderId) : null };
  if (client) answer = { ...answer, client: toText(client) };
  // Clients count from 1, so a sequence number of 0 means that there is none.
  if (sequence && Number.isSafeInteger(sequence)) answer = { ...answer, sequence };
  // A null result has a meaning, such as a read of a missing key, so it is kept.
  if (result !== undefined) answer = { ...answer, result: result === null ? null : toText(result) };
  return answer;
}

/** A value of the wrong type is kept as JSON, because it may be the mistake that the run shows. */
const toText = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value);
