// Runs in which Paxos lacks one of its safeguards, so that two values are chosen.

import { yes } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { nodes, start } from './start.ts';

const twoValues: Scenario['outcome'] = {
  says: 'A has learned that x=1 is chosen, and C that x=2 is.',
  nodes: { A: { chosen: 'x=1' }, C: { chosen: 'x=2' } },
  violates: 'One value is chosen',
};

export const noPromises: Scenario = {
  name: 'no-promises',
  title: 'Paxos without promises',
  about: 'Every node proposes its own value at once, without asking the others first.',
  story: {
    stake:
      'Why does Paxos need two phases? These nodes skip the first, in which a node asks a majority what they have accepted so far, and has them promise to accept nothing from an older term. A value is chosen once a majority accepts it in one term, and that should be final, but here two different values end up chosen.',
    teaches:
      "Any two majorities share a node, here B, but that only helps if a proposer asks that node first. B can't simply stick with its first value: if three nodes each accepted a different one, none could ever get a majority. So in real Paxos, C would first collect promises, hear of x=1 from B, and have to propose that (Paxos Made Simple §2.2).",
  },
  nodes,
  variant: 'without-promises',
  shows: { timers: false, clients: false },
  script(run) {
    run.note('A proposes x=1 without asking anyone.', { A: { role: 'leader' } });
    start(run, 'A', 'x=1');
    run.turningPoint(
      'A proposes x=1 without asking first',
      'This run leaves out the first phase of Paxos, in which a node collects promises. Any node proposes its own value in a new term, and the others are asked to accept it.',
    );
    run.note('B has accepted x=1, so it is chosen.', { A: { chosen: 'x=1' } });
    run.roundTrip('Accept', 'A', 'B');
    run.turningPoint(
      'x=1 is chosen',
      'A and B have accepted it, and two of three are a majority. From now on, no other value may ever be chosen. But nothing has reached C yet.',
    );
    run.note('C proposes x=2, and does not ask either.', { C: { role: 'leader' } });
    start(run, 'C', 'x=2');
    run.ask(
      'C has accepted its own proposal, x=2, which now reaches B. Which values have been chosen after that?',
      'Both have, because B accepts x=2, too. C did not ask, so it never heard that x=1 was chosen.',
      ['Both', 'Only x=1', 'Only x=2'],
    );
    run.deliver('Accept', 'C', 'B');
    run.turningPoint(
      'C proposes x=2, and B accepts that, too',
      "C has asked nobody, so it doesn't know of x=1. B accepts the proposal, because its term is newer than that of x=1.",
    );
    run.deliver('AcceptReply', 'B', 'C');
    run.mainPoint(
      'Two different values are chosen',
      'A and B chose x=1. Then B replaced it with x=2, so B and C chose that. Each pair is a majority, so A and C both believe that the matter is settled, and they disagree.',
    );
  },
  whyNot: [
    {
      'Only x=1': "B doesn't know that x=1 is chosen, and B and C are a majority, too.",
      'Only x=2': "A choice can't be taken back: A may have acted on x=1 already.",
    },
  ],
  outcome: twoValues,
};

export const promiseForgotten: Scenario = {
  name: 'promise-forgotten',
  title: 'A promise that was not written down',
  about:
    'With these rules, promises are not written to disk. B promises term 3, crashes, and restarts.',
  story: {
    stake:
      "A Paxos node proposes a value only after a majority has promised to accept nothing from an older term. Unlike in real Paxos, these nodes don't write their promises to disk. One restart is then enough for two different values to be chosen, each accepted by a majority.",
    teaches:
      "A proposer acts on a promise long after it was given, and can't tell that the other node has restarted since. So a node must write its promise to disk before it replies, just like a value that it accepts (Paxos Made Simple §2.5). Raft keeps its current term on disk for the same reason (thesis §3.8).",
  },
  nodes,
  variant: 'promise-not-written',
  shows: { timers: false, clients: false },
  script(run) {
    run.note('A starts term 1.', { A: { role: 'candidate' } });
    start(run, 'A', 'x=1');
    run.note('C starts term 3.', { C: { role: 'candidate' } });
    start(run, 'C', 'x=2');
    run.note('B hears from C first, and promises term 3.');
    run.deliver('Prepare', 'C', 'B');
    run.note("With B's promise, C may propose x=2.");
    run.deliver('PrepareReply', 'B', 'C');
    run.turningPoint(
      "C relies on B's promise, and proposes x=2",
      "B has promised C to accept nothing older than term 3. A's request for term 1 is still on its way. Unlike in real Paxos, the nodes in this run keep their promises only in memory.",
      { arrived: ['B>C'] },
    );
    run.crash('B');
    run.note('B is running again, and reads its disk.');
    run.restart('B');
    run.ask(
      "B crashes and restarts. Then A's request arrives. Does B promise term 1?",
      'B promises term 1. Its promise for term 3 was only in memory, so B has forgotten it. But C relies on it.',
      yes,
    );
    run.deliver('Prepare', 'A', 'B');
    run.turningPoint(
      'B restarts, and forgets its promise',
      "B's disk says nothing of term 3. So B promises term 1 to A, which it should have refused.",
      { stepsAgo: 1, arrived: ['A>B'] },
    );
    run.deliver('PrepareReply', 'B', 'A');
    run.deliver('Accept', 'A', 'B');
    run.note('A and B have accepted x=1 in term 1, so it is chosen.');
    run.deliver('AcceptReply', 'B', 'A');
    run.turningPoint(
      'A and B choose x=1',
      "B accepts A's proposal of term 1, and two of three are a majority. C's proposal is still on its way, and C had B's word that this could not happen.",
    );
    run.note('Then B accepts what C proposed.');
    run.deliver('Accept', 'C', 'B');
    run.note('So x=2 is chosen as well.');
    run.deliver('AcceptReply', 'B', 'C');
    run.mainPoint(
      'x=2 is chosen as well',
      "B accepts C's proposal, because its term is newer. B and C are a majority, too, so now two different values are chosen.",
    );
  },
  outcome: twoValues,
};
