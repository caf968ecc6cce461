// The last stop of the tour: the reader makes a bug lose a write, with the moves of the earlier stops. No move loses for good.

import { islandsOf } from '../../lib/cluster/world.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';
import { list } from '../../lib/trace/format-values.ts';
import { cutOff, elect, three, timeOut, write, writeTo } from './choices.ts';
import type { Play } from './play.ts';
import { commandsOf, holdersOf, lostWriteIn } from './play.ts';
import { needingCopies } from './rules.ts';
import type { TourChoice, Stop } from './stop.ts';

const aloneIn = ({ world }: Play) => islandsOf(world).find(({ length }) => length === 1)?.[0];

/** A move's own words, unless it has won. */
function told(play: Play, says: string): string {
  const lost = lostWriteIn(play.moment);
  if (!lost) return says;
  return `You did it! ${lost.client} heard “done,” and now ${lost.command} is gone. That is why Raft waits for a majority.`;
}

/** A leader overwrites nothing until it has a write of its own for that place, which a reader can't guess. */
function sayMissingWrite({ world, leaders: [newest] }: Play): string | undefined {
  if (!newest) return undefined;
  const place = commandsOf(world, newest).length;
  const longer = three.find((id) => commandsOf(world, id).length > place);
  return (
    longer &&
    `${newest} needs a new write to put in the place of ${longer}’s ${commandsOf(world, longer)[place]}.`
  );
}

function writes(play: Play, node: NodeId): string {
  const client = play.writes % 2 === 0 ? 'Ann' : 'Ben';
  const command = `x=${play.writes + 1}`;
  play.say(`${client} sends ${command} to ${node}.`);
  write(play, client, node, command);
  const holders = holdersOf(play.world, command);
  if (holders.length === 0) return `${node} is not a leader, so it turned ${client} away.`;
  return told(
    play,
    holders.length === 1
      ? `${client} heard “done,” but only ${node} has ${command}.`
      : `${client} heard “done,” and ${command} got to ${list(holders)}. That one is safe.`,
  );
}

function cuts(play: Play, node: NodeId): string {
  play.cutOff(node);
  return play.leaders.includes(node)
    ? `${node} is cut off, and still believes that it leads. The others get no heartbeats.`
    : `${node} is cut off, and gets no heartbeats.`;
}

function timesOut(play: Play, node: NodeId): string {
  play.say(`${node} times out, and asks for votes.`);
  elect(play, node);
  if (play.leaders.includes(node)) {
    return told(
      play,
      `${node} won the election, and leads term ${play.world.states[node]?.currentTerm}. ${sayMissingWrite(play) ?? ''}`.trim(),
    );
  }
  return aloneIn(play) === node
    ? `${node} has only its own vote, and needs two.`
    : `${node} got no second vote. Try it again in a higher term, or try a server whose log is not behind.`;
}

function heals(play: Play): string {
  const before = play.leaders;
  play.act({ type: 'heal' });
  play.say('The network heals.');
  play.settle();
  const deposed = before.filter((id) => !play.leaders.includes(id));
  const news = deposed.map((id) => ` ${id} heard of a higher term, and gave up its crown.`);
  const rest =
    play.leaders.length > 0
      ? (sayMissingWrite(play) ?? 'No write is lost yet.')
      : 'Now nobody leads.';
  return told(play, `The network is whole.${news.join('')} ${rest}`);
}

function choices(play: Play): TourChoice[] {
  const isWhole = aloneIn(play) === undefined;
  const { leaderless } = play;
  return [
    ...writeTo(three, writes),
    ...cutOff(three, cuts).map((each) => ({ ...each, isOff: !isWhole })),
    ...timeOut(three, timesOut).map((each) => ({
      ...each,
      isOff: !leaderless.includes(each.what),
    })),
    { verb: '', what: 'Heal the network', isOff: isWhole, play: heals },
  ];
}

/** Leaves a write on a lone leader, and has a newer leader overwrite it. */
function solution(play: Play): string {
  const { world, leaders } = play;
  const alone = aloneIn(play);
  const [newest] = leaders;
  const lastOf = (id: NodeId) => commandsOf(world, id).at(-1) ?? '';
  const stranded = three.find((id) => id !== newest && holdersOf(world, lastOf(id)).length === 1);
  const logAt = (id: NodeId) => logOf(world.states[id] ?? {});
  const best = (some: readonly NodeId[]) =>
    some.toSorted(
      (a, b) => logAt(b).lastTerm - logAt(a).lastTerm || logAt(b).lastIndex - logAt(a).lastIndex,
    )[0];
  if (alone === undefined) {
    if (!newest) return `Time out ${best(three)}`;
    return stranded ? `Write to ${newest}` : `Cut off ${newest}`;
  }
  const hasOwn = holdersOf(world, lastOf(alone)).length === 1;
  if (!hasOwn) return leaders.includes(alone) ? `Write to ${alone}` : 'Heal the network';
  const rival = leaders.find((id) => id !== alone);
  if (!rival) return `Time out ${best(three.filter((id) => id !== alone))}`;
  const hasWritten = logAt(rival).lastTerm === world.states[rival]?.currentTerm;
  return hasWritten ? 'Heal the network' : `Write to ${rival}`;
}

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
        choices,
        isMet: (play) => lostWriteIn(play.moment) !== undefined,
        solution,
      },
    },
  ],
};
