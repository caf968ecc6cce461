// Runs of chapter 11 in which a new node catches up before it becomes a voter.

import { fieldOf } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { ledByA } from './lead.ts';

export const doesNotCountYet: Scenario = {
  name: 'does-not-count-yet',
  title: 'A new node catches up',
  about: 'A has compacted its log, so D gets a snapshot first, and then the entry after it.',
  story: {
    stake:
      'A new node starts with an empty log, and filling it can take a long time. If it counted toward the majority right away, one failure among the others could hold up every write until then. So it first catches up as a learner: it gets the log, but neither its vote nor its copies count.',
    teaches:
      "Adding a voter can raise the bar: three nodes need two copies to commit an entry, and four need three. A node that is far behind can't supply a copy, because it accepts an entry only after all earlier ones. So the leader sends the log first, and makes the node a voter only once it keeps up (thesis §4.2.1).",
  },
  ...ledByA(['A', 'B', 'C'], ['D'], (run) => {
    for (const command of ['x=1', 'y=2', 'z=3']) {
      run.request('A', command);
      run.settle();
    }
  }),
  script(run) {
    run.note('The messages to B and C are slow.');
    run.request('A', 'x=4');
    run.note(
      "D is joining the cluster. A guesses that D's log ends where its own does, but D's log is empty.",
    );
    run.change('A', 'A', 'B', 'C', 'D');
    run.turningPoint(
      'D is to join, but its log is empty',
      'An administrator asks A to add D, which starts as a learner, without a vote. Meanwhile, a client waits for x=4, which is slow to reach B and C.',
    );
    run.roundTrip('AppendEntries', 'A', 'D');
    run.mainPoint(
      'A sends D its snapshot',
      "D has rejected A's first message, because it lacks all earlier entries. To save space, A has replaced those with a snapshot of their result, so it sends that instead, chunk by chunk.",
    );
    run.note('So A sends its snapshot, which also says who the voters are: A, B, and C.');
    run.roundTrip('InstallSnapshot', 'A', 'D');
    run.roundTrip('InstallSnapshot', 'A', 'D');
    run.deliver('AppendEntries', 'A', 'D');
    run.ask(
      "D installs the snapshot, and then stores x=4, at index 5. Which is the last committed entry after D's reply?",
      'It is still entry 4. D was no voter when its reply came, so its copy did not count. Now A has made it one, but two of four are no quorum either.',
      ['4', '5', '3'],
      fieldOf('A', 'commitIndex'),
    );
    run.deliver('AppendEntriesReply', 'D', 'A');
    run.turningPoint(
      'D has caught up, but x=4 is not committed',
      'While D was catching up, its copy of x=4 did not count. Now that it has the whole log, A appends a configuration, a new list of voters, that includes D. But two of four are no quorum either.',
    );
    run.note('D stores the new configuration. Now an entry must be on three of four nodes.');
    run.roundTrip('AppendEntries', 'A', 'D');
    stepsBack(run, 1).turningPoint(
      'D learns that it is a voter',
      'D has stored the configuration that adds it. With four voters, an entry needs three copies, so x=4 still waits for B or C.',
    );
  },
  outcome: {
    says: 'D has caught up and is a voter.',
    nodes: {
      A: { role: 'leader', configuration: [['A', 'B', 'C', 'D']], commitIndex: 4 },
      D: { role: 'follower', configuration: [['A', 'B', 'C', 'D']] },
    },
  },
};

export const tooSlow: Scenario = {
  name: 'too-slow',
  title: 'A new node on a slow link',
  about:
    'C takes longer than an election timeout to catch up. In the meantime, it has missed more entries.',
  story: {
    stake:
      'A new node has to catch up on the log before it becomes a voter and counts toward a majority. But clients keep writing, so it may never have quite everything. This run shows how the leader decides that it is close enough.',
    teaches:
      'The time that a round takes tells the leader how far behind the new node can still be: it lacks only what was written during that round. If the round took less than an election timeout, waiting for the node should cost clients no more than a change of leader would (thesis §4.2.1). The dissertation gives up after a fixed number of rounds, such as ten, while these nodes keep trying.',
  },
  repeats: 'does-not-count-yet',
  ...ledByA(['A', 'B'], ['C']),
  script(run) {
    run.note('C is joining. The first message to it is slow.');
    run.change('A', 'A', 'B', 'C');
    run.turningPoint(
      'C is to join over a slow link',
      'A and B are the voters, and C must catch up before it may vote. A begins a catch-up round, in which C is to get everything that is in the log now.',
    );
    run.prologue(() => {
      for (let count = 0; count < 3; count++) {
        run.timeout('A', 'heartbeat');
        run.settle('A', 'B');
      }
      run.note('Meanwhile, A takes a command. Its message to B is lost.');
      run.request('A', 'x=1');
      run.drop('AppendEntries', 'A', 'B');
    });
    run.note("A's election timer runs out, and C has not replied yet.");
    run.timeout('A');
    run.turningPoint(
      'The round is taking too long',
      "C hasn't answered for an election timeout, which A uses as the limit for a round. Meanwhile, a client has written x=1. It isn't committed, because the message to B was lost.",
      { lost: ['A>B'] },
    );
    run.note('The message reaches C only after three heartbeats.');
    run.deliver('AppendEntries', 'A', 'C');
    run.note('A sends C the entries that it lacks.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.note('Its older messages to C are lost.');
    run.prologue(() => {
      for (let count = 0; count < 4; count++) run.drop('AppendEntries', 'A', 'C');
    });
    run.deliver('AppendEntries', 'A', 'C');
    run.note("C's reply is still on its way when A takes another command.");
    run.request('A', 'x=2');
    run.note('The messages with that command are lost, both to B and to C.');
    run.prologue(() => {
      for (const node of ['B', 'C']) run.drop('AppendEntries', 'A', node);
    });
    run.ask(
      'At last, C replies that it has everything that was in the log when the round began. What does A do?',
      'A starts a second round, because this one took too long. If C were a voter now, the others might have to wait for it.',
      ['It starts a second round', 'It makes C a voter', 'It gives up on adding C'],
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.mainPoint(
      'C finishes the round, but too slowly',
      'The round took longer than an election timeout, and C has already missed another write, x=2. As a voter, C might keep the others waiting, so A starts a second round.',
    );
    run.note('The second round is short, so C becomes a voter.', {
      A: { configuration: [['A', 'B', 'C']] },
    });
    run.settle('A', 'C');
    run.turningPoint(
      'A quick second round makes C a voter',
      'This time, C had only x=2 to get, so A has made it a voter. B still has neither write. But A and C are two of three voters, so A commits the change and both writes. To save space, it replaces them with a snapshot of their result.',
      { stepsAgo: 2 },
    );
  },
  outcome: {
    says: 'C is a voter, but it took a second catch-up round.',
    nodes: { C: { role: 'follower', configuration: [['A', 'B', 'C']] } },
  },
};
