// A symptom classifies a liveness failure: a test in which a cluster did not make progress in time.
// Unlike the failure's message, it has no details of the run, so failures can be compared by it.

/**
 * Two runs fail in the same way if they have the same symptom object, so define each one once,
 * outside of any run.
 */
export interface Symptom {
  /** What the symptom means for a cluster, in one sentence without names and numbers. */
  readonly harm: string;
}

export const symptoms = {
  noProgress: { harm: 'The cluster does not get its work done.' },
  flood: { harm: 'The network is flooded.' },
  neverAnswered: { harm: 'A client never gets an answer.' },
  neverApplied: { harm: 'A node never applies a command.' },
  changeNeverEnds: { harm: 'A change of members never ends.' },
  readFlood: { harm: 'The leader floods its followers when many clients read.' },
  writeFlood: { harm: 'The leader floods its followers when many clients write.' },
  slowCatchUp: { harm: 'A follower that is behind gets its entries a few at a time.' },
  unsafeRetry: { harm: 'A client cannot safely send a command again.' },
  leaderBlocks: { harm: 'A leader that cannot commit blocks the cluster.' },
  leaderDeposed: { harm: 'A node that comes back deposes a healthy leader.' },
  leadersConfused: { harm: 'An old leader is not told apart from its successor.' },
  minorityLeads: { harm: 'A node leads without a majority.' },
  noLeader: { harm: 'The nodes never agree on a leader.' },
  unstableLeader: { harm: 'A healthy leader does not stay.' },
  neverCatchesUp: { harm: 'While clients keep writing, a node never catches up.' },
  commitStarves: { harm: 'While clients keep writing, the leader stops committing.' },
  logGrowsForever: { harm: 'The log grows forever.' },
  stuckInJoint: { harm: 'A joint configuration never ends.' },
  staleLogWins: { harm: 'A node with an old log becomes leader.' },
  commitNeedsCommand: { harm: 'A new leader leaves the entries that it finds uncommitted.' },
  changeStuckAfterLoss: { harm: 'After a lost message, a change of members never ends.' },
  outsiderGetsNoVote: {
    harm: 'No leader is elected: a node must also vote for a candidate outside its configuration.',
  },
  changeNeedsCommand: { harm: 'In an idle cluster, a change of members does not get done.' },
  changeNeedsSpareNode: { harm: 'A change of members waits for a node that no majority needs.' },
  transferFailsSilently: { harm: 'An administrator never hears that a transfer has failed.' },
  followerIgnoresAdministrator: {
    harm: 'An administrator who asks a follower never gets an answer.',
  },
  commandLost: { harm: 'A finished command is lost in a power failure.' },
  neverPromoted: { harm: 'While clients keep writing, a new node never becomes a voter.' },
  changeStarves: { harm: 'While clients keep writing, a change of members never ends.' },
  removalBlocks: { harm: 'A leader that cannot commit its own removal blocks the cluster.' },
  commandStuckAfterLoss: { harm: 'After one lost message, a command is never finished.' },
  followerIgnoresClient: { harm: 'A client that asks a follower never gets an answer.' },
  stuckAfterReelection: { harm: 'A leader that is elected again blocks the cluster.' },
  transferStarves: { harm: 'A busy leader cannot hand over.' },
} satisfies Record<string, Symptom>;
