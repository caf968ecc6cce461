// The attacks on ReadIndex (thesis §6.4): a read that bypasses the log must still see the latest
// write. The leader first has a majority reply to a numbered batch of heartbeats, called a round.
// See lib/chapter/attack.ts for how to read an attack.

import { collectClientResults, three, timeOut } from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { readByAnn } from '../../scenarios/requests.ts';
import {
  ask,
  confirmB,
  electUninformedB,
  overwriteAt,
  startWithX,
  takeOver,
  valueAt,
} from './moves.ts';

/** Checks the ordinary job of read-by-index and note-round: a read on a healthy network. */
function expectOrdinaryRead(run: Run, leader: NodeId): void {
  const { lastIndex } = logOf(run.stateOf(leader));
  // The read has a sequence number of its own, so that it is no retry of Ann's earlier read.
  const [result] = ask(run, leader, { ...readByAnn, sequence: 3 });
  const x = valueAt(run, leader, 'x');
  const network = `Ann reads x at ${leader}, whose whole log is committed, and a majority replies to its next heartbeat.`;
  if (result !== x) {
    failsJob({
      network,
      node: `Your ${leader} gives her ${result ?? 'no result'}.`,
      risk: `It could safely have told her that x is ${x}.`,
    });
  }
  if (logOf(run.stateOf(leader)).lastIndex > lastIndex) {
    failsJob({
      network,
      node: `Your ${leader} puts the read in its log.`,
      risk: 'That is safe, but too strict: the read costs as much as a write.',
      isOnlySlower: true,
    });
  }
}

/** Returns the readIndex of the oldest waiting read. If a rule answers at once, no read waits. */
function readIndexAt(run: Run, id: NodeId): number | undefined {
  const reads: unknown = Reflect.get(run.stateOf(id), 'waitingReads');
  if (!Array.isArray(reads)) return undefined;
  const index: unknown = Reflect.get(Object(reads[0]), 'readIndex');
  return typeof index === 'number' ? index : undefined;
}

const jobHints: Hint = [
  'Does your condition take this read? If so, are its readIndex and its round ever reached?',
  'A leader that knows what is committed needs no entry for a read. The read waits only for what is committed so far, and for one round of heartbeats (thesis §6.4).',
  'The condition must hold if `me.log.termAt(me.commitIndex) === me.currentTerm`. Call `startRound(me, act)`, and add the read with `readIndex: me.commitIndex, round: me.round`.',
];

export const replacedLeader: Attack = {
  name: 'a read at a leader that has been replaced',
  rule: 'read-by-index',
  nodes: three,
  targets: ['A', 'B'],
  shows: { stores: true },
  play(run) {
    startWithX(run);
    const confirmedRound = Number(Reflect.get(run.stateOf('A'), 'round'));

    // ReadIndex assumes nothing about clocks, so A may stall for any time.
    takeOver(run, 'B', 'C');
    overwriteAt(run, 'B', 'C');
    const results = collectClientResults(run, () => {
      run.request('A', readByAnn);
      run.timeout('A', 'heartbeat');
    });
    if (results.includes('1')) {
      beaten({
        network:
          "While A is stalled, B takes over and commits Ben's x=2. Then A wakes up, and Ann asks it for x.",
        node: `Your A answers 1 before it hears from anybody: round ${confirmedRound} had been confirmed before the read arrived.`,
        risk: 'Ann misses a write that was done before she asked.',
      });
    }

    run.settle();
    expectOrdinaryRead(run, 'B');
  },
  hints: [
    'When did the followers send the replies that the leader relies on? What could have happened between then and the read?',
    'A leader may have been replaced without knowing it. So it exchanges heartbeats with a majority before it answers (§8), in a round that starts after the read has arrived (thesis §6.4).',
    'Call `startRound(me, act)` first. Then add the read with `readIndex: me.commitIndex, round: me.round`.',
  ],
  jobHints,
};

export const newLeader: Attack = {
  name: 'a read at a leader that was just elected',
  rule: 'read-by-index',
  nodes: three,
  targets: ['B'],
  shows: { stores: true },
  play(run) {
    electUninformedB(run);
    const readStep = run.steps + 1;

    // A refusal is an answer, too: Ann can try again at once.
    let isAnswered = false;
    run.listen(({ effects = [] }) => {
      isAnswered ||= effects.some(
        (effect) => effect.type === 'answer' && effect.command === readByAnn.command,
      );
    });

    const results = collectClientResults(run, () => run.request('B', readByAnn));
    const readIndex = readIndexAt(run, 'B');
    const laterResults = collectClientResults(run, () => {
      run.timeout('B', 'heartbeat');
      confirmB(run);
    });

    const readIndexClause =
      readIndex === undefined ? '' : `gives the read readIndex ${readIndex}, and `;
    const indexOfWrite = run.log('B').findIndex(({ command }) => command === 'x=2') + 1;
    if ([...results, ...laterResults].includes('1')) {
      beaten({
        network:
          'A tells Ben that x=2 is done, and crashes. B is elected, and Ann asks it for x right away.',
        node: `Your B ${readIndexClause}answers 1, although x=2 is in its log at index ${indexOfWrite}.`,
        risk: "To Ann, Ben's write has vanished.",
      });
    }

    // B now commits its no-op, so it has no reason left to keep Ann waiting.
    run.settle();
    timeOut(run, 'B', 'heartbeat');
    // This must be noted before the next read, whose answer would set `isAnswered`, too.
    const isIgnored = !isAnswered;
    expectOrdinaryRead(run, 'B');
    if (isIgnored) {
      failsJob({
        network: 'B is elected, and Ann asks it for x before its no-op is committed.',
        node: 'Your B takes the read, but has not answered it even a heartbeat after that commit.',
        risk: 'Ann has to time out and ask again.',
        isOnlySlower: true,
        step: readStep,
        hints: [
          'Your rule fires for this read. What becomes of the read then, and what would happen if the rule did not fire?',
          'A new leader may put off a read until its no-op is committed (thesis §6.4), but should still answer it. Once this rule fires, no later rule sees the request, even if `then` returns early. A read that the condition turns down goes through the log.',
          'Make `me.log.termAt(me.commitIndex) === me.currentTerm` the condition, and let `then` always add the read.',
        ],
      });
    }
  },
  hints: [
    'The new leader has every committed entry in its log. Does it know which of them are committed?',
    "A new leader's commitIndex may be behind that of the leader before it. It has caught up once an entry of its own term is committed, such as its no-op (§8, thesis §6.4).",
    'The condition is `me.log.termAt(me.commitIndex) === me.currentTerm`.',
  ],
  jobHints,
};

export const lateReply: Attack = {
  name: 'a reply to a round of an earlier term',
  rule: 'note-round',
  nodes: three,
  targets: ['A', 'C'],
  shows: { stores: true },
  play(run) {
    startWithX(run);

    // B's reply to this round stays in flight.
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    run.settle('A', 'C');

    // A leads a new term, in which it numbers its rounds from 1 again. Then C replaces it.
    run.crash('A');
    run.restart('A');
    takeOver(run, 'A', 'C');
    run.settle('A', 'C');
    takeOver(run, 'C', 'B');
    overwriteAt(run, 'C', 'B');

    run.request('A', readByAnn);
    // A leader may leave the read's round to its next heartbeat.
    run.timeout('A', 'heartbeat');
    const results = collectClientResults(run, () => run.deliver('AppendEntriesReply', 'B', 'A'));
    if (results.includes('1')) {
      beaten({
        network:
          'The network holds a reply from B while A restarts, is elected again, and is replaced by C. It arrives just after Ann asks A for x.',
        node: 'Your A counts it, and answers 1.',
        risk: 'But C has already committed x=2.',
      });
    }

    run.settle();
    expectOrdinaryRead(run, 'C');
  },
  hints: [
    'When did the leader start the round that this reply is for?',
    'A reply confirms a leader only for the term in which it was sent (thesis §6.4). Our leaders number their rounds from 1 in each term, so an old reply can pass for a new one, although its sender may follow somebody else by now.',
    'The condition is `reply.term === me.currentTerm`. It does not matter whether the follower accepted the entries.',
  ],
  jobHints: [
    'The followers have replied to the round that this read waits for. Which part of your condition turns them down?',
    "Any reply in the leader's own term shows that its sender knew of no newer leader (thesis §6.4). A rule that is stricter can leave reads waiting.",
    'The condition must hold if `reply.term === me.currentTerm`.',
  ],
};
