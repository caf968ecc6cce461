// A leader sends a snapshot as a list of *pieces*: one for each key of the store, and then one for
// each client session. Building that list at once would pause the leader of a large store for so
// long that it is deposed. So this file fakes the list, and builds a piece when it is read.

import type { Piece } from '../../chapters/10-snapshots/state.ts';
import type { Snapshot } from '../../lib/node/contract.ts';
import { keysOf, tableOf } from '../../lib/node/table.ts';
import { SessionTable } from './session-table.ts';

function listKeysAndSessions({ machine, sessions }: Snapshot) {
  // Without an argument, `since` lists all sessions.
  return { keys: keysOf(tableOf(machine)), sessions: SessionTable.of(sessions).since() };
}

/** Returns a proxy that reads like the list that `piecesOf` in chapter 10 would build. */
export function splitSnapshotLazily(snapshot: Snapshot): readonly Piece[] {
  let contents: ReturnType<typeof listKeysAndSessions> | undefined;

  // Answers `length` and positions such as '7'. Other properties are left to the empty array.
  const find = (name: string | symbol): Piece | number | undefined => {
    if (typeof name !== 'string') return undefined;

    contents ??= listKeysAndSessions(snapshot);
    const { keys, sessions } = contents;
    if (name === 'length') return keys.length + sessions.length;

    // A name such as 'slice' gives NaN, which finds neither a key nor a session.
    const position = Number(name);
    const key = keys[position];
    if (key !== undefined) return { key, value: snapshot.machine[key] ?? '' };

    const clientAndSession = sessions[position - keys.length];
    if (!clientAndSession) return undefined;
    const [client, session] = clientAndSession;
    return { client, ...session };
  };

  return new Proxy<Piece[]>([], {
    get: (list, name): unknown => find(name) ?? Reflect.get(list, name),
    has: (list, name) => find(name) !== undefined || name in list,
  });
}
