// What comes of mistakes about the disk when a node crashes at the wrong moment.

import * as chapter4 from '../../../chapters/04-replication/replication.ts';
import * as chapter5 from '../../../chapters/05-conflict-backoff/conflict-backoff.ts';
import type { Persistence } from '../../../chapters/08-persistence/persistence.ts';
import * as chapter8 from '../../../chapters/08-persistence/persistence.ts';
import { deliverNewest, three } from '../../../lib/chapter/attack-moves.ts';
import {
  commitIndexNeedsEntries,
  committedIsOnDisk,
  entriesStayOnDisk,
  logOnDiskIsInOrder,
  startsFromDisk,
  voteStaysOnDisk,
  persistedBeforePromised,
} from '../../../lib/checks/properties/persistence.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import type { Harm } from './harm.ts';
import { fromLesson, fromZoo, inChapter } from './harm.ts';
import { connect, elect, lead, leadApart, replicate } from './steps.ts';

const { refine } = rulesFor<Persistence>();

const chapter = '08-persistence';

const appendWithoutWaiting = refine(chapter4.appendCommand, {
  also(me, request, act) {
    const from = me.log.lastIndex;
    act.persistLazily({ log: { from, entries: me.log.entriesFrom(from) } });
  },
});

const cutAndWriteAgain = refine(chapter4.appendEntries, {
  also(me, { prevLogIndex, entries }, act) {
    act.persist({ log: { upTo: prevLogIndex } });
    act.persist({ log: { from: prevLogIndex + 1, entries } });
  },
});

const overwriteAndThenCut = refine(chapter4.appendEntries, {
  also(me, { prevLogIndex, entries }, act) {
    for (const [place, entry] of entries.entries())
      act.persist({ log: { from: prevLogIndex + 1 + place, entries: [entry] } });
    act.persist({ log: { upTo: me.log.lastIndex } });
  },
});

/** The effects up to the first write for an AppendEntries: a follower resets two timers before it. */
const afterFirstWrite = 3;

/** A and C stand for election in term 1, and B elects A. After a crash, B elects C, too. */
function votesTwice(run: Run, crash: () => void, forgotten: string): void {
  run.note('A and C get a pre-vote from B, and both start term 1.');
  run.prologue(() => {
    for (const node of ['A', 'C']) run.timeout(node);
    for (const node of ['A', 'C']) run.roundTrip('PreVote', node, 'B');
  });
  run.roundTrip('RequestVote', 'A', 'B');
  crash();
  run.note(forgotten);
  run.restart('B');
  run.note("C's request from term 1 arrives late, and B votes in that term a second time.");

  run.roundTrip('RequestVote', 'C', 'B');
}

export const disks: readonly Harm[] = [
  {
    property: persistedBeforePromised,
    mistake: 'A follower acknowledges entries before it writes them to disk.',
    ...fromLesson(chapter, 'reply-too-early'),
    repair: {
      does: 'Write new entries first, and acknowledge them only when the write is durable. A reply is a promise that has to outlast a crash.',
      here: 'B crashes after the write and before the reply. A gets no acknowledgment, so it does not tell the client that x=1 is done.',
      paper: 'Raft paper, Figure 2, “Persistent state”',
      rules: ['append-entries', 'acknowledge'],
      alsoCheck:
        'currentTerm and votedFor: they must be durable before you grant a vote or ask for one',
    },
  },
  {
    property: startsFromDisk,
    ...fromZoo('starts-with-an-empty-disk'),
    mistake: 'A node does not read its disk when it restarts.',
    nodes: three,
    script: (run) =>
      votesTwice(
        run,
        () => run.crash('B'),
        'B comes back in term 0. Its vote for A is on its disk, but it does not look there.',
      ),
    repair: {
      does: 'On a restart, load currentTerm, votedFor, and the log from disk before you handle any message. Start with term 0 and an empty log only on the very first boot.',
      here: 'B comes back in term 1 with its vote for A, so it refuses C.',
      paper: 'Raft paper, Figure 2, “Persistent state”; dissertation, §3.8',
      rules: [],
      alsoCheck:
        'that nothing in your startup code resets votedFor after it is loaded, as a shared “become follower” function might',
    },
  },
  {
    property: voteStaysOnDisk,
    ...fromZoo('vote-deleted-before-the-term'),
    nodes: three,
    script(run) {
      const crash = () => {
        run.note('A hears from nobody, steps down, and asks for votes in term 2.');

        run.prologue(() => {
          run.timeout('A');
          run.timeout('A');
          run.roundTrip('PreVote', 'A', 'B');
        });
        run.note(
          'For the new term, B deletes its old vote on disk. It crashes before it writes the term.',
        );

        run.crashAfter(1);
        run.deliver('RequestVote', 'A', 'B');
      };
      votesTwice(run, crash, "B's disk says that it has not voted in term 1.");
    },
    repair: {
      does: 'Write the new term and the cleared vote in one atomic write. If that takes two writes, write the term first. The disk must never hold the old term without its vote.',
      here: "B comes back in term 2, so it refuses C's request from term 1.",
      paper:
        'Raft paper, Figure 2, “Persistent state”. The order of the writes is not spelled out there',
      rules: ['adopt-newer-term'],
      alsoCheck: 'that stepping down within a term leaves votedFor as it is',
    },
  },
  {
    property: committedIsOnDisk,
    mistake: 'A leader counts its own copy of an entry before that copy is durable.',
    ...inChapter(chapter, replacing(chapter8.persistence, appendWithoutWaiting)),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.note(
        'B acknowledges x=1, so A commits it and tells the client. But A has not waited for its own write, so the entry is on only one disk.',
        { A: { commitIndex: 2 } },
      );
      replicate(run, 'A', 'x=1', 'B');
      run.crash('A');
      run.note("x=1 never reached A's disk, so now only B stores it.");
      run.restart('A');
      connect(run, 'A', 'C');
      elect(run, 'A', 'C');
    },
    repair: {
      does: "Count a copy toward a quorum only when it is durable, the leader's own included. The simplest way is to finish your write before you send the entry.",
      here: "x=1 is on A's disk before A commits it, so A still has it after the restart.",
      paper:
        'Raft paper, Figure 2, “Persistent state”; dissertation, §10.2.1, on writing and sending in parallel',
      rules: ['append-command'],
      alsoCheck:
        'that the leader writes every entry that it creates, also a no-op, and that followers write before they acknowledge',
    },
  },
  {
    property: entriesStayOnDisk,
    mistake:
      'A follower truncates the log on its disk after prevLogIndex, and then writes all entries of the message, even those that it had.',
    ...inChapter(chapter, replacing(chapter8.persistence, cutAndWriteAgain)),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.request('A', 'x=1');
      run.note(
        'Clients send x=1 and x=2. A sends x=2 before B acknowledges x=1, so that second message has both entries.',
      );

      run.request('A', 'x=2');
      run.roundTrip('AppendEntries', 'A', 'B');
      run.note(
        'The second message arrives. B deletes x=1 from its disk, and crashes before it can write the entry again.',
      );

      run.crashAfter(afterFirstWrite);
      run.deliver('AppendEntries', 'A', 'B');
      run.note('B has acknowledged x=1, but now only A has it.');
      run.restart('B');
      connect(run, 'B', 'C');
      elect(run, 'B', 'C');
    },
    repair: {
      does: 'Leave the entries that you already have on disk. Truncate the log only at a real conflict (same index, different term), and append only what is missing. A crash can come between any two writes.',
      here: 'B only adds x=2, so x=1 is still on its disk after the crash.',
      paper: 'Raft paper, §5.3; Figure 2, steps 3 and 4 of AppendEntries, and “Persistent state”',
      rules: ['append-entries', 'truncate-conflict'],
      alsoCheck: 'that you never save the log by emptying it and then writing it again',
    },
  },
  {
    property: commitIndexNeedsEntries,
    ...fromZoo('commit-index-ahead-of-the-disk'),
    mistake: 'A follower writes its commitIndex to disk before the entries up to there.',
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      replicate(run, 'A', 'x=1', 'B');
      run.heal();
      run.timeout('A', 'heartbeat');
      run.note(
        'C gets the two entries that it has missed. It writes to disk that both are committed, and crashes before it writes the entries themselves.',
      );

      // Before that, C writes the new term.
      run.crashAfter(1 + afterFirstWrite);
      run.deliver('AppendEntries', 'A', 'C');
      run.restart('C');
      run.note('When its election timer runs out, C applies what it believes to be committed.');
      run.timeout('C');
    },
    repair: {
      does: "You don't have to write commitIndex at all: it can restart at 0, and the node learns it again. If you do write it, write the entries up to that index first.",
      here: 'C writes only the term and the entries. It comes back with commitIndex 0, and applies nothing yet.',
      paper: 'Raft paper, Figure 2, “Volatile state on all servers”; dissertation, §3.8',
      rules: ['append-entries', 'learn-commit-index'],
      alsoCheck: 'that the commitIndex that you write is never beyond the last entry on disk',
    },
  },
  {
    property: logOnDiskIsInOrder,
    ...inChapter(
      chapter,
      replacing(chapter8.persistence, chapter5.truncateConflict, overwriteAndThenCut),
    ),
    mistake:
      'A follower writes new entries over conflicting ones, and only then deletes the rest of the old ones from its disk.',
    nodes: three,
    script(run) {
      lead(run, 'A', 'B', 'C');
      connect(run, 'B', 'C');
      run.note('A appends x=1, x=2, and x=3, which no other node gets.');
      for (const command of ['x=1', 'x=2', 'x=3']) run.request('A', command);
      elect(run, 'B', 'C');
      run.heal();
      run.request('B', 'y=1');
      run.note(
        'B sends A its no-op and y=1. A writes them over x=1 and x=2, and crashes before it deletes x=3.',
      );
      // To step down takes two effects, and the second entry takes another.
      run.crashAfter(2 + afterFirstWrite + 1);
      deliverNewest(run, 'AppendEntries', 'B', 'A');
    },
    repair: {
      does: 'At a conflict, first truncate the log on disk, from the conflicting entry on, and then write the new entries. Or do both in one atomic write. Then a crash leaves a short log at worst, never a mixed one.',
      here: "A deletes x=1, x=2, and x=3 before it writes B's entries, so x=3 cannot outlive the crash.",
      paper: 'Raft paper, §5.3; Figure 2, steps 3 and 4 of AppendEntries, in that order',
      rules: ['truncate-conflict', 'append-entries'],
      alsoCheck: 'that you truncate the log on disk whenever you truncate it in memory',
    },
  },
];
