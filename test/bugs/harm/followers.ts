// What comes of a node that stores, deletes, sends, or commits entries without the word of the current leader.

import * as chapter4 from '../../../chapters/04-replication/replication.ts';
import type { Replication } from '../../../chapters/04-replication/state.ts';
import { lastIndexOf } from '../../../chapters/04-replication/state.ts';
import { deliverNewest, five, three } from '../../../lib/chapter/attack-moves.ts';
import { committedEntriesAreKept } from '../../../lib/checks/properties/state-machine.ts';
import {
  commitIsInLog,
  entriesComeFromLeaders,
  followersNeverCommitAhead,
  onlyConflictsTruncate,
  onlyLeadersCreateEntries,
} from '../../../lib/checks/properties/follower.ts';
import { matchIndexIsReplicated } from '../../../lib/checks/properties/leader.ts';
import { staleEntriesAreRejected } from '../../../lib/checks/properties/rpc-handling.ts';
import { onlyMatchingEntriesCommit } from '../../../lib/checks/properties/heartbeat.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import type { Harm } from './harm.ts';
import { fromZoo, inChapter, leavingOut } from './harm.ts';
import { beat, connect, elect, lead, leadApart, replicate, storedByMinority } from './steps.ts';

const { refine } = rulesFor<Replication>();

const deleteUncommitted = refine(chapter4.startElection, {
  also(me) {
    me.log = me.log.upTo(me.commitIndex);
  },
});

const commitWhatIsStored = refine(chapter4.learnCommitIndex, {
  when: {
    'more is committed than this node knew': (me, append) => lastIndexOf(append) > me.commitIndex,
  },
  then(me, append) {
    me.commitIndex = lastIndexOf(append);
  },
});

/** A commits two entries with B. Then a message that has only the first one reaches B. */
function lateMessage(run: Run, although: string, meanwhile?: () => void): void {
  leadApart(run, 'A', 'B');
  run.note("A's message with x=1 is delayed, and the next one, with x=1 and x=2, overtakes it.");
  run.request('A', 'x=1');
  replicate(run, 'A', 'x=2', 'B');
  meanwhile?.();
  run.note(
    `The delayed message arrives. Nothing in it conflicts with x=2, but B deletes that entry, although ${although}.`,
  );
  run.deliver('AppendEntries', 'A', 'B');
  connect(run, 'B', 'C');
  elect(run, 'B', 'C');
}

/** A leads term 1, and only it stores x=1. B and C commit x=2 at the same index in term 2. */
function oldLeaderLeftBehind(run: Run): void {
  lead(run, 'A', 'B', 'C');
  connect(run, 'B', 'C');
  run.note('A appends x=1, which reaches nobody.');
  run.request('A', 'x=1');
  lead(run, 'B', 'C');
  replicate(run, 'B', 'x=2', 'C');
}

/** A's next heartbeat replaces x=2 on C, and then A elects C. */
function overwritesC(run: Run, note: string): void {
  run.timeout('A', 'heartbeat');
  run.note(note);
  run.deliver('AppendEntries', 'A', 'C');
  run.note(
    "B still counts C's copy of x=2, but only B stores that entry now. So C can be elected without it.",
  );
  elect(run, 'C', 'A');
}

const deleteOnlyConflicts =
  'Truncate the log only at the first entry that conflicts with the message: same index, different term. If none conflicts, append what is missing and keep the rest, because the message may be stale.';

const commitUpToTheMessage =
  'When you accept an AppendEntries whose leaderCommit is greater than your commitIndex, advance to the smaller of leaderCommit and the index of the last new entry, which is prevLogIndex plus the number of entries in the message. Never lower commitIndex.';

export const followers: readonly Harm[] = [
  {
    property: staleEntriesAreRejected,
    mistake: 'A node accepts entries without looking at the term of their sender.',
    ...leavingOut('05-conflict-backoff', { rule: 'refuse-stale-leader' }),
    nodes: three,
    script(run) {
      oldLeaderLeftBehind(run);
      connect(run, 'A', 'C');
      overwritesC(
        run,
        'A has not heard of term 2, and still sends x=1. C should reject a leader of term 1, but it replaces x=2 with that entry.',
      );
    },
    repair: {
      does: 'Before anything else, compare the term of an AppendEntries with currentTerm. If it is older, change nothing, and reply false with your own term.',
      here: "C rejects A's message and keeps x=2, so it still has that entry when it is elected.",
      paper: 'Raft paper, §5.1; Figure 2, step 1 of AppendEntries',
      rules: ['refuse-stale-leader'],
      alsoCheck: 'that your handler returns after it has sent the rejection',
    },
  },
  {
    property: entriesComeFromLeaders,
    mistake: 'A leader that has stepped down keeps sending heartbeats.',
    ...leavingOut('05-conflict-backoff', { rule: 'send-heartbeats', condition: 'is the leader' }),
    nodes: three,
    script(run) {
      oldLeaderLeftBehind(run);
      run.heal();
      run.note("B rejects A's next heartbeat, so A steps down.");
      beat(run, 'A', 'B');
      run.drop('AppendEntries', 'A', 'C');
      connect(run, 'A', 'C');
      run.note('A is only a follower now, but it sends x=1 again, in a message of term 2.');
      overwritesC(run, 'C takes A for the leader of term 2, and replaces x=2 with x=1.');
    },
    repair: {
      does: 'Send AppendEntries only while you are the leader. Check that each time you send, because a timer can still fire after you have stepped down.',
      here: 'A sends nothing when its heartbeat timer runs out, so C keeps x=2.',
      paper: 'Raft paper, §5.1; Figure 2, “All Servers” and “Leaders”',
      rules: ['send-heartbeats'],
      alsoCheck:
        'retries after a rejection, and that a leader that adopts a newer term becomes a follower in the same step',
    },
  },
  {
    property: matchIndexIsReplicated,
    ...fromZoo('always-cut-after-prev'),
    nodes: three,
    script: (run) => lateMessage(run, "A's matchIndex says that B stores it"),
    repair: {
      does: deleteOnlyConflicts,
      here: "B finds that it already has x=1, and keeps x=2. So A's matchIndex stays true, and B has x=2 when it is elected.",
      paper: 'Raft paper, §5.3; Figure 2, steps 3 and 4 of AppendEntries',
      rules: ['truncate-conflict', 'append-entries'],
      alsoCheck:
        "the leader: after a success, matchIndex is prevLogIndex plus the number of entries in that request, not the length that the leader's log has by now",
    },
  },
  {
    property: committedEntriesAreKept,
    ...fromZoo('always-cut-after-prev'),
    nodes: three,
    script: (run) =>
      lateMessage(run, 'a heartbeat has told it that x=2 is committed', () => beat(run, 'A', 'B')),
    repair: {
      does: deleteOnlyConflicts,
      here: 'B finds that it already has x=1, and keeps x=2, so it has both entries when it is elected.',
      paper: 'Raft paper, §5.3; Figure 2, steps 3 and 4 of AppendEntries',
      rules: ['truncate-conflict', 'append-entries'],
      alsoCheck:
        'that a heartbeat without entries deletes nothing. If a real conflict hits a committed entry, look earlier: at voting, at committing, and at what survives a crash',
    },
  },
  {
    property: onlyConflictsTruncate,
    mistake: 'A node that starts an election deletes the entries after its commitIndex.',
    ...inChapter('04-replication', replacing(chapter4.replication, deleteUncommitted)),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      replicate(run, 'A', 'x=1', 'B');
      run.note('A is cut off before it can tell B that x=1 is committed.');
      connect(run, 'B', 'C');
      run.note(
        'B starts an election and deletes x=1, because its commitIndex is still 0. Now only A has the entry.',
      );
      run.timeout('B');
      run.roundTrip('RequestVote', 'B', 'C');
    },
    repair: {
      does: 'Keep your log when your role or your term changes. An entry after your commitIndex may be committed without your knowing it. Delete an entry only when the current leader sends one that conflicts with it, or with one before it.',
      here: 'B keeps x=1 as a candidate, so it has that entry when it is elected.',
      paper: 'Raft paper, §5.3; Figure 2, step 3 of AppendEntries',
      rules: ['start-election'],
      alsoCheck:
        'every other line that shortens the log, such as after a heartbeat or a failed consistency check',
    },
  },
  {
    property: onlyLeadersCreateEntries,
    ...fromZoo('follower-appends-command'),
    mistake: "A follower appends a client's command to its own log.",
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.note(
        'A client asks B, which is only a follower. B should refer the client to A, but appends x=1 itself.',
      );
      run.request('B', 'x=1');
      run.note(
        "Another client asks A for x=2. Nodes compare entries only by index and term, so none will ever notice that A's entry is not B's.",
      );
      run.request('A', 'x=2');
    },
    repair: {
      does: "Append a client's command only if you are the leader. Otherwise, refuse it, and tell the client who leads if you know.",
      here: "B refers the client to A, so the only entry with index 1 and term 1 is A's.",
      paper: 'Raft paper, §5.3 and §8; Figure 2, “Leaders”',
      rules: ['append-command'],
      alsoCheck:
        'that a candidate refuses commands, too, and so does a leader that has stepped down',
    },
  },
  {
    property: followersNeverCommitAhead,
    mistake: 'A follower commits every entry that it stores, whatever leaderCommit says.',
    ...inChapter('04-replication', replacing(chapter4.replication, commitWhatIsStored)),
    nodes: five,
    script(run) {
      run.note(
        "B stores x=1 and applies it at once. But A has not committed it: even with B's acknowledgment, it will count only two of five copies.",
        { B: { commitIndex: 1 } },
      );
      storedByMinority(run);
      run.request('C', 'x=2');
      run.note("C's first entry reaches D, which applies it at once, too.");
      deliverNewest(run, 'AppendEntries', 'C', 'D');
    },
    repair: {
      does: `A follower cannot tell by itself what is committed. ${commitUpToTheMessage}`,
      here: 'B stores x=1 but does not apply it, because leaderCommit is 0. D does the same with x=2.',
      paper: 'Raft paper, §5.3; Figure 2, step 5 of AppendEntries',
      rules: ['learn-commit-index'],
      alsoCheck: 'that only a leader commits by counting copies',
    },
  },
  {
    property: commitIsInLog,
    ...fromZoo('leader-commit-copied'),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      run.note('A commits four entries with B.');
      run.prologue(() => {
        for (const command of ['x=1', 'x=2', 'x=3', 'x=4']) replicate(run, 'A', command, 'B');
      });
      run.heal();
      run.timeout('A', 'heartbeat');
      run.note(
        'A sends at most three entries per message, so C gets x=1 to x=3. But leaderCommit is 4, and C copies that number.',
      );
      run.deliver('AppendEntries', 'A', 'C');
    },
    repair: {
      does: commitUpToTheMessage,
      here: 'C commits and applies only the three entries that it has.',
      paper: 'Raft paper, §5.3; Figure 2, step 5 of AppendEntries',
      rules: ['learn-commit-index'],
      alsoCheck:
        'that you update commitIndex only after the consistency check has passed and the entries are appended',
    },
  },
  {
    property: onlyMatchingEntriesCommit,
    ...fromZoo('heartbeat-not-checked'),
    mistake: 'A follower skips the consistency check if a message has no entries.',
    nodes: three,
    script(run) {
      oldLeaderLeftBehind(run);
      run.note('C learns that x=2 is committed.');
      run.prologue(() => beat(run, 'B', 'C'));
      run.note('The network heals.');
      run.prologue(() => run.heal());
      elect(run, 'C', 'B');
      run.note(
        "C's first heartbeat says that index 1 is committed. A has a different entry there, but skips the check and applies it.",
      );
      run.deliver('AppendEntries', 'C', 'A');
    },
    repair: {
      does: 'Treat a heartbeat like any other AppendEntries. If your log has no entry with prevLogTerm at prevLogIndex, reject it, and leave commitIndex alone.',
      here: "A sees that its entry 1 is from term 1 and C's is from term 2, so it rejects the heartbeat and applies nothing.",
      paper: 'Raft paper, §5.3; Figure 2, steps 2 and 5 of AppendEntries',
      rules: ['check-consistency', 'learn-commit-index'],
      alsoCheck:
        'that you limit commitIndex by the last index that the message covers, not by the end of your own log',
    },
  },
];
