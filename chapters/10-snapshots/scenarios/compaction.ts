// Runs of chapter 10 about what each node does on its own: take a snapshot, discard entries, and restart from the snapshot.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { elect, lead, loseContact } from '../../08-persistence/scenarios/lead.ts';
import { setSixTimes } from '../../09-clients/scenarios/broken.ts';
import { storedByAll } from './lead.ts';

export const startsFromSnapshot: Scenario = {
  name: 'starts-from-snapshot',
  title: 'A node restarts from its snapshot',
  about: 'In chapter 9, a node that restarted executed its whole log again. Now it has a snapshot.',
  story: {
    stake:
      'A log that only grows fills the disk, and makes every restart slower than the last. So a node saves a snapshot of its state machine, the data that its entries have produced, and discards those entries. Here, B restarts, and has to execute three entries instead of seven.',
    teaches:
      'A restart now costs one snapshot and the entries since, however long the cluster has been running. A snapshot covers only committed entries, which no leader will ever overwrite, so a node can take one without asking anybody (§7). These nodes do that every four entries, to keep the runs short. The thesis suggests waiting until the log is several times as large as the last snapshot (§5.1.2).',
  },
  nodes: ['A', 'B', 'C'],
  shows: { stores: true, clients: false },
  whyNot: [
    {
      'That x is 6': 'x=6 is in the log, but B applies only entries that it knows to be committed.',
    },
  ],
  script(run) {
    setSixTimes(run);
    run.note("B's disk has a snapshot up to index 4, and the three entries after it.");
    run.crash('B');
    run.turningPoint(
      'B crashes with a snapshot on its disk',
      'Ann has set x six times. Along the way, each node wrote a copy of its state machine to disk, a snapshot, and discarded the four entries that led to it. Three newer entries remain.',
    );
    run.ask(
      'B restarts. What does it know about x before it hears from any other node?',
      "Its snapshot says that x is 3, and that Ann's command 3 was executed. commitIndex and lastApplied start at 4.",
      ['That x is 3', 'That x is 6', 'Nothing about x'],
    );
    run.restart('B');
    run.mainPoint(
      'B restarts from the snapshot',
      'B loads the snapshot, so x is 3 without executing anything. A snapshot covers only committed entries. B cannot tell yet whether the three entries after it are committed, too.',
    );
    run.timeout('A', 'heartbeat');
    run.note(
      "A's heartbeat says that the other entries are committed, too. B executes only those three.",
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B executes only the last three entries',
      "A's heartbeat says that they are committed, so B applies them, and x is 6 again.",
    );
  },
  outcome: {
    says: 'B has executed three entries instead of seven, and x is 6.',
    nodes: { B: { role: 'follower', machine: { x: '6' } } },
  },
};

export const emptyLog: Scenario = {
  name: 'empty-log',
  title: 'An election with an empty log',
  about:
    'B has replaced all its entries with a snapshot, and C still has three. Then the leader crashes.',
  story: {
    stake:
      'A node votes only for a candidate whose log is at least as up to date as its own. But B has replaced all its entries with a snapshot of the data that they produced, so its log looks empty. If B were judged by that, a node that lacks a committed entry could become leader.',
    teaches:
      'Elections compare only the term and the index of the last entry (§5.4.1), and a snapshot records both for the last entry that it replaces (§7). A node with no entries left uses those, as a voter and as a candidate. So discarding entries never changes who can win.',
  },
  nodes: ['A', 'B', 'C'],
  start: storedByAll('x=1', 'x=2', 'y=3'),
  script(run) {
    run.prologue(() => {
      elect(run, 'A', 'B');
      run.deliver('RequestVote', 'A', 'C');
      run.settle('A', 'B');
      run.timeout('A', 'heartbeat');
      run.settle('A', 'B');
      run.dropAll();
    });
    run.note(
      'A and B have replaced all their entries with a snapshot. C stores three entries. A crashes.',
    );
    run.crash('A');
    run.turningPoint(
      "The leader crashes, and B's log is empty",
      'B has replaced its four entries with a snapshot. C missed the fourth entry, and still has the first three.',
    );
    loseContact(run, 'B');
    run.ask(
      'B or C has to take over. Which of the two can win an election?',
      "Only B can win. Its last entry is from term 2 and C's is from term 1, so B's log is newer. It does not matter that this entry is in the snapshot.",
      ['B', 'C', 'Both', 'Neither'],
    );
    run.timeout('C');
    run.prologue(() => run.drop('PreVote', 'C', 'A'));
    run.deliver('PreVote', 'C', 'B');
    run.mainPoint(
      'B would not vote for C',
      "C asks for a pre-vote, and B compares their last entries. B has discarded its own, but the snapshot records that it was from term 2. C's is from term 1, so C is behind.",
    );
    run.deliver('PreVoteReply', 'B', 'C');
    run.ask(
      'Now B, whose log is empty, asks C. Which lastLogIndex does it send?',
      "B sends lastLogIndex 4 and lastLogTerm 2, both from its snapshot. That is newer than C's log, so C will say yes.",
      ['4', '0', '3'],
    );
    run.timeout('B');
    run.prologue(() => run.drop('PreVote', 'B', 'A'));
    run.roundTrip('PreVote', 'B', 'C');
    run.prologue(() => run.drop('RequestVote', 'B', 'A'));
    run.deliver('RequestVote', 'B', 'C');
    run.turningPoint(
      'C votes for B',
      'B asks with the last entry that its snapshot covers: index 4, term 2. That is newer than anything C has. It does not matter that C has more entries left.',
    );
    run.note('B leads. Its first entry has index 5, right after its snapshot. C lacks index 4.');
    run.deliver('RequestVoteReply', 'C', 'B');
    run.prologue(() => run.drop('AppendEntries', 'B', 'A'));
    run.deliver('AppendEntries', 'B', 'C');
    run.note(
      'B sets nextIndex back to 4. It has discarded that entry, so it sends C the snapshot.',
    );
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.turningPoint(
      'B leads, and sends C its snapshot',
      "C has rejected B's first entry, because it lacks index 4. B no longer has that entry to send, so it sends the snapshot that covers it.",
    );
    run.settle('B', 'C');
    stepsBack(run, 1).turningPoint(
      'C has caught up',
      'C has installed the snapshot and stored the entry after it, so B can commit that entry.',
    );
  },
  outcome: {
    says: 'B leads, and C has everything that was committed.',
    nodes: {
      B: { role: 'leader', currentTerm: 3 },
      C: { role: 'follower', currentTerm: 3, machine: { x: '2', y: '3' } },
    },
  },
};

export const endOfAnOldTerm: Scenario = {
  name: 'end-of-an-old-term',
  title: 'A snapshot right after an election',
  about:
    'A commits four entries in term 2 and crashes. B takes its snapshot under the next leader.',
  story: {
    stake:
      'A snapshot saves the data that old entries produced, so that a node can discard them. It is labeled with an index and a term, but which term? Here, B takes its snapshot just after an election, when its current term is newer than any of the entries that it discards.',
    teaches:
      "The label stands in for the last discarded entry whenever logs are compared, so it must have that entry's term (§7, Fig. 12). With its current term there, B would claim an entry that never existed. Its log could then look more up to date to a voter than it is (§5.4.1), and would seem to conflict with the leader's.",
  },
  repeats: 'empty-log',
  nodes: ['A', 'B', 'C'],
  start: storedByAll('x=1', 'x=2', 'y=3'),
  shows: { majorities: false },
  script(run) {
    lead(run, 'A', 'B');
    run.prologue(() => {
      run.note('A commits four entries, but tells only C before it crashes. Then C is elected.', {
        C: { role: 'leader' },
      });
      run.timeout('A', 'heartbeat');
      run.deliver('AppendEntries', 'A', 'C');
      run.drop('AppendEntries', 'A', 'B');
      run.crash('A');
      run.dropAll();
    });
    loseContact(run, 'B', 'C');
    run.prologue(() => {
      elect(run, 'C', 'B');
      run.drop('AppendEntries', 'C', 'A');
    });
    run.turningPoint(
      'B is about to take a snapshot in term 3',
      'A committed four entries, but told only C before it crashed. Now C leads term 3. Its first message will tell B, too.',
      { lost: [] },
    );
    run.ask(
      "C's message arrives, and B takes a snapshot up to index 4. Which lastIncludedTerm does it write?",
      'It writes 2, because the entry at index 4 is from term 2. It does not matter that B is in term 3 now.',
      ['2', '3', '1'],
    );
    run.deliver('AppendEntries', 'C', 'B');
    run.mainPoint(
      "B's snapshot ends with term 2",
      'A snapshot records the index and the term of the last entry that it replaces, so that logs can still be compared. That entry is from term 2, although B is in term 3 by now.',
    );
    run.settle('B', 'C');
    run.turningPoint(
      'The two snapshots match',
      "C took its snapshot in term 2, and B in term 3, but both end with the same entry. With B's reply, C commits the entry that follows it.",
    );
  },
  outcome: {
    says: "B's and C's snapshots end with the same index and term.",
    nodes: {
      B: { role: 'follower', currentTerm: 3, machine: { x: '2', y: '3' } },
      C: { role: 'leader', currentTerm: 3 },
    },
  },
};

export const retryAfterSnapshot: Scenario = {
  name: 'retry-after-snapshot',
  title: 'A client tries again after a snapshot',
  about:
    'A client sends its command again when no node has the entry of the first attempt anymore.',
  story: {
    stake:
      'Clients number their commands, so that a retry is not executed twice. But nodes replace old entries with a snapshot of the data that they produced, and the numbers were in those entries. Here, Ann retries after her entry is gone and every node has restarted.',
    teaches:
      'A snapshot has to contain everything that replaying the log would have rebuilt, not only the keys and values. That includes the sessions, which hold each client\'s latest number and result (thesis §5.1, §6.3). Without them, a node that started from the snapshot would take Ann\'s retry for a new command, and append a second "a".',
  },
  nodes: ['A', 'B', 'C'],
  shows: { disks: false, contact: false, majorities: false },
  script(run) {
    lead(run, 'A', 'B');
    run.prologue(() => {
      run.note('A executes commands of Ann and Ben. Then it compacts its log.', {
        A: { commitIndex: 4 },
      });
      run.request('A', { command: 'x+=a', client: 'Ann', sequence: 1 });
      run.settle();
      run.request('A', { command: 'y=1', client: 'Ben', sequence: 1 });
      run.settle();
      run.request('A', { command: 'z=2', client: 'Ben', sequence: 2 });
      run.settle();
      run.timeout('A', 'heartbeat');
      run.settle();
    });
    run.turningPoint(
      "Ann's entry is gone from every log",
      'Ann has appended "a" to x with her command 1. A answered, but suppose that the answer got lost. After two writes by Ben, every node has replaced its entries with a snapshot.',
    );
    run.note(
      'Ann has appended "a" to x, but the answer was lost. All nodes have compacted their logs. Then the power fails.',
    );
    for (const node of ['A', 'B', 'C']) run.crash(node);
    run.turningPoint(
      'The power fails on all three nodes',
      'Whatever the nodes remembered only in memory is lost. They will restart with nothing but their disks.',
    );
    for (const node of ['A', 'B']) run.restart(node);
    run.note('All nodes have restarted from their snapshots.');
    run.restart('C');
    run.prologue(() => {
      run.timeout('C');
      run.dropAll();
    });
    run.note('B becomes leader.', { B: { role: 'leader' } });
    lead(run, 'B', 'C');
    stepsBack(run, 6).turningPoint(
      'The nodes restart and elect B',
      'Each node has loaded its snapshot, in which x is "a".',
    );
    run.ask(
      'Ann sends command 1 again, this time to B. No node has its entry anymore. What does B do?',
      'B sends the saved result. Ann\'s session is part of the snapshot. It says that command 1 was executed, and that the result was "a".',
      ['It sends the saved result', 'It executes it once more', 'It answers with an error'],
    );
    run.request('B', { command: 'x+=a', client: 'Ann', sequence: 1 });
    run.mainPoint(
      'B recognizes the retry',
      'The state machine keeps the number and the result of each client\'s latest command, so they are in the snapshot, too. B sends Ann the saved result, and x stays "a".',
    );
  },
  outcome: {
    says: 'x is still "a", and Ann knows it.',
    nodes: {
      B: {
        role: 'leader',
        machine: { x: 'a', y: '1', z: '2' },
        sessions: { Ann: { sequence: 1, result: 'a' }, Ben: { sequence: 2, result: '2' } },
      },
    },
  },
};
