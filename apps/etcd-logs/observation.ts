// What a log of a real system shows, whatever its format: something that happened to a node, and what is known about that node.

import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import type { Configuration } from '../../lib/node/log.ts';

/**
 * One event of a log. The fields have the names of Figure 2 and say what is true right after the event; a message that is
 * received has not been handled yet. A reader leaves out what its log does not say, and never guesses.
 */
export interface Observation {
  /** Where it is in the file, from 1. */
  readonly line: number;
  /** True if events may be missing before this one. Then nothing is concluded from what the log does not show. */
  readonly isAfterGap?: boolean | undefined;
  readonly node: NodeId;
  readonly event: 'start' | 'send' | 'receive' | 'other';
  /** What was sent or received. */
  readonly message?: LogMessage | undefined;
  readonly role?: NodeState['role'] | undefined;
  readonly currentTerm?: number | undefined;
  readonly votedFor?: NodeId | null | undefined;
  readonly commitIndex?: number | undefined;
  /** The index of the last entry in its log. */
  readonly lastIndex?: number | undefined;
  /** The voters; two groups while the configuration is joint. */
  readonly configuration?: Configuration | undefined;
}

/** A message, with the fields of Figure 2. Of the entries, only their number is known. */
export type LogMessage = Address &
  (
    | {
        readonly type: 'RequestVote';
        readonly lastLogIndex: number;
        readonly lastLogTerm: number;
      }
    | { readonly type: 'RequestVoteReply'; readonly voteGranted: boolean }
    | {
        readonly type: 'AppendEntries';
        readonly prevLogIndex: number;
        readonly prevLogTerm: number;
        readonly entries: number;
        readonly leaderCommit: number;
      }
    | {
        readonly type: 'AppendEntriesReply';
        readonly success: boolean;
        /** If it succeeded: the follower stores the log of the leader up to here. */
        readonly matchIndex: number;
      }
    /** An AppendEntries that compares no logs. It commits only what the follower is known to store. */
    | { readonly type: 'Heartbeat'; readonly leaderCommit: number }
    | { readonly type: 'HeartbeatReply' }
    | { readonly type: 'InstallSnapshot'; readonly lastIncludedIndex: number }
  );

interface Address {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
}

/** A line that a reader cannot use, and what it expected there. The rest of the log is read all the same. */
export interface UnreadableLogLine {
  readonly line: number;
  readonly expected: string;
}

/**
 * Reads a log of one format, line after line. It returns nothing for a line that is about something else. To check the logs of
 * another system, write one of these.
 */
export type ObservationReader = (
  text: string,
  line: number,
) => Observation | UnreadableLogLine | undefined;

/** True for a message that only the leader of its term sends. */
export const isFromLeader = ({ type }: LogMessage): boolean =>
  type === 'AppendEntries' || type === 'Heartbeat' || type === 'InstallSnapshot';
