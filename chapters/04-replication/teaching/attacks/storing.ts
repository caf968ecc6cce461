// The attacks on how a follower checks and stores entries. See lib/chapter/attack.ts for how to
// read an attack.

import {
  campaign,
  deliverNewest,
  exchangeNewest,
  formatLogCommands,
  repliesYes,
  three,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { loseUnstoredWrite, loseWrite } from './lost-write.ts';

/** Checks the ordinary job of check-consistency: the follower accepts entries that fit its log. */
function expectAccepted(run: Run, leader: NodeId, follower: NodeId, network: string): void {
  if (!repliesYes(deliverNewest(run, 'AppendEntries', leader, follower))) {
    failsJob({
      network,
      node: `Your ${follower} does not accept it.`,
      risk: 'The rule is too strict, and with such followers, the write is not committed.',
    });
  }
}

/**
 * Shows the harm of A's keeping its old x=1: the leader counts A's acknowledgment, and tells A that
 * index 1 is committed. Returns false unless the two nodes then apply different commands there.
 */
function applyOldEntry(run: Run, leader: NodeId): string | false {
  deliverNewest(run, 'AppendEntriesReply', 'A', leader);
  run.timeout(leader, 'heartbeat');
  deliverNewest(run, 'AppendEntries', leader, 'A');
  const hasAppliedFirst = (id: NodeId, command: string) =>
    (run.stateOf(id).lastApplied ?? 0) > 0 &&
    logOf(run.stateOf(id)).entryAt(1)?.command === command;
  return (
    hasAppliedFirst('A', 'x=1') &&
    hasAppliedFirst(leader, 'x=2') &&
    `Then A applies x=1 where ${leader} has applied x=2.`
  );
}

export const oldLeadersEntry: Attack = {
  name: "an old leader's entry just before the new ones",
  rule: 'check-consistency',
  nodes: three,
  targets: three,
  play(run) {
    run.prologue(() => {
      campaign(run, 'A', 'B');
      run.request('A', 'x=1');
      run.dropAll();
      campaign(run, 'B', 'C');
    });
    run.request('B', 'x=2');
    expectAccepted(run, 'B', 'C', 'B leads, and sends its first entry to C, whose log is empty.');
    campaign(run, 'C', 'B');
    run.request('C', 'x=3');
    expectAccepted(
      run,
      'C',
      'B',
      'B and C have the same log. C is elected, and sends B the next entry.',
    );
    if (repliesYes(deliverNewest(run, 'AppendEntries', 'C', 'A'))) {
      beaten({
        network:
          'A still has x=1 from when it led. The new leader, C, has x=2 there, and sends the entry after it.',
        node: `Your A accepts it, and has ${formatLogCommands(run, 'A')}.`,
        risk: 'C will believe that their logs are the same.',
        harm: () => applyOldEntry(run, 'C'),
      });
    }
    campaign(run, 'B', 'C');
    run.request('B', 'x=4');
    if (repliesYes(deliverNewest(run, 'AppendEntries', 'B', 'A'))) {
      beaten({
        network: 'A has only one entry when a new leader, B, sends it x=4 for index 3.',
        node: `Your A accepts it, and has ${formatLogCommands(run, 'A')}.`,
        risk: 'B will count on entries that A has never seen.',
        harm: () => applyOldEntry(run, 'B'),
        hints: [
          'What does A have at prevLogIndex, and what does your condition make of that?',
          'A log has no holes, so a follower also rejects entries if it has nothing at prevLogIndex (Fig. 2 AppendEntries 2). There, `termAt` returns undefined.',
          'The condition is `me.log.termAt(append.prevLogIndex) !== append.prevLogTerm`.',
        ],
      });
    }
  },
  hints: [
    "What does the follower have at prevLogIndex? Is it the leader's entry?",
    'A follower accepts entries only if it has an entry at prevLogIndex, and that entry has prevLogTerm (Fig. 2 AppendEntries 2). An index and a term identify an entry, and if two logs share one, they are the same up to there (§5.3).',
    'The condition is `me.log.termAt(append.prevLogIndex) !== append.prevLogTerm`. That includes a log that is too short.',
  ],
  jobHints: [
    'Your condition says when to reject. Why does it hold for this message, which fits?',
    "Entries fit if the follower's entry at prevLogIndex has prevLogTerm (Fig. 2 AppendEntries 2). That may be an earlier term than the leader's. Before the first entry, both numbers are 0, and so is `termAt(0)`.",
    'The condition is `me.log.termAt(append.prevLogIndex) !== append.prevLogTerm`.',
  ],
};

/** Checks the ordinary job of append-entries: A's newest message brings B up to date. */
function expectStored(run: Run, network: string): void {
  deliverNewest(run, 'AppendEntries', 'A', 'B');
  if (formatLogCommands(run, 'B') !== formatLogCommands(run, 'A')) {
    failsJob({
      network,
      node: `Your B ends up with ${formatLogCommands(run, 'B')}, but A has ${formatLogCommands(run, 'A')}.`,
      risk: 'B acknowledges the message, so A will count on a copy that does not exist.',
      harm: () => loseUnstoredWrite(run),
      hints: [
        'Everything in this message is new to B. Does your condition hold, and which log does `then` assign to `me.log`?',
        'A follower keeps its log up to and including prevLogIndex, and all new entries go right after that (Fig. 2 AppendEntries 4). `append` and `upTo` return a new log.',
        'The condition must hold if `lastIndexOf(append) > me.log.lastIndex`. In `then`, set `me.log = me.log.upTo(append.prevLogIndex).append(append.entries)`.',
      ],
    });
  }
}

const overlapHints: Hint = [
  'The follower has one entry of this message already. What happens to the other one?',
  'A message can begin with entries that the follower has, and go on with new ones. Those must still be appended (Fig. 2 AppendEntries 4).',
  'The condition must hold if `lastIndexOf(append) > me.log.lastIndex`. In `then`, set `me.log = me.log.upTo(append.prevLogIndex).append(append.entries)`.',
];

/**
 * Checks that B stores a message that begins with a committed entry. A commits x=3 with C and tells
 * B, but B's acknowledgment is still in flight, so A's next message has x=3 again.
 */
function resendCommitted(run: Run): void {
  exchangeNewest(run, 'AppendEntries', 'A', 'C');
  run.timeout('A', 'heartbeat');
  deliverNewest(run, 'AppendEntries', 'A', 'B');
  run.request('A', 'x=4');
  deliverNewest(run, 'AppendEntries', 'A', 'B');
  if (formatLogCommands(run, 'B') !== formatLogCommands(run, 'A')) {
    failsJob({
      network:
        'B knows that x=3 is committed, but its acknowledgment is slow. So A sends x=3 again, along with x=4.',
      node: `Your B acknowledges both, and has ${formatLogCommands(run, 'B')}.`,
      risk: 'A will count on a copy that does not exist.',
      harm: () => loseUnstoredWrite(run),
      hints: overlapHints,
    });
  }
}

export const repeatedEntries: Attack = {
  name: 'entries that arrive twice',
  rule: 'append-entries',
  nodes: three,
  targets: ['B'],
  play(run) {
    run.prologue(() => campaign(run, 'A', 'B'));
    run.request('A', 'x=1');
    expectStored(run, 'A sends its first entry to B.');
    run.request('A', 'x=2');
    deliverNewest(run, 'AppendEntries', 'A', 'B');
    const network = "B's acknowledgment of x=1 is slow, so A sends x=1 again, along with x=2.";
    if (formatLogCommands(run, 'B') === '[x=1]') {
      failsJob({
        network,
        node: 'Your B acknowledges both, but does not store x=2.',
        risk: 'The rule is too strict, and A will commit a write that only A has.',
        harm: () => loseUnstoredWrite(run),
        hints: overlapHints,
      });
    }
    if (formatLogCommands(run, 'B') !== '[x=1, x=2]') {
      beaten({
        network,
        node: `Your B ends up with ${formatLogCommands(run, 'B')}.`,
        risk: 'A will believe that their logs are the same.',
        harm() {
          deliverNewest(run, 'AppendEntriesReply', 'B', 'A');
          run.timeout('A', 'heartbeat');
          deliverNewest(run, 'AppendEntries', 'A', 'B');
          const follower = run.stateOf('B');
          const hasAppliedWrongWrite =
            follower.lastApplied === 2 && logOf(follower).entryAt(2)?.command === 'x=1';
          return (
            hasAppliedWrongWrite && 'Then both apply two entries, and x is 2 on A, but 1 on B.'
          );
        },
      });
    }
    deliverNewest(run, 'AppendEntriesReply', 'B', 'A');
    run.request('A', 'x=3');
    expectStored(run, 'B has acknowledged two entries, so A sends only the third.');
    resendCommitted(run);
  },
  hints: [
    'At which indexes does the leader have these entries, and where did the follower put them?',
    'The leader sends entries again until they are acknowledged, so a follower may have some already. They belong right after prevLogIndex, and only those that are not in the log yet are appended (Fig. 2 AppendEntries 4).',
    'In `then`, set `me.log = me.log.upTo(append.prevLogIndex).append(append.entries)`.',
  ],
};

export const overtakenEntries: Attack = {
  name: 'an AppendEntries that a later one has overtaken',
  rule: 'append-entries',
  nodes: three,
  targets: ['B'],
  play(run) {
    run.prologue(() => campaign(run, 'A', 'B'));
    run.request('A', 'x=1');
    run.request('A', 'x=2');
    expectStored(run, 'A sends B its first two entries in one message.');
    run.deliver('AppendEntriesReply', 'B', 'A');

    // Two older messages are still in flight to B, and they arrive newest first.
    for (const lateMessage of ['message with only x=1', 'heartbeat']) {
      deliverNewest(run, 'AppendEntries', 'A', 'B');
      if (formatLogCommands(run, 'B') !== '[x=1, x=2]') {
        beaten({
          network: `B has acknowledged x=1 and x=2 when an older ${lateMessage} arrives.`,
          node: `Your B ends up with ${formatLogCommands(run, 'B')}.`,
          risk: 'A still believes that their logs are the same.',
          harm: () => loseWrite(run, 'A', 'B', 'C'),
        });
      }
    }
  },
  hints: [
    'Does this message have any entry that the follower lacks? What happens to those that it had?',
    'A follower appends only the entries that are not in its log yet (Fig. 2 AppendEntries 4). A late message has none. It must change nothing, because the leader may have counted the entries after it.',
    'The condition is `lastIndexOf(append) > me.log.lastIndex`.',
  ],
};
