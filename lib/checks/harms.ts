// The grader ends its explanation of a failed check with a sentence about the harm that the mistake
// can do. These are the sentences that many checks share: first safety, then availability and cost.

export const twoLeaders = 'Two nodes can lead the same term.';
export const lostEntry = 'A committed entry can be lost.';
export const differentLogs = 'Two logs can differ without anybody noticing.';
export const differentCommands =
  'A node can apply the wrong entry, or an entry that it does not have.';
export const wrongAnswer = 'A client can get a wrong answer.';
export const staleRead = 'A client can read a stale value.';

export const slowElections = 'The cluster goes without a leader for longer than necessary.';
export const needlessElections = 'A healthy leader can be deposed for no reason.';
export const lingeringLeader = 'A leader whose term is over does not find out in time.';
export const wastedMessages = 'The leader sends messages that achieve nothing.';
