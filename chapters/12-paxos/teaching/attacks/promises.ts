// The attacks on phase 1 of Paxos, in which a proposer finds out which value it may propose. In the
// helpers from moves.ts, the first node is the proposer, and the others are the peers that it
// reaches. See lib/chapter/attack.ts for how to read an attack.

import { five, leads, reboot, three } from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import {
  ask,
  runBothPhases,
  chosenAt,
  disagree,
  expectProposal,
  prepare,
  proposalOf,
} from './moves.ts';

const risk = 'So two different values can be chosen.';

export const firstRequest: Attack = {
  name: 'a request before anybody leads',
  rule: 'note-request',
  nodes: three,
  targets: ['A'],
  play(run) {
    prepare(run, 'A', 'x=1', 'B');
    expectProposal(run, 'A', 'x=1');
  },
};

const timerHints: Hint = [
  'What makes A start a term later on? Does that happen whether or not this rule fires?',
  'A timer runs out only once. A node needs another timeout if its attempt fails, and also if it has nothing to propose yet.',
  'Call `act.restartElectionTimer()` in both `then` and `otherwise`. The conditions ask only about `me.wanted` and `me.chosen`.',
];

const hasTimer = (run: Run) => run.cluster.timerDue('A', 'election') !== undefined;

/** A's first timeout comes before its client asks for x=1. */
function requestLate(run: Run): void {
  run.timeout('A');
  ask(run, 'Prepare', 'A', 'B');
  if (proposalOf(run, 'A') !== undefined) {
    beaten({
      network: 'A times out before any client has asked for a value.',
      node: 'Your A starts a term anyway, and sends a proposal.',
      risk: 'So a value that nobody asked for can be chosen.',
      harm() {
        ask(run, 'Accept', 'A', 'B');
        const value = chosenAt(run, 'A');
        return value !== null && `Now "${value}" is chosen for good, and nobody asked for it.`;
      },
      hints: [
        'Which value does A have to propose?',
        'Only one value is ever chosen, and it should come from a client. So a node waits until it wants one.',
        'The condition is `me.wanted !== null`.',
      ],
    });
  }

  run.request('A', 'x=1');
  if (!hasTimer(run)) {
    beaten({
      network: 'A times out with nothing to propose. Then a client asks it for x=1.',
      node: 'Your A has no election timer running.',
      risk: 'Left alone, it never proposes x=1, even on a healthy network.',
      hints: timerHints,
    });
  }
}

/** A node may back off, and let a few timeouts pass before it tries again. */
const maxBackoffTimeouts = 8;

/**
 * Loses all messages, and checks that A tries again. If A has no timer running, the blame goes to
 * `attemptStep`, the step of its latest attempt.
 */
function expectRetry(run: Run, attemptStep: number): void {
  run.dropAll();
  for (let waited = 0; waited < maxBackoffTimeouts && hasTimer(run); waited++) {
    run.timeout('A');
    const hasTriedAgain = run.cluster.inFlight.length > 0;
    if (hasTriedAgain) return;
  }

  beaten({
    network: 'A and C each start a term, but the network loses their latest messages.',
    node: hasTimer(run)
      ? `Your A times out ${maxBackoffTimeouts} times, and does not try again.`
      : 'Your A has no election timer running, so it does not try again.',
    risk: 'If no node does, nothing is ever chosen.',
    ...(!hasTimer(run) && { step: attemptStep }),
    hints: timerHints,
  });
}

export const twoProposers: Attack = {
  name: 'two proposers at the same moment',
  rule: 'prepare',
  nodes: three,
  targets: ['A', 'C'],
  play(run) {
    requestLate(run);
    run.timeout('A');
    const firstAttemptStep = run.steps;
    ask(run, 'Prepare', 'A', 'B');
    expectProposal(run, 'A', 'x=1');

    prepare(run, 'C', 'x=2', 'B');
    const { currentTerm } = run.stateOf('C');
    if (currentTerm === run.stateOf('A').currentTerm) {
      beaten({
        network: 'A and C want different values, and both ask B for a promise.',
        node: `Your A and C both use term ${currentTerm}, so B's promise stops neither.`,
        risk,
        harm() {
          ask(run, 'Accept', 'A', 'B');
          return disagree(run, 'C', 'B');
        },
      });
    }

    // First A's proposal is lost, and then its next Prepare.
    expectRetry(run, firstAttemptStep);
    expectRetry(run, run.steps);
  },
  hints: [
    'Paxos has no votedFor. What else keeps two nodes from leading the same term?',
    'Proposers take their numbers from disjoint sets (Paxos Made Simple §2.5).',
    'Set `me.currentTerm = nextTerm(me)`.',
  ],
};

/**
 * A and B choose x=1. Then the proposer, which is B or C, wants x=2, and asks the other of the two.
 * Only B knows of x=1, and the proposer has to propose that value anyway.
 */
function proposeAfterChoice(run: Run, proposer: NodeId, peer: NodeId, hints: Hint): void {
  prepare(run, 'A', 'x=1', 'B');
  expectProposal(run, 'A', 'x=1');
  ask(run, 'Accept', 'A', 'B');
  run.dropAll();

  prepare(run, proposer, 'x=2', peer);
  const network = `A and B accept x=1, but only A learns that it is chosen. Then ${proposer} wants x=2, and can reach only ${peer}.`;
  const proposed = proposalOf(run, proposer);
  const node = `With your rule, ${proposer} proposes ${proposed || 'nothing'}.`;
  if (!proposed) failsJob({ network, node, risk: 'B and C are a majority, but learn no value.' });
  if (proposed !== 'x=1') {
    beaten({ network, node, risk, hints, harm: () => disagree(run, proposer, peer) });
  }
}

export const ownAcceptance: Attack = {
  name: 'a proposer that has already accepted a value',
  rule: 'prepare',
  nodes: three,
  targets: ['B'],
  play: (run) =>
    proposeAfterChoice(run, 'B', 'C', [
      'B counts itself toward the majority. What does its own promise report?',
      "Every promise reports what its acceptor accepted last (Paxos Made Simple §2.2). That includes the proposer's own.",
      'Start with `me.promises = { [me.id]: me.accepted }`.',
    ]),
};

export const forgottenPromise: Attack = {
  name: 'a crash after a promise',
  rule: 'adopt-newer-term',
  shows: { disks: true },
  nodes: three,
  targets: ['B'],
  play(run) {
    prepare(run, 'A', 'x=1', 'B');
    expectProposal(run, 'A', 'x=1');
    prepare(run, 'C', 'x=2', 'B');
    expectProposal(run, 'C', 'x=2');
    const step = run.steps;

    reboot(run, 'B');
    ask(run, 'Accept', 'A', 'B');
    if (chosenAt(run, 'A') !== null) {
      beaten({
        network:
          "B promises term 3 to C, crashes, and restarts. Then A's proposal from term 1 arrives.",
        node: 'Your B accepts it.',
        risk,
        harm: () => disagree(run, 'C', 'B'),
        step,
      });
    }
  },
  hints: [
    'What does B know about its promise after the restart?',
    'An acceptor must remember the highest number that it has promised, even if it fails (Paxos Made Simple §2.2, §2.5).',
    'After you set the term, call `act.persist({ currentTerm: me.currentTerm })`.',
  ],
};

export const onlyWitness: Attack = {
  name: 'a proposer that has missed the choice',
  rule: 'promise',
  nodes: three,
  targets: ['B'],
  play: (run) =>
    proposeAfterChoice(run, 'C', 'B', [
      'B is the only node in both majorities. What does C find out from it?',
      'With its promise, an acceptor reports the proposal that it accepted last (Paxos Made Simple §2.2, phase 1b).',
      'Reply with `accepted: me.accepted`.',
    ]),
};

export const latePromise: Attack = {
  name: 'a promise for an earlier term',
  rule: 'count-promise',
  nodes: three,
  targets: ['A'],
  play(run) {
    prepare(run, 'A', 'x=1');
    run.deliver('Prepare', 'A', 'B');
    runBothPhases(run, 'C', 'x=2', 'B');
    run.timeout('A');
    run.deliver('PrepareReply', 'B', 'A');
    const harm = () => disagree(run, 'A', 'B');
    if (leads(run, 'A')) {
      beaten({
        network:
          "The network holds B's promise to A, while B and C choose x=2. It arrives after A has started over.",
        node: `Your A proposes ${proposalOf(run, 'A')}.`,
        risk,
        harm,
      });
    }

    ask(run, 'Prepare', 'A', 'B');
    const network = "B promises A's current term, and reports that it has accepted x=2.";
    const proposed = proposalOf(run, 'A');
    const node = `Your A proposes ${proposed || 'nothing'}.`;
    if (!proposed) {
      failsJob({ network, node, risk: 'It keeps waiting, although a majority has promised.' });
    }
    if (proposed !== 'x=2') failsJob({ network, node, risk, harm });
  },
  hints: [
    'What exactly did the sender promise, and what may it have accepted since?',
    'A proposer needs a majority of promises for the number that it proposes with (Paxos Made Simple §2.2, phase 2a). A node that promised an earlier term may since have accepted a value in a term between the two, and its old reply does not report that.',
    'The condition is `reply.term === me.currentTerm`.',
  ],
  jobHints: [
    'This promise is perfectly good. Does your condition hold for it, and what is in `me.promises` afterward?',
    'A proposer keeps every promise for its term, with the proposal that it reports (Paxos Made Simple §2.2, phase 2a).',
    'If `reply.term === me.currentTerm`, set `me.promises = { ...me.promises, [reply.from]: reply.accepted }`.',
  ],
};

export const rivalValues: Attack = {
  name: 'promises that report different values',
  rule: 'propose',
  nodes: five,
  targets: ['A'],
  play(run) {
    prepare(run, 'A', 'x=1', 'D');
    if (proposalOf(run, 'A') !== undefined) {
      failsJob({
        network: 'A wants x=1, and has not heard from B, C, or E.',
        node: 'Your A already sends a proposal.',
        risk: 'For all it knows, those three have chosen another value.',
        hints: [
          'How many nodes have promised? Could a value be chosen without any of them?',
          'A proposer waits for promises from a majority (Paxos Made Simple §2.2, phase 2a). Its own is already in `me.promises`.',
          "The conditions are `me.role === 'candidate'` and `Object.keys(me.promises).length >= majority(me)`.",
        ],
      });
    }

    ask(run, 'Prepare', 'A', 'E');
    expectProposal(run, 'A', 'x=1');
    ask(run, 'Accept', 'A', 'E');
    runBothPhases(run, 'B', 'x=2', 'C', 'D');
    run.dropAll();

    // A's promises report x=1 (its own), x=2 (C's), and x=1 (E's). So the right value, x=2, is
    // neither the first, nor the last, nor the most common one.
    run.timeout('A');
    ask(run, 'Prepare', 'A', 'C', 'E');
    const network =
      "A's x=1 reaches only E. Then B, C, and D choose x=2. A tries again, and hears from C and E.";
    const proposed = proposalOf(run, 'A');
    const node = `Your A proposes ${proposed || 'nothing'}.`;
    if (!proposed) {
      failsJob({ network, node, risk: 'It keeps waiting, although a majority has promised.' });
    }
    if (proposed !== 'x=2') {
      beaten({ network, node, risk, harm: () => disagree(run, 'A', 'C', 'E') });
    }

    const step = run.steps;
    ask(run, 'Accept', 'A', 'C', 'E');
    if (chosenAt(run, 'A') !== 'x=2') {
      failsJob({
        network: "A's proposal of x=2 reaches C and E, which are a majority with A.",
        node: 'Your A does not find x=2 chosen.',
        risk: 'So the others do not learn that value from it.',
        step,
        hints: [
          'The proposer is an acceptor, too. What does its own state say after it has proposed?',
          'A node that proposes becomes leader, and is the first to accept its value in this term.',
          "Set `me.role = 'leader'`, `me.accepted = { term: me.currentTerm, command: value }`, and `me.acceptedBy = [me.id]`. Persist `accepted`.",
        ],
      });
    }
  },
};
