// The attacks on how a leader counts acknowledgments. See lib/chapter/attack.ts for how to read an
// attack.

import {
  campaign,
  exchangeNewest,
  five,
  three,
  timeOut,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { loseWrite } from './lost-write.ts';

/** How far A, the leader in these attacks, believes that a follower's log matches its own. */
const matchIndexOf = (run: Run, follower: NodeId): number =>
  run.stateOf('A').matchIndex?.[follower] ?? 0;

/** Checks the ordinary job of count-acknowledgment: B acknowledges A's log, and A notes that. */
function expectCounted(run: Run): void {
  exchangeNewest(run, 'AppendEntries', 'A', 'B');
  const { lastIndex } = logOf(run.stateOf('A'));
  if (matchIndexOf(run, 'B') !== lastIndex) {
    failsJob({
      network: `B stores A's entries up to index ${lastIndex}, and acknowledges them right away.`,
      node: `Your A has matchIndex ${matchIndexOf(run, 'B')} for B.`,
      risk: 'A leader that is too strict with replies leaves its clients waiting.',
      hints: [
        "B's reply is a perfectly good acknowledgment. Which part of your condition turns it down?",
        'When a follower accepts entries, the leader updates its matchIndex (Fig. 2 Leaders 3). One reply may acknowledge one entry or several.',
        'The condition must hold if `reply.success` is true, `reply.term` equals `me.currentTerm`, and `reply.lastIndex` is greater than `me.matchIndex[reply.from] ?? 0`.',
      ],
    });
  }
}

export const rejection: Attack = {
  name: 'a follower that rejects the entries',
  rule: 'count-acknowledgment',
  nodes: three,
  targets: ['A'],
  shows: { logs: true },
  play(run) {
    run.prologue(() => {
      campaign(run, 'B', 'A');
      run.request('B', 'x=1');
      run.settle('A', 'B');
      run.dropAll();
      campaign(run, 'A', 'B');
    });
    run.request('A', 'x=2');
    exchangeNewest(run, 'AppendEntries', 'A', 'C');
    if (matchIndexOf(run, 'C') > 0) {
      beaten({
        network: 'C has missed x=1, so it rejects x=2.',
        node: `Your A notes that C stores everything up to index ${matchIndexOf(run, 'C')}.`,
        risk: "But C's log is empty.",
        harm: () => loseWrite(run, 'A', 'B', 'C'),
      });
    }
    expectCounted(run);
  },
  hints: [
    'What did the follower answer, and what does it store?',
    'The leader updates matchIndex only if the AppendEntries was successful (Fig. 2 Leaders 3). A rejection has a lastIndex, too, but the follower has not stored those entries.',
    'Add `reply.success` to the condition.',
  ],
};

export const reorderedReplies: Attack = {
  name: 'acknowledgments that arrive out of order',
  rule: 'count-acknowledgment',
  nodes: five,
  targets: ['A'],
  shows: { logs: true },
  play(run) {
    run.prologue(() => timeOut(run, 'A'));
    run.request('A', 'x=1');
    run.deliver('AppendEntries', 'A', 'B');
    run.request('A', 'x=2');
    expectCounted(run);
    run.deliver('AppendEntriesReply', 'B', 'A');
    // This mistake only wastes time and messages. But it is not marked `isOnlySlower`, because the
    // rubric holds a leader to Figure 2, where matchIndex only grows.
    if (matchIndexOf(run, 'B') < 2) {
      beaten({
        network: 'B acknowledges x=1 and then x=2, but the network swaps the two replies.',
        node: 'Your A forgets that B has x=2.',
        risk: 'So it has to send that entry again.',
        harm() {
          exchangeNewest(run, 'AppendEntries', 'A', 'C');
          return (
            run.stateOf('A').commitIndex !== 2 &&
            'When C acknowledges it too, a majority has it, but the client still has to wait.'
          );
        },
      });
    }
  },
  hints: [
    'What did the leader know about this follower before the reply arrived? Does the reply tell it anything new?',
    'matchIndex increases monotonically (Fig. 2, State on leaders). Replies can overtake each other, so a lower lastIndex is only old news.',
    'Add `reply.lastIndex > (me.matchIndex[reply.from] ?? 0)` to the condition.',
  ],
};

export const staleReply: Attack = {
  name: 'an acknowledgment from an earlier term',
  rule: 'count-acknowledgment',
  nodes: three,
  targets: ['A'],
  shows: { logs: true },
  play(run) {
    run.prologue(() => timeOut(run, 'A'));
    run.request('A', 'x=1');
    run.deliver('AppendEntries', 'A', 'B');
    // While B's reply is in flight, A loses the lead to C, and then wins it back.
    campaign(run, 'C', 'A');
    campaign(run, 'A', 'C');
    run.deliver('AppendEntriesReply', 'B', 'A');
    // No follower deletes entries yet, so this chapter has no run that shows the harm.
    if (matchIndexOf(run, 'B') > 0) {
      beaten({
        network:
          'B acknowledges x=1, but the network holds that reply until A has lost the lead and won it back.',
        node: 'Your A counts it.',
        risk: 'That does no harm here, because B still has x=1. From chapter 5 on, in a larger cluster, another leader may have overwritten it by then. A would count a copy that is gone.',
      });
    }
    run.request('A', 'x=2');
    expectCounted(run);
    run.request('A', 'x=3');
    expectCounted(run);
  },
  hints: [
    'When were the entries sent that this reply acknowledges? What may have happened to the two logs since?',
    'A new leader knows nothing about the other logs, so matchIndex starts at 0 (Fig. 2, State on leaders). A reply from an earlier term proves nothing, either: by now, the leader or the follower may have other entries at those indexes.',
    'Add `reply.term === me.currentTerm` to the condition.',
  ],
};
