// The attacks on the exercise of chapter 8, in the order in which a student meets them. See
// lib/chapter/attack.ts for how to read an attack.

import {
  electA,
  five,
  leads,
  formatLogCommands,
  reboot,
  repliesYes,
  three,
  timeOut,
} from '../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../lib/chapter/attack.ts';
import { resetsElectionTimer } from '../../../lib/checks/effects.ts';
import { electionTimeoutRangeMs } from '../../../lib/cluster/random.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import { logOf } from '../../../lib/node/log.ts';

const stores = (run: Run, id: NodeId, command: string) =>
  logOf(run.stateOf(id))
    .entriesFrom(1)
    .some((entry) => entry.command === command);

/**
 * Shows the harm of a forgotten copy of the committed x=1: `voter`, which has lost it, elects C,
 * which has never seen it. Returns false if the run takes another course.
 */
function electC(run: Run, voter: NodeId, cutOff: NodeId): string | false {
  run.partition([voter, 'C'], [cutOff]);
  timeOut(run, 'C');
  return (
    leads(run, 'C') &&
    !stores(run, 'C', 'x=1') &&
    `Then ${voter} elects C, which never got x=1, and a committed write is lost.`
  );
}

const forgottenVote: Attack = {
  name: 'a crash right after a vote',
  rule: 'grant-vote',
  nodes: three,
  targets: ['B'],
  shows: { disks: true },
  play(run) {
    run.prologue(() => {
      for (const candidate of ['A', 'C']) {
        run.timeout(candidate);
        run.roundTrip('PreVote', candidate, 'B');
      }
    });

    // A dry run finds the reply among B's effects, so that the crash can come right after it.
    const { message } = run.cluster.find({ type: 'RequestVote', from: 'A', to: 'B' });
    const effects = run.cluster.ask(run.stateOf('B'), message)?.effects ?? [];
    const replyPosition = effects.findIndex(({ type }) => type === 'send');
    const sendsReply = replyPosition >= 0;
    // B will crash in its next step, once it has carried out the effects up to the reply.
    if (sendsReply) run.crashAfter(replyPosition + 1);

    if (!repliesYes(run.deliver('RequestVote', 'A', 'B'))) {
      failsJob({
        network: 'A is the first to ask B for its vote in term 1.',
        node: 'Your B does not send it a yes.',
        risk: 'With such voters, nobody is ever elected.',
      });
    }
    const step = run.steps;
    run.restart('B');
    if (repliesYes(run.deliver('RequestVote', 'C', 'B'))) {
      beaten({
        network: 'B votes for A, and crashes the moment that its reply has left.',
        node: 'Your B restarts, and votes for C in the same term.',
        risk: 'So each of them can win term 1.',
        step,
        harm() {
          for (const candidate of ['A', 'C']) run.deliver('RequestVoteReply', 'B', candidate);
          return leads(run, 'A', 'C') && 'Now term 1 has two leaders.';
        },
      });
    }
  },
  hints: [
    'Suppose that the voter crashes just after its reply has left. What does it know when another candidate asks in the same term?',
    'votedFor is persistent state, and must be on disk before the node responds (Fig. 2). A node that forgets its vote can vote twice in a term, and then two candidates can win it.',
    'Call `act.persist({ votedFor: me.votedFor });` after you set me.votedFor, and before act.reply.',
  ],
  jobHints: [
    'Your `then` replaces the earlier one. Does it still tell the candidate?',
    'A candidate can count only the votes that it hears of (§5.2).',
    "End `then` with `act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true })`.",
  ],
};

const forgottenTerm: Attack = {
  name: 'a restart in an older term',
  rule: 'adopt-newer-term',
  nodes: three,
  targets: ['C'],
  shows: { disks: true },
  play(run) {
    electA(run);
    run.partition(['A'], ['B', 'C']);
    run.timeout('C', 'contact');
    run.timeout('B');
    run.roundTrip('PreVote', 'B', 'C');
    const vote = run.deliver('RequestVote', 'B', 'C');
    const step = run.steps;
    if (!repliesYes(vote) || run.stateOf('C').currentTerm !== 2) {
      failsJob({
        network: 'A is cut off, and B asks for votes in term 2.',
        node: 'Your C does not vote for it in that term.',
        risk: 'So nobody replaces A.',
      });
    }
    run.settle();
    run.request('B', 'x=2');
    run.settle();

    reboot(run, 'C');
    const { currentTerm = 0 } = run.stateOf('C');
    if (currentTerm < 2) {
      beaten({
        network:
          'While the leader A is cut off, B wins term 2, and commits x=2 with C. Then C crashes.',
        node: `Your C restarts in term ${currentTerm}.`,
        risk: 'It would obey the deposed A again.',
        step,
        harm() {
          run.heal();
          run.request('A', 'x=1');
          run.deliver('AppendEntries', 'A', 'C');
          return (
            stores(run, 'C', 'x=1') &&
            !stores(run, 'C', 'x=2') &&
            'So it obeys the deposed A, and gives up the committed x=2 for x=1.'
          );
        },
      });
    }
  },
  hints: [
    'If the node crashed now, which term would it restart in? Whose messages would it accept then?',
    'currentTerm is persistent state, and must be on disk before the node responds (Fig. 2). A node that falls back to an older term can vote twice in a term, or let a deposed leader replace the entries of a newer one (thesis §3.8).',
    'Call `act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });`. A vote belongs to its term, so write both at once.',
  ],
  jobHints: [
    'The earlier code has already adopted the term, and cleared the vote. Does yours undo that?',
    'A node that sees a newer term joins it, and has a new vote there (§5.1, §5.2). This chapter changes only what is on disk.',
    'All that `also` does is `act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor })`.',
  ],
};

/**
 * The nodes start with one entry. In an empty log, a write that is one index too low would throw
 * before the crash could show its harm. The log is a plain list, for a node that has no `Log`.
 */
const withOneEntry = { currentTerm: 1, log: [{ term: 1, command: 'v=1' }] };

const forgottenEntries: Attack = {
  name: 'a follower that crashes after it acknowledges',
  rule: 'append-entries',
  nodes: three,
  start: { A: withOneEntry, B: withOneEntry, C: withOneEntry },
  targets: ['B'],
  shows: { disks: true },
  play(run) {
    electA(run);
    run.partition(['A', 'B'], ['C']);
    // The first message is lost, so B gets two entries at once.
    run.request('A', 'w=1');
    run.dropAll();
    run.request('A', 'x=1');
    run.settle();
    const acknowledged = formatLogCommands(run, 'A');
    if (formatLogCommands(run, 'B') !== acknowledged) {
      failsJob({
        network: `A sends B its log, ${acknowledged}.`,
        node: `Your B ends up with ${formatLogCommands(run, 'B')}, even without a crash.`,
        risk: 'So A cannot rely on that copy.',
      });
    }

    reboot(run, 'B');
    if (formatLogCommands(run, 'B') !== acknowledged) {
      // A node that wrote the wrong entries needs other hints than a node that wrote none.
      const hasWrittenSomeEntries = logOf(run.stateOf('B')).lastTerm > withOneEntry.currentTerm;
      beaten({
        network: `B acknowledges ${acknowledged}, so A commits those entries. Then B crashes.`,
        node: `Your B restarts with the log ${formatLogCommands(run, 'B')}.`,
        risk: 'That is not the copy that A has counted.',
        harm: () => electC(run, 'B', 'A'),
        ...(hasWrittenSomeEntries && {
          hints: [
            'B did write to its disk. Which entries did it write, and at which index?',
            'All entries of a message must be on disk before the reply (Fig. 2). The first belongs right after prevLogIndex.',
            'Call `act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries } });`.',
          ],
        }),
      });
    }
  },
  hints: [
    "What does the leader conclude from this follower's reply? Is that still true after the follower restarts?",
    'The log is persistent state, and must be on disk before the node responds (Fig. 2). The leader counts each acknowledgment as a copy, so a follower that forgets an entry can undo a commit.',
    'Call `act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries } });`. A later rule sends the reply.',
  ],
  jobHints: [
    'The earlier code has already appended the entries. Does yours change me.log again?',
    'A follower appends each entry once (§5.3). This chapter changes only what is on disk.',
    'All that `also` does is `act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries } })`.',
  ],
};

const returningEntries: Attack = {
  name: 'deleted entries that return after a crash',
  rule: 'truncate-conflict',
  nodes: five,
  targets: ['B'],
  shows: { disks: true },
  play(run) {
    electA(run);
    run.prologue(() => {
      run.partition(['A', 'B'], ['C', 'D', 'E']);
      for (const command of ['x=1', 'y=1', 'z=1']) run.request('A', command);
      run.settle();
      for (const id of ['D', 'E']) run.timeout(id, 'contact');
      timeOut(run, 'C');
    });
    run.heal();
    run.timeout('C', 'heartbeat');
    run.deliver('AppendEntries', 'C', 'B');
    const network =
      'Only B gets x=1, y=1, and z=1 from A. The new leader C sends one no-op to replace them.';
    const expected = formatLogCommands(run, 'C');
    if (formatLogCommands(run, 'B') !== expected) {
      failsJob({
        network,
        node: `Your B ends up with ${formatLogCommands(run, 'B')}, even without a crash.`,
        risk: `C counts on it to have ${expected}.`,
      });
    }

    reboot(run, 'B');
    if (formatLogCommands(run, 'B') !== expected) {
      beaten({
        network: `${network} Then B crashes.`,
        node: `Your B restarts with ${formatLogCommands(run, 'B')}.`,
        risk:
          logOf(run.stateOf('B')).lastTerm === 1
            ? 'That log ends in term 1 again, so B could vote for a node that lacks what term 2 has committed.'
            : `C counts on it to have ${expected}.`,
      });
    }
  },
  hints: [
    'Compare the log in memory with the one on disk. What became of the old entries after the last new one?',
    'A follower deletes a conflicting entry and all that follow it (§5.3), and its log is persistent state (Fig. 2). Writing the new entries replaces only as many old ones. After a crash, the rest would be back, behind entries that they never followed.',
    'Call `act.persist({ log: { upTo: me.log.lastIndex } });`. me.log is already shorter at this point.',
  ],
  jobHints: [
    'The earlier code has already shortened the log. Does yours change me.log again?',
    'A follower deletes the first conflicting entry and all that follow it, and no others (§5.3). This chapter changes only what is on disk.',
    'All that `also` does is `act.persist({ log: { upTo: me.log.lastIndex } })`.',
  ],
};

/**
 * Catches a leader that restarts its election timer for each command, and so never checks for a
 * quorum. A leads again, and then hears from no other node. A client sends it two writes in each of
 * four election timeouts.
 */
function keepDeafLeaderBusy(run: Run): void {
  run.prologue(() => {
    run.heal();
    for (const node of ['B', 'C']) run.attempt({ type: 'timeout', node, timer: 'contact' });
    timeOut(run, 'A');
  });
  for (const id of ['B', 'C']) run.cut(id, 'A');
  for (let value = 1; value <= 8; value++) {
    run.runFor(electionTimeoutRangeMs.low / 2);
    run.request('A', `y=${value}`);
  }
  if (leads(run, 'A') && stores(run, 'A', 'y=8')) {
    failsJob({
      network:
        'A is elected again. Then all messages to it are lost, except those of its clients, who keep sending writes.',
      node: 'Your A still leads after several election timeouts.',
      risk: 'It can commit nothing, and its heartbeats keep B and C from replacing it.',
      hints: [
        'Which timer makes a leader check for a quorum? When does it run out here?',
        "A leader steps down after an election timeout without replies from a majority (thesis §6.2, and chapter 6). A client's command is not such a reply, so it must not postpone that check.",
        'Remove `act.restartElectionTimer()` from this rule.',
      ],
    });
  }
}

const forgottenOwnCopy: Attack = {
  name: 'a leader that crashes with its own copy in memory',
  rule: 'append-command',
  nodes: three,
  targets: ['A'],
  shows: { disks: true },
  play(run) {
    electA(run);
    run.partition(['A', 'B'], ['C']);
    const { effects } = run.request('A', 'x=1');
    // A correct leader may leave the sending to its next heartbeat.
    timeOut(run, 'A', 'heartbeat');
    if (
      !stores(run, 'B', 'x=1') ||
      run.stateOf('A').commitIndex !== logOf(run.stateOf('A')).lastIndex
    ) {
      failsJob({
        network: 'A client sends x=1 to the leader A, and B answers every message.',
        node: 'A heartbeat later, your A has not committed that write.',
        risk: 'The client keeps waiting.',
      });
    }
    const committed = formatLogCommands(run, 'A');

    reboot(run, 'A');
    if (formatLogCommands(run, 'A') !== committed) {
      beaten({
        network: `A copies x=1 only to B, commits ${committed}, and crashes.`,
        node: `Your A restarts with the log ${formatLogCommands(run, 'A')}.`,
        risk: 'Now only B has the log that was committed.',
        harm: () => electC(run, 'A', 'B'),
        // Writing x=1 at the wrong index calls for other hints than not writing it.
        ...(stores(run, 'A', 'x=1') && {
          hints: [
            'A did write x=1 to its disk. At which index, and where was it in memory?',
            'An entry must have the same index after a restart (§5.3). me.log.lastIndex is the index of the new entry only after the append.',
            'After the append, call `act.persist({ log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) } });`.',
          ],
        }),
      });
    }
    // `effects` is what A did when it received x=1. A write should not reset its election timer.
    if (resetsElectionTimer(effects)) keepDeafLeaderBusy(run);
  },
  hints: [
    'Which nodes does the leader count when it commits this entry? Which of them still have it after a crash?',
    'The leader counts its own log toward the majority, so its copy must be on disk before it commits (thesis §3.8). It may write while the entry travels (thesis §10.2.1), but it is simpler to write first.',
    'After the append, and before the loop that calls sendEntries, call `act.persist({ log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) } });`.',
  ],
  jobHints: [
    'Your `then` replaces the earlier one. Does the command still get into me.log?',
    'The leader appends a command as an entry of its own term, and replicates it (§5.3). A write to the disk does not change me.log.',
    'Begin with `me.log = me.log.append([{ term: me.currentTerm, command: request.command }])`.',
  ],
};

export const attacks = [
  forgottenVote,
  forgottenTerm,
  forgottenEntries,
  returningEntries,
  forgottenOwnCopy,
];
