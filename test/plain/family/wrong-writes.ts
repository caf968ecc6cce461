// The mistakes of the family that leave out a write, or make it too late.

import type { Effect } from '../../../lib/node/contract.ts';
import type { Event } from './messages.ts';
import type { Server } from './server.ts';

/** The effects of a step as the mistake changes them. Undefined if it doesn't. */
export function withWrongWrites(server: Server, event: Event): Effect[] | undefined {
  const { me, effects } = server;
  if (server.errs('does-not-write-its-term')) return without('currentTerm', effects);
  if (server.errs('does-not-write-its-vote')) return without('votedFor', effects);
  if (server.errs('leader-does-not-write-entries') && me.role === 'leader')
    return without('log', effects);
  if (server.errs('acknowledges-before-writing') && event.type === 'AppendEntries')
    return effects.toSorted((a, b) => Number(b.type === 'send') - Number(a.type === 'send'));
  return undefined;
}

const without = (field: string, effects: readonly Effect[]): Effect[] =>
  effects.flatMap((effect): Effect[] => {
    if (effect.type !== 'persist') return [effect];
    const rest = Object.entries(effect.fields).filter(([name]) => name !== field);
    return rest.length > 0 ? [{ ...effect, fields: Object.fromEntries(rest) }] : [];
  });
