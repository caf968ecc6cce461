// Functions that the exercises of earlier releases import from a chapter's state.ts, and that no rule of ours uses anymore.

import type { ClientCommand } from '../lib/node/contract.ts';

/** Chapter 9: the session of the client, if this is its latest command. */
export function sessionOf<Session extends { readonly sequence: number }>(
  me: { readonly sessions: Readonly<Record<string, Session>> },
  { client, sequence }: ClientCommand,
): Session | undefined {
  const session = client === undefined ? undefined : me.sessions[client];
  return session?.sequence === sequence ? session : undefined;
}

interface SnapshotData {
  readonly term: number;
  readonly lastIncludedIndex: number;
  readonly data: readonly unknown[];
}

/** Chapter 10: true if the snapshot is complete with this chunk. */
export const isComplete = (
  { receiving }: { readonly receiving: SnapshotData | null },
  install: SnapshotData & { readonly offset: number; readonly done: boolean },
): boolean =>
  install.done &&
  receiving?.term === install.term &&
  receiving.lastIncludedIndex === install.lastIncludedIndex &&
  install.offset + install.data.length === receiving.data.length;
