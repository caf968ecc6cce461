// Takes a snapshot apart chunk by chunk. To do that at once, the leader of a large store would pause for so long that it is deposed.

import type { Piece } from '../../chapters/10-snapshots/state.ts';
import type { Snapshot } from '../../lib/node/contract.ts';
import { keysOf, tableOf } from '../../lib/node/table.ts';
import { SessionTable } from './session-table.ts';

function partsOf({ machine, sessions }: Snapshot) {
  return { keys: keysOf(tableOf(machine)), clients: SessionTable.of(sessions).since() };
}

/** Reads like the list that `piecesOf` in chapter 10 would make, but makes each piece only when it is read. */
export function splitSnapshotLazily(snapshot: Snapshot): readonly Piece[] {
  let parts: ReturnType<typeof partsOf> | undefined;
  const find = (name: string | symbol): Piece | number | undefined => {
    if (typeof name !== 'string') return undefined;
    const { keys, clients } = (parts ??= partsOf(snapshot));
    if (name === 'length') return keys.length + clients.length;
    const key = keys[Number(name)];
    const pair = clients[Number(name) - keys.length];
    if (key !== undefined) return { key, value: snapshot.machine[key] ?? '' };
    return pair && { client: pair[0], ...pair[1] };
  };
  return new Proxy<Piece[]>([], {
    get: (list, name): unknown => find(name) ?? Reflect.get(list, name),
    has: (list, name) => find(name) !== undefined || name in list,
  });
}
