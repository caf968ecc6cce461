// The last stop of the tour, the website's introduction to Raft. Its three servers have a bug: a
// leader says “done” without waiting for copies. The reader has to make them lose a write, with the
// moves of the earlier stops, and no move makes that impossible. Each move drives a `Play`, the
// simulated cluster, and returns the sentence that the reader then sees.

import type { World } from '../../lib/cluster/world.ts';
import { islandsOf } from '../../lib/cluster/world.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';
import { list } from '../../lib/trace/format-values.ts';
import { cutOff, elect, three, timeOut, write, writeTo } from './choices.ts';
import type { Play } from './play.ts';
import { commandsOf, holdersOf, lostWriteIn } from './play.ts';
import { needingCopies } from './rules.ts';
import type { TourChoice, Stop } from './stop.ts';

/**
 * `islandsOf` lists the groups of servers that reach each other. At most one server is cut off at
 * a time, and it forms a group of its own.
 */
const findCutOffNode = ({ world }: Play) =>
  islandsOf(world).find(({ length }) => length === 1)?.[0];

/** Returns the congratulation if a write has been lost, and otherwise the move's description. */
function announceWinOr(play: Play, description: string): string {
  const lost = lostWriteIn(play.moment);
  if (!lost) return description;
  return `You did it! ${lost.client} heard “done,” and now ${lost.command} is gone. That is why Raft waits for a majority.`;
}

/**
 * A leader overwrites an entry only once it has a write of its own for that position, which a
 * reader can't guess. Returns a tip about that if some log is longer than the newest leader's.
 */
function describeMissingWrite({ world, leaders: [newestLeader] }: Play): string | undefined {
  if (!newestLeader) return undefined;

  // This is the position, counted from 0, that the leader's next write would take.
  const position = commandsOf(world, newestLeader).length;
  const nodeWithLongerLog = three.find((id) => commandsOf(world, id).length > position);
  if (!nodeWithLongerLog) return undefined;

  const command = commandsOf(world, nodeWithLongerLog)[position];
  return `${newestLeader} needs a new write to put in the place of ${nodeWithLongerLog}’s ${command}.`;
}

function playWrite(play: Play, node: NodeId): string {
  const client = play.writes % 2 === 0 ? 'Ann' : 'Ben';
  const command = `x=${play.writes + 1}`;
  play.say(`${client} sends ${command} to ${node}.`);
  write(play, client, node, command);

  const holders = holdersOf(play.world, command);
  if (holders.length === 0) return `${node} is not a leader, so it turned ${client} away.`;
  return announceWinOr(
    play,
    holders.length === 1
      ? `${client} heard “done,” but only ${node} has ${command}.`
      : `${client} heard “done,” and ${command} got to ${list(holders)}. That one is safe.`,
  );
}

function playCutOff(play: Play, node: NodeId): string {
  play.cutOff(node);
  return play.leaders.includes(node)
    ? `${node} is cut off, and still believes that it leads. The others get no heartbeats.`
    : `${node} is cut off, and gets no heartbeats.`;
}

function playTimeout(play: Play, node: NodeId): string {
  play.say(`${node} times out, and asks for votes.`);
  elect(play, node);

  if (play.leaders.includes(node)) {
    const term = play.world.states[node]?.currentTerm;
    const tip = describeMissingWrite(play) ?? '';
    return announceWinOr(play, `${node} won the election, and leads term ${term}. ${tip}`.trim());
  }
  return findCutOffNode(play) === node
    ? `${node} has only its own vote, and needs two.`
    : `${node} got no second vote. Try it again in a higher term, or try a server whose log is not behind.`;
}

function playHeal(play: Play): string {
  const leadersBefore = play.leaders;
  play.act({ type: 'heal' });
  play.say('The network heals.');
  play.settle();

  const deposed = leadersBefore.filter((id) => !play.leaders.includes(id));
  const notices = deposed.map((id) => ` ${id} heard of a higher term, and gave up its crown.`);
  const status =
    play.leaders.length > 0
      ? (describeMissingWrite(play) ?? 'No write is lost yet.')
      : 'Now nobody leads.';
  return announceWinOr(play, `The network is whole.${notices.join('')} ${status}`);
}

/** Every choice is always listed. `isOff` disables the ones that are not possible now. */
function listChoices(play: Play): TourChoice[] {
  const isConnected = findCutOffNode(play) === undefined;
  const { leaderless } = play;
  return [
    ...writeTo(three, playWrite),
    ...cutOff(three, playCutOff).map((choice) => ({ ...choice, isOff: !isConnected })),
    // A server can time out only if it gets no heartbeats. `what` is the server's name.
    ...timeOut(three, playTimeout).map((choice) => ({
      ...choice,
      isOff: !leaderless.includes(choice.what),
    })),
    { verb: '', what: 'Heal the network', isOff: isConnected, play: playHeal },
  ];
}

/**
 * Returns the label of the next move toward a win, from any state. The plan is to cut off a leader,
 * strand a write on it, give another write to a newer leader, and heal the network.
 */
function suggestMove(play: Play): string {
  const cutOffNode = findCutOffNode(play);
  if (cutOffNode === undefined) return suggestMoveWhileConnected(play);
  return suggestMoveWhileCutOff(play, cutOffNode);
}

function suggestMoveWhileConnected({ world, leaders: [newestLeader] }: Play): string {
  if (!newestLeader) return `Time out ${findMostUpToDate(world, three)}`;

  // If a follower has a write that nobody else has, the leader's next write may replace it.
  const canOverwrite = three.some((id) => id !== newestLeader && hasStrandedWrite(world, id));
  return canOverwrite ? `Write to ${newestLeader}` : `Cut off ${newestLeader}`;
}

function suggestMoveWhileCutOff({ world, leaders }: Play, cutOffNode: NodeId): string {
  if (!hasStrandedWrite(world, cutOffNode)) {
    // Only a leader takes a write. If another server was cut off, we have to start over.
    return leaders.includes(cutOffNode) ? `Write to ${cutOffNode}` : 'Heal the network';
  }

  const rival = leaders.find((id) => id !== cutOffNode);
  if (!rival) {
    const others = three.filter((id) => id !== cutOffNode);
    return `Time out ${findMostUpToDate(world, others)}`;
  }

  const hasWriteInItsTerm = logIn(world, rival).lastTerm === world.states[rival]?.currentTerm;
  return hasWriteInItsTerm ? 'Heal the network' : `Write to ${rival}`;
}

/** Whether the last write in a node's log is on no other server. */
function hasStrandedWrite(world: World, node: NodeId): boolean {
  const lastCommand = commandsOf(world, node).at(-1);
  return lastCommand !== undefined && holdersOf(world, lastCommand).length === 1;
}

/** Finds the node whose log none of the others would refuse in an election (§5.4.1). */
function findMostUpToDate(world: World, nodes: readonly NodeId[]): NodeId | undefined {
  const bestFirst = nodes.toSorted((a, b) => {
    const logA = logIn(world, a);
    const logB = logIn(world, b);
    return logB.lastTerm - logA.lastTerm || logB.lastIndex - logA.lastIndex;
  });
  return bestFirst[0];
}

const logIn = (world: World, node: NodeId) => logOf(world.states[node] ?? {});

export const challenge: Stop = {
  name: 'challenge',
  title: 'Finale: “done” comes too soon',
  setup: { node: needingCopies(1), nodes: three, before: (play) => elect(play, 'A') },
  steps: [
    {
      says: 'These servers have one bug: a leader says “done” at once, without waiting for copies.',
      planned: { Ann: 'x=1' },
      shows: {
        clients: true,
        logs: true,
        timers: true,
        terms: true,
        conflicts: true,
        lastIndex: 3,
      },
      task: {
        goal: 'Make a write vanish after it was “done.”',
        hint: 'Give a write to a leader that can’t pass it on. Then let a newer leader overwrite it with another.',
        choices: listChoices,
        isMet: (play) => lostWriteIn(play.moment) !== undefined,
        solution: suggestMove,
      },
    },
  ],
};
