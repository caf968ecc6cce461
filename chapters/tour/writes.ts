// The later stops of the tour, the website's introduction to Raft: when a write is safe, and the
// three ways in which it could still get lost. A stop is a small puzzle (see stop.ts). Each choice
// runs a script on a `Play`, the simulated cluster, and returns the sentence that the reader then
// sees.

import type { World } from '../../lib/cluster/world.ts';
import { fieldOf } from '../../lib/presentation/moment/step-summary.ts';
import type { TwoMajorities } from '../../lib/presentation/picture/scene.ts';
import { carriesOnly } from '../../lib/presentation/narrator/messages.ts';
import type { Message, RaftNode } from '../../lib/node/contract.ts';
import { list } from '../../lib/trace/format-values.ts';
import { elect, five, timeOut, write, writeTo } from './choices.ts';
import type { Play, Setup } from './play.ts';
import { holdersOf, lostWriteIn } from './play.ts';
import { obeyingOlderTerms, needingCopies, raft, votingForAnyLog, votingIf } from './rules.ts';
import type { TourChoice, Shown, Stop } from './stop.ts';

/** What the picture shows at all of these stops. `lastIndex` makes room for two log entries. */
const basicPicture: Shown = {
  clients: true,
  logs: true,
  timers: true,
  majorities: true,
  lastIndex: 2,
};

const isLost = (play: Play) => lostWriteIn(play.moment) !== undefined;
const isDone = (play: Play, command: string) => play.statusOf(command) === 'done';

/**
 * Returns the factor for a message's latency. Ann's write takes 1, 2.3, 3.6, and 4.9 times the
 * normal latency to reach B, C, D, and E. A reply takes 1, so each reply is back before the next
 * server has the write.
 */
function slowness(message: Message): number {
  const isAnnsWrite = message.from === 'A' && carriesOnly(message, 'x=1');
  if (!isAnnsWrite) return 1;

  // B has position 1, which gives a factor of 1. Each later server adds 1.3.
  const position = five.indexOf(message.to);
  return 1.3 * position - 0.3;
}

const ledByA: Setup = { node: raft, nodes: five, slowness, before: (play) => elect(play, 'A') };

/**
 * Ann writes to A, which says “done” once `copies` servers have the write. Right then, the victims
 * crash.
 */
function writeAndCrash(
  play: Play,
  { copies, victims }: { copies: number; victims: readonly string[] },
): void {
  play.node = needingCopies(copies);
  play.write('Ann', 'A', 'x=1');
  play.say('A adds Ann’s write to its log, and sends out copies.');
  play.deliver(() => isDone(play, 'x=1'));
  play.say(`Ann hears “done.” Her write is on ${list(holdersOf(play.world, 'x=1'))}.`);
  for (const node of victims) play.crash(node);
  play.say(`${list(victims)} die.`);
  play.deliver();
}

const crashChoice = (...victims: string[]): TourChoice => ({
  verb: 'After “done,” crash',
  what: list(victims),
  play(play) {
    writeAndCrash(play, { copies: 2, victims });
    return isLost(play)
      ? 'Ann heard “done” when her write was only on A and B. Then both died, and no copy is left.'
      : `Ann’s write lives on, on ${list(holdersOf(play.world, 'x=1'))}. Who had it when she heard “done”?`;
  },
});

const waitChoice = (what: string, copies: number): TourChoice => ({
  verb: 'Wait for',
  what,
  play(play) {
    writeAndCrash(play, { copies, victims: ['A', 'B'] });
    play.say('C times out, and asks for votes.');
    elect(play, 'C');
    play.say('C is elected, and Ben writes.');
    write(play, 'Ben', 'C', 'x=2');
    return isDone(play, 'x=2')
      ? 'A and B died, but C still had Ann’s write. And three servers were left to store Ben’s.'
      : `Ann’s write survived. But only three servers are left, so Ben waits forever for ${copies} copies.`;
  },
});

export const commit: Stop = {
  name: 'commit',
  title: 'When is it done?',
  setup: ledByA,
  steps: [
    {
      says: 'A is in a hurry: it tells Ann “done” as soon as one other server has a copy. B is the quickest to get one.',
      planned: { Ann: 'x=1' },
      shows: basicPicture,
      task: {
        goal: 'Make her write vanish.',
        choices: () => [crashChoice('B', 'C'), crashChoice('A', 'C'), crashChoice('A', 'B')],
        isMet: isLost,
        solution: () => 'After “done,” crash A and B',
      },
    },
    {
      says: 'Rewind. Now a leader waits for more copies before it says “done.” A and B will die for good again, and then Ben will write.',
      planned: { Ann: 'x=1', Ben: 'x=2' },
      setup: ledByA,
      task: {
        goal: 'Keep Ann’s write, and get Ben’s done.',
        choices: () => [
          waitChoice('all five', 5),
          waitChoice('all but one', 4),
          waitChoice('a majority', 3),
        ],
        isMet: (play) => !isLost(play) && isDone(play, 'x=2'),
        solution: () => 'Wait for a majority',
      },
    },
    {
      says: 'Once a leader gets its new write onto a majority, the write is **committed**: Raft will never undo it. In the logs, it is filled in.',
      shows: { verdicts: true },
    },
  ],
};

/** A leads, but reaches only B, so Ann's write can't be committed. */
const leaderInMinority: Setup = {
  node: raft,
  nodes: five,
  before(play) {
    elect(play, 'A');
    play.cutOff('A', 'B');
    write(play, 'Ann', 'A', 'x=1');
  },
};

function sendBensWrite(play: Play, node: string): string {
  play.say(`Ben sends x=2 to ${node}.`);
  write(play, 'Ben', node, 'x=2');
  if (isDone(play, 'x=2')) {
    return 'C reaches three of five, so Ben’s write is committed. A still wears a crown, but it can’t commit anything.';
  }
  return play.statusOf('x=2') === 'refused'
    ? `${node} is not a leader. It only tells Ben to ask the last leader it has heard from.`
    : 'A took the write, but reaches only B. Two copies are no majority, so now Ben waits, too.';
}

export const cutOffLeader: Stop = {
  name: 'cut-off',
  title: 'A leader is cut off',
  setup: leaderInMinority,
  steps: [
    {
      says: 'The network broke, and Ann’s write is stuck on A and B. From now on, a timer runs out only when you say so.',
      planned: { Ben: 'x=2' },
      shows: { ...basicPicture, verdicts: true },
      task: {
        goal: 'Ben wants his write committed. What has to happen first?',
        choices: () => [
          ...writeTo(['A', 'C'], sendBensWrite),
          ...timeOut(['C'], (play, node) => {
            play.say('C gets no heartbeats. It times out, and asks for votes.');
            elect(play, node);
            return 'C won a new election with three votes. A has heard nothing of it, so there are two crowns.';
          }),
        ],
        isMet: ({ leaders }) => leaders.includes('C'),
        solution: () => 'Time out C',
      },
    },
    {
      says: 'Two leaders again, but no red alarm: they won different elections, and neither can commit without a majority. Only one side has that.',
      planned: { Ben: 'x=2' },
      task: {
        goal: 'Get Ben’s write committed.',
        choices: () => writeTo(five, sendBensWrite),
        isMet: (play) => isDone(play, 'x=2'),
        solution: () => 'Write to C',
      },
    },
  ],
};

const healChoice = (what: string, node: RaftNode): TourChoice => ({
  verb: 'Heal the network, and obey',
  what,
  play(play) {
    play.node = node;
    play.act({ type: 'heal' });
    play.say('The network heals, and the two leaders meet.');
    play.settle();
    return isLost(play)
      ? 'A’s log overwrote Ben’s x=2 everywhere. But Ben had been told “done.”'
      : 'A gave up its crown, and C’s log overwrote Ann’s x=1. That is allowed: she never heard “done.”';
  },
});

export const heal: Stop = {
  name: 'heal',
  title: 'Two crowns meet',
  setup: {
    ...leaderInMinority,
    before(play) {
      leaderInMinority.before?.(play);
      elect(play, 'C');
      write(play, 'Ben', 'C', 'x=2');
    },
  },
  steps: [
    {
      says: 'The network is about to heal. Only one leader can stay, and its log will overwrite the other’s.',
      shows: { ...basicPicture, verdicts: true, conflicts: true },
      task: {
        goal: 'Don’t lose a write that is done.',
        choices: () => [
          healChoice('A, elected first', obeyingOlderTerms),
          healChoice('C, elected last', raft),
        ],
        isMet: (play) => !isLost(play),
        solution: () => 'Heal the network, and obey C, elected last',
      },
    },
    {
      says: 'How did A know? By the **term**, the number of an election: A won term 1, and C term 2. Every message carries a term, and the higher one wins.',
      shows: { terms: true },
    },
    {
      says: 'Each write in a log is marked with a term, too: A took x=1 in term 1, and C took x=2 in term 2.',
    },
  ],
};

/** A has committed Ann's write without D and E, and has crashed. Voters don't compare logs yet. */
const twoServersBehind: Setup = {
  node: votingForAnyLog,
  nodes: five,
  before(play) {
    elect(play, 'A');
    play.cutOff('D', 'E');
    write(play, 'Ann', 'A', 'x=1');
    play.act({ type: 'heal' });
    play.crash('A');
  },
};

/** The candidates time out one after the other, until one wins. Then Ben writes to the winner. */
function campaign(play: Play, ...candidates: string[]): void {
  for (const node of candidates) {
    play.say(`${node} times out, and asks for votes.`);
    play.timeOut(node);
    play.settle();
    const hasLost = play.leaders.length === 0;
    if (hasLost) continue;
    play.say(`${node} wins, and Ben writes x=2.`);
    write(play, 'Ben', node, 'x=2');
    return;
  }
}

/** A choice of which logs a voter refuses. `node` is the program that votes that way. */
const refusalChoice = (what: string, node: RaftNode): TourChoice => ({
  verb: 'Refuse a log that is',
  what,
  play(play) {
    play.node = node;
    campaign(play, 'D', 'B');
    if (isLost(play)) {
      return 'D’s empty log is ahead of nobody’s, so D won again, and Ann’s write is lost.';
    }
    return play.leaders.length === 0
      ? 'B and C refused D, but D and E refused B, too. Nobody can get three votes.'
      : 'B and C refused D. Then B won, and copied Ann’s write to D and E.';
  },
});

/**
 * Describes a diagram of two overlapping majorities: the servers that had Ann's write when A
 * committed it, and those whose votes B has counted.
 */
function compareMajorities({ states }: World): TwoMajorities {
  const storers = ['A', 'B', 'C'];
  const votes = fieldOf(states.B, 'votesGranted');
  const voters = five.filter((node) => Array.isArray(votes) && votes.includes(node));
  const shared = storers.filter((node) => voters.includes(node));
  return {
    nodes: five,
    shared,
    question: 'Could B have won without the write?',
    majorities: [
      { label: 'stored Ann’s write', voters: five, chosen: storers },
      { label: 'elected B', voters: five, chosen: voters },
    ],
    answer: `No: ${list(shared)} ${shared.length > 1 ? 'are' : 'is'} in both`,
  };
}

export const restriction: Stop = {
  name: 'restriction',
  title: 'Who may lead?',
  setup: twoServersBehind,
  steps: [
    {
      says: 'Ann’s write was committed on A, B, and C. Then A died. Our rules still have a hole, and Ben is about to write.',
      planned: { Ben: 'x=2' },
      shows: { ...basicPicture, verdicts: true, terms: true, conflicts: true },
      task: {
        goal: 'Pick a new leader that loses Ann’s write.',
        choices: () =>
          timeOut(five.slice(1), (play, node) => {
            campaign(play, node);
            return isLost(play)
              ? `${node} never had Ann’s write, and won anyway. The leader’s log wins, so x=2 overwrote it on B and C.`
              : `${node} has Ann’s write, and copied it to the others. Who doesn’t have it at the start?`;
          }),
        isMet: isLost,
        solution: () => 'Time out D',
      },
    },
    {
      says: 'Rewind. This time, each voter compares the candidate’s log with its own. D will ask first, and then B.',
      planned: { Ben: 'x=2' },
      setup: twoServersBehind,
      task: {
        goal: 'Keep Ann’s write, and still get a leader.',
        // `votingIf` takes the logs to accept. A positive comparison means that the candidate's log
        // is ahead of the voter's.
        choices: () => [
          refusalChoice(
            'different',
            votingIf((comparison) => comparison === 0),
          ),
          refusalChoice('behind', raft),
          refusalChoice(
            'ahead',
            votingIf((comparison) => comparison <= 0),
          ),
        ],
        isMet: (play) => !isLost(play) && play.leaders.length > 0,
        solution: () => 'Refuse a log that is behind',
      },
    },
    {
      says: 'So Raft’s voters refuse a log that is **behind** their own: its last write is from a lower term, or from the same term in a shorter log.',
    },
    {
      says: 'A committed write is on a majority, and a winner needs a majority. The two always share a server, and it refuses anybody who lacks the write.',
      shows: { majorities: false },
      twoMajorities: compareMajorities,
    },
  ],
};
