// Lists the challenges, plays them at random, and searches them for a win. In a challenge, a reader
// plays the network with moves such as `crash A`, to reach some goals. The search does not use the
// game's own detection of dead ends (positions without a win), so it can be used to test that.

import { chapters } from '../../chapters/chapters.ts';
import { makeMove, listPossibleMoves, formatTalkMove } from '../../lib/cluster/moves.ts';
import { worldOf } from '../../lib/cluster/world.ts';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { findRestOfSolution } from '../../lib/chapter/game/hints.ts';

/** Every challenge, with its chapter. */
export const games = chapters.flatMap((chapter) =>
  (chapter.challenges ?? []).map((challenge) => ({ chapter, challenge })),
);

export const gameNamed = (name) => games.find(({ challenge }) => challenge.name === name);

/** A goal's `needs` are the preconditions by which the game detects a dead end. */
const withoutNeeds = (challenge) => ({
  ...challenge,
  goals: challenge.goals.map((goal) => ({ ...goal, needs: [] })),
});

/** The kinds of move that often make a win impossible, and so are picked less often. */
const destructiveVerbs = ['crash', 'cut', 'drop'];

const verbOf = (moveName) => moveName.split(' ')[0];

/** Picks a move of the solution, a talk among some nodes, or any move that is possible now. */
function pickRandomMove(run, { powers, nodes, solution }, random, crashChance) {
  if (random.chance(0.15)) return random.pick(solution);
  if (random.chance(0.35)) return formatTalkMove(nodes.filter(() => random.chance(0.7)));

  // The kind of move is picked first, so that many messages in flight don't crowd out the rest.
  const names = listPossibleMoves(worldOf(run.cluster), powers).map(({ name }) => name);
  const verbs = [...new Set(names.map(verbOf))].filter(
    (verb) => !destructiveVerbs.includes(verb) || random.chance(crashChance),
  );
  if (verbs.length === 0) return 'heal';

  const verb = random.pick(verbs);
  return random.pick(names.filter((name) => verbOf(name) === verb));
}

/**
 * Makes the moves in `names`, and then random ones, until the challenge is won or the tries are
 * used up. `crashChance` is the chance that each destructive kind of move is considered in a try.
 */
function playOn({ chapter, challenge }, names, random, tries, crashChance = 0.4) {
  // The attempt keeps watching its run, so `reachedAt` grows with these moves.
  const { run, reachedAt } = playAttempt(chapter, withoutNeeds(challenge), names);
  const isWon = () => reachedAt.length === challenge.goals.length;

  const made = [...names];
  for (let count = 0; count < tries && !isWon(); count++) {
    const name = pickRandomMove(run, challenge, random, crashChance);
    const wasPossible = makeMove(run, challenge.powers, name);
    if (wasPossible) made.push(name);
  }
  return { made, isWon: isWon() };
}

/** Plays a game that follows the solution for a while, and then tries 1 to 16 random moves. */
export function randomGame(game, random) {
  const { solution } = game.challenge;
  const opening = solution.slice(0, random.between(0, solution.length - 1));
  return playOn(game, opening, random, random.between(1, 16));
}

/**
 * Searches for winning moves that begin with `names`, and returns undefined if it finds none. It
 * tries to finish as the solution does, and then makes `playouts` random attempts. These alternate
 * between a long game with few destructive moves, and a short one plus an end of the solution.
 */
export function winFrom(game, names, random, playouts) {
  const { chapter, challenge } = game;
  const { solution } = challenge;
  const rest = findRestOfSolution(chapter, withoutNeeds(challenge), names);
  if (rest) return [...names, ...rest];

  for (let count = 0; count < playouts; count++) {
    const isShort = count % 2 === 0;
    const tries = isShort ? random.between(1, 8) : 60;
    const crashChance = isShort ? 0.4 : 0.05;
    const { made, isWon } = playOn(game, names, random, tries, crashChance);
    if (isWon) return made;
    if (!isShort) continue;

    const ending = solution.slice(random.between(0, solution.length - 1));
    const withEnding = [...made, ...ending];
    const { wonAt } = playAttempt(chapter, withoutNeeds(challenge), withEnding);
    if (wonAt !== undefined) return withEnding;
  }
  return undefined;
}
