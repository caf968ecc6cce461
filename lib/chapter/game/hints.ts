// Hints that fit the position in a challenge: those about what is still to do, and then the next move, or how far to go back.

import type { NodeId } from '../../node/contract.ts';
import { list } from '../../trace/words.ts';
import { attempt } from './attempt.ts';
import type { Challenge } from '../challenge.ts';
import type { Chapter } from '../scenario.ts';

/** Each earlier position costs a replay for every move of the solution, and a hint has to appear at once. */
const mostMovesBack = 4;

/** The hints after these moves, from a nudge to nearly the answer. There are none after a win. */
export function hintsFor(
  chapter: Chapter,
  challenge: Challenge,
  names: readonly string[],
): readonly string[] {
  const { lost, wonAt, reachedAt } = attempt(chapter, challenge, names);
  if (wonAt !== undefined) return [];
  if (lost) return [`${lost.says} ${undo(names.length - lost.afterMove)}.`];
  const { solution, hints } = challenge;
  const rest = restOfSolution(chapter, challenge, names);
  const done = rest
    ? solution.length - rest.length
    : movesToReach(chapter, challenge, reachedAt.length);
  const open = hints.flatMap((hint) => {
    if (typeof hint === 'string') return [hint];
    return done < hint.untilMove ? [hint.says] : [];
  });
  const [next] = rest ?? [];
  return [...open, next ? `Next, ${sayMove(next)}.` : wayBack(chapter, challenge, names)];
}

/** The shortest end of the solution that wins after these moves, also with two nodes in each other's place. */
export function restOfSolution(
  chapter: Chapter,
  challenge: Challenge,
  names: readonly string[],
  swaps = pairsOf(challenge.nodes),
): readonly string[] | undefined {
  const { solution } = challenge;
  const versions = [solution, ...swaps.map((pair) => solution.map((name) => swapped(name, pair)))];
  for (let count = 1; count <= solution.length; count++) {
    for (const version of versions) {
      const rest = version.slice(-count);
      const { wonAt, moves } = attempt(chapter, challenge, [...names, ...rest]);
      const made = moves.slice(names.length).filter(({ isPossible }) => isPossible);
      if (wonAt !== undefined) return made.map(({ name }) => name);
    }
  }
  return undefined;
}

const pairsOf = (nodes: readonly NodeId[]) =>
  nodes.flatMap((one, place) => nodes.slice(place + 1).map((other) => [one, other] as const));

function swapped(name: string, [one, other]: readonly [NodeId, NodeId]): string {
  const [verb = '', ...words] = name
    .split(' ')
    .map((word) => ({ [one]: other, [other]: one })[word] ?? word);
  return [verb, ...(verb === 'talk' ? words.sort() : words)].join(' ');
}

/** How many moves the solution takes to reach this many goals. */
function movesToReach(chapter: Chapter, challenge: Challenge, goals: number): number {
  const { moves, reachedAt } = attempt(chapter, challenge, challenge.solution);
  const step = reachedAt[goals - 1];
  return step === undefined ? 0 : moves.findIndex(({ ends }) => ends >= step) + 1;
}

const undo = (count: number) => `Undo your last ${count === 1 ? 'move' : `${count} moves`}`;

/** Leads back to a recent position from which the solution wins, or else to where the player left it. */
function wayBack(chapter: Chapter, challenge: Challenge, names: readonly string[]): string {
  const onPath = names.findIndex((name, place) => name !== challenge.solution[place]);
  const unknown = "There may still be a way from here, but we don't know one.";
  const from = (kept: number, next = '') =>
    `${unknown} ${kept === 0 ? 'Start over' : undo(names.length - kept)}, and then ${sayMove(next)}.`;
  for (let kept = names.length - 1; kept > Math.max(onPath, names.length - mostMovesBack); kept--) {
    const rest = restOfSolution(chapter, challenge, names.slice(0, kept), []);
    if (rest) return from(kept, rest[0]);
  }
  return from(onPath, challenge.solution[onPath]);
}

/** The name of a move as an order: `let A time out`. */
function sayMove(name: string): string {
  const [verb = '', ...words] = name.split(' ');
  const [first = '', second = '', third = '', nth] = words;
  switch (verb) {
    case 'deliver':
    case 'drop':
    case 'copy':
      return `${verb} the ${first} from ${second} to ${third}${nth ? ` (number ${nth}, counting from the oldest)` : ''}`;
    case 'talk':
      return `let ${list(words)} talk`;
    case 'timeout':
      return `let ${first} time out`;
    case 'heartbeat':
      return `have ${first} send heartbeats`;
    case 'contact':
      return `let ${first} miss the leader`;
    case 'ask':
      return third ? `have ${second} ask ${first} for “${third}”` : `ask ${first} for ${second}`;
    case 'change':
      return `ask ${first} to make ${list(words.slice(2))} the voters`;
    case 'transfer':
      return `have ${first} hand over to ${second}`;
    case 'cut':
      return `move ${first} to the other side of a partition`;
    case 'heal':
      return 'heal the network';
    default:
      return name;
  }
}
