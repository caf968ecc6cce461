// Runs of chapter 10 in which a snapshot and a log cover some of the same entries.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { elect, lead } from '../../08-persistence/scenarios/lead.ts';
import { beatAmongTwo, compactWithout, entries, storedByAll, twoKeys } from './lead.ts';

export const suffixStays: Scenario = {
  name: 'suffix-stays',
  title: 'A snapshot that ends before the log does',
  about: 'A snapshot arrives at a node that already has everything in it, and one more entry.',
  story: {
    stake:
      'A leader sends a snapshot, the data that its discarded entries produced, to a follower that seems to be behind. The simplest follower would replace its whole log with it. But this one has already acknowledged an entry beyond the snapshot, and the leader is about to rely on that.',
    teaches:
      "A snapshot says nothing about the entries after it, and an acknowledgment cannot be taken back. If the follower has the snapshot's last entry, with the same index and term, the two logs agree up to there (§5.3), and it must keep what follows. Only otherwise does it discard its whole log (§7, Fig. 13).",
  },
  challenge: 'wiped-log',
  nodes: ['A', 'B', 'C'],
  start: storedByAll('x=1', 'x=2', 'y=3'),
  shows: { clients: false },
  script(run) {
    run.prologue(() => {
      elect(run, 'A', 'B');
      run.deliver('AppendEntries', 'A', 'B');
      run.deliver('RequestVote', 'A', 'C');
      run.request('A', 'x=4');
      run.drop('AppendEntries', 'A', 'B');
      run.drop('AppendEntries', 'A', 'C');
    });
    run.note('C stores entries 4 and 5, but its acknowledgment is slow.');
    run.deliver('AppendEntries', 'A', 'C');
    run.note('B acknowledges entry 4. A commits it and compacts its log.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.note('As far as A knows, C still needs entry 4, so A sends it a snapshot.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      'A sends C a snapshot that it does not need',
      'A has committed four entries with B, and replaced them with a snapshot. C stores those four, and a fifth. But all of its replies are slow, even its vote, so A thinks that C still lacks entry 4.',
      { stepsAgo: 0 },
    );
    run.prologue(() => run.drop('AppendEntries', 'A', 'B'));
    run.ask(
      "The snapshot ends at index 4, and C's log at index 5. How many entries are left in C's log after it installs the snapshot?",
      'One entry is left. C has acknowledged entry 5, so A may count on it. C discards only what the snapshot covers.',
      ['1', '0', '5'],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.mainPoint(
      'C installs the snapshot and keeps entry 5',
      "C's log has the snapshot's last entry, with the same index and term, so it discards only what the snapshot covers. It has acknowledged x=4, and A may count on that.",
    );
    run.note('The slow acknowledgment arrives. A and C are a quorum, so A commits entry 5.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      "A commits x=4 with C's copy",
      "C's slow acknowledgment of x=4 arrives, and A and C are a quorum. Had C thrown away its whole log, this committed entry would be on A alone.",
    );
    run.ask(
      'The reply to the snapshot says that C stores everything up to index 4. What does A do with it?',
      'A keeps matchIndex at 5, because it already knows that C stores everything up to 5. The field sending still has the snapshot, but A will not send it again.',
      ['It keeps matchIndex at 5', 'It lowers matchIndex to 4', 'It sends entry 5 again'],
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.turningPoint(
      'The reply to the snapshot changes nothing',
      'A already knows that C stores everything up to index 5, and a leader never lowers its count of what a follower stores.',
    );
    run.settle('A', 'C');
  },
  outcome: {
    says: 'Entry 5 is committed, and A and C store it.',
    nodes: {
      A: { role: 'leader', machine: { x: '4', y: '3' } },
      C: { role: 'follower' },
    },
  },
};

export const conflictGoes: Scenario = {
  name: 'conflict-goes',
  title: 'A snapshot meets a conflicting log',
  about: 'C was leader once and has entries that no other node has. Now it gets a snapshot.',
  story: {
    stake:
      "C once led, and still has entries that never reached a majority. The new leader would overwrite them with its own, but it has replaced those with a snapshot of the data that they produced. C's log is longer than that snapshot, so may it keep the rest?",
    teaches:
      "A follower keeps the entries after a snapshot only if it has the snapshot's last entry, with the same index and term. Otherwise, it discards its whole log (§7, Fig. 13). Nothing of value is lost: the snapshot covers only committed entries, so a log that disagrees with it has branched off from the one that counts (§5.3).",
  },
  repeats: 'suffix-stays',
  nodes: ['A', 'B', 'C'],
  start: {
    A: { currentTerm: 2, log: entries(1, 'x=1', 'x=2', 'y=3') },
    // C needed B's vote to lead term 2, so B can't have had more of term 1 than C.
    B: { currentTerm: 2, log: entries(1, 'x=1') },
    C: {
      currentTerm: 2,
      log: [...entries(1, 'x=1'), ...entries(2, 'no-op', 'z=6', 'z=7', 'z=8')],
    },
  },
  shows: { majorities: false },
  script(run) {
    run.prologue(() => {
      elect(run, 'A', 'B');
      run.settle('A', 'B');
      run.drop('RequestVote', 'A', 'C');
    });
    run.turningPoint(
      'C has entries that nobody else has',
      'C led term 2, but its four entries of that term reached no other node. Now A leads term 3, and has replaced its own entries up to index 4 with a snapshot.',
      { lost: [] },
    );
    run.note('A leads term 3 and has compacted its log. Its first message to C arrives late.');
    run.deliver('AppendEntries', 'A', 'C');
    run.note(
      'C has rejected the entries. Its own entry at index 3 is from term 2, and its entries of term 2 start at index 2. A would continue there, but it has discarded index 2.',
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      "C rejects A's entry, so A sends the snapshot",
      'The two logs differ from index 2 on. A would normally go back and send its entries from there, but it has discarded them.',
    );
    run.ask(
      "The snapshot ends at index 4, and C has another entry after that. How many entries are left in C's log after it installs the snapshot?",
      "No entry is left. C's entry at index 4 is from term 2, and the one in the snapshot is from term 3. So C's log is wrong there, and everything after it is wrong, too.",
      ['0', '1', '5'],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.mainPoint(
      'C discards its whole log',
      'The snapshot ends with an entry of term 3 at index 4, where C had one of term 2. Nothing after a conflict can be committed, so z=8 goes, too, although the snapshot does not reach that far.',
    );
    run.settle();
  },
  outcome: {
    says: 'C has what is committed, and none of its old entries.',
    nodes: { C: { role: 'follower', currentTerm: 3, machine: { x: '2', y: '3' } } },
  },
};

export const beginsBefore: Scenario = {
  name: 'begins-before',
  title: "Entries that start before the follower's snapshot ends",
  about:
    'C compacts its log, and A does not know that yet. So A sends entries that C has already discarded.',
  story: {
    stake:
      'Followers, too, replace old entries with a snapshot of the data that they produced, and they do not tell the leader. So a follower can be asked to compare an entry that it no longer has. If it called that a mismatch, the leader would go further back, to entries that the follower has discarded as well.',
    teaches:
      'An entry that a follower has discarded is not an entry that it lacks. It was committed, and the leader of the current term has every such entry, in its log or its snapshot (§5.4), so the two cannot differ there. The paper lets each node take snapshots on its own (§7), but does not spell out this case.',
  },
  repeats: 'at-the-edge',
  nodes: ['A', 'B', 'C'],
  shows: { clients: false, majorities: false, nextIndex: true },
  script(run) {
    lead(run, 'A', 'B');
    run.prologue(() => {
      for (const command of ['x=1', 'x=2']) {
        run.request('A', command);
        run.settle();
      }
    });
    run.prologue(() => {
      run.note('A leads and commits six entries. C has only four of them.', {
        A: { commitIndex: 6 },
      });
      run.request('A', 'y=3');
      run.settle();
      run.request('A', 'y=4');
      run.drop('AppendEntries', 'A', 'C');
      run.request('A', 'y=5');
      run.drop('AppendEntries', 'A', 'C');
      run.settle();
    });
    run.note('A sends C the two entries that it has missed.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      'A sends C two entries that it has missed',
      'A has committed six entries, and C has only four. Each node decides for itself when to replace entries with a snapshot. A and B did so at index 4, and C has not yet.',
    );
    run.note('B gets a heartbeat without entries.');
    run.prologue(() => run.settle('A', 'B'));
    run.note('C applies three entries at once and compacts its log up to index 6.');
    run.deliver('AppendEntries', 'A', 'C');
    run.note('So A does not know that C has them.');
    run.drop('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      'C takes a snapshot, and its reply is lost',
      'C has stored and applied both entries, and replaced its log with a snapshot up to index 6. A knows none of this, so its nextIndex for C, the next entry to send, is still 5.',
      { arrived: ['A>C'], lost: ['C>A'] },
    );
    run.prologue(() => {
      run.note('Meanwhile, A and B commit a seventh entry.', { A: { commitIndex: 7 } });
      run.request('A', 'y=6');
      run.settle('A', 'B');
    });
    stepsBack(run, 2).mainPoint(
      'A sends entries that C has already discarded',
      "A has appended a seventh entry, and sends C everything after index 4. A follower normally checks that it has the same entry at that index. But C's entry 4 is now part of its snapshot.",
    );
    run.ask(
      "A's entries after index 4 reach C. What does C reply?",
      'C replies that it stores everything up to 6. Index 4 is in its snapshot, so it was committed, and A must have the same entry.',
      [
        'That it stores up to index 6',
        'That the logs do not match',
        'That it needs a new snapshot',
      ],
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      'C replies that it has everything up to 6',
      'C does not need to compare. A snapshot covers only committed entries, and the leader is sure to have the same ones. So C reports success, and says where its snapshot ends.',
    );
    run.note('A continues after index 6.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.settle();
    stepsBack(run, 1).turningPoint(
      "A continues after C's snapshot",
      'A sends the entry at index 7, and C appends it. The two snapshots end at different places, but both nodes have applied the same entries.',
      { stepsAgo: 1, arrived: ['A>C'] },
    );
  },
  outcome: {
    says: 'C has applied the same entries as A.',
    nodes: { C: { role: 'follower', machine: { x: '2', y: '6' } } },
  },
};

export const oldSnapshot: Scenario = {
  name: 'old-snapshot',
  title: 'An old snapshot arrives late',
  about: 'A copy of a snapshot arrives when C has already applied newer entries.',
  story: {
    stake:
      "A follower that is far behind replaces its data with a snapshot, a copy of the leader's. But the network can deliver that snapshot a second time, after the follower has applied newer writes. Installing it again would send the follower back in time.",
    teaches:
      'Checking the term does not catch this, because the late copy comes from the current leader. The follower also has to compare where the snapshot ends with how far it knows its log to be committed, and skip a snapshot that has nothing new. The paper expects snapshots to be sent again (§7), but its Figure 13 does not list this check.',
  },
  challenge: 'back-in-time',
  nodes: ['A', 'B', 'C'],
  start: twoKeys,
  shows: { stores: true, clients: false, majorities: false },
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.duplicate('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'The network duplicates a snapshot',
      'C needs entries that A has discarded, so A sends it a snapshot, in which y is 3. One copy will arrive soon, and the other much later.',
    );
    run.roundTrip('InstallSnapshot', 'A', 'C');
    run.note('A sets y to 4, and C applies that as well.', { C: { machine: { x: '2', y: '4' } } });
    run.prologue(() => {
      run.request('A', 'y=4');
      run.roundTrip('AppendEntries', 'A', 'C');
      run.timeout('A', 'heartbeat');
      run.settle('A', 'B');
      while (run.cluster.inFlight.some(({ message }) => message.type === 'AppendEntries'))
        run.deliver('AppendEntries', 'A', 'C');
    });
    run.mainPoint(
      'C has moved on, and the copy is still coming',
      'C has installed the first copy. Since then, A has committed y=4, and C has applied it. In the second copy, y is still 3.',
      { arrived: ['InstallSnapshot A>C'] },
    );
    run.ask(
      'The second copy of the snapshot arrives. What is y on C afterward?',
      'y is still 4, because C does not install the copy. Its state machine would go back in time and lose a committed entry.',
      ['4', '3', 'It has no value'],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C skips the old snapshot',
      'C knows that everything in the copy is committed, and has applied it all. Installing it would take y back to 3. So C leaves its state alone, and replies that the snapshot is installed.',
    );
    run.settle();
  },
  outcome: {
    says: 'y is still 4 on C.',
    nodes: { C: { role: 'follower', machine: { x: '2', y: '4' } } },
  },
};
