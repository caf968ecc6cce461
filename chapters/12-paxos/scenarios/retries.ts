// Runs in which a proposer gets no majority in time, and tries again in a new term.

import { no, yes } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { nodes, start } from './start.ts';

export const duel: Scenario = {
  name: 'duel',
  title: 'Two candidates',
  about: 'A and B both want to propose a value, and each can reach only C.',
  story: {
    stake:
      'In Paxos, any node may start a new term, and ask the others to promise that they will accept nothing from an older one. That also cancels whatever another node was about to propose. Here, two nodes take turns doing it to each other, and for a while no value gets a majority.',
    teaches:
      'Competing proposers can keep Paxos from deciding, but they can never make it decide on two values. To make progress, one of them has to be left alone for two round trips, and that takes timeouts or chance (Paxos Made Simple §2.4). Raft makes the same trade: its safety never depends on timing, but its availability does (§5.6).',
  },
  nodes,
  shows: { timers: false },
  script(run) {
    run.note('A and B can only reach C.');
    run.prologue(() => {
      run.cut('A', 'B');
      run.cut('B', 'A');
    });
    start(run, 'A', 'x=1');
    run.note('C promises term 1 to A.');
    run.deliver('Prepare', 'A', 'C');
    start(run, 'B', 'x=2');
    run.note('C promises term 2 to B as well.');
    run.deliver('Prepare', 'B', 'C');
    run.turningPoint(
      'A and B both ask C for a promise',
      "A wants x=1, and B wants x=2. They can't reach each other, so each needs C for a majority. C has promised term 1 to A, and then term 2 to B.",
    );
    run.deliver('PrepareReply', 'C', 'A');
    run.note('A has its promises, but C has promised a newer term since. C refuses.');
    run.deliver('Accept', 'A', 'C');
    run.turningPoint(
      "C refuses A's proposal",
      "With C's promise, A has proposed x=1 in term 1. But C has since promised to accept nothing older than term 2.",
    );
    run.deliver('AcceptReply', 'C', 'A');
    run.note('A tries again in term 4.');
    run.timeout('A');
    run.note("C promises that, just before B's proposal arrives.");
    run.deliver('Prepare', 'A', 'C');
    run.note("C's promise for term 2 was slow to reach B.");
    run.deliver('PrepareReply', 'C', 'B');
    run.deliver('Accept', 'B', 'C');
    run.mainPoint(
      "Now C refuses B's proposal",
      "A has tried again with its next term, 4, and C promised that just before B's proposal of term 2 arrived. Each has now spoiled the other's attempt.",
    );
    run.ask(
      'Can A and B keep blocking each other forever?',
      "It can go on forever, if each keeps starting a new term before the other's proposal arrives. Then no value is ever chosen, but no wrong one, either.",
      yes,
    );
    run.deliver('AcceptReply', 'C', 'B');
    run.note('This time B waits longer than A needs.');
    run.deliver('PrepareReply', 'C', 'A');
    run.roundTrip('Accept', 'A', 'C');
    run.turningPoint(
      'B waits long enough, and x=1 is chosen',
      "This time, C accepts A's proposal before B tries again. Random timeouts make that likely, just as they end split votes in Raft.",
    );
  },
  outcome: { says: 'x=1 is chosen in term 4.', nodes: { A: { chosen: 'x=1', currentTerm: 4 } } },
};

export const lateReplies: Scenario = {
  name: 'late-replies',
  title: 'Replies from an older term',
  about: 'A starts a second term while replies from its first one are still on their way.',
  story: {
    stake:
      'A Paxos node needs a majority twice: first for promises to accept nothing from an older term, and then to accept its value, which is chosen at that point. If it times out and tries again in a new term, replies to its first attempt may still arrive. They are about the same value, so it is tempting to count them.',
    teaches:
      "A reply only says something about its own term. Between terms 1 and 6, another node could have proposed another value, and a later proposer that heard of both would prefer it to B's x=1, as the newer one. So a majority has to accept the same proposal, and not just the same value (Paxos Made Simple §2.2). Raft has a similar trap in Figure 8, where copies of an old entry don't make it committed (§5.4.2).",
  },
  repeats: 'clean-round',
  nodes: ['A', 'B', 'C', 'D', 'E'],
  shows: { timers: false, clients: false },
  script(run) {
    run.prologue(() => {
      run.note('A starts term 1, and B, C, and D promise it.', { D: { currentTerm: 1 } });
      start(run, 'A', 'x=1');
      for (const other of ['B', 'C', 'D']) run.deliver('Prepare', 'A', other);
      run.deliver('PrepareReply', 'B', 'A');
      run.deliver('PrepareReply', 'C', 'A');
    });
    run.note('A leads term 1. B accepts x=1, but its reply is slow.');
    run.deliver('Accept', 'A', 'B');
    run.note('A has had no reply, so it starts term 6.');
    run.timeout('A');
    run.turningPoint(
      'A starts over while replies are on their way',
      "A proposed x=1 in term 1, and B accepted it. But B's reply is slow, and so is D's promise for that term. A has timed out, and asks for promises for term 6, the next one that belongs to it.",
    );
    run.ask(
      "Now D's promise for term 1 arrives. Does it count?",
      'It does not count. D may have accepted something else since, so A must ask again.',
      no,
    );
    run.deliver('PrepareReply', 'D', 'A');
    run.turningPoint(
      "D's old promise doesn't count",
      'D may have accepted another value since it promised term 1, so A needs a new promise, for term 6.',
    );
    run.note('C promises term 6.');
    run.prologue(() => run.roundTrip('Prepare', 'A', 'C'));
    run.deliver('Prepare', 'A', 'D');
    run.note('C and D have promised term 6, so A leads it, and proposes x=1 again.');
    run.deliver('PrepareReply', 'D', 'A');
    run.note('C accepts x=1 in term 6.');
    run.deliver('Accept', 'A', 'C', 2);
    run.deliver('AcceptReply', 'C', 'A');
    run.ask(
      "A proposes x=1 again in term 6, and C accepts it. Then B's slow reply arrives: it accepted x=1 in term 1. In which term has x=1 been chosen?",
      'x=1 is not chosen yet. Two nodes have accepted it in term 1, and two in term 6. Neither is a majority of five.',
      ['In no term so far', 'In term 1', 'In term 6'],
    );
    run.deliver('AcceptReply', 'B', 'A');
    run.mainPoint(
      'Three have accepted x=1, but it is not chosen',
      "Only A and C have accepted it in term 6. B's late reply is for term 1, so A doesn't count it. A value is chosen only when a majority accepts it in the same term.",
    );
    run.note('All other messages arrive, and x=1 is chosen in term 6.');
    run.prologue(() => run.settle());
    stepsBack(run, 6).turningPoint(
      'x=1 is chosen in term 6',
      'The remaining messages arrive, and A counts three nodes that have accepted its proposal of term 6. Then it tells everybody.',
    );
  },
  outcome: {
    says: 'x=1 is chosen, and every node knows it.',
    nodes: Object.fromEntries(['A', 'B', 'C', 'D', 'E'].map((id) => [id, { chosen: 'x=1' }])),
  },
};
