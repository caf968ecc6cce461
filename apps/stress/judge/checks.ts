// The rules of Raft that show in messages, what each needs to understand, and what a proof against one is.
// A rule must never accuse a correct program, and one with threads may handle and send messages in any order. So a rule may rely on
// only two things: a node made a message before it sent it, and it handled a request between the delivery and the reply.

import { appliesInOrder } from '../../../lib/checks/properties/state-machine.ts';
import { linearizability } from '../../../lib/checks/properties/client.ts';
import { electionSafety, oneVotePerTerm } from '../../../lib/checks/properties/election.ts';
import { onlyLeadersReplicate } from '../../../lib/checks/properties/follower.ts';
import { commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import {
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from '../../../lib/checks/properties/log.ts';
import { electionRestriction } from '../../../lib/checks/properties/rpc-handling.ts';
import type { Property } from '../../../lib/checks/property.ts';
import { leadersAreElected } from '../../../lib/checks/properties/vote-counting.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import type { RecordedMessage } from './message.ts';

/** What the judge may or may not find in a program's messages. */
export type MessageFeature =
  | 'RequestVote'
  | 'lastLogIndex and lastLogTerm'
  | 'the field voteGranted'
  | 'AppendEntries'
  | 'entries with their place and term'
  | 'the field leaderCommit'
  | 'the field success';

export interface StressCheck {
  readonly name: string;
  /** What went wrong if it is broken. It is the heading of every proof, so it must be true of each. */
  readonly wrong: string;
  readonly paper: string;
  readonly needs: readonly MessageFeature[];
}

const rule = (
  { name, paper }: Pick<Property, 'name' | 'paper'>,
  wrong: string,
  ...needs: MessageFeature[]
): StressCheck => ({
  name,
  wrong,
  paper,
  needs,
});

const [entries, lastLog, voteGranted, success, leaderCommit] = [
  'entries with their place and term',
  'lastLogIndex and lastLogTerm',
  'the field voteGranted',
  'the field success',
  'the field leaderCommit',
] as const;

export const stressChecks = {
  oneVote: rule(oneVotePerTerm, 'A node voted twice in one term', 'RequestVote', voteGranted),
  upToDate: rule(
    electionRestriction,
    'A candidate with an outdated log got a vote',
    lastLog,
    voteGranted,
    entries,
    success,
  ),
  majority: rule(
    leadersAreElected,
    'A node led without a majority of votes',
    'RequestVote',
    voteGranted,
    'AppendEntries',
  ),
  electionSafety: rule(electionSafety, 'Two nodes led the same term', 'AppendEntries'),
  olderTerm: rule(
    { name: 'An older term is refused', paper: '§5.1, Fig. 2 RequestVote 1, AppendEntries 1' },
    'A request from an older term was accepted',
    'AppendEntries',
    success,
  ),
  previousEntry: rule(
    { name: 'A follower checks the previous entry', paper: '§5.3, Fig. 2 AppendEntries 2' },
    'A follower accepted a request without having the previous entry',
    entries,
    success,
  ),
  entriesAreKept: rule(
    { name: 'Acknowledged entries are kept', paper: '§5.3, Fig. 2 AppendEntries 3' },
    'An acknowledged entry was lost',
    entries,
    success,
    leaderCommit,
  ),
  onlyLeaders: rule(
    onlyLeadersReplicate,
    'A node sent entries as the leader of a term that it had left',
    entries,
  ),
  appendOnly: rule(
    leaderAppendOnly,
    'A leader changed or deleted an entry of its own log',
    entries,
  ),
  logMatching: rule(logMatching, 'Two logs share an entry, but differ up to it', entries),
  completeness: rule(
    leaderCompleteness,
    'A leader lacked a committed entry',
    entries,
    leaderCommit,
  ),
  commitMajority: rule(
    { name: 'A commit needs a majority', paper: '§5.3, Fig. 2 Leaders 4' },
    'An entry was committed without a majority',
    entries,
    leaderCommit,
  ),
  commitOwnTerm: rule(
    commitNeedsOwnTerm,
    'A leader committed an older entry by counting its replicas',
    entries,
    leaderCommit,
  ),
  stateMachineSafety: rule(stateMachineSafety, 'Two different commands were applied at one index'),
  appliesInOrder: rule(appliesInOrder, 'An entry was applied out of order'),
  snapshotIsIntact: rule(
    {
      name: 'A snapshot reaches the service intact',
      paper: '§7, Fig. 13 InstallSnapshot 8',
    },
    'The service got a wrong snapshot',
  ),
  conflictIsDiscarded: rule(
    { name: 'A snapshot replaces a conflicting log', paper: '§7, Fig. 13 InstallSnapshot 6 and 7' },
    'A log has entries after a snapshot that conflict with it',
  ),
  linearizability: rule(
    linearizability,
    "No order of the clients' operations explains their answers",
  ),
  backsUp: rule(
    { name: 'A leader backs up after a refusal', paper: '§5.3, Fig. 2 Leaders 3' },
    'A leader kept repeating a request that was refused',
  ),
  catchesUp: rule(
    { name: 'A follower catches up', paper: '§5.3, §7, Fig. 2 Leaders 3' },
    'A leader and a follower go around in circles',
  ),
  progress: rule(
    { name: 'The cluster serves again', paper: '§2, §5.6' },
    'The cluster did not serve again',
  ),
} as const;

/** No run of a limited length proves that something never happens. */
export const stuckAssumption =
  'What has repeated for this long will not end by itself. Check whether your code gets out of it later. Even then, the follower stays behind in the meantime.';

/** A message, and what it proves. */
export type EvidenceItem = readonly [message: RecordedMessage, shows: string];

/** Lessons that fit some circles better than the one of their rule. */
export type LivelockLesson = 'circle' | 'install' | 'discarded';

export interface Proof {
  readonly rule: StressCheck;
  /** What happened, in one sentence. */
  readonly says: string;
  readonly exhibits: readonly EvidenceItem[];
  /** The entries in question, numbered like prevLogIndex. The diagram shows the logs around them. */
  readonly indexes?: readonly number[];
  /** The node that has broken its word, if it could have done so by forgetting it in a restart. */
  readonly promiser?: NodeId;
  /** A heading that says more than the rule's. */
  readonly wrong?: string;
  /** Only if the run shows where to look. It takes the place of the rule's lesson. */
  readonly remedy?: string;
  /** One that teaches the remedy. */
  readonly lesson?: LivelockLesson;
  readonly isAboutSnapshot?: true;
  /** What the finding takes for granted, if a working program may do without it, and what to do next. Then it is not called broken. */
  readonly assumes?: string;
}
