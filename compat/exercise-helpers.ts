// Students' exercises from earlier releases import these functions from a chapter's state.ts, which
// re-exports them. The current rules don't use them. `me` is the state of a Raft node.

import type { ClientCommand } from '../lib/node/contract.ts';

/**
 * For chapter 9. Returns the client's session, if this command is the latest one recorded in it.
 */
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

/**
 * For chapter 10. True if `install` is the last chunk of the snapshot that the node is receiving,
 * and the data received so far ends where that chunk ends.
 */
export const isComplete = (
  { receiving }: { readonly receiving: SnapshotData | null },
  install: SnapshotData & { readonly offset: number; readonly done: boolean },
): boolean =>
  install.done &&
  receiving?.term === install.term &&
  receiving.lastIncludedIndex === install.lastIncludedIndex &&
  install.offset + install.data.length === receiving.data.length;
