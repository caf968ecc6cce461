// The first three stops of the tour, the website's introduction to Raft: why there is a leader, how
// it is replaced, and why that takes a majority. A stop is a small puzzle (see stop.ts). Each
// choice runs a script on a `Play`, the simulated cluster, and returns the sentence that the reader
// then sees.

import { roles } from '../01-roles/roles.ts';
import { voting } from '../03-voting/voting.ts';
import { crash, cutOff, elect, five, howMany, three, writeTo } from './choices.ts';
import { copying } from './copying.ts';
import type { Play } from './play.ts';
import { commandsOf } from './play.ts';
import { needingVotes } from './rules.ts';
import type { Stop } from './stop.ts';

const logsAgree = ({ world }: Play) =>
  new Set(world.nodes.map((id) => commandsOf(world, id).join())).size === 1;

export const why: Stop = {
  name: 'why',
  title: 'Three copies',
  setup: { node: copying, nodes: three },
  steps: [
    {
      says: 'A server can die, so you keep your data on three: A, B, and C. Ann wants to set x to 1.',
      planned: { Ann: 'x=1' },
      shows: { clients: true, logs: true, lastIndex: 3 },
      task: {
        goal: 'Send her write to any server.',
        choices: () =>
          writeTo(three, (play, node) => {
            play.write('Ann', node, 'x=1');
            play.say(`${node} stores it, and sends out copies.`);
            play.settle();
            return `All three have it. Each server keeps its writes in a list, its **log**. Same logs, same data.`;
          }),
        isMet: logsAgree,
        solution: () => 'Write to A',
      },
    },
    {
      says: 'Now two people write at the same moment. Ann will send x=2 to B. Ben has x=3.',
      planned: { Ann: 'x=2', Ben: 'x=3' },
      task: {
        goal: 'Send Ben’s write so that all three logs stay the same.',
        choices: () =>
          writeTo(three, (play, node) => {
            play.write('Ann', 'B', 'x=2');
            play.write('Ben', node, 'x=3');
            play.say('Each server stores a write as soon as it gets it.');
            play.settle();
            return logsAgree(play)
              ? 'Both writes went through B, so everybody got them in B’s order. Any other choice mixes them up.'
              : `B and ${node} each put their own write first. Now x is 3 on B, but 2 on ${node}.`;
          }),
        isMet: logsAgree,
        solution: () => 'Write to B',
      },
    },
    {
      says: 'That is Raft’s first idea. All writes go through one server, the **leader**, and the others follow its order.',
    },
  ],
};

/**
 * Lets the first server that misses the heartbeats take over, and returns that server. If every
 * server gets heartbeats, this plays a round of them, and returns undefined.
 */
function takeOver(play: Play) {
  // `leaderless` lists the servers that get no heartbeats, by whose timer runs out first.
  const [first] = play.leaderless;
  if (first) play.timeOut(first);
  else play.beat();
  play.settle();
  return first;
}

/** A cluster of chapter 1's nodes, which take the lead without an election. */
const ledBy = (leader: string) => ({
  node: roles,
  nodes: three,
  before: (play: Play) => elect(play, leader),
});

export const election: Stop = {
  name: 'election',
  title: 'Who takes over?',
  setup: ledBy('A'),
  steps: [
    {
      says: 'A wears the crown, and keeps sending **heartbeats**: “I’m still here.” Each one refills the ring around B and C, which is a timer.',
      shows: { timers: true },
      task: {
        goal: 'Get the crown onto another server.',
        choices: () =>
          crash(three, (play, node) => {
            play.crash(node);
            play.say(`${node} crashes. Watch the timers.`);
            const successor = takeOver(play);
            return successor
              ? `The heartbeats stopped, and ${successor}’s timer ran out first. ${successor} **timed out**, and took over.`
              : `${node} is gone, but A’s heartbeats keep coming. Nobody has a reason to take over.`;
          }),
        isMet: ({ leaders }) => !leaders.includes('A'),
        solution: () => 'Crash A',
      },
    },
    {
      says: 'A is back, and follows B. So far, whoever times out just takes the crown. Is that safe?',
      setup: ledBy('B'),
      task: {
        goal: 'Get two leaders at once.',
        choices: () => [
          ...crash(three, (play, node) => {
            play.crash(node);
            play.say(`${node} crashes.`);
            const successor = takeOver(play);
            return successor
              ? `${successor} took over, but B is gone, so that is still one leader. What if B only seemed to be gone?`
              : 'B’s heartbeats still reach the server that is left, so it doesn’t time out.';
          }),
          ...cutOff(three, (play, node) => {
            play.cutOff(node);
            play.say(`${node} still runs, but no message gets in or out.`);
            const successor = takeOver(play);
            return `To ${successor}, a broken network looks just like a crashed leader. Two leaders would mix up the logs again.`;
          }),
        ],
        isMet: ({ leaders }) => leaders.length > 1,
        solution: () => 'Cut off B',
      },
    },
  ],
};

export const majority: Stop = {
  name: 'majority',
  title: 'How many votes?',
  setup: {
    node: voting,
    nodes: five,
    // A and C have the fastest clocks, so each is the first on its side to time out.
    clockRates: { A: 1, B: 0.72, C: 0.95, D: 0.7, E: 0.68 },
    before: (play) => play.cutOff('A', 'B'),
  },
  steps: [
    {
      says: 'New rule: a server that times out must win an election. Here are five, on a broken network. A and C are about to try.',
      shows: { timers: true, majorities: true },
      task: {
        goal: 'Set the rule so that exactly one of them wins.',
        choices: () =>
          howMany('Votes needed:', (play, votes) => {
            play.node = needingVotes(votes);
            play.say('The timers run down.');
            play.timeOut('A');
            play.timeOut('C');
            play.say('A and C vote for themselves, and ask the others.');
            play.settle();
            if (play.leaders.length > 1) {
              const votesNeeded = votes === 1 ? 'one vote' : 'two votes';
              return `Each side has enough servers for ${votesNeeded}, so both got a leader.`;
            }
            return play.leaders.length === 0
              ? `Neither side has ${votes} servers, so nobody leads, and nobody can write.`
              : 'C got three votes and leads. A got only two.';
          }),
        isMet: ({ leaders }) => leaders.length === 1,
        solution: () => 'Votes needed: 3',
      },
    },
    {
      says: 'Three of five is a **majority**: more than half. Each server has one vote in an election, so two candidates can never both win it.',
      shows: { verdicts: true },
    },
  ],
};
