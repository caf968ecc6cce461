// Leaves out of an effect what has no meaning, such as a field that is false or null, or one of the node's own.

import type { Effect } from '../node/contract.ts';

type Unsent = Exclude<Effect, { type: 'send' }>;

export function toRecordableEffect(effect: Unsent): Unsent {
  switch (effect.type) {
    case 'persist':
      return { type: effect.type, fields: effect.fields, ...(effect.lazily && { lazily: true }) };
    case 'restartTimer':
    case 'stopTimer':
      return { type: effect.type, timer: effect.timer };
    case 'apply':
      return { type: effect.type, index: effect.index, command: effect.command };
    case 'answer': {
      const { type, command, applied, leaderId, client, sequence, result } = effect;
      return {
        ...{ type, command, applied, leaderId: leaderId ? asText(leaderId) : null },
        ...(client && { client: asText(client) }),
        ...(sequence && Number.isSafeInteger(sequence) && { sequence }),
        ...(result !== undefined && { result: result === null ? null : asText(result) }),
      };
    }
  }
}

/** A value of the wrong type may be the very mistake that the run shows. */
const asText = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value);
