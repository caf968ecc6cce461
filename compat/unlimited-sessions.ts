// The first release never forgot a session, and so it skipped every late copy of a command. Its entries look like those of the
// second, which kept 1,000 sessions, and executed such a copy. Only the disk tells them apart: the first release wrote no header.

import type { Saved } from '../lib/node/contract.ts';
import { logOf } from '../lib/node/log.ts';

/** While this session exists, no other is forgotten before `useLimitsCommand`. It marks what the first release wrote. */
export const keepsAllSessions = '<unlimited>';

/**
 * Gives what a disk without a header holds the session `keepsAllSessions`, in its snapshot or by its first entry. Every copy of them gets
 * the same mark, so it doesn't matter where a node has compacted its log, and a node that catches up gets the mark from the leader.
 */
export function withSessionsKept(saved: Saved): Saved {
  const { snapshot } = saved;
  // The snapshot at index 0 only names the founders, and no leader sends it to a node that joins.
  if (snapshot && snapshot.lastIncludedIndex > 0) {
    const sessions = { ...snapshot.sessions, [keepsAllSessions]: { sequence: 0, result: null } };
    return { ...saved, snapshot: { ...snapshot, sessions } };
  }
  // It is the no-op of the first leader, so it has no client of its own.
  const log = logOf(saved);
  const [first, ...others] = log.entriesFrom(1);
  if (!first) return saved;
  const entries = [{ ...first, client: keepsAllSessions, sequence: 0 }, ...others];
  return { ...saved, log: log.upTo(0).append(entries) };
}
