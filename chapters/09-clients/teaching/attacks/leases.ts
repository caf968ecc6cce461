// The attacks on leases (thesis §6.4.1): on the leader that relies on a lease to answer reads
// without any messages, and on the voters that have to honor it. See lib/chapter/attack.ts for how
// to read an attack.

import {
  exchangeNewest,
  collectClientResults,
  repliesYes,
  three,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { readByAnn } from '../../scenarios/requests.ts';
import { confirmB, electUninformedB, overwriteAt, startWithX, takeOver, valueAt } from './moves.ts';

/**
 * Sends Ann's read of x by lease, and returns the values that the node gives in that very step.
 * `sequence` is the number of her request. A value of 1 is stale once x=2 is committed.
 */
const readAtOnce = (run: Run, id: NodeId, sequence: number = readByAnn.sequence) =>
  collectClientResults(run, () => run.request(id, { ...readByAnn, sequence, read: 'lease' }));

/** Checks the ordinary job of read-by-lease: B has a fresh lease, and must answer at once. */
function readWithLeaseAtB(run: Run): void {
  timeOut(run, 'B', 'heartbeat');
  const nextSequence = readByAnn.sequence + 1;
  if (readAtOnce(run, 'B', nextSequence).length === 0) {
    failsJob({
      network:
        'A majority has just replied to B, whose whole log is committed, and Ann asks for a read by lease.',
      node: 'Your B makes her wait.',
      risk: 'That is safe, but too strict: the lease saves her no time.',
      isOnlySlower: true,
      hints: [
        'Nobody else can lead right now, and B has applied every write. Which part of your condition is false?',
        'While its lease lasts, a leader that knows what is committed answers reads without any messages (thesis §6.4.1).',
        'The condition is `holdsLease(me) && me.log.termAt(me.commitIndex) === me.currentTerm`.',
      ],
    });
  }
}

/**
 * Elects A, commits x=1, and cuts A off. A's clock keeps running, as a lease assumes, but its
 * heartbeats are lost until the others time out.
 */
function cutOffA(run: Run): void {
  startWithX(run);
  run.partition(['A'], ['B', 'C']);
  run.beatUntilTimeout('B', 'A');
  run.prologue(() => run.dropAll());
}

export const expiredLease: Attack = {
  name: 'a lease that has run out',
  rule: 'read-by-lease',
  nodes: three,
  targets: ['A', 'B'],
  shows: { stores: true, leases: true },
  play(run) {
    cutOffA(run);
    takeOver(run, 'B', 'C');
    overwriteAt(run, 'B', 'C');
    if (readAtOnce(run, 'A').includes('1')) {
      beaten({
        network: 'The network cuts A off for so long that B is elected and commits x=2.',
        node: 'Your A has had no reply in all that time, and still tells Ann that x is 1.',
        risk: 'She reads a value that is already overwritten.',
      });
    }
    readWithLeaseAtB(run);
  },
  hints: [
    'When did A send the last heartbeats that a majority replied to? For how long after that can nobody else lead?',
    'Once a majority replies to a round, a lease counts from when that round was sent. It ends before an election timeout has passed (thesis §6.4.1). After that, somebody else may lead.',
    'Add `holdsLease(me)` to the condition.',
  ],
};

export const earlyLease: Attack = {
  name: 'a lease at a leader that was just elected',
  rule: 'read-by-lease',
  nodes: three,
  targets: ['B'],
  shows: { stores: true, leases: true },
  play(run) {
    electUninformedB(run);
    confirmB(run);
    if (readAtOnce(run, 'B').includes('1')) {
      beaten({
        network:
          'A commits x=2 and crashes. B takes over, and gets a lease from the replies of C, which is still catching up.',
        node: 'Your B tells Ann at once that x is 1.',
        risk: 'The lease is good, but her answer is stale.',
      });
    }
    run.settle();
    readWithLeaseAtB(run);
  },
  hints: [
    "The lease says that nobody else leads. Does it say that the leader's state machine is up to date?",
    'A lease replaces only the round of messages (thesis §6.4.1). A new leader must still commit an entry of its own term, or it may not know what was committed before (§8).',
    'The condition is `holdsLease(me) && me.log.termAt(me.commitIndex) === me.currentTerm`.',
  ],
};

export const electionDuringLease: Attack = {
  name: 'an election during a lease',
  rule: 'grant-vote',
  nodes: three,
  targets: ['B'],
  shows: { stores: true, leases: true, contact: true },
  play(run) {
    cutOffA(run);

    // B's contact timer runs out, so B stops believing in a leader, and grants C's pre-vote.
    run.timeout('B', 'contact');
    run.timeout('C');
    run.deliver('PreVote', 'C', 'B');

    // A renews its lease with B before C asks for the real vote.
    run.heal();
    run.timeout('A', 'heartbeat');
    exchangeNewest(run, 'AppendEntries', 'A', 'B');
    run.deliver('PreVoteReply', 'B', 'C');
    if (repliesYes(run.deliver('RequestVote', 'C', 'B'))) {
      beaten({
        network:
          "C gets B's pre-vote while A is cut off. Then A reaches B again, and B's reply renews its lease.",
        node: 'A moment later, your B votes for C.',
        risk: 'C can now commit writes that reads at A miss.',
        harm() {
          run.deliver('RequestVoteReply', 'B', 'C');
          overwriteAt(run, 'C', 'B');
          const isStale = valueAt(run, 'C', 'x') === '2' && readAtOnce(run, 'A').includes('1');
          return isStale && 'C commits x=2, and A, trusting its lease, tells Ann that x is 1.';
        },
      });
    }

    // Once A is gone and its lease is over, B has to vote.
    run.crash('A');
    run.dropAll();
    run.timeout('B', 'contact');
    run.timeout('C');
    exchangeNewest(run, 'PreVote', 'C', 'B');
    if (!repliesYes(run.deliver('RequestVote', 'C', 'B'))) {
      failsJob({
        network:
          'A crashes. A whole election timeout after its last heartbeat, C asks for votes in a new term.',
        node: 'Your B does not send it a yes.',
        risk: 'The rule is too strict, and the cluster has no leader.',
      });
    }
  },
  hints: [
    'This voter has just replied to a leader. What does that leader conclude from the reply?',
    'A lease assumes that nobody else can be elected while it lasts (thesis §6.4.1). So a node does not vote within the minimum election timeout of hearing from a leader (thesis §4.2.3). Refusing pre-votes is not enough, because a candidate may have won its pre-vote earlier.',
    'The condition is `!me.hearsLeader`.',
  ],
  jobHints: [
    "Can any leader still have a lease that rests on B? Which of B's fields tells you?",
    'A node holds back its vote only for the minimum election timeout after it hears from a leader (thesis §4.2.3). After that, it has to help replace that leader.',
    'The condition is `!me.hearsLeader`.',
  ],
};
