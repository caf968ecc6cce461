// The attacks on phase 2 of Paxos, in which a value is accepted, chosen, and learned. In the
// helpers from moves.ts, the first node is the proposer, and the others are the peers that it
// reaches. See lib/chapter/attack.ts for how to read an attack.

import {
  countInFlight,
  five,
  reboot,
  repliesYes,
  three,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { ask, runBothPhases, chosenAt, disagree, prepare, proposalOf } from './moves.ts';

const risk = 'Another value can still be chosen.';

/** Checks the ordinary job of phase 2: this peer completes the majority that chooses A's x=1. */
function finishWith(run: Run, peer: NodeId): void {
  ask(run, 'Accept', 'A', peer);
  if (chosenAt(run, 'A') !== 'x=1') {
    failsJob({
      network: `A's proposal of x=1 reaches ${peer}, which completes a majority. Nobody has promised a newer term.`,
      node: 'With your rule, A does not find x=1 chosen.',
      risk: 'This term should have settled the value.',
    });
  }
}

export const lateProposal: Attack = {
  name: 'a proposal that is overtaken',
  rule: 'accept',
  nodes: three,
  targets: ['B'],
  play(run) {
    prepare(run, 'A', 'x=1', 'B');
    prepare(run, 'C', 'x=2', 'B');
    if (repliesYes(run.deliver('Accept', 'A', 'B'))) {
      beaten({
        network: "The network holds A's proposal of x=1 until B has made a promise to C.",
        node: 'Your B says yes to A anyway.',
        risk: 'C relies on that promise, and is proposing x=2.',
        harm() {
          run.deliver('AcceptReply', 'B', 'A');
          return disagree(run, 'C', 'B');
        },
      });
    }

    run.timeout('A');
    ask(run, 'Prepare', 'A', 'B');
    finishWith(run, 'B');
  },
  hints: [
    'What has B promised C?',
    'An acceptor refuses a proposal if it has promised a higher number (Paxos Made Simple §2.2, phase 2b).',
    'The condition is `request.term >= me.currentTerm`. In `otherwise`, reply with `success: false`.',
  ],
};

export const forgottenValue: Attack = {
  name: 'a crash after a value is accepted',
  rule: 'accept',
  shows: { disks: true },
  nodes: three,
  targets: ['B'],
  play(run) {
    prepare(run, 'A', 'x=1', 'B');
    finishWith(run, 'B');
    run.dropAll();
    reboot(run, 'B');
    prepare(run, 'C', 'x=2', 'B');
    if (proposalOf(run, 'C') !== 'x=1') {
      beaten({
        network: 'B says yes to x=1, crashes, and restarts. Then C asks it for a promise.',
        node: 'Your B does not report x=1.',
        risk,
        harm: () => disagree(run, 'C', 'B'),
      });
    }
  },
  hints: [
    "What is on B's disk when it says yes?",
    'An acceptor records a proposal in stable storage before it replies (Paxos Made Simple §2.5).',
    'Before the reply, set `me.accepted = { term: request.term, command: request.value }`, and call `act.persist({ accepted: me.accepted })`.',
  ],
};

/** Plays out the harm if at most A and B have accepted x=1: C, D, and E choose x=2. */
function chooseRival(run: Run): string | false {
  prepare(run, 'C', 'x=2', 'D', 'E');
  return disagree(run, 'C', 'D', 'E');
}

export const duplicateAcceptance: Attack = {
  name: 'an acceptance that arrives twice',
  rule: 'count-acceptance',
  nodes: five,
  targets: ['A'],
  play(run) {
    run.prologue(() => prepare(run, 'A', 'x=1', 'B', 'C'));
    run.deliver('Accept', 'A', 'B');
    run.duplicate('AcceptReply', 'B', 'A');
    run.settle('A', 'B');
    if (chosenAt(run, 'A') !== null) {
      beaten({
        network: "A's proposal of x=1 reaches only B, and the network delivers B's yes twice.",
        node: 'Your A announces that x=1 is chosen.',
        risk,
        harm: () => chooseRival(run),
      });
    }
    finishWith(run, 'C');
  },
  hints: [
    'How many different nodes have accepted this value?',
    'A value is chosen once a majority of the acceptors has accepted its proposal, and messages can be duplicated (Paxos Made Simple §2.1, §2.2).',
    'Set `me.acceptedBy = [...new Set([...me.acceptedBy, reply.from])].sort()`.',
  ],
};

/**
 * E has missed A's announcement, so it has the value chosen again, and announces it, too. The rule
 * is beaten if the two nodes then keep answering each other's announcements.
 */
function announceTwice(run: Run): void {
  run.dropAll();
  runBothPhases(run, 'E', 'x=2', 'B', 'C');
  for (let rounds = 0; rounds < 2; rounds++) {
    if (countInFlight(run, 'Chosen', 'E', 'A') === 0) return;
    run.deliver('Chosen', 'E', 'A');
    if (countInFlight(run, 'Chosen', 'A', 'E') === 0) return;
    run.deliver('Chosen', 'A', 'E');
  }
  beaten({
    network: "E misses A's announcement, gets x=1 chosen again, and announces that, too.",
    node: "Your A and E keep answering each other's Chosen with another one.",
    risk: 'The value is safe, but the network fills with needless messages.',
    isOnlySlower: true,
    hints: [
      'This rule sees every event. What keeps it from firing again after the announcement?',
      'me.acceptedBy still holds a majority afterward. But only a leader announces, and then it becomes a follower.',
      "The first condition is `me.role === 'leader'`.",
    ],
  });
}

export const minority: Attack = {
  name: 'a proposal that reaches only a minority',
  rule: 'choose',
  nodes: five,
  targets: ['A', 'E'],
  play(run) {
    prepare(run, 'A', 'x=1', 'B', 'C');
    // A faulty rule may announce a choice right after phase 1. Otherwise, B alone gets to accept.
    if (chosenAt(run, 'A') === null) ask(run, 'Accept', 'A', 'B');
    if (chosenAt(run, 'A') !== null) {
      beaten({
        network: 'A wants x=1, and C, D, and E have accepted nothing.',
        node: 'Your A already considers a value chosen.',
        risk,
        harm: () => chooseRival(run),
      });
    }

    finishWith(run, 'C');
    const step = run.steps;
    run.settle('A', 'D');
    if (chosenAt(run, 'D') !== 'x=1') {
      failsJob({
        network: 'A finds x=1 chosen, and all of its messages to D arrive.',
        node: 'Your A does not tell D that x=1 is chosen.',
        risk: "D's clients do not find out.",
        step,
      });
    }

    announceTwice(run);
  },
};

export const missedPhases: Attack = {
  name: 'a node that has missed both phases',
  rule: 'learn',
  nodes: three,
  targets: ['C'],
  play(run) {
    run.prologue(() => runBothPhases(run, 'A', 'x=1', 'B'));
    run.deliver('Chosen', 'A', 'C');
    if (chosenAt(run, 'C') !== 'x=1') {
      failsJob({
        network: "A and B choose x=1. A's announcement is the first that C hears of it.",
        node: `Your C believes that ${chosenAt(run, 'C') || 'nothing'} is chosen.`,
        risk: 'Its clients do not get the value that the cluster has agreed on.',
      });
    }
  },
};
