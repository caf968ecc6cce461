// The first release never forgot a session, and so it skipped every late copy of a command. Its entries look like those of the
// second, which kept 1,000 sessions, and executed such a copy. Only the disk tells them apart: the first release wrote no header.

import type { Saved } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';
import type { Contents } from './disk-format.ts';
import { lineOf, wholeOf } from './disk-format.ts';
import { keepsAllSessions } from './store.ts';

/**
 * Gives a disk without a header the session `keepsAllSessions`, in its snapshot or by its first entry. Every copy of them gets the
 * same mark, so it doesn't matter where a node has compacted its log, and a node that catches up gets the mark from the leader.
 */
export function withSessionsKept(contents: Contents): Contents {
  const { header, saved, last } = contents;
  if (header || !saved) return contents;
  const kept = marked(saved);
  return {
    ...contents,
    saved: kept,
    first: last,
    body: Buffer.from(lineOf([last, wholeOf(kept)])),
  };
}

function marked(saved: Saved): Saved {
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
