// Runs of chapter 10 in which a leader is replaced or steps down while it sends a snapshot.

import { no } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { elect, loseContact } from '../../08-persistence/scenarios/lead.ts';
import { beatAmongTwo, compactWithout, threeKeys, twoKeys } from './lead.ts';

export const formerLeader: Scenario = {
  name: 'snapshot-of-a-former-leader',
  title: 'A snapshot from an old leader',
  about: 'A is replaced while it sends a snapshot. The rest of the snapshot arrives late.',
  story: {
    stake:
      "A follower that is far behind gets a snapshot of the leader's data, in pieces called chunks. Here, the leader is replaced halfway through. The follower is left with half a snapshot, a late chunk from the old leader, and a new leader that has a snapshot of its own.",
    teaches:
      'A transfer does not outlive its leader. Chunks carry a term like every other request, and one from an older term is rejected (§5.1, Fig. 13). The new leader starts from the beginning, even if its snapshot ends at the same index. Each node writes its snapshots itself (§7), so two of them may lay out the same data differently, and their chunks may not fit together.',
  },
  repeats: 'mixed-chunks',
  nodes: ['A', 'B', 'C'],
  start: threeKeys,
  shows: { majorities: false },
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.note('C receives the first of two chunks.');
    run.roundTrip('InstallSnapshot', 'A', 'C');
    run.note('The second chunk is in flight when the network cuts off A.');
    run.partition(['A'], ['B', 'C']);
    run.turningPoint(
      'A is cut off in the middle of a transfer',
      'C needs entries that A has discarded, so A is sending it a snapshot. C has the first of two chunks, and the second is held up in the network.',
    );
    run.beatUntilTimeout('B', 'A');
    loseContact(run, 'B', 'C');
    run.note("B becomes leader of term 3 with C's vote.", { B: { role: 'leader' } });
    run.prologue(() => elect(run, 'B', 'C'));
    run.heal();
    run.mainPoint(
      'B is elected, and the network heals',
      'Without heartbeats from A, B and C have elected B for term 3. A still thinks that it leads.',
    );
    run.ask(
      "A's last chunk arrives at C. It continues what C has received. What does C do?",
      'C rejects the chunk, because it has an older term. The reply tells A the newer term.',
      ['It rejects the chunk', 'It installs the snapshot', 'It forwards the chunk to B'],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C rejects the chunk',
      "The chunk would have completed the snapshot, but it is from term 2, and a node rejects every request from an older term. C's reply carries term 3.",
    );
    run.note('A finds out that there is a newer leader, and stops sending.');
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.note("C's log is empty, so it rejects B's first entry.");
    run.roundTrip('AppendEntries', 'B', 'C');
    run.turningPoint(
      'B sends its own snapshot from the start',
      "A has seen the newer term and stepped down. B has found out that C's log is empty, and sends its first chunk, although C still has A's.",
    );
    run.note("B sends its own snapshot from the beginning, and C throws away A's first chunk.");
    run.settle('B', 'C');
    stepsBack(run, 1).turningPoint(
      'C has caught up with B',
      "C has thrown away A's chunk, installed B's snapshot, and stored the entry after it. With that, B can commit the first entry of its term.",
    );
  },
  outcome: {
    says: "C has B's snapshot.",
    nodes: {
      B: { role: 'leader', currentTerm: 3 },
      C: { role: 'follower', currentTerm: 3, machine: { x: '1', y: '2', z: '3' } },
    },
  },
};

export const steppedDown: Scenario = {
  name: 'answer-after-stepping-down',
  title: 'A reply to a leader that has stepped down',
  about:
    'C installs a snapshot. When its reply arrives, A has stepped down, but it is still in the same term.',
  nodes: ['A', 'B', 'C'],
  start: twoKeys,
  script(run) {
    compactWithout(run);
    run.prologue(() => {
      run.timeout('A', 'heartbeat');
      run.drop('AppendEntries', 'A', 'B');
    });
    run.note("C installs A's snapshot, but its reply is slow.");
    run.deliver('InstallSnapshot', 'A', 'C');
    run.prologue(() => run.timeout('A'));
    run.note(
      'A has heard from nobody for an election timeout, so it steps down and stops sending.',
    );
    run.timeout('A');
    run.ask(
      "C's reply arrives. It is from the term in which A was leader. What does A do with it?",
      'Nothing. Only a leader keeps track of what its followers store.',
      ['It ignores the reply', "It updates C's matchIndex", 'It becomes leader again'],
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
  },
  outcome: {
    says: 'A is a follower and ignores the reply.',
    nodes: { A: { role: 'follower', currentTerm: 2 }, C: { machine: { x: '2', y: '3' } } },
  },
};

export const formerTerm: Scenario = {
  name: 'answer-to-a-former-term',
  title: 'A reply from an earlier term',
  about: 'A leads, steps down, and is elected again. Then a reply from its first term arrives.',
  nodes: ['A', 'B', 'C'],
  start: twoKeys,
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.note("C installs A's snapshot, but its reply is slow.");
    run.deliver('InstallSnapshot', 'A', 'C');
    run.prologue(() => {
      run.timeout('A');
      run.timeout('A');
      loseContact(run, 'B', 'C');
      elect(run, 'A', 'B');
      run.settle('A', 'B');
    });
    run.ask(
      "A leads again, now in term 3. C's reply is from term 2, but what it says is still true. Does A count it?",
      'A ignores every reply from an earlier term. It would be safe to count this one, because a snapshot only covers committed entries.',
      no,
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.settle();
  },
  outcome: {
    says: 'C has caught up in term 3.',
    nodes: {
      A: { role: 'leader', currentTerm: 3 },
      C: { role: 'follower', currentTerm: 3, machine: { x: '2', y: '3' } },
    },
  },
};
