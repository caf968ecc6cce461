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
  noProgress: { harm: 'The cluster stops making progress.' },
  flood: { harm: 'The nodes flood the network with messages.' },
  neverAnswered: { harm: 'A client never gets an answer.' },
  neverApplied: { harm: 'A node never applies a command.' },
  changeNeverEnds: { harm: 'A membership change never finishes.' },
  readFlood: { harm: 'The leader floods its followers when many clients read.' },
  writeFlood: { harm: 'The leader floods its followers when many clients write.' },
  slowCatchUp: { harm: 'A follower that is behind gets only a few entries at a time.' },
  unsafeRetry: { harm: 'A client cannot safely retry a command.' },
  leaderBlocks: { harm: 'A leader that cannot commit blocks the cluster.' },
  leaderDeposed: { harm: 'A node that comes back deposes a healthy leader.' },
  leadersConfused: { harm: 'The nodes cannot tell an old leader from the new one.' },
  minorityLeads: { harm: 'A node leads without a majority.' },
  noLeader: { harm: 'The nodes never agree on a leader.' },
  unstableLeader: { harm: 'A healthy leader loses its leadership.' },
  neverCatchesUp: { harm: 'While clients keep writing, a node never catches up.' },
  commitStarves: { harm: 'While clients keep writing, the leader stops committing.' },
  logGrowsForever: { harm: 'The log grows forever.' },
  stuckInJoint: { harm: 'The cluster never leaves joint consensus.' },
  staleLogWins: { harm: 'A node with an outdated log becomes leader.' },
  commitNeedsCommand: { harm: 'A new leader does not commit the entries that it inherits.' },
  changeStuckAfterLoss: { harm: 'After a lost message, a membership change never finishes.' },
  outsiderGetsNoVote: {
    harm: 'No leader is elected: a node must be willing to vote for a candidate outside its configuration.',
  },
  changeNeedsCommand: { harm: 'In an idle cluster, a membership change does not finish.' },
  changeNeedsSpareNode: {
    harm: "A membership change waits for a node that isn't needed for a majority.",
  },
  transferFailsSilently: {
    harm: 'An administrator is never told that a leadership transfer failed.',
  },
  followerIgnoresAdministrator: {
    harm: 'An administrator who asks a follower never gets an answer.',
  },
  commandLost: { harm: 'An applied command is lost in a power failure.' },
  neverPromoted: { harm: 'While clients keep writing, a new node never becomes a voter.' },
  changeStarves: { harm: 'While clients keep writing, a membership change never finishes.' },
  removalBlocks: { harm: 'A leader that cannot commit its own removal blocks the cluster.' },
  commandStuckAfterLoss: { harm: 'After one lost message, a command never completes.' },
  followerIgnoresClient: { harm: 'A client that asks a follower never gets an answer.' },
  stuckAfterReelection: { harm: 'A reelected leader blocks the cluster.' },
  transferStarves: { harm: 'A busy leader cannot transfer leadership.' },
} satisfies Record<string, Symptom>;
