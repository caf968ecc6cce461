// The choices in which correct implementations of Raft differ, and a way to draw them from a seed.

import { randomFrom } from '../../../lib/cluster/random.ts';
import type { MistakeName } from './mistakes.ts';

const either = [false, true] as const;

/** A seed draws these in order, so a new one goes at the end. A choice that is listed twice is twice as likely. */
export const switches = {
  // Elections
  /** A request of an earlier term. */
  staleRequests: ['refused', 'dropped'],
  /** A voter writes its vote again if the same candidate asks again. */
  rewritesVote: either,
  /** A candidate repeats its request to those who have not answered. */
  asksAgain: either,
  /** A candidate gives up once a majority has refused. */
  concedes: either,
  /** A follower that has not voted gives its vote to the leader. */
  votesForLeader: either,
  /** The timer that a role has no use for. */
  idleTimer: ['stopped', 'restarted', 'ignored'],
  /** A leader that steps down empties nextIndex and matchIndex. */
  clearsProgress: either,
  /** A new leader's no-op, and whether the state machine gets it. */
  noOp: ['none', 'applied', 'skipped'],

  // Sending entries
  /** A leader sends a command at once, and not only with the next heartbeat. */
  sendsAtOnce: either,
  entriesPerMessage: [2, 3, 8, Infinity],
  /** Once the logs match, nextIndex moves on without waiting for the reply (thesis §10.2.2). */
  pipelines: either,
  /** A heartbeat has entries, or is empty and points at nextIndex or at matchIndex. */
  heartbeat: ['entries', 'atNextIndex', 'atMatchIndex'],
  /** When a follower that is behind gets more. */
  catchUp: ['everyReply', 'onProgress', 'nextHeartbeat'],

  // Replies
  /** How a reply names its request. */
  replyNames: ['lastIndex', 'echo', 'range', 'serial'],
  /** What a rejection tells the leader about where to go back to. */
  backoff: ['oneEntry', 'logLength', 'commitIndex', 'conflictTerm'],
  /** Acknowledgments carry that hint, too. */
  alwaysHints: either,
  /** Which rejections move nextIndex. With `blind`, each is taken to be about the latest request. */
  rejections: ['latest', 'beyondMatchIndex', 'all', 'blind'],
  /** A rejection leaves nextIndex above matchIndex, and not only above 0. */
  staysAboveMatchIndex: either,
  /** When a leader tries again after a rejection. */
  retry: ['always', 'ifLowered', 'nextHeartbeat'],
  /** An acknowledgment never lowers nextIndex. */
  keepsNextIndex: either,

  // Committing and applying
  /** The leader has a matchIndex for itself. */
  tracksItself: either,
  findsMajority: ['byScanning', 'bySorting'],
  commitsAt: ['reply', 'heartbeat'],
  /** The leader sends a new commitIndex at once. */
  announcesCommit: either,
  appliesPerStep: [1, Infinity],

  // The disk, and the rest
  /** One write for each change, one for each field and entry, or one per step: of what has changed, or of everything. */
  writes: ['eachChange', 'eachField', 'difference', 'everything'],
  /** A leader sends a new entry before it writes it (thesis §10.2.1). */
  sendsBeforeWriting: either,
  /** A counter in the state, so that no state ever comes back. */
  countsEvents: either,

  // Hearing from a leader (thesis §4.2.3)
  /** A node that hears from a leader gives no vote. With leases or changes of members, it has to do so anyway. */
  guardsLeader: either,
  /** What it does with such a request, or with one for a pre-vote: etcd ignores it, and LogCabin refuses it. */
  disturbers: ['ignored', 'refused'],
  /** It hears from a leader for the shortest election timeout, or until its own runs out, as in hashicorp/raft. */
  hearsUntil: ['contactTimeout', 'electionTimeout'],

  // CheckQuorum (thesis §6.2)
  /** A leader counts replies once per election timeout, as in etcd, or looks at their age with each heartbeat. */
  checksQuorumAt: ['electionTimeout', 'heartbeat'],
  /** A leader that hears too few nodes also ends its term, as in LogCabin. */
  resignsToNextTerm: either,

  // PreVote (thesis §9.6)
  /** The type of the request. A RequestVote has the flag `preVote`. */
  preVoteType: ['PreVote', 'RequestVote'],
  /** The term of the request and of a yes: the sender's, or that of the election, as in etcd. */
  preVoteTerm: ['current', 'next'],
  /** The role of a node that asks. In hashicorp/raft, it is a candidate already. */
  preVoteRole: ['pre-candidate', 'follower', 'candidate'],

  // Sessions (thesis §6.3)
  /** What a leader does with a command that it has seen. It always may append it again. */
  repeats: ['appended', 'answeredIfApplied', 'appendedOncePerTerm'],
  /** A read that goes through the log leaves its result in the session. */
  remembersReads: either,

  // Reads (thesis §6.4)
  /** The fastest way that a leader has. The client says which it allows. */
  reads: ['log', 'index', 'lease'],
  /** What confirms a read: heartbeats that are sent at once, the next regular ones, or a message of its own. */
  confirmsBy: ['extraHeartbeat', 'nextHeartbeat', 'probe'],
  /** A read at a leader that has not committed an entry of its term yet. */
  earlyReads: ['wait', 'logged', 'refused'],

  // Snapshots (§7, thesis §5.1)
  entriesPerSnapshot: [4, 10, 40],
  /** How many entries stay although the snapshot covers them, as in etcd and hashicorp/raft. */
  trailingEntries: [0, 3, 16],
  /** How much of a snapshot's text a message has. With Infinity, it has the snapshot as an object. */
  charactersPerChunk: [Infinity, 1000, 100],
  /** The snapshot and the shorter log are one write, or two with room for a crash in between. */
  savesSnapshot: ['withLog', 'beforeLog'],
  /** A follower that has the last entry of a snapshot only commits up to there, as in etcd. */
  skipsKnownSnapshot: either,
  /** The log is a list until the first entries are discarded. */
  startsAsList: either,

  // Changes of members (§6, thesis §4)
  /** With `jointIfNeeded`, a change of one voter takes one entry, as in etcd. */
  changes: ['single', 'joint', 'jointIfNeeded'],
  /** New nodes catch up with the log as it was at the request, or in rounds until one is short (thesis §4.2.1). */
  learners: ['oneRound', 'rounds'],
  /** For how many heartbeats a leader waits for a new node that does not reply. */
  learnerPatience: [6, 20],
  /** A request that comes before the leader may append a configuration. */
  earlyChanges: ['wait', 'refused'],
  /** Nodes that are being removed get entries until that is committed. */
  informsRemoved: either,
  /** When a leader goes once its removal is committed. It can name a successor only if it has transfers. */
  removedLeader: ['leavesAtOnce', 'leavesAtHeartbeat', 'namesSuccessor'],
  /** The state machine gets the entries with a configuration. */
  appliesConfigurations: either,

  // Transfers (thesis §3.10)
  /** Commands during a transfer: refused, kept until it is over, or appended, so that the target has more to catch up with. */
  duringTransfer: ['refused', 'refused', 'held', 'held', 'appended'],
  /** A request for another target during a transfer: hashicorp/raft refuses it, and etcd starts over. */
  secondTransfer: ['refused', 'replaces'],
  /** What tells a leader that it is time to give up. */
  transferEndsBy: ['heartbeats', 'contactTimeout'],
  /** TimeoutNow is sent again with each heartbeat. */
  repeatsTimeoutNow: either,
  /** With PreVote: whether the target skips it. */
  successor: ['standsAtOnce', 'standsAtOnce', 'standsAtOnce', 'standsAtOnce', 'asksFirst'],

  // Names that the docs leave free
  /** The fields of the state and of messages: see names.ts. */
  names: ['usual', 'other'],
  /** Where a snapshot has its sessions: a table under one of two names, or a list. */
  snapshotSessions: ['sessions', 'clients', 'rows'],

  // With a state machine of its own
  /** What is on disk besides Figure 2's state: commitIndex, as in etcd, or the state machine (thesis §3.8). */
  alsoSaves: ['nothing', 'nothing', 'commitIndex', 'machine'],
  /** A leader that steps down sends the clients with a session elsewhere, as in LogCabin, although their entries may yet commit. */
  releasesClients: either,
} as const;

/** What a member may have beyond Figure 2. Reads come with `sessions`. */
export const features = [
  'check-quorum',
  'prevote',
  'sessions',
  'snapshots',
  'membership',
  'transfers',
] as const;

export type Feature = (typeof features)[number];

type Choices = { readonly [Name in keyof typeof switches]: (typeof switches)[Name][number] };

/** The switches of a feature that it lacks have no effect. */
export type Design = Omit<Choices, 'entriesPerMessage' | 'entriesPerSnapshot'> & {
  readonly entriesPerSnapshot: number;
  readonly entriesPerMessage: number;
  readonly features: readonly Feature[];
  /** The optional fields of Figure 2, such as matchIndex, have other names, so no check can read them. No seed draws this. */
  readonly hidesOptionalFields?: boolean;
  /**
   * No seed draws this. A follower also installs a snapshot of entries that it has committed but not applied, and keeps some of
   * them; or it gets the next entries with the snapshot; or its state machine loads the snapshot only in the next step.
   */
  readonly installs?: 'skippingAhead' | 'withEntries' | 'inTwoSteps';
  /** A removed leader goes once it has applied its removal, whatever event it handles then. No seed draws this. */
  readonly leavesOnceApplied?: boolean;
  /** No seed draws one, so every numbered member is correct. */
  readonly mistake?: MistakeName;
};

export function designOf(seed: number, features = featuresOf(seed)): Design {
  const random = randomFrom(seed);
  const choices = Object.entries(switches).map(([name, all]) => [name, random.pick<unknown>(all)]);
  return { ...(Object.fromEntries(choices) as Choices), features };
}

/** The seeds below this one have only Figure 2. */
export const firstWithFeatures = 300;

/** From there on, an even seed has all features, and an odd one some of those that `--features` knows. */
function featuresOf(seed: number): readonly Feature[] {
  if (seed < firstWithFeatures) return [];
  if (seed % 2 === 0) return features;
  const random = randomFrom(seed + 1_000_000);
  // The first number is nearly the same for neighboring seeds.
  random.chance(0.5);
  const drawn = features.filter((name) => name !== 'transfers' && random.chance(0.5));
  return drawn.length > 0 ? drawn : [random.pick(features.slice(0, -1))];
}

/** Why a design may miss a deadline, although it is safe. Undefined if it has no excuse. */
export function slownessOf(design: Design): string | undefined {
  const has = (feature: Feature) => design.features.includes(feature);
  if (has('transfers') && design.duringTransfer === 'appended')
    return 'the target of a transfer has to catch up with a log that keeps growing';
  if (has('transfers') && has('prevote') && design.successor === 'asksFirst')
    return 'the target of a transfer asks for pre-votes, and a heartbeat makes it start over';
  const sendsTwoPerHeartbeat =
    design.entriesPerMessage === 2 && design.catchUp === 'nextHeartbeat' && !design.sendsAtOnce;
  if (has('membership') && design.learners === 'rounds' && sendsTwoPerHeartbeat)
    return 'a new node gets entries hardly faster than clients write them, so no catch-up round is short';
  return undefined;
}
