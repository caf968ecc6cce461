// The attacks on how a voter compares a candidate's log with its own. See lib/chapter/attack.ts for
// how to read an attack.

import {
  campaign,
  deliverNewest,
  leads,
  repliesYes,
  three,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';

const upToDateCodeHint =
  '`isUpToDate` returns `candidate.lastLogTerm > log.lastTerm || (candidate.lastLogTerm === log.lastTerm && candidate.lastLogIndex >= log.lastIndex)`.';

/** Lets a candidate time out and ask a single voter. Returns whether the voter says yes. */
function askForVote(run: Run, candidate: NodeId, voter: NodeId): boolean {
  run.timeout(candidate);
  return repliesYes(deliverNewest(run, 'RequestVote', candidate, voter));
}

/** Delivers the voter's reply, and returns whether the candidate then leads. */
function deliverVote(run: Run, candidate: NodeId, voter: NodeId): boolean {
  deliverNewest(run, 'RequestVoteReply', voter, candidate);
  return leads(run, candidate);
}

/**
 * Checks the ordinary job of grant-vote: the voter says yes, and its reply is then delivered.
 * `logsDescription` tells the student how the two logs compare.
 */
function expectVote(run: Run, candidate: NodeId, voter: NodeId, logsDescription: string): void {
  if (!askForVote(run, candidate, voter)) {
    failsJob({
      network: `${candidate} is the first to ask ${voter} for its vote in a new term. ${logsDescription}`,
      node: `Your ${voter} does not vote for it.`,
      risk: `The rule is too strict: ${candidate} lacks no committed entry, and needs this vote if the third node is down.`,
      hints: [
        "Is the voter's log really ahead of the candidate's? Which part of `isUpToDate` says so?",
        "A voter refuses only if its own log is more up to date than the candidate's, so a tie is enough. A later last term wins, whatever the lengths. With equal last terms, the longer log wins (§5.4.1).",
        upToDateCodeHint,
      ],
    });
  }
  deliverVote(run, candidate, voter);
}

export const shorterLog: Attack = {
  name: 'a candidate that has missed a write',
  rule: 'grant-vote',
  nodes: three,
  targets: ['B', 'C'],
  play(run) {
    expectVote(run, 'A', 'B', 'Both logs are empty.');
    run.request('A', 'x=1');
    run.settle();
    run.request('A', 'x=2');
    run.settle('A', 'B');
    if (askForVote(run, 'C', 'B')) {
      beaten({
        network: 'A and B commit x=2, but C does not get it, and starts an election.',
        node: 'Your B votes for C.',
        risk: 'So C can lead without a committed write.',
        harm: () =>
          deliverVote(run, 'C', 'B') &&
          'Now C leads without x=2, which A has confirmed to a client.',
      });
    }
    expectVote(run, 'B', 'C', "It has all of C's log, and one more entry.");
  },
  hints: [
    'What does B have that C lacks? How could B tell from the request?',
    'A leader must have every committed entry, so a voter refuses a candidate whose log is behind its own. If two logs end in the same term, the longer one is more up to date (§5.4.1).',
    'If the last terms are equal, `isUpToDate` returns `candidate.lastLogIndex >= log.lastIndex`.',
  ],
};

export const olderLog: Attack = {
  name: 'a candidate whose log ends in an older term',
  rule: 'grant-vote',
  nodes: three,
  targets: ['A', 'C'],
  play(run) {
    run.prologue(() => {
      campaign(run, 'A', 'B');
      run.request('A', 'x=1');
      run.request('A', 'x=2');
      run.dropAll();
    });
    expectVote(run, 'B', 'C', 'Both logs are empty.');
    run.request('B', 'x=3');
    run.settle('B', 'C');
    // A learns of term 2, but does not get that term's entry, x=3.
    run.deliver('RequestVote', 'B', 'A');
    if (askForVote(run, 'A', 'C')) {
      beaten({
        network:
          'A appends two writes that reach nobody. B takes over and commits x=3 with C, and then A runs again.',
        node: 'Your C votes for A.',
        risk: 'So A can lead without a committed write.',
        harm: () =>
          deliverVote(run, 'A', 'C') &&
          'Now A leads without x=3, which B has confirmed to a client.',
      });
    }
    expectVote(
      run,
      'C',
      'A',
      'C has the committed x=3, and A has two older writes that reached nobody.',
    );
  },
  hints: [
    'Look at the last entry of each log. Which of the two logs could hold a committed entry that the other lacks?',
    'The log whose last entry has the later term is more up to date. Only if those terms are equal does the longer log win (§5.4.1). A leader that is cut off can append many entries, and commit none of them.',
    upToDateCodeHint,
  ],
};
