// The recorded runs of chapter 12.

import { yes } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { noPromises, promiseForgotten } from './broken.ts';
import { duel, lateReplies } from './retries.ts';
import { nodes, start } from './start.ts';

const allKnow: Scenario['outcome'] = {
  says: 'x=1 is chosen, and every node knows it.',
  nodes: { A: { chosen: 'x=1' }, B: { chosen: 'x=1' }, C: { chosen: 'x=1' } },
};

const cleanRound: Scenario = {
  name: 'clean-round',
  title: 'A clean round',
  about: 'One node proposes, and nothing is lost. Two round trips choose a value.',
  story: {
    stake:
      'Paxos is the older protocol for the job that Raft does. In its basic form, the nodes agree on just one value, which is chosen once a majority has accepted it in the same term. Here, nothing goes wrong, so you can see its two phases: ask first, then propose.',
    teaches:
      "The first phase shuts out older terms and finds out whether a value may already be chosen, and the second gets a value accepted (Paxos Made Simple §2.2). They correspond to Raft's election and to its replication of an entry. For a whole log, a leader runs the first phase only once, and then needs one round trip for each entry, as in Raft.",
  },
  nodes,
  shows: { timers: false },
  script(run) {
    run.request('A', 'x=1');
    run.note('A starts term 1, makes the promise itself, and asks B and C for it.');
    run.timeout('A');
    run.turningPoint(
      'A wants x=1, and asks for promises',
      "In Paxos, a node can't just propose a value. It first starts a term of its own, and asks the others to promise that they will accept nothing from an older term.",
    );
    run.note('B promises term 1 and writes that down. It has not accepted any value yet.');
    run.deliver('Prepare', 'A', 'B');
    run.deliver('Prepare', 'A', 'C');
    run.note(
      'Two of three have promised, and neither has accepted a value. So A may propose its own.',
    );
    run.deliver('PrepareReply', 'B', 'A');
    run.mainPoint(
      'With two promises, A proposes x=1',
      'A and B are a quorum, and neither had accepted a value before. So A is free to propose its own. It accepts x=1 itself, and asks the others to do the same.',
    );
    run.note('The third promise comes too late to matter.');
    run.deliver('PrepareReply', 'C', 'A');
    run.deliver('Accept', 'A', 'B');
    run.ask(
      'A and B have accepted x=1 in term 1, but A does not know about B yet. Is x=1 chosen?',
      'x=1 is chosen. A value is chosen when a majority has accepted it in the same term, whether or not anyone knows.',
      yes,
    );
    run.deliver('Accept', 'A', 'C');
    run.note('A learns that a majority has accepted x=1, and tells the others.');
    run.deliver('AcceptReply', 'B', 'A');
    run.turningPoint(
      'A learns that x=1 is chosen',
      "x=1 was chosen the moment that B accepted it, because A and B are a quorum. A finds out from B's reply, and tells the others. That took two round trips.",
    );
    run.deliver('AcceptReply', 'C', 'A');
    run.deliver('Chosen', 'A', 'B');
    run.deliver('Chosen', 'A', 'C');
    run.note("C's timer runs out. But C has no client, so it has nothing to propose.");
    run.timeout('C');
    run.note('A client of B wants another value. It is too late: B will not propose anything.');
    run.request('B', 'x=2');
    run.timeout('B');
    run.turningPoint(
      'A second value comes too late',
      'Every node knows that x=1 is chosen. B has since been asked for x=2, but it sends nothing when it times out, and no node accepts x=2: this Paxos agrees on only one value.',
      { stepsAgo: 1 },
    );
  },
  outcome: allKnow,
};

const valueAdopted: Scenario = {
  name: 'value-adopted',
  title: 'A second proposer after a crash',
  about:
    "A majority accepts A's value, but A crashes before anyone knows. Then a client asks C for another value.",
  story: {
    stake:
      'In Paxos, a value is chosen for good the moment that a majority accepts it in one term, even if no node knows that yet. Here, the node that proposed it crashes right then, and another one comes along with a different value. It has to find out about the first value before it does any harm.',
    teaches:
      "A proposer needs promises from a quorum, and that quorum includes a node that has accepted any value chosen before. So a proposer that takes over what it hears of can't undo a choice (Paxos Made Simple §2.2). Raft uses the same overlap the other way around: instead of telling a new leader what it has missed, voters refuse a candidate whose log is behind (§5.4.1).",
  },
  nodes,
  shows: { timers: false },
  script(run) {
    run.prologue(() => {
      run.note('A starts term 1, and B promises it.', { B: { currentTerm: 1 } });
      start(run, 'A', 'x=1');
      run.deliver('Prepare', 'A', 'B');
      run.drop('Prepare', 'A', 'C');
      run.deliver('PrepareReply', 'B', 'A');
    });
    run.note(
      'A leads term 1 and has accepted its own value. Now B accepts it. That is a majority.',
    );
    run.deliver('Accept', 'A', 'B');
    run.note('A crashes before it hears from B. C has not heard anything at all.');
    run.crash('A');
    run.note('All its messages are lost. Then a client asks C for x=2.');
    run.prologue(() => {
      run.dropAll();
      run.request('C', 'x=2');
    });
    run.turningPoint(
      'A has crashed, and C wants x=2',
      'A proposed x=1 in term 1, and B accepted it. Then A crashed, before it heard back. C knows nothing of this, and a client asks it for x=2.',
      { arrived: ['A>B'], lost: ['B>A'] },
    );
    run.note('C starts term 3.');
    run.timeout('C');
    run.note('B promises term 3. It also says that it accepted x=1 in term 1.');
    run.deliver('Prepare', 'C', 'B');
    run.turningPoint(
      'B promises, and tells C of x=1',
      "Each term belongs to one node, and C has started its first, term 3. It asks the others to promise that they will accept nothing older. B's promise is on its way. It comes with the value that B accepted last, x=1, and with that value's term.",
    );
    run.ask(
      "B's promise is about to reach C. With C's own, that will make a majority. Which value may C propose then?",
      'C may propose only x=1, because a majority may have accepted it. C cannot know that, but here, it is true.',
      ['Only x=1', 'Only x=2', 'Either one'],
    );
    run.deliver('PrepareReply', 'B', 'C');
    run.mainPoint(
      'C proposes x=1, not its own value',
      "C wanted x=2, but B's promise reports x=1. C can't tell whether a quorum has accepted that. If one has, x=1 is chosen and must never change. So the only safe proposal is x=1 again.",
    );
    run.note('B accepts x=1 again, this time in term 3.');
    run.roundTrip('Accept', 'C', 'B');
    run.deliver('Chosen', 'C', 'B');
    run.turningPoint(
      'x=1 stays the chosen value',
      "B and C have accepted x=1 in term 3, and now both know that it is chosen. C has finished A's work. In a log, it would try x=2 for the next entry.",
      { stepsAgo: 1, arrived: ['B>C', 'C>B'] },
    );
  },
  outcome: {
    says: 'C wanted x=2, but made sure that x=1 is chosen.',
    nodes: { B: { chosen: 'x=1' }, C: { chosen: 'x=1', wanted: 'x=2' } },
  },
};

const highestTerm: Scenario = {
  name: 'highest-term',
  title: 'Two accepted values',
  about:
    'A accepts x=1 in term 1, and nobody else does. Then C wants x=2, and later A tries again.',
  story: {
    stake:
      'Before a Paxos node proposes a value, it asks a majority to promise that they will accept nothing from an older term, and to say what they have accepted so far. Here, it finds two different values. One of them is already chosen, which means that a majority has accepted it in one term, so the wrong pick would undo a final decision.',
    teaches:
      "Once a value is chosen, every proposal in a later term carries that same value, because each proposer hears of it and takes it over. Any other value that is still around must be from an earlier term. So the value from the highest term is always safe to propose, and a proposer doesn't need to know whether it was chosen (Paxos Made Simple §2.2).",
  },
  nodes,
  shows: { timers: false },
  script(run) {
    run.prologue(() => {
      run.note('A starts term 1, and B promises it.', { B: { currentTerm: 1 } });
      start(run, 'A', 'x=1');
      run.deliver('Prepare', 'A', 'B');
      run.drop('Prepare', 'A', 'C');
    });
    run.note('A leads term 1 and accepts x=1.');
    run.deliver('PrepareReply', 'B', 'A');
    run.prologue(() => {
      run.note('Its messages to the others are lost. Then C starts term 3, and B promises it.', {
        B: { currentTerm: 3 },
      });
      run.dropAll();
      start(run, 'C', 'x=2');
      run.drop('Prepare', 'C', 'A');
      run.deliver('Prepare', 'C', 'B');
    });
    run.turningPoint(
      'Only A has accepted x=1, and C wants x=2',
      'A proposed x=1 in term 1, but its messages were lost. Each term belongs to one node, and now C has started its first, term 3. B promises to accept nothing older. A hears none of this.',
      { stepsAgo: 3, lost: ['A>B', 'A>C'] },
    );
    run.ask(
      "B's promise reaches C. May C propose x=2, although A has accepted x=1?",
      'C may propose x=2. B and C have promised to accept nothing older than term 3, so x=1 can never get a majority in term 1.',
      yes,
    );
    run.deliver('PrepareReply', 'B', 'C');
    run.drop('Accept', 'C', 'A');
    run.deliver('Accept', 'C', 'B');
    run.note('C learns that x=2 is chosen.');
    run.deliver('AcceptReply', 'B', 'C');
    run.turningPoint(
      'B and C choose x=2',
      'Neither had accepted anything, so C was free to propose its own value. After their promises, x=1 could no longer get a quorum in term 1.',
    );
    run.note('The others do not hear of it.');
    run.prologue(() => run.dropAll());
    run.note('A has had no reply, so it tries again in term 4.');
    run.timeout('A');
    run.deliver('Prepare', 'A', 'B');
    run.mainPoint(
      'A tries again, and hears of a second value',
      "A has not heard that x=2 is chosen, so it starts term 4. It has accepted x=1 in term 1 itself. B's promise, which is on its way, says that B accepted x=2 in term 3.",
    );
    run.ask(
      "Once B's promise arrives, A will have a majority. What does it propose then?",
      'A proposes x=2. Only the value from the highest term can have been chosen.',
      ['x=2, from term 3', 'x=1, its own value', 'Nothing, as they differ'],
    );
    run.deliver('PrepareReply', 'B', 'A');
    run.roundTrip('Accept', 'A', 'B');
    run.turningPoint(
      'A gives up x=1 for x=2',
      'A leader must propose the value from the highest term that it hears of, because only that one can have been chosen. So A has proposed x=2, and learns that it is chosen.',
      { stepsAgo: 2 },
    );
  },
  outcome: {
    says: 'A gives up x=1, which it had accepted itself, and learns that x=2 is chosen.',
    nodes: { A: { wanted: 'x=1', chosen: 'x=2' }, C: { chosen: 'x=2' } },
  },
};

export const scenarios: readonly Scenario[] = [
  noPromises,
  promiseForgotten,
  duel,
  valueAdopted,
  highestTerm,
  cleanRound,
  lateReplies,
];
