// Start here. This folder is the core of the `check-log` command, which reads the logs of a real
// etcd cluster, reports who led when and why, and checks Raft's properties. It accepts two inputs:
//
// - An event trace, in which etcd's Raft library records messages and changes of state. This file
//   defines an Observation, which is one such event in a form that is independent of etcd. Then
//   read trace-reader.ts (parsing), check-trace.ts (the main loop), check.ts and checks/ (the
//   properties), and summary.ts (the report). merge.ts is the entry point for several files.
// - An ordinary server log, which shows little more than elections. See server-logs/summary.ts.
//
// kinds.ts tells the two inputs apart.

import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import type { Configuration } from '../../lib/node/log.ts';

/**
 * One event of a trace. The fields are named as in Figure 2 and hold the node's state right after
 * the event, except that a received message has not been handled yet. A parser omits what its input
 * does not say, and never guesses.
 */
export interface Observation {
  /** The line number in the file, counted from 1. */
  readonly line: number;
  /** True if events may be missing before this one, so that an absent event proves nothing. */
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
        /** On success, the follower stores the leader's log up to this index. */
        readonly matchIndex: number;
      }
    /** An AppendEntries that compares no logs. It commits only what the follower has stored. */
    | { readonly type: 'Heartbeat'; readonly leaderCommit: number }
    | { readonly type: 'HeartbeatReply' }
    | { readonly type: 'InstallSnapshot'; readonly lastIncludedIndex: number }
  );

interface Address {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
}

/** A line that cannot be parsed, and what was expected there. Parsing continues after it. */
export interface UnreadableLogLine {
  readonly line: number;
  readonly expected: string;
}

/**
 * Parses a file of one format, and is called for each line in order. Returns undefined for a line
 * that is about something else. To check the logs of another system, write such a function.
 */
export type ObservationReader = (
  text: string,
  line: number,
) => Observation | UnreadableLogLine | undefined;

/** True for a message that only the leader of its term sends. */
export const isFromLeader = ({ type }: LogMessage): boolean =>
  type === 'AppendEntries' || type === 'Heartbeat' || type === 'InstallSnapshot';
