// Runs of chapter 8 about a cluster that restarts, and about a client that does not know what happened to its command.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { ledByA } from '../../07-prevote/scenarios/lead.ts';
import { persistence } from '../persistence.ts';
import { elect } from './lead.ts';

const nodes = ['A', 'B', 'C'];

export const wholeCluster: Scenario = {
  name: 'whole-cluster',
  title: 'The whole cluster restarts',
  about: 'All nodes crash at once. They restart with only what is on their disks.',
  story: {
    stake:
      'The power fails, and all nodes crash at once. Each loses its state machine, and forgets which entries are committed. The logs on their disks are enough to get both back.',
    teaches:
      'An entry stays committed even if no node remembers that it is. Elections depend only on durable state, so the next leader still has that entry (§5.4), and commits it again together with one of its own term. That is why a node needs to persist only its term, its vote, and its log: everything else can be worked out again (thesis §3.8).',
  },
  ...startAfter(
    persistence,
    nodes,
    (run) => {
      run.request('A', 'x=1');
      run.settle();
      run.request('A', 'y=2');
      run.settle('A', 'B');
    },
    ledByA(nodes).start,
  ),
  shows: { stores: true },
  script(run) {
    run.note('A has committed x=1 and y=2. B stores both, and C only x=1. Then the power fails.');
    for (const node of nodes) run.crash(node);
    run.turningPoint(
      'The power fails on all three nodes',
      'The leader, A, had committed x=1 and y=2. Now everything in memory is gone. Each node has only its term, its vote, and its log, which are durable.',
    );
    for (const node of ['A', 'B']) run.restart(node);
    run.note('All nodes find their logs on disk, but their state machines are empty.');
    run.restart('C');
    run.mainPoint(
      'The logs are back, but nothing is applied',
      'The state machines were in memory, and so was the knowledge of which entries are committed. No node may apply its log until a new leader has found that out.',
    );
    run.askWhich(
      'The first election timer is about to run out. With these logs, which node cannot be elected?',
      'C cannot be elected, because it lacks y=2. A and B have longer logs, so they would not vote for it.',
      'C',
    );
    run.timeout('C');
    run.deliverAll();
    run.turningPoint(
      'A and B would not vote for C',
      'C tries first, and asks for pre-votes to see whether it could win. But it lacks y=2. A committed entry is durable on a quorum, and those nodes refuse a candidate without it.',
      { arrived: [] },
    );
    run.settle();
    run.note('B is elected. It commits its first entry, and everything before it.', {
      B: { machine: { x: '1', y: '2' } },
    });
    run.prologue(() => {
      elect(run, 'B', 'C');
      run.settle();
    });
    stepsBack(run, 3).turningPoint(
      'B is elected and commits the log again',
      'B has every entry, so it wins. It commits an empty entry of its own term, a no-op, and with it everything before it. Next, C will get the entry that it is missing.',
      { arrived: ['RequestVoteReply C>B', 'A>B'] },
    );
    run.timeout('B', 'heartbeat');
    run.note("With B's heartbeat, A learns what is committed, too, and applies it again.", {
      A: { machine: { x: '1', y: '2' } },
    });
    run.prologue(() => run.settle());
    stepsBack(run, 3).turningPoint(
      'Every state machine is rebuilt',
      "B's next heartbeat tells A what is committed, too. Every node has applied x=1 and y=2 from its log, so the power failure has lost nothing.",
      { arrived: ['B>A'] },
    );
  },
  outcome: {
    says: 'Every node has applied x=1 and y=2 again.',
    nodes: {
      A: { machine: { x: '1', y: '2' } },
      B: { role: 'leader', currentTerm: 2, machine: { x: '1', y: '2' } },
      C: { machine: { x: '1', y: '2' } },
    },
  },
};

export const executedTwice: Scenario = {
  name: 'executed-twice',
  closesChapter: true,
  title: 'A command is sent twice',
  about: 'A client gets no reply and asks again.',
  story: {
    stake:
      'A client that gets no answer has to ask again. But what if its command went through, and only the answer is missing? These nodes lack Raft\'s way of recognizing a retry, so x+=a, which appends an "a" to x, is executed twice.',
    teaches:
      'A replicated log makes all nodes execute the same entries, but it does not know that two entries are the same request. With retries, a command is executed at least once, and maybe more often. To make that exactly once, clients number their commands, and the nodes remember which numbers they have executed (§8, thesis §6.3). Chapter 9 adds that.',
  },
  challenge: 'execute-twice',
  ...ledByA(nodes, 'C'),
  shows: { disks: false },
  script(run) {
    run.note('A client wants to append "a" to x.');
    run.request('A', 'x+=a');
    run.deliver('AppendEntries', 'A', 'B');
    run.note(
      'A commits the command and applies it. Then it crashes before it can reply to the client.',
    );
    run.crashAfter(1);
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A crashes just before it answers',
      'A client has asked A to append "a" to x. A has committed the command with B, so it will survive. But the client hears nothing.',
      { arrived: ['A>B', 'B>A'] },
    );
    run.note('B is elected. It has the entry, so it commits and applies it, too.', {
      B: { machine: { x: 'a' } },
    });
    run.prologue(() => {
      run.dropAll();
      run.timeout('B', 'contact');
      elect(run, 'B', 'C');
      for (const type of ['RequestVote', 'AppendEntries']) run.drop(type, 'B', 'A');
      run.settle();
    });
    run.turningPoint(
      'B takes over and executes the command',
      'B is elected with the entry in its log. It copies the entry to C, commits it, and applies it, so x is "a". The client was talking to A, and still has no answer.',
      { arrived: ['B>C'] },
    );
    run.note(
      'The client got no reply. It cannot know whether its command was lost, so it asks again.',
    );
    run.request('B', 'x+=a');
    run.turningPoint(
      'The client asks again',
      'The client cannot tell whether its command or only the answer was lost. In chapter 8, nothing marks a request as a retry, so B appends it like any other.',
    );
    run.prologue(() => run.drop('AppendEntries', 'B', 'A'));
    run.ask(
      'What is x once B has committed the second x+=a?',
      'x will be "aa", although the client wanted only one "a".',
      ['"aa"', '"a"'],
    );
    run.settle();
    run.mainPoint(
      'The command is executed twice',
      'B commits and applies the second entry, too. The client wanted one "a", and x is "aa". Both entries were replicated correctly, but they stand for one request.',
    );
  },
  outcome: {
    says: 'x is "aa", although the client asked for one "a".',
    nodes: { B: { role: 'leader', currentTerm: 2, machine: { x: 'aa' } } },
  },
};
