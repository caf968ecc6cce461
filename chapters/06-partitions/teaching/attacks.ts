// The attacks on the exercise of chapter 6, in the order in which a student meets them. See
// lib/chapter/attack.ts for how to read an attack.

import {
  campaign,
  commitIndexOf,
  countInFlight,
  deliverNewest,
  electA,
  exchangeNewest,
  five,
  lastIndexOf,
  leads,
  three,
  timeOut,
} from '../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../lib/chapter/attack.ts';
import { resetsElectionTimer } from '../../../lib/checks/effects.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import { logOf } from '../../../lib/node/log.ts';
import { loseWrite } from '../../04-replication/teaching/attacks/lost-write.ts';

/** Plays on, and returns whether the leader commits up to `index`. It may take three heartbeats. */
function commitsUpTo(run: Run, leader: NodeId, index: number): boolean {
  run.settle();
  for (let beats = 0; beats < 3 && commitIndexOf(run, leader) < index; beats++) {
    timeOut(run, leader, 'heartbeat');
  }
  return commitIndexOf(run, leader) >= index;
}

/** B is the only follower that A reaches, so A has a majority only for what B stores. */
function expectNoCommitBeyondB(run: Run): void {
  if (commitIndexOf(run, 'A') > lastIndexOf(run, 'B')) {
    failsJob({
      network: `No follower has received anything from A beyond index ${lastIndexOf(run, 'B')}.`,
      node: `Your A commits up to index ${commitIndexOf(run, 'A')}.`,
      risk: 'If A fails now, the next leader lacks what A has committed.',
      harm() {
        run.crash('A');
        run.heal();
        const lost = loseWrite(run, 'A', 'B', 'C');
        return lost && `A crashes. ${lost}`;
      },
      hints: [
        'How many nodes store the entry at the new commitIndex?',
        'A leader commits only as far as a majority stores its log (§5.3). Its own log may be longer.',
        'Require `majorityIndex(me) > me.commitIndex`, and set `me.commitIndex = majorityIndex(me)`.',
      ],
    });
  }
}

/**
 * Sets up Figure 8. A stores three writes in term 1, and C stores x=2 in term 2, at the same index
 * as A's x=1. B has none of them, and elects A for term 3.
 */
function storeRivalWrites(run: Run): void {
  run.partition(['A'], ['B', 'C']);
  // These writes fill one message, so they will reach B without the no-op of term 3.
  for (const command of ['w=1', 'x=1', 'y=1']) run.request('A', command);
  expectNoCommitBeyondB(run);
  campaign(run, 'C', 'B');
  run.dropAll();
  run.partition(['A', 'B'], ['C']);
  run.request('C', 'x=2');
  timeOut(run, 'A', 'heartbeat');
  campaign(run, 'A', 'B');
}

/**
 * Catches a commit rule that also forgets which followers have replied. The check for a quorum
 * comes right after a commit, so no later reply can make up for that.
 */
function commitBeforeQuorumCheck(run: Run): void {
  run.request('A', 'z=4');
  run.settle();
  const step = run.steps;
  run.timeout('A');
  if (!leads(run, 'A')) {
    failsJob({
      network: "B acknowledges z=4. Then A's election timer runs out, so A checks for a quorum.",
      node: 'Your A steps down, although A and B are a majority.',
      risk: 'Clients lose a leader that could still commit their writes.',
      step,
      hints: [
        'What does your rule change besides commitIndex? Which other rule reads that?',
        'A leader steps down only after a whole election timeout without replies from a majority (thesis §6.2). A reply still counts after it has led to a commit.',
        'All that `then` does is `me.commitIndex = majorityIndex(me)`.',
      ],
    });
  }
}

const figure8: Attack = {
  name: 'a rival that overwrites an entry on a majority',
  rule: 'advance-commit-index',
  nodes: three,
  targets: ['A'],
  play(run) {
    electA(run);
    const lastSharedIndex = lastIndexOf(run, 'B');
    run.prologue(() => storeRivalWrites(run));
    // B rejects the first attempt, and accepts the three writes in the second.
    run.roundTrip('AppendEntries', 'A', 'B');
    run.roundTrip('AppendEntries', 'A', 'B');
    expectNoCommitBeyondB(run);
    const committed = commitIndexOf(run, 'A');
    if (committed > lastSharedIndex) {
      beaten({
        network:
          'A stores w=1, x=1, and y=1 in term 1, and C stores x=2 in term 2. A leads term 3, and copies its writes to B.',
        node: `Your A commits up to index ${committed}, an entry of term 1.`,
        risk: 'C can still be elected, and overwrite what A has committed.',
        harm() {
          run.dropAll();
          run.partition(['A'], ['B', 'C']);
          timeOut(run, 'C', 'heartbeat');
          timeOut(run, 'C');
          return (
            // A's log began with its no-op, w=1, and x=1, so x=1 was at index 3.
            committed >= 3 &&
            logOf(run.stateOf('B')).entriesFrom(3)[0]?.command === 'x=2' &&
            "But C's log ends in a later term than B's, so B elects C, which overwrites them from index 2 on: x=1 becomes x=2."
          );
        },
      });
    }
    run.request('A', 'z=3');
    run.roundTrip('AppendEntries', 'A', 'B');
    expectNoCommitBeyondB(run);
    if (!commitsUpTo(run, 'A', lastIndexOf(run, 'A'))) {
      failsJob({
        network: `A is elected again, and B acknowledges its whole log, up to the new write z=3 at index ${lastIndexOf(run, 'A')}.`,
        node: `Your A leaves its commitIndex at ${commitIndexOf(run, 'A')}.`,
        risk: 'The rule is too strict: no rival can overwrite z=3 anymore, but its client keeps waiting.',
      });
    }
    commitBeforeQuorumCheck(run);
  },
  hints: [
    'In which term was the committed entry created? Could a node that lacks it still win an election?',
    'A leader counts copies only of entries from its own term (§5.4.2, Figure 8). Voters compare the last terms first, so a node whose log ends in a later term can win without an older entry, and overwrite it. Older entries are committed along with one from the current term.',
    'Add `me.log.termAt(majorityIndex(me)) === me.currentTerm` to the condition.',
  ],
  jobHints: [
    "A majority stores A's whole log, which has entries of two terms. Which entry does your rule look at, and what keeps it from committing the last one?",
    'Once a majority stores an entry from the current term, the leader commits it and all entries before it, whatever their terms (§5.4.2).',
    'The condition is `majorityIndex(me) > me.commitIndex && me.log.termAt(majorityIndex(me)) === me.currentTerm`. The action is `me.commitIndex = majorityIndex(me)`.',
  ],
};

/** The rubric allows a leader this many election timeouts to notice that it is cut off. */
const maxTimeoutsToStepDown = 4;

/**
 * Catches a new leader that does not restart its election timer. B loses its quorum, and runs
 * again. This time, C's vote arrives just before B's election timer runs out.
 */
function winAtLastMoment(run: Run): void {
  for (let checks = 0; checks < maxTimeoutsToStepDown && leads(run, 'B'); checks++) {
    run.timeout('B');
  }
  run.dropAll();

  // With the rules of later chapters, C supports B only once C's contact timer has run out, and B
  // asks for a pre-vote first. With this chapter's rules, both steps are skipped.
  run.attempt({ type: 'timeout', node: 'C', timer: 'contact' });
  run.timeout('B');
  if (countInFlight(run, 'PreVote', 'B', 'C') > 0) exchangeNewest(run, 'PreVote', 'B', 'C');

  // Without an election and a running timer, there is nothing to test.
  const dueMs = run.cluster.timerDue('B', 'election');
  if (dueMs === undefined || countInFlight(run, 'RequestVote', 'B', 'C') === 0) return;

  deliverNewest(run, 'RequestVote', 'B', 'C');
  run.cluster.advanceTo(dueMs - 1);
  const { effects } = deliverNewest(run, 'RequestVoteReply', 'C', 'B');
  if (!leads(run, 'B') || resetsElectionTimer(effects)) return;

  // B leads, and the timer from its time as a candidate is about to run out.
  const step = run.steps;
  run.timeout('B');
  if (!leads(run, 'B')) {
    beaten({
      network: "In a later election, C's vote reaches B just before B's election timer runs out.",
      node: 'Your B takes the lead, and steps down before any follower has had time to reply.',
      risk: 'So the cluster needs yet another election.',
      isOnlySlower: true,
      step,
      hints: [
        'When did the timer start that made B check for a quorum?',
        'A leader steps down after a whole election timeout without replies from a majority (thesis §6.2). Its time as a candidate should not count.',
        'Add `act.restartElectionTimer();`.',
      ],
    });
  }
}

const silentClients: Attack = {
  name: 'a change of leader while the clients are silent',
  rule: 'become-leader',
  nodes: three,
  targets: ['B'],
  play(run) {
    electA(run);
    run.request('A', 'x=1');
    const inheritedIndex = lastIndexOf(run, 'A');
    run.deliverAll();
    run.crash('A');
    // A node with the rules of later chapters votes only once it has lost contact with A.
    run.attempt({ type: 'timeout', node: 'C', timer: 'contact' });
    campaign(run, 'B', 'C');
    const step = run.steps;
    if (!leads(run, 'B') || run.cluster.timerDue('B', 'heartbeat') === undefined) {
      failsJob({
        network: 'A crashes, and B wins the next election.',
        node: leads(run, 'B')
          ? 'Your B leads, but never schedules a heartbeat.'
          : 'Your B does not take the lead.',
        risk: 'So the cluster will need yet another election.',
        harm() {
          run.settle();
          if (!leads(run, 'B') || run.cluster.timerDue('B', 'heartbeat') !== undefined) {
            return false;
          }
          campaign(run, 'C', 'B');
          return (
            !leads(run, 'B') &&
            'So C times out, and its election deposes B, which was running fine.'
          );
        },
      });
    }

    if (commitsUpTo(run, 'B', inheritedIndex)) {
      winAtLastMoment(run);
      return;
    }

    // B has not committed x=1. Either the entry that it added did not help, or it added none.
    const network =
      'A copies x=1 to everyone, and crashes before it can commit. B is elected, and no client sends anything new.';
    const { lastIndex, lastTerm } = logOf(run.stateOf('B'));
    if (lastIndex > inheritedIndex) {
      failsJob({
        network,
        step,
        node: `Your B leads term ${run.stateOf('B').currentTerm}, and adds an entry of term ${lastTerm}.`,
        risk: 'Three heartbeats later, x=1 is still not committed.',
        hints: [
          'Has the new entry reached C? And may B count its copies?',
          'A leader counts copies only of entries from its own term (§5.4.2), and tracks them in nextIndex and matchIndex.',
          'Call `startLeading(me)`, and then append `{ term: me.currentTerm, command: noOp }`.',
        ],
      });
    }
    beaten({
      network,
      step,
      node: `Your B leads term ${run.stateOf('B').currentTerm}, but all its entries are from term ${lastTerm}, so counting their copies commits nothing.`,
      risk: 'As long as the clients are silent, x=1 never takes effect.',
    });
  },
  hints: [
    'What has to happen before the new leader may commit the entries that it has inherited? Does it need a client for that?',
    'A new leader appends a no-op at the start of its term (§8). That entry is from its own term, so the leader may count its copies, and committing it commits all entries before it.',
    'Before the loop that calls sendEntries, add `me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);`.',
  ],
  jobHints: [
    'Your `then` replaces the earlier one. Does it still do everything that one did?',
    'The winner of an election becomes leader, and keeps sending heartbeats so that nobody times out (§5.2).',
    'Begin with `startLeading(me)`, and end with `act.restartHeartbeatTimer(); act.restartElectionTimer();`.',
  ],
};

/**
 * Plays several checks for a quorum, and returns whether A still takes commands after each. That is
 * tested instead of its role, because a correct leader may reject commands and not step down.
 */
function keepsLeading(run: Run): boolean {
  for (let checks = 0; checks < maxTimeoutsToStepDown; checks++) {
    run.prologue(() => timeOut(run, 'A', 'heartbeat'));
    run.timeout('A');

    // `ask` is a dry run, which returns undefined if the node throws.
    const dryRun = run.cluster.ask(run.stateOf('A'), { type: 'ClientRequest', command: 'x=1' });
    if (!dryRun) return false;
    const ignoresCommand = logOf(dryRun.state).lastIndex === lastIndexOf(run, 'A');
    if (ignoresCommand) return false;
  }
  return true;
}

/** Describes the harm of a leader without a majority, or returns false if A commits anyway. */
function strandWrite(run: Run): string | false {
  run.request('A', 'x=1');
  run.settle();
  return (
    commitIndexOf(run, 'A') < lastIndexOf(run, 'A') &&
    'It accepts x=1, which it cannot commit, so that client waits instead of trying another node.'
  );
}

/** A is elected, and its first check for a quorum finds the whole cluster. */
function leadHealthyCluster(run: Run): void {
  electA(run);
  run.timeout('A');
  if (!leads(run, 'A')) {
    failsJob({
      network: 'The network is healthy, and every follower replies to A.',
      node: 'Your A steps down anyway.',
      risk: 'The rule is too strict: no leader outlasts an election timeout.',
      hints: [
        'Every follower is in me.heardFrom. Why does your rule find that A is cut off?',
        'A leader steps down only if it has heard from too few nodes to commit anything (thesis §6.2).',
        'The condition is `me.heardFrom.length + 1 < chapter3.majority(me)`.',
      ],
    });
  }
}

const minority: Attack = {
  name: 'a partition that leaves the leader one follower of four',
  rule: 'step-down',
  nodes: five,
  targets: ['A'],
  play(run) {
    leadHealthyCluster(run);
    run.partition(['A', 'B'], ['C', 'D', 'E']);
    if (!keepsLeading(run)) return;

    // A should have stepped down. To tell whether its rule ever does, try a check without any
    // replies, first as a dry run. The last check has just emptied A's list of replies.
    const dryRun = run.cluster.ask(run.stateOf('A'), { type: 'ElectionTimeout' });
    if (dryRun?.state.role === 'leader') {
      run.partition(['A'], ['B', 'C', 'D', 'E']);
      if (keepsLeading(run)) {
        failsJob({
          network: 'The network cuts A off from C, D, and E, and then from B, too.',
          node: 'Your A hears from nobody for several election timeouts, and still leads.',
          risk: 'Its clients wait for writes that it cannot commit.',
          harm: () => strandWrite(run),
        });
      }
    }
    beaten({
      network: 'The network cuts A and B off from C, D, and E for several election timeouts.',
      node: 'Your A goes on leading.',
      risk: 'Its clients wait for writes that it cannot commit.',
      harm: () => strandWrite(run),
    });
  },
  hints: [
    'The leader still hears from somebody. Is that enough to commit an entry?',
    'A leader steps down if an election timeout passes without replies from a majority of the cluster (thesis §6.2). It cannot commit anything, and its heartbeats may keep the others from electing a leader that can.',
    'The condition is `me.heardFrom.length + 1 < chapter3.majority(me)`. The 1 is the leader itself.',
  ],
  jobHints: [
    'Does your condition hold if me.heardFrom is empty? And which role does `then` leave A in?',
    'A leader that is cut off becomes a follower, so that its clients try another node (thesis §6.2).',
    "The condition is `me.heardFrom.length + 1 < chapter3.majority(me)`. The action is `me.role = 'follower'; stopLeading(me);`.",
  ],
};

const bareMajority: Attack = {
  name: 'a failure that leaves a bare majority',
  rule: 'step-down',
  nodes: ['A', 'B', 'C', 'D'],
  targets: ['A'],
  play(run) {
    leadHealthyCluster(run);
    run.crash('D');
    if (!keepsLeading(run)) {
      beaten({
        network: 'D crashes, but B and C still reply to A.',
        node: 'Your A steps down.',
        risk: 'The rule is too strict: clients lose a leader that could still commit their writes.',
      });
    }
    run.crash('C');
    if (keepsLeading(run)) {
      failsJob({
        network: 'D crashes, and then so does C. Only B still replies to A.',
        node: 'Your A goes on leading half of the cluster.',
        risk: 'Its clients wait for writes that it cannot commit.',
        harm: () => strandWrite(run),
      });
    }
  },
  hints: [
    'How many nodes could still store an entry when the leader gave up? Which of them are in me.heardFrom?',
    'The leader needs a majority of the cluster (thesis §6.2), and it is part of that majority, as it is for a vote or a commit. It sends itself no replies, so it is never in me.heardFrom.',
    'The condition is `me.heardFrom.length + 1 < chapter3.majority(me)`.',
  ],
  jobHints: [
    'How many of these four nodes must store an entry before A can commit it?',
    'A leader steps down unless it hears from a majority (thesis §6.2). Exactly half is not enough.',
    'The condition is `me.heardFrom.length + 1 < chapter3.majority(me)`.',
  ],
};

export const attacks = [figure8, silentClients, minority, bareMajority];
