// The database keeps a session for each client, so that it can skip a late copy of a command. The
// first release never forgot a session. The second kept only 1,000, and so could execute such a
// copy. Their log entries look alike, but must still give the state that they gave then. Only the
// disk tells them apart, because the first release wrote no header. This file marks the data of
// such a disk.

import type { Saved } from '../lib/node/contract.ts';
import { logOf } from '../lib/node/log.ts';

/**
 * The name of a pseudo-client, whose session marks the data of the first release. While that
 * session exists, the store forgets no other, until the command `use-limits` switches to the
 * current limits.
 */
export const keepsAllSessions = '<unlimited>';

/**
 * Adds the session `keepsAllSessions` to the state from a disk without a header: to its snapshot,
 * or else as the client of its first entry. Both lead to the same session, so it doesn't matter
 * where each node has compacted its log, and a node that catches up gets the mark from the leader.
 */
export function withSessionsKept(saved: Saved): Saved {
  const { snapshot } = saved;

  // A snapshot at index 0 only names the cluster's first members. No leader sends it to a node that
  // joins, so it can't carry the mark.
  if (snapshot && snapshot.lastIncludedIndex > 0) {
    const sessions = { ...snapshot.sessions, [keepsAllSessions]: { sequence: 0, result: null } };
    return { ...saved, snapshot: { ...snapshot, sessions } };
  }

  // The first entry is the no-op of the first leader, so it has no client that we would overwrite.
  const log = logOf(saved);
  const [first, ...others] = log.entriesFrom(1);
  if (!first) return saved;
  const entries = [{ ...first, client: keepsAllSessions, sequence: 0 }, ...others];
  return { ...saved, log: log.upTo(0).append(entries) };
}
