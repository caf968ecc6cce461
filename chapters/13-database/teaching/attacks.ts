// The attacks on the exercise of chapter 13, in the order in which a student meets them. Most
// mistakes here only waste time or messages (`isOnlySlower`). A round is a numbered batch of
// AppendEntries, one for each peer. Once a majority replies, it confirms the reads that arrived
// before it began (thesis §6.4). See lib/chapter/attack.ts for how to read an attack.

import {
  campaign,
  countInFlight,
  deliverNewest,
  electA,
  exchangeNewest,
  lastIndexOf,
  collectClientResults,
  three,
  timeOut,
} from '../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../lib/chapter/attack.ts';
import type { Hint } from '../../../lib/chapter/task.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Step } from '../../../lib/cluster/step.ts';

const read = (run: Run, client: string) =>
  run.request('A', { command: 'x?', client, sequence: 1, read: 'index' });

/** Counts the AppendEntries that are in flight from A to B. */
const countAppendsToB = (run: Run) => countInFlight(run, 'AppendEntries', 'A', 'B');

function write(run: Run, count: number): void {
  for (let value = 1; value <= count; value++) run.request('A', `x=${value}`);
}

/** B keeps up with one write after another, while all messages to C stay in flight. */
function expectNoRepeatsToSlowFollower(run: Run): void {
  for (let value = 1; value <= 4; value++) {
    run.request('A', `y=${value}`);
    run.settle('A', 'B');
  }

  const sent = countInFlight(run, 'AppendEntries', 'A', 'C');
  // Fewer messages than writes means that A has held back for C's reply.
  if (sent < 4) return;
  beaten({
    network: 'Four writes arrive one by one. B acknowledges each at once, but C is slow.',
    node: `Your A sends C ${sent} messages without waiting for a reply.`,
    risk: 'The follower that is already behind gets the same entries again with every write.',
    isOnlySlower: true,
    hints: [
      'B has replied, but C has not. Does your code tell them apart?',
      'An entry is committed once a majority has it, so a follower can still be busy with it. The leader decides for each follower whether to send now, or to wait for its reply (thesis §10.2.2).',
      'Call `sendNext(me, peer, act)` only for a peer with `me.nextIndex[peer] === me.log.lastIndex`.',
    ],
  });
}

const burstOfWrites: Attack = {
  name: 'a burst of writes',
  rule: 'append-command',
  nodes: three,
  targets: ['A'],
  play(run) {
    electA(run);
    write(run, 4);
    const sent = countAppendsToB(run);
    const network = 'Four writes reach an idle leader before any follower can reply.';
    const { length: answerCount } = collectClientResults(run, () => {
      run.settle();
      timeOut(run, 'A', 'heartbeat');
    });

    if (answerCount !== 4) {
      failsJob({
        network,
        node: `Your A confirms ${answerCount} of them, even after a heartbeat.`,
        risk: 'Each client needs an answer to its write.',
      });
    }
    if (sent === 0) {
      failsJob({
        network,
        node: 'Your A sends B none of them right away.',
        risk: 'The rule is too strict, and B has to wait for a heartbeat.',
        isOnlySlower: true,
      });
    }
    if (sent >= 4) {
      beaten({
        network,
        node: `Your A sends B ${sent} messages without waiting for a reply.`,
        risk: 'With many clients, the followers drown in small messages.',
        isOnlySlower: true,
      });
    }
    expectNoRepeatsToSlowFollower(run);
  },
  jobHints: [
    'Does the entry get into the log? Once it is there, what is the nextIndex of a follower that had everything?',
    'Batching should not delay a write when the leader is idle (thesis §10.2.2). A follower that lacks only the new entry gets it at once.',
    'After you append the entry, call `sendNext(me, peer, act)` for each peer with `me.nextIndex[peer] === me.log.lastIndex`.',
  ],
};

const crossingHeartbeat: Attack = {
  name: 'a reply that crosses a heartbeat',
  rule: 'catch-up',
  nodes: three,
  targets: ['A'],
  play(run) {
    electA(run);
    write(run, 8);
    run.roundTrip('AppendEntries', 'A', 'B');
    const network = 'While B stores one write, seven more reach A. Then B replies.';
    if (countAppendsToB(run) === 0) {
      failsJob({
        network,
        node: 'Your A sends it nothing.',
        risk: 'Those writes have to wait for a heartbeat.',
        isOnlySlower: true,
      });
    }

    run.deliver('AppendEntries', 'A', 'B');
    const missing = lastIndexOf(run, 'A') - lastIndexOf(run, 'B');
    if (missing > 0) {
      failsJob({
        network,
        node: `After the next message from your A, B still lacks ${missing} of them.`,
        risk: 'Their clients have to wait for more round trips. `sendNext` sends only a few entries, unless its `limits` are `large`.',
        isOnlySlower: true,
      });
    }

    run.request('A', 'y=1');
    run.timeout('A', 'heartbeat');
    const sentBefore = countAppendsToB(run);
    run.deliver('AppendEntriesReply', 'B', 'A');
    if (countAppendsToB(run) > sentBefore) {
      beaten({
        network: 'A heartbeat is carrying y=1 to B when an earlier reply from B arrives.',
        node: 'Your A sends B another message, although it has nothing new.',
        risk: 'Under load, each heartbeat can add one more stream of duplicates.',
        isOnlySlower: true,
      });
    }
  },
  jobHints: [
    "This is the reply to A's latest message. Does your condition hold for it, and how much fits into what you send?",
    'The entries that arrive while the leader waits for a reply go out together, as one batch (thesis §10.2.2).',
    'If `reply.round === me.round`, call `sendNext(me, reply.from, act, undefined, large)`.',
  ],
};

/** As a prologue, A and B commit more entries than fit into a small message. C gets none. */
function leaveCBehind(run: Run): void {
  run.prologue(() => {
    write(run, 8);
    run.settle('A', 'B');
    run.dropAll();
  });
}

/**
 * Checks the step in which A may have started a round for reads. Such a round postpones the next
 * heartbeat, so it has to carry what that heartbeat would. Otherwise, a follower whose replies come
 * too late for the rule catch-up gets only small messages.
 */
function expectRoundToCatchUpC(run: Run, { effects = [], sent = [] }: Step): void {
  const step = run.steps;
  const postponesHeartbeat = effects.some(
    (effect) => effect.type === 'restartTimer' && effect.timer === 'heartbeat',
  );
  const sendsToC = sent.some(
    ({ message }) => message.type === 'AppendEntries' && message.to === 'C',
  );
  if (!postponesHeartbeat || !sendsToC) return;

  deliverNewest(run, 'AppendEntries', 'A', 'C');
  const missing = lastIndexOf(run, 'A') - lastIndexOf(run, 'C');
  if (missing === 0) return;
  failsJob({
    network: 'C has missed some writes. Then A starts a round for a read.',
    node: `Your A postpones its heartbeat, and C still lacks ${missing} of them after that round's message.`,
    risk: 'While reads keep coming, no heartbeat is due, and a slow follower can fall further and further behind.',
    isOnlySlower: true,
    step,
    hints: [
      'A round for reads takes the place of the next heartbeat. How many entries does each of the two carry?',
      'Once a new round has begun, catch-up ignores replies to earlier ones. So a slow follower may get its entries only from the rounds, and `startRound` sends only a few, unless its `limits` are `large`.',
      'Call `startRound(me, act, large)`.',
    ],
  });
}

const sharingHints: Hint = [
  'How many reads can one round confirm? How can the leader tell that one is under way?',
  'One round serves all reads that arrived before it began (thesis §6.4), so reads can wait for a round together.',
  'If `confirmedRound(me) < me.round`, start no round, and let the read wait for `me.round + 1`.',
];

const burstOfReads: Attack = {
  name: 'a burst of reads',
  rule: 'read-by-index',
  nodes: three,
  targets: ['A'],
  play(run) {
    electA(run);
    const lastIndexBefore = lastIndexOf(run, 'A');
    let sent = 0;
    const { length: answerCount } = collectClientResults(run, () => {
      for (const client of ['Ann', 'Bob', 'Cy', 'Dee']) read(run, client);
      sent = countAppendsToB(run);
      run.settle();
      timeOut(run, 'A', 'heartbeat');
    });

    const network = 'Four reads reach an idle leader before any follower can reply.';
    if (answerCount < 4) {
      failsJob({
        network,
        node: `Your A answers ${answerCount} of them, even after a heartbeat.`,
        risk: 'Clients are left waiting in a healthy cluster.',
        isOnlySlower: true,
      });
    }
    expectNoEntryAfter(run, lastIndexBefore);
    if (sent >= 4) {
      beaten({
        network,
        node: `Your A sends B ${sent} messages without waiting for a reply.`,
        risk: 'Every additional reader makes more work for the followers.',
        isOnlySlower: true,
      });
    }

    leaveCBehind(run);
    expectRoundToCatchUpC(run, read(run, 'Eve'));
  },
  hints: sharingHints,
};

/** A learns of C's term, takes the lead back, and must answer a single read in one round trip. */
function readAlone(run: Run): void {
  timeOut(run, 'C', 'heartbeat');
  run.timeout('B', 'contact');
  campaign(run, 'A', 'B');
  run.settle();

  const readStep = run.steps + 1;
  let sent = 0;
  const { length: answerCount } = collectClientResults(run, () => {
    read(run, 'Eve');
    sent = countAppendsToB(run);
    for (let trips = 0; trips < sent; trips++) run.roundTrip('AppendEntries', 'A', 'B');
  });
  if (answerCount === 0) {
    failsJob({
      network: 'Later, A leads again, and a single read arrives while no round is under way.',
      node:
        sent > 0
          ? 'Your A starts a round, but does not answer when B confirms it.'
          : 'Your A starts no round for it, and no rule after read-by-index sees the request (last: true).',
      risk: 'The client waits longer than the one round trip that it needs.',
      isOnlySlower: true,
      step: readStep,
      hints: [
        'If no round is under way, which round can serve this read, and who starts it?',
        'Any round that begins after the read has arrived serves it (thesis §6.4), so an idle leader starts one at once. read-by-index has to do that itself, because no later rule sees the request.',
        'If `confirmedRound(me) === me.round`, call `startRound(me, act, large)`, and let the read wait for the new `me.round`.',
      ],
    });
  }
}

/** Ends the attack if a read has made A's log grow beyond this index. */
function expectNoEntryAfter(run: Run, index: number): void {
  if (lastIndexOf(run, 'A') > index) {
    failsJob({
      network: 'A client asks for x, and allows a read without the log.',
      node: 'Your A appends an entry for it.',
      risk: 'A majority has to write to disk just to look up a value.',
      isOnlySlower: true,
    });
  }
}

/**
 * Checks that reads wait for a round together. A rule that starts a round for every read is never
 * fooled by an old reply, but it doesn't do what the exercise asks.
 */
function expectReadsToShareRound(run: Run): void {
  const sentBefore = countAppendsToB(run);
  for (const client of ['Bob', 'Cy', 'Dee', 'Flo']) read(run, client);

  const sent = countAppendsToB(run) - sentBefore;
  if (sent < 4) return;
  failsJob({
    network: 'While A waits for the replies to a round, four more reads arrive.',
    node: `Your A sends B ${sent} more messages, instead of letting them wait for the next round.`,
    risk: 'Every additional reader makes more work for the followers.',
    isOnlySlower: true,
    hints: sharingHints,
  });
}

const oldRound: Attack = {
  name: 'a reply that is older than the read',
  rule: 'read-by-index',
  nodes: three,
  targets: ['A'],
  play(run) {
    electA(run);
    run.prologue(() => {
      write(run, 1);
      run.settle();
    });

    // B's reply to this heartbeat stays in flight while C takes over.
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    for (const id of ['B', 'C']) run.timeout(id, 'contact');
    campaign(run, 'C', 'B');
    run.request('C', 'x=2');
    run.settle('B', 'C');

    const lastIndexBefore = lastIndexOf(run, 'A');
    const [result] = collectClientResults(run, () => {
      read(run, 'Ann');
      run.deliver('AppendEntriesReply', 'B', 'A');
    });
    if (result !== undefined) {
      beaten({
        network:
          "The network holds B's reply to a heartbeat, while C takes over and commits x=2. Ann asks A for x, and then that reply arrives.",
        node: `Your A tells her that x is ${result}.`,
        risk: 'She misses a write that was confirmed before she asked.',
      });
    }
    expectNoEntryAfter(run, lastIndexBefore);
    expectReadsToShareRound(run);
    readAlone(run);
  },
};

const idleRounds: Attack = {
  name: 'rounds that nobody waits for',
  rule: 'begin-read-round',
  nodes: three,
  targets: ['A'],
  play(run) {
    run.timeout('A');
    if (countAppendsToB(run) > 0) {
      beaten({
        network: "A's election timer runs out, and no client has asked for anything.",
        node: 'Your A starts a round of heartbeats, although it does not lead.',
        risk: 'The others can mistake it for their leader.',
      });
    }

    for (const type of ['PreVote', 'RequestVote']) exchangeNewest(run, type, 'A', 'B');
    for (let trips = 0; trips < 4 && countAppendsToB(run) > 0; trips++) {
      run.roundTrip('AppendEntries', 'A', 'B');
    }
    if (countAppendsToB(run) > 0) {
      beaten({
        network: 'A leads a cluster without clients, and B replies to each message at once.',
        node: 'After four round trips, your A is still sending more, although no heartbeat is due.',
        risk: 'An idle cluster keeps its network busy.',
        isOnlySlower: true,
      });
    }

    run.timeout('A', 'heartbeat');
    const results = collectClientResults(run, () => {
      read(run, 'Ann');
      run.settle('A', 'B');
    });
    if (results.length === 0) {
      failsJob({
        network:
          'Ann asks for x while a round is under way. Then B replies, which completes that round.',
        node: 'Your A leaves her waiting.',
        risk: 'Her read is stuck until the next heartbeat.',
        isOnlySlower: true,
      });
    }

    // Bob's read has to wait for the heartbeat's round, so B's reply starts the next one.
    leaveCBehind(run);
    run.timeout('A', 'heartbeat');
    read(run, 'Bob');
    expectRoundToCatchUpC(run, exchangeNewest(run, 'AppendEntries', 'A', 'B'));
  },
  hints: [
    'Who needs this round? And what happens once a majority has replied to it?',
    'An extra round is there to confirm reads, and one round serves all that have arrived before it (thesis §6.4). If no read waits for it, the heartbeats are enough. Without that check, each round sets off the next, as fast as the network allows.',
    'The condition is `me.waitingReads.some((read) => read.round > me.round)`.',
  ],
  jobHints: [
    "Which round does Ann's read wait for, and who starts it?",
    'A read needs a round that began after it arrived (thesis §6.4). The leader starts that round as soon as the one before is confirmed.',
    'If `me.waitingReads.some((read) => read.round > me.round)`, call `startRound(me, act, large)`.',
  ],
};

export const attacks = [burstOfWrites, crossingHeartbeat, burstOfReads, oldRound, idleRounds];
