// Runs of chapter 10 in which the chunks of a snapshot are late or duplicated.

import { no, yes } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { elect } from '../../08-persistence/scenarios/lead.ts';
import { beatAmongTwo, compactWithout, storedByAll, threeKeys } from './lead.ts';

export const chunksTwice: Scenario = {
  name: 'chunks-twice',
  title: 'A chunk arrives twice',
  about: 'The network duplicates both chunks, and the reply to the last one.',
  story: {
    stake:
      "A follower that is far behind gets a snapshot of the leader's data, in pieces called chunks. The network may deliver any chunk or reply twice. That must neither corrupt the snapshot nor double the traffic.",
    teaches:
      'Raft relies on requests that do no harm when they are repeated (§5.5). For chunks, that works because each says where it belongs (Fig. 13). Here, each reply also says how much has arrived, which Figure 13 does not need, because it assumes that the leader knows which request a reply is for. So both sides can tell a duplicate from progress.',
  },
  repeats: 'snapshot-instead',
  nodes: ['A', 'B', 'C'],
  start: threeKeys,
  shows: { clients: false, majorities: false },
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.duplicate('InstallSnapshot', 'A', 'C');
    run.mainPoint(
      'The network duplicates a chunk',
      'C needs entries that A has discarded, so A sends it a snapshot, in two chunks. The first chunk is now on its way twice.',
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.ask(
      'C stores the first chunk, and then the copy arrives. What does C do with it?',
      'It does not store it again, because a chunk must start where the last one ended. It only repeats how much has arrived.',
      ['It only repeats its reply', 'It stores the chunk again', 'It starts the snapshot over'],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C stores the chunk only once',
      'Each chunk says where in the snapshot it starts. The copy does not start where C left off, so C only repeats how much it has.',
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.ask(
      'C has replied twice, each time asking for the second chunk. A sends it after the first reply. Does A send it again?',
      'A does not send it again, because it is on its way. If every reply brought a chunk, all later ones would be sent twice, too.',
      no,
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.turningPoint(
      'A sends the next chunk only once',
      'The second reply tells A nothing new. If every reply brought a chunk, one duplicate would double the rest of the transfer.',
    );
    run.duplicate('InstallSnapshot', 'A', 'C');
    run.deliver('InstallSnapshot', 'A', 'C');
    run.note(
      'A copy of the second chunk arrives. C has already installed the snapshot, and says so.',
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C installs the snapshot only once',
      'The network has duplicated the last chunk, too. The first copy completed the snapshot. To the second, C just replies again that it is installed.',
    );
    run.duplicate('InstallSnapshotReply', 'C', 'A');
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.note('A sends C one more entry.');
    run.request('A', 'x=4');
    run.roundTrip('AppendEntries', 'A', 'C');
    run.ask(
      'C acknowledges one more entry, so its matchIndex is 5. Then a late reply to a chunk says that C stores everything up to 4. What is matchIndex afterward?',
      'matchIndex stays at 5, because it never decreases.',
      ['5', '4', '0'],
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.note('The copy of the first reply changes nothing, either.');
    run.settle();
    stepsBack(run, 2).turningPoint(
      'Late replies do not set A back',
      'A already knows that C has x=4, at index 5. A leader never lowers its count of what a follower stores, so two late replies about the snapshot change nothing.',
    );
  },
  outcome: {
    says: 'C has the snapshot and the entry after it.',
    nodes: { A: { role: 'leader' }, C: { role: 'follower', currentTerm: 2 } },
  },
};

export const newerMeanwhile: Scenario = {
  name: 'newer-meanwhile',
  title: 'The leader takes a newer snapshot during a transfer',
  about: 'While A sends a snapshot to C, it takes another one.',
  story: {
    stake:
      "A follower that is far behind gets a snapshot of the leader's data, in pieces called chunks. That takes time, and here, the leader takes a newer snapshot before it is done. Should it switch to the new one, or finish the old one?",
    teaches:
      'All chunks of a transfer must come from one snapshot, so switching means starting over, and a busy leader might do that forever. Finishing the old one is safe, because what it covers is committed and stays true. The price is a second transfer, since the entries after the old snapshot are gone by then. The paper leaves this choice open (§7).',
  },
  repeats: 'compaction-waits',
  nodes: ['A', 'B', 'C'],
  start: threeKeys,
  shows: { clients: false, majorities: false },
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C has the first chunk of a snapshot',
      "C needs entries that A has discarded, so A sends it the snapshot up to index 4, in two chunks. C's reply to the first is slow, and clients keep writing.",
      { arrived: ['A>C'] },
    );
    run.note(
      "C's reply is slow. Meanwhile, A commits four more commands with B, and compacts its log again, up to index 8.",
      { A: { commitIndex: 8 } },
    );
    run.prologue(() => {
      for (const value of ['4', '5', '6', '7']) {
        run.request('A', `x=${value}`);
        run.settle('A', 'B');
        run.drop('InstallSnapshot', 'A', 'C');
      }
      run.timeout('A', 'heartbeat');
      run.settle('A', 'B');
      run.drop('InstallSnapshot', 'A', 'C');
    });
    run.turningPoint(
      'A takes a newer snapshot',
      'A and B have committed four more entries. A has kept repeating the first chunk, but those copies were lost, and it has still heard no reply. C may be down, so A does not keep the entries for it, and takes a snapshot up to index 8.',
      { stepsAgo: 5, arrived: [] },
    );
    run.ask(
      "C's slow reply arrives: it has the first chunk of the snapshot up to index 4. What does A send next?",
      'It sends the rest of that snapshot. If A started over with each new snapshot, C might never get a complete one.',
      [
        'The rest of the old snapshot',
        'The start of the new snapshot',
        'The rest of the new snapshot',
      ],
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.mainPoint(
      'A sends the rest of the old snapshot',
      'A has kept the old snapshot for this transfer. If it started over with every new one, a slow follower might never get a complete snapshot.',
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.note(
      'C has installed the snapshot and needs index 5. A has discarded that, too, so it sends the newer snapshot.',
    );
    run.deliver('InstallSnapshotReply', 'C', 'A');
    run.turningPoint(
      'C needs the newer snapshot, too',
      'C has installed the old one, and has everything up to index 4. A has discarded the entries after that as well, so it starts to send the snapshot up to index 8.',
    );
    run.settle();
    stepsBack(run, 1).turningPoint(
      'C has caught up with two snapshots',
      'Both chunks of the newer snapshot have arrived, and it replaces the older one. Each snapshot that C installed was complete.',
      { arrived: ['A>C'] },
    );
  },
  outcome: {
    says: 'C has caught up with two snapshots.',
    nodes: { C: { role: 'follower', machine: { x: '7', y: '2', z: '3' } } },
  },
};

export const mixedChunks: Scenario = {
  name: 'mixed-chunks',
  title: 'Chunks from two snapshots',
  about: 'A chunk of an old snapshot arrives while C is receiving a newer one.',
  story: {
    stake:
      "A follower that is far behind gets a snapshot of the leader's data, in pieces called chunks. Here, a late chunk of an old snapshot arrives in the middle of a newer one, and fits the gap exactly. Putting them together would cost the follower a committed write.",
    teaches:
      "A snapshot stands for the state at one index, so it is only right if all of it comes from that index. Nobody would notice a mix, because nodes compare only indexes and terms, never their data. Every chunk names the last entry of its snapshot (Fig. 13), and a follower has to check that as well as the chunk's position.",
  },
  nodes: ['A', 'B', 'C'],
  start: storedByAll('x=1', 'y=2', 'z=3'),
  shows: { stores: true, clients: false, majorities: false },
  script(run) {
    run.prologue(() => {
      run.note(
        'A leads term 2, commits four entries with B, and compacts its log. C stores them, too, but its replies are slow.',
        {
          A: { commitIndex: 4 },
        },
      );
      elect(run, 'A', 'B');
      run.deliver('RequestVote', 'A', 'C');
      run.deliver('AppendEntries', 'A', 'C');
      run.settle('A', 'B');
    });
    beatAmongTwo(run);
    run.note('C stores four entries, but A has not heard of that. So it sends C a snapshot.');
    run.roundTrip('InstallSnapshot', 'A', 'C');
    run.note(
      'The second chunk is in flight. Now the acknowledgment arrives, so A knows that C does not need the snapshot.',
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      'The last chunk of a snapshot is delayed',
      'A began to send C its snapshot up to index 4. Then a slow reply showed that C has those entries anyway, so A gave up the transfer. But the last chunk is still in the network.',
      { arrived: ['C>A'] },
    );
    run.note(
      'A commits four more commands with B, but C gets none of them. A takes a snapshot up to index 8.',
      { A: { commitIndex: 8 } },
    );
    run.prologue(() => {
      for (const command of ['x=4', 'x=5', 'x=6', 'z=7']) {
        run.request('A', command);
        run.settle('A', 'B');
        run.drop('AppendEntries', 'A', 'C');
      }
      run.timeout('A', 'heartbeat');
      run.settle('A', 'B');
    });
    stepsBack(run, 2).turningPoint(
      'A starts to send a newer snapshot',
      'C has missed four more entries, and A has already replaced them with a snapshot up to index 8. Now chunks of two different snapshots are on their way to C.',
    );
    run.note('The first chunk of the new snapshot overtakes the last chunk of the old one.');
    run.deliver('InstallSnapshot', 'A', 'C', 2);
    run.mainPoint(
      'The new chunk overtakes the old one',
      'C has the first two keys of the new snapshot, and waits for the third, z. The late chunk starts at just that place. But it says that z is 3, and in the new snapshot, z is 7.',
    );
    run.ask(
      'The late chunk of the old snapshot arrives. What does C do?',
      'C does not use the chunk, or it would end up with a mix of two states.',
      [
        'It does not use the chunk',
        'It completes the new snapshot',
        'It installs the old snapshot',
      ],
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.turningPoint(
      'C does not use the late chunk',
      'Every chunk says at which index its snapshot ends, so C can tell that this one does not belong. With it, C would claim to be at index 8, but would lack the write z=7.',
    );
    run.prologue(() => run.deliver('RequestVoteReply', 'C', 'A'));
    run.settle();
    stepsBack(run, 1).turningPoint(
      'C installs the newer snapshot',
      "A has sent the right last chunk. Everything in C's state machine comes from one snapshot, so it is the same as A's.",
      { arrived: ['A>C'] },
    );
  },
  outcome: {
    says: 'C has the newer snapshot, and nothing from the older one.',
    nodes: { C: { role: 'follower', machine: { x: '6', y: '2', z: '7' } } },
  },
};

export const signOfLife: Scenario = {
  name: 'sign-of-life',
  title: 'A timeout between two chunks',
  about: 'C times out between two chunks and asks for pre-votes. Then the next chunk arrives.',
  nodes: ['A', 'B', 'C'],
  start: threeKeys,
  script(run) {
    compactWithout(run);
    beatAmongTwo(run);
    run.roundTrip('InstallSnapshot', 'A', 'C');
    run.note("The second chunk is slow, and C's election timer runs out.");
    run.timeout('C');
    run.note(
      'B says no, because it hears from A. C could not win anyway, because its log is empty.',
    );
    run.roundTrip('PreVote', 'C', 'B');
    run.ask(
      'C is a pre-candidate when the chunk arrives. Does it accept the chunk?',
      'C accepts it. The chunk comes from the leader of its term, so C follows that leader again and resets its election timer.',
      yes,
    );
    run.deliver('InstallSnapshot', 'A', 'C');
    run.settle();
  },
  outcome: {
    says: 'C follows A and has its snapshot.',
    nodes: {
      A: { role: 'leader', currentTerm: 2 },
      C: { role: 'follower', currentTerm: 2, machine: { x: '1', y: '2', z: '3' } },
    },
  },
};
