// The checks that `stress` can make from a recording, and the form of a *proof* that one failed. A
// check must never accuse a correct program, and a program with threads may handle and send
// messages in any order. So a check may rely on only two facts: a node built a message before it
// sent it, and it handled a request between the delivery and the reply.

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

/** A message or field that the judge may or may not be able to recognize in a program. */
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
  /** What went wrong if the check fails. It heads every proof, so it must be true of each. */
  readonly wrong: string;
  /** The sections and figures of the Raft paper that state the rule. */
  readonly paper: string;
  /** A proof is discarded unless the judge has recognized all of these in the run. */
  readonly needs: readonly MessageFeature[];
}

const defineCheck = (
  { name, paper }: Pick<Property, 'name' | 'paper'>,
  wrong: string,
  ...needs: MessageFeature[]
): StressCheck => ({
  name,
  wrong,
  paper,
  needs,
});

const entries = 'entries with their place and term';
const lastLog = 'lastLogIndex and lastLogTerm';
const voteGranted = 'the field voteGranted';
const success = 'the field success';
const leaderCommit = 'the field leaderCommit';

export const stressChecks = {
  oneVote: defineCheck(
    oneVotePerTerm,
    'A node voted twice in one term',
    'RequestVote',
    voteGranted,
  ),
  upToDate: defineCheck(
    electionRestriction,
    'A candidate with an outdated log got a vote',
    lastLog,
    voteGranted,
    entries,
    success,
  ),
  majority: defineCheck(
    leadersAreElected,
    'A node led without a majority of votes',
    'RequestVote',
    voteGranted,
    'AppendEntries',
  ),
  electionSafety: defineCheck(electionSafety, 'Two nodes led the same term', 'AppendEntries'),
  olderTerm: defineCheck(
    { name: 'An older term is refused', paper: '§5.1, Fig. 2 RequestVote 1, AppendEntries 1' },
    'A request from an older term was accepted',
    'AppendEntries',
    success,
  ),
  previousEntry: defineCheck(
    { name: 'A follower checks the previous entry', paper: '§5.3, Fig. 2 AppendEntries 2' },
    'A follower accepted a request without having the previous entry',
    entries,
    success,
  ),
  entriesAreKept: defineCheck(
    { name: 'Acknowledged entries are kept', paper: '§5.3, Fig. 2 AppendEntries 3' },
    'An acknowledged entry was lost',
    entries,
    success,
    leaderCommit,
  ),
  onlyLeaders: defineCheck(
    onlyLeadersReplicate,
    'A node sent entries as leader after moving to a later term',
    entries,
  ),
  appendOnly: defineCheck(
    leaderAppendOnly,
    'A leader changed or deleted an entry of its own log',
    entries,
  ),
  logMatching: defineCheck(
    logMatching,
    'Two logs share an index and term, but differ at or before that index',
    entries,
  ),
  completeness: defineCheck(
    leaderCompleteness,
    'A leader lacked a committed entry',
    entries,
    leaderCommit,
  ),
  commitMajority: defineCheck(
    { name: 'A commit needs a majority', paper: '§5.3, Fig. 2 Leaders 4' },
    'An entry was committed without a majority',
    entries,
    leaderCommit,
  ),
  commitOwnTerm: defineCheck(
    commitNeedsOwnTerm,
    'A leader committed an older entry by counting its replicas',
    entries,
    leaderCommit,
  ),
  stateMachineSafety: defineCheck(
    stateMachineSafety,
    'Two different commands were applied at one index',
  ),
  appliesInOrder: defineCheck(appliesInOrder, 'An entry was applied out of order'),
  snapshotIsIntact: defineCheck(
    {
      name: 'A snapshot reaches the service intact',
      paper: '§7, Fig. 13 InstallSnapshot 8',
    },
    'The service got a wrong snapshot',
  ),
  conflictIsDiscarded: defineCheck(
    { name: 'A snapshot replaces a conflicting log', paper: '§7, Fig. 13 InstallSnapshot 6 and 7' },
    'Log entries conflict with the snapshot that precedes them',
  ),
  linearizability: defineCheck(
    linearizability,
    "No order of the clients' operations explains their answers",
  ),
  backsUp: defineCheck(
    { name: 'A leader backs up after a refusal', paper: '§5.3, Fig. 2 Leaders 3' },
    'A leader kept repeating a request that was refused',
  ),
  catchesUp: defineCheck(
    { name: 'A follower catches up', paper: '§5.3, §7, Fig. 2 Leaders 3' },
    'A leader and a follower go around in circles',
  ),
  progress: defineCheck(
    { name: 'The cluster serves again', paper: '§2, §5.6' },
    'The cluster did not serve again',
  ),
} as const;

/** The caveat for a livelock: a finite run cannot prove that the repetition never ends. */
export const stuckAssumption =
  'The same messages have repeated for so long that this result assumes they will never stop. Check whether your code breaks out of the loop later. Even if it does, the follower stays behind until then.';

/** A message, and what it proves. */
export type EvidenceItem = readonly [message: RecordedMessage, shows: string];

/** Names a lesson that explains a kind of livelock better than the check's default lesson. */
export type LivelockLesson = 'circle' | 'install' | 'discarded';

/** The evidence that a program has failed a check. */
export interface Proof {
  readonly rule: StressCheck;
  /** What happened, in one sentence. */
  readonly says: string;
  readonly exhibits: readonly EvidenceItem[];
  /**
   * The entries in question, numbered like prevLogIndex. The diagram shows the logs around them.
   */
  readonly indexes?: readonly number[];
  /** The node that broke a promise, such as a vote, if a restart could have made it forget. */
  readonly promiser?: NodeId;
  /** A heading to show instead of the check's. */
  readonly wrong?: string;
  /** Advice that replaces the check's lesson, if the run shows where to look. */
  readonly remedy?: string;
  /** The lesson that teaches the remedy. */
  readonly lesson?: LivelockLesson;
  readonly isAboutSnapshot?: true;
  /**
   * An assumption behind the finding that a working program might not meet, and what to do next. A
   * finding that has one does not call the program broken.
   */
  readonly assumes?: string;
}
