// The designs in which a mistake does no harm, and why. In any other design, a mistake that passes is a gap in the grader.

import type { Design } from './design.ts';
import type { MistakeName } from './mistakes.ts';

interface Exemption {
  readonly mistake: MistakeName;
  readonly holds: (design: Design) => boolean;
  readonly because: string;
}

const hasNoOp = ({ noOp }: Design) => noOp !== 'none';

/** Every request reaches the end of the leader's log. */
const sendsAll = ({ entriesPerMessage, heartbeat }: Design) =>
  entriesPerMessage === Infinity && heartbeat === 'entries';

/**
 * nextIndex never goes below a follower's first wrong entry: each rejection reports a real mismatch, the leader knows where, and
 * no hint skips an entry that matches. Some features make a node reject stale requests after all.
 */
const stopsAtConflict = ({ features, staleRequests, rejections, backoff, heartbeat }: Design) =>
  features.length === 0 &&
  staleRequests === 'dropped' &&
  rejections !== 'blind' &&
  backoff !== 'commitIndex' &&
  heartbeat === 'entries';

const exemptions: readonly Exemption[] = [
  {
    mistake: 'acknowledges-its-whole-log',
    holds: ({ replyNames }) => replyNames === 'serial',
    because: 'a reply only names its request, and the leader looks up where that ended',
  },
  {
    mistake: 'acknowledges-its-whole-log',
    holds: (design) => hasNoOp(design) && (sendsAll(design) || stopsAtConflict(design)),
    because:
      'the first request that a follower accepts replaces all its wrong entries, so its whole log does match',
  },
  {
    mistake: 'commits-past-the-request',
    holds: (design) => sendsAll(design) || stopsAtConflict(design),
    because:
      "an accepted request leaves no wrong entry, or reaches the end of the leader's log, which leaderCommit is never past",
  },
  {
    mistake: 'commits-entries-of-old-terms',
    holds: (design) => hasNoOp(design) && sendsAll(design),
    because: 'a follower that acknowledges an uncommitted entry also acknowledges the no-op',
  },
  {
    mistake: 'accepts-every-heartbeat',
    holds: (design) => hasNoOp(design) && !design.pipelines && design.heartbeat !== 'atNextIndex',
    because:
      'nextIndex starts at the no-op, and only acknowledgments raise it, so an empty request points at what the follower has acknowledged',
  },
];

/** Why a design is safe in spite of its mistake. Undefined if we know no argument. */
export const exemptionOf = (design: Design): string | undefined =>
  exemptions.find(({ mistake, holds }) => mistake === design.mistake && holds(design))?.because;
