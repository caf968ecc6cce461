// Runs of chapter 11 in which several nodes change: with joint consensus, and what goes wrong without it.

import { yes } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import { Log } from '../../../lib/node/log.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { loseContact } from '../../08-persistence/scenarios/lead.ts';
import { commandOf, foundedBy } from '../state.ts';
import { ledByA } from './lead.ts';

/** B and C have not heard from A for a while. */
const threeAndTwo = ledByA(['A', 'B', 'C'], ['D', 'E'], (run) => loseContact(run, 'B', 'C'));

/** A adds D and E, and reaches only them. Then B starts an election, and reaches only C. */
function addTwoThenElectB(
  run: Run,
  rules: string,
  afterCatchUp: () => void,
  afterStoring: () => void,
): void {
  run.note("A leads term 1. From now on, B and C don't hear from it.");
  run.partition(['A', 'D', 'E'], ['B', 'C']);
  run.note('D and E are new, and their logs are empty.');
  run.change('A', 'A', 'B', 'C', 'D', 'E');
  run.turningPoint(
    'A is cut off, and is asked to add D and E',
    `A, B, and C are the voters, but A reaches only the two new nodes. ${rules}`,
  );
  run.prologue(() => {
    run.note("First, they get A's log.", { E: { commitIndex: 1 } });
    for (const node of ['D', 'E']) run.roundTrip('AppendEntries', 'A', node);
    run.roundTrip('AppendEntries', 'A', 'D');
    run.deliver('AppendEntries', 'A', 'E');
  });
  afterCatchUp();
  run.deliver('AppendEntriesReply', 'E', 'A');
  run.roundTrip('AppendEntries', 'A', 'D');
  run.deliver('AppendEntries', 'A', 'E');
  afterStoring();
  run.timeout('B');
  run.prologue(() => {
    run.note('C would vote for B, and two of three are enough.', { B: { role: 'candidate' } });
    run.roundTrip('PreVote', 'B', 'C');
  });
  run.deliver('RequestVote', 'B', 'C');
}

export const changedAtOnce: Scenario = {
  name: 'changed-at-once',
  title: 'Two nodes added in one step',
  about:
    'With these rules, a leader may switch to any configuration in one step. A adds D and E while it cannot reach B and C.',
  story: {
    stake:
      'Raft is safe because any two majorities share a node. But while the list of voters changes, some nodes use the old list and some the new one. Real Raft never adds two voters in one step, but these nodes do, and they elect a leader that lacks a committed entry.',
    teaches:
      "Nodes can't all switch lists at the same moment, and two of three old voters need not overlap with three of five new ones (§6, Fig. 10). Once the network heals, B will overwrite what A has committed. Raft has two ways out: change one voter at a time (thesis §4.1), or use joint consensus, in which decisions need a majority of both lists for a while (§6).",
  },
  challenge: 'two-majorities',
  ...threeAndTwo,
  variant: 'changes-at-once',
  script(run) {
    addTwoThenElectB(
      run,
      'They get its log first, and then A will add both at once.',
      () =>
        run.ask(
          'Once D and E have caught up, A switches to the new list of voters. How many nodes must store an entry now?',
          'Any three of the five will do. A, D, and E are enough, and B and C know nothing about it.',
          ['Any three of the five', 'Any two of A, B, and C', 'All five of them'],
        ),
      () => {
        run.deliver('AppendEntriesReply', 'E', 'A');
        run.turningPoint(
          'A commits the change with D and E',
          'A uses the new list of five voters as soon as it is in its log. A, D, and E store it, and are three of five, so it is committed. B and C have never seen it.',
          { arrived: ['D>A', 'E>A'], lost: ['A>B', 'A>C'] },
        );
        run.beatUntilTimeout('B', 'A', 'D', 'E');
        run.ask(
          'B still uses the old list, and its election timer runs out. Can it win an election?',
          'B can win. By its list, the voters are A, B, and C, and it needs only two of them.',
          yes,
        );
      },
    );
    run.deliver('RequestVoteReply', 'C', 'B');
    run.mainPoint(
      'Two majorities have no node in common',
      'A, D, and E are three of the new five. B and C are two of the old three, so they elect B. Both sides have counted correctly, and yet B leads without the entry that A has committed.',
    );
  },
  outcome: {
    says: 'B leads without an entry that A has committed.',
    nodes: { A: { role: 'leader' }, B: { role: 'leader' } },
    violates: 'Leader Completeness',
  },
};

export const jointConsensus: Scenario = {
  name: 'joint-consensus',
  title: 'A cut-off leader tries to add two nodes',
  about: 'A adds D and E while it cannot reach B and C. This time, it uses a joint configuration.',
  story: {
    stake:
      'A leader is cut off from the other two voters just as it adds two new ones. With them, it has three of five, while the other side has two of the original three. Joint consensus lets only one side decide, the old one: during the change, the leader needs a majority of the old voters as well as of the new ones.',
    teaches:
      'Every majority under a joint configuration includes a majority of the old voters, so it overlaps with any election that they hold on their own (§6). A change can still fail, like any entry that is not committed yet. Nodes use a list of voters as soon as it is in their log, so they must be ready to fall back on the one before it (thesis §4.1).',
  },
  ...threeAndTwo,
  whyNot: [
    { 'Neither side': 'The joint configuration binds only the nodes that have it in their logs.' },
  ],
  script(run) {
    addTwoThenElectB(
      run,
      'To add two voters at once, A has to go through a joint configuration, which names both the old voters and the new ones.',
      () =>
        run.ask(
          'D and E have caught up, so A appends a joint configuration. It has two groups of voters: A to C, and A to E. While the network stays split, which side could commit anything?',
          'Only B and C could, once they elect a leader. They still use the old configuration, and are two of its three voters. A needs one of them, too.',
          ['B and C', 'A, D, and E', 'Both sides', 'Neither side'],
        ),
      () => {
        run.note('A, D, and E store it. That is three of five, but only one of A, B, and C.');
        run.deliver('AppendEntriesReply', 'E', 'A');
        run.mainPoint(
          'Three of five are not enough',
          "A, D, and E store the joint configuration. That is a majority of the new voters, but it needs a majority of the old voters, too. Of those three, only A has it, so A can't commit it.",
          { arrived: ['D>A', 'E>A'], lost: ['A>B', 'A>C'] },
        );
        run.beatUntilTimeout('B', 'A', 'D', 'E');
        run.note('B and C still use the old configuration. B asks for pre-votes.');
      },
    );
    run.heal();
    run.note(
      'B leads without the joint configuration. But A could not commit it, so nothing is lost.',
    );
    run.deliver('RequestVoteReply', 'C', 'B');
    run.turningPoint(
      'B is elected by the old voters',
      'B and C never saw the change, so their two votes are a quorum. B lacks the joint configuration, but that is safe, because it was never committed. Meanwhile, the network has healed.',
    );
    run.ask(
      "B's first entry reaches A, whose log ends with the joint configuration. What does A do?",
      'It deletes the entry and goes back to the configuration before it: A, B, and C.',
      ['It goes back to A, B, and C', 'It keeps the joint voters', 'It sends the entry to B'],
    );
    run.deliver('AppendEntries', 'B', 'A');
    run.turningPoint(
      'A drops the change',
      "B's entry replaces the joint configuration in A's log, so A goes back to the voters before it: A, B, and C. The change has failed, but nothing that was committed is lost.",
    );
  },
  outcome: {
    says: 'B leads, and A, B, and C are still the only voters.',
    nodes: {
      A: { role: 'follower', configuration: [['A', 'B', 'C']] },
      B: { role: 'leader', configuration: [['A', 'B', 'C']] },
    },
  },
};

export const wholeNewCluster: Scenario = {
  name: 'whole-new-cluster',
  title: 'From A, B, and C to C, D, and E',
  about: 'A replaces two of three nodes by joint consensus. One of them is A itself, the leader.',
  story: {
    stake:
      'A cluster moves to other machines: two of its three voters are replaced at once, and one of them is the leader. A direct switch could let the old voters and the new ones each form a majority of their own. So Raft takes a step in between, called joint consensus, in which every decision needs a majority of each group.',
    teaches:
      "Joint consensus makes any change safe, because there is no moment at which the old voters and the new ones can both decide alone (§6, Fig. 11). Until the joint configuration is committed, nobody has a list of only the new voters. From then on, the old voters can't decide alone, because a majority of them has that entry, and votes for no node that lacks it.",
  },
  ...ledByA(['A', 'B', 'C'], ['D', 'E'], (run) => {
    run.change('A', 'C', 'D', 'E');
    for (const node of ['D', 'E', 'D', 'E']) run.roundTrip('AppendEntries', 'A', node);
  }),
  shows: { clients: false },
  whyNot: [
    { 'Nobody else': 'Then B and C could still elect a leader that lacks the entry.' },
    { 'Nobody else': "A's own copy no longer counts." },
  ],
  script(run) {
    run.turningPoint(
      'C, D, and E are to take over',
      'D and E have caught up, so A has appended a joint configuration. That entry names both the old voters, A, B, and C, and the new ones, C, D, and E.',
    );
    run.note('D and E have caught up, so A has appended the joint configuration.');
    run.timeout('A', 'heartbeat');
    for (const node of ['D', 'E']) run.roundTrip('AppendEntries', 'A', node);
    run.ask(
      'A sends the joint configuration, and D and E store it. Who else must store it before it is committed?',
      'B or C must store it, too. D and E are two of the new voters C, D, and E. But of the old voters, only A stores it.',
      ['B or C', 'Both B and C', 'Nobody else'],
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.mainPoint(
      'The new voters are not enough',
      'D and E are a majority of the new voters. But the joint configuration also needs a majority of the old ones, so A has to wait for B, which is only now storing it.',
      { stepsAgo: 1, arrived: ['D>A', 'E>A'] },
    );
    run.note(
      'With B, it has both majorities, so it is committed. That is only half of the change: now A appends a configuration with only C, D, and E.',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'With both majorities, A moves on',
      "The joint configuration is committed, so the old voters can't decide anything alone anymore. A appends a second entry, with only C, D, and E. It still leads, but no longer counts itself.",
    );
    run.prologue(() => run.drop('AppendEntries', 'A', 'C'));
    run.note('A is no longer a voter, but it still leads.');
    run.roundTrip('AppendEntries', 'A', 'D');
    run.ask(
      'The new configuration reaches D, so A and D have it. Who else must store it before it is committed?',
      'C or E must store it, too. Only C, D, and E count now, and it takes two of them.',
      ['C or E', 'Both C and E', 'Nobody else'],
    );
    run.deliver('AppendEntries', 'A', 'E');
    run.note('Now it is committed, so A steps down. C, D, and E will elect one of themselves.');
    run.deliver('AppendEntriesReply', 'E', 'A');
    run.turningPoint(
      'The change is done, and A steps down',
      'D and E store the new configuration. They are two of its three voters, so it is committed. A is not part of it, and leaves it to C, D, and E to elect a leader.',
      { arrived: ['D>A', 'E>A'] },
    );
  },
  outcome: {
    says: 'C, D, and E are the voters, and A has stepped down.',
    nodes: {
      A: { role: 'follower', configuration: [['C', 'D', 'E']] },
      D: { configuration: [['C', 'D', 'E']] },
      E: { configuration: [['C', 'D', 'E']] },
    },
  },
};

const nodes = ['A', 'B', 'C', 'D', 'E'];
const joint = [['A', 'B', 'C'], nodes];

export const newLeaderWaits: Scenario = {
  name: 'new-leader-waits',
  title: 'A new leader in the middle of a change',
  about:
    'A has committed a joint configuration and crashes. C knows that it is committed, and takes over.',
  story: {
    stake:
      'Adding several voters at once takes two log entries. The first, a joint configuration, makes every decision need majorities of both the old voters and the new ones, and the second leaves only the new ones. Here, the leader crashes between the two.',
    teaches:
      'A crash needs no special recovery here. Once the joint configuration is committed, only a node that has it can be elected, so the next leader finds the unfinished change in its own log (§6). Waiting for the no-op is a precaution that only changes of a single voter need, but these nodes take it before every change.',
  },
  repeats: 'whole-new-cluster',
  nodes,
  start: Object.fromEntries(
    Object.entries(foundedBy(['A', 'B', 'C'], nodes)).map(([node, founded]) => [
      node,
      {
        ...founded,
        currentTerm: 1,
        log: Log.of([{ term: 1, command: commandOf(joint), configuration: joint }]),
        configuration: joint,
        peers: nodes.filter((other) => other !== node),
        leaderId: 'A',
        ...(node === 'A' && {
          role: 'leader',
          votedFor: 'A',
          nextIndex: { B: 2, C: 2, D: 2, E: 2 },
          matchIndex: { B: 1, C: 1, D: 1, E: 1 },
        }),
        ...(['A', 'C'].includes(node) && { commitIndex: 1, lastApplied: 1 }),
      },
    ]),
  ),
  shows: { clients: false },
  script(run) {
    run.crash('A');
    run.turningPoint(
      'A crashes in the middle of a change',
      'A was adding D and E. It has committed a joint configuration, which names the three old voters and the five new ones. The second half of the change is left to the next leader.',
    );
    run.timeout('C');
    run.ask(
      'C times out and asks for pre-votes, and B says yes. How many more nodes must say yes before C can start an election?',
      'C needs one more. B and C are two of the three old voters, but only two of the five new ones.',
      ['1', '0', '2'],
    );
    run.roundTrip('PreVote', 'C', 'B');
    run.mainPoint(
      "B's support is not enough for C",
      'B and C are a majority of the old voters, but only two of the five new ones. An election needs both majorities.',
    );
    run.prologue(() => {
      run.note('With D, C has both majorities, so it starts term 2.', { C: { role: 'candidate' } });
      run.roundTrip('PreVote', 'C', 'D');
      for (const node of ['B', 'D']) run.deliver('RequestVote', 'C', node);
      run.deliver('RequestVoteReply', 'B', 'C');
    });
    run.ask(
      'B and D elect C, which knows that the joint configuration is committed. What does C append first?',
      'C appends only its no-op. A leader changes the configuration only after it has committed an entry of its own term.',
      ['A no-op', 'The new configuration', 'The old configuration'],
    );
    run.deliver('RequestVoteReply', 'D', 'C');
    run.turningPoint(
      'C is elected, and appends only a no-op',
      'C has both majorities. But a new leader changes the voters only after it has committed an entry of its own term, so the second half of the change has to wait.',
      { arrived: ['B>C', 'D>C'] },
    );
    run.roundTrip('AppendEntries', 'C', 'B');
    run.note("C's first entry is committed. Now C appends the new configuration.", {
      C: { commitIndex: 2 },
    });
    run.roundTrip('AppendEntries', 'C', 'D');
    run.turningPoint(
      'The no-op is committed, so C goes on',
      'B and D have stored the no-op. Now C takes up the change where A left off, and appends a configuration with only the new list of five voters.',
      { arrived: ['B>C', 'D>C'] },
    );
    run.note('The others store the new configuration, so it is committed.');
    run.prologue(() => run.settle('B', 'C', 'D', 'E'));
    stepsBack(run, 3).turningPoint(
      "C finishes A's change",
      'B and D have stored the new configuration, too, so it is committed. From now on, any three of the five are a quorum.',
      { arrived: ['B>C', 'D>C'] },
    );
  },
  outcome: {
    says: 'C leads, and all five nodes are voters.',
    nodes: { C: { role: 'leader', configuration: [nodes] } },
  },
};
