// Runs of chapter 10 in which a leader sends a snapshot, and no message is lost.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { elect } from '../../08-persistence/scenarios/lead.ts';
import { beatAmongTwo, compactWithout, threeKeys, twoKeys } from './lead.ts';

export const snapshotInstead: Scenario = {
  name: 'snapshot-instead',
  title: 'A follower that is far behind',
  about:
    "C needs entries that A has discarded. A's state machine has three keys, and one message holds only two.",
  story: {
    stake:
      'A leader normally brings a follower up to date by sending the entries that it has missed. But this leader has discarded them, and has kept only a snapshot of the data that they produced. So the follower has to catch up from that.',
    teaches:
      'A leader cannot keep its log until every follower has it, because one dead follower would fill up the disk of the leader. It does not have to: a snapshot has the same effect as the entries that it covers. The message for it is InstallSnapshot (§7, Fig. 13). Sending it in chunks keeps the messages small, and each chunk shows the follower that its leader is alive.',
  },
  nodes: ['A', 'B', 'C'],
  start: threeKeys,
  shows: { clients: false, majorities: false },
  script(run) {
    compactWithout(run);
    run.turningPoint(
      'C has missed entries that no longer exist',
      'A and B have committed four entries, and replaced them with a snapshot. None of the entries reached C, so its log is empty.',
    );
    run.ask(
      'A takes another command, x=4, while C still needs the whole snapshot. When can A commit x=4?',
      'A can commit it once B stores it, because A and B are a quorum. Meanwhile, C gets the first chunk.',
      ['Once B stores it', 'Once C has the last chunk', 'Once B and C store it'],
    );
    run.request('A', 'x=4');
    run.turningPoint(
      'A sends C its snapshot instead',
      'B gets x=4, and its copy will be enough to commit it. C needs the discarded entries first. The snapshot is too big for one message, so A sends it in chunks, one after the other.',
    );
    run.note('B stores the command, so A commits it.');
    run.prologue(() => run.settle('A', 'B'));
    run.note('C keeps the chunk in memory. Its reply says how much has arrived.');
    run.roundTrip('InstallSnapshot', 'A', 'C');
    run.mainPoint(
      'C has the first chunk, and A sends the last',
      'C keeps the chunk in memory, because a part of a snapshot is of no use yet. Its reply has told A how much has arrived, so A continues from there.',
      { stepsAgo: 0, arrived: ['A>C', 'C>A'] },
    );
    run.note(
      'This is the last chunk. C writes the snapshot to disk and continues from there: its log starts after index 4, and commitIndex and lastApplied are 4.',
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C installs the snapshot',
      'With the last chunk, the snapshot is complete. C writes it to disk and loads it into its state machine, as if it had applied the four entries itself.',
    );
    run.note(
      'After the snapshot, A sends entries again. prevLogIndex is 4, where the snapshot ends.',
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.deliver('AppendEntries', 'A', 'C');
    run.settle();
    stepsBack(run, 1).turningPoint(
      'C is back to ordinary entries',
      'A still has everything after the snapshot, so it sends x=4 the usual way. C has caught up without ever seeing the first four entries.',
      { arrived: ['A>C'] },
    );
  },
  outcome: {
    says: 'C has caught up with A.',
    nodes: { C: { role: 'follower', currentTerm: 2, machine: { x: '4', y: '2', z: '3' } } },
  },
};

export const atTheEdge: Scenario = {
  name: 'at-the-edge',
  title: 'Two followers at the edge of a snapshot',
  about: 'A has compacted its log. B has all four entries, and C has three.',
  story: {
    stake:
      'Once a leader has replaced old entries with a snapshot of the data that they produced, it has to choose for each follower: entries, or the whole snapshot? Here, two followers are one entry apart, on either side of that line. It is an easy place to be off by one.',
    teaches:
      'A leader sends its snapshot only if it has discarded the next entry that the follower needs (§7). New entries go out with the index and term of the entry before them, so that the follower can check that its log matches. For B, that is entry 4. A has discarded it, but a snapshot records the index and term of its last entry for just this purpose.',
  },
  nodes: ['A', 'B', 'C'],
  start: twoKeys,
  shows: { nextIndex: true, clients: false, majorities: false },
  whyNot: [
    {
      'A snapshot to both B and C':
        'To send entry 5, A needs only the index and term of entry 4, and the snapshot has those.',
    },
  ],
  script(run) {
    run.prologue(() => {
      run.note('A commits four entries and compacts its log. C has only three of them.', {
        A: { commitIndex: 4 },
      });
      elect(run, 'A', 'B');
      run.drop('RequestVote', 'A', 'C');
      run.deliver('AppendEntries', 'A', 'B');
      run.roundTrip('AppendEntries', 'A', 'C');
      run.roundTrip('AppendEntries', 'A', 'C');
      run.drop('AppendEntries', 'A', 'C');
      run.deliver('AppendEntriesReply', 'B', 'A');
    });
    run.turningPoint(
      'B and C are one entry apart',
      'A has replaced its entries up to index 4 with a snapshot. For each follower, it keeps nextIndex, the next entry to send: 5 for B, and 4 for C.',
    );
    run.ask(
      'A appends a new command, y=5, at index 5. What does it send to B, and what to C?',
      'B needs index 5, which A still has, so it gets an AppendEntries with prevLogIndex 4. C needs index 4, which is gone, so it gets the snapshot.',
      ['Entries to B, a snapshot to C', 'A snapshot to both B and C', 'Entries to both B and C'],
    );
    run.request('A', 'y=5');
    run.mainPoint(
      'B gets an entry, and C gets the snapshot',
      "B needs index 5, which is in A's log. C needs index 4, which A has discarded. C lacks only that one old entry, but A can only send it as part of the whole snapshot.",
    );
    run.note('B has an entry of term 2 at index 4, so it appends the new one.');
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('InstallSnapshot', 'A', 'C');
    run.note(
      'C has replaced its three entries with the snapshot. Now it needs index 5, so A sends it entries again.',
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.turningPoint(
      'Now C can take entries, too',
      'C has replaced its three entries with the snapshot, so its nextIndex is 5, and A sends it y=5. B has stored that entry and taken a snapshot of its own.',
      { stepsAgo: 1 },
    );
    run.settle();
    run.prologue(() => {
      run.note("With A's next heartbeat, B and C hear what is committed.");
      run.timeout('A', 'heartbeat');
      run.settle();
    });
    stepsBack(run, 2).turningPoint(
      'All three have the same state',
      'A has committed y=5, and its next heartbeat has told the others. It makes no difference whether a node took its snapshot itself or got it from the leader.',
      { arrived: ['A>B', 'A>C'] },
    );
  },
  outcome: {
    says: 'All nodes have applied all five entries.',
    nodes: {
      B: { machine: { x: '2', y: '5' } },
      C: { machine: { x: '2', y: '5' } },
    },
  },
};

export const roundForAll: Scenario = {
  name: 'round-for-all',
  title: 'A round while one follower is down',
  about: 'B is down and far behind. C is up to date.',
  nodes: ['A', 'B', 'C'],
  start: { ...twoKeys, B: twoKeys.C, C: twoKeys.B },
  script(run) {
    compactWithout(run, 'C');
    run.crash('B');
    run.ask(
      'A has discarded the next entry for B. What does it send in its next round?',
      'It sends a snapshot to B, which is lost, and a heartbeat to C.',
      ['B a snapshot, C a heartbeat', 'Both B and C a snapshot', 'B a snapshot, C nothing'],
    );
    run.timeout('A', 'heartbeat');
    run.drop('InstallSnapshot', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.settle();
    run.note('A and C are a quorum, so they carry on.');
    run.request('A', 'x=4');
    run.drop('InstallSnapshot', 'A', 'B');
    run.settle();
  },
  outcome: {
    says: 'A leads and commits with C.',
    nodes: { A: { role: 'leader', machine: { x: '4', y: '3' } } },
  },
};

export const compactionWaits: Scenario = {
  name: 'compaction-waits',
  title: 'Clients write while a snapshot is on its way',
  about:
    'C has the first chunk of a snapshot. Before it gets the second one, A commits four more commands.',
  story: {
    stake:
      "A follower that is far behind gets a snapshot, a copy of the leader's data, and then needs the entries that were written since. But a leader regularly takes a new snapshot and discards those entries. If it does that faster than it can send one, the follower never catches up.",
    teaches:
      "When to take a snapshot is each node's own choice (§7), and putting it off costs only disk space and time at a restart. So this leader keeps its entries while a follower catches up from a snapshot, although the paper does not ask for that. The wait needs a limit, because the follower may have crashed. These nodes give up once the log is much larger than the snapshot, the measure that the thesis suggests for taking any snapshot (§5.1.2).",
  },
  nodes: ['A', 'B', 'C'],
  start: threeKeys,
  shows: { clients: false, majorities: false },
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.roundTrip('InstallSnapshot', 'A', 'C');
    run.note('The second chunk is slow. Meanwhile, A takes four commands.');
    run.prologue(() => {
      for (const value of ['4', '5', '6', '7']) {
        run.request('A', `x=${value}`);
        run.drop('InstallSnapshot', 'A', 'C', 2);
        if (value !== '7') run.drop('AppendEntries', 'A', 'B');
      }
      run.roundTrip('AppendEntries', 'A', 'B');
      run.deliver('AppendEntries', 'A', 'B');
    });
    stepsBack(run, 4).turningPoint(
      'New entries pile up during a transfer',
      'C is far behind, so A is sending it a snapshot in two chunks, and the second is slow. Meanwhile, A has taken four more commands. Here, a node normally takes a snapshot every four entries.',
    );
    run.ask(
      "A's snapshot ends at index 4. B's reply lets A apply everything up to index 8. Where does A's newest snapshot end afterward?",
      'It still ends at index 4, because C will need these entries next. Without them, C would have to start over with another snapshot.',
      ['4', '8', '6'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A puts off its next snapshot',
      'The four new entries are committed, but A keeps them, because C will need them next. If A discarded them, C would need another snapshot right after this one, and might never catch up.',
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C installs the snapshot and goes on with entries',
      'The last chunk has arrived. A still has everything after index 4, so it can send ordinary entries from here on.',
    );
    run.note('C has installed the snapshot, and A still has the entries after it.');
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.note('C has everything, so A compacts its log.', { A: { matchIndex: { B: 8, C: 8 } } });
    run.settle();
    run.turningPoint(
      'C has caught up, so A takes its snapshot',
      'No follower needs the four entries anymore, so A replaces them with a new snapshot. C has taken one of its own. One transfer was enough.',
    );
  },
  outcome: {
    says: 'C has caught up with one snapshot.',
    nodes: { A: { commitIndex: 8 }, C: { role: 'follower', commitIndex: 8 } },
  },
};
