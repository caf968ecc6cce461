// Random play in a challenge, and a bounded search for a win that knows nothing about dead ends.

import { chapters } from '../../chapters/chapters.ts';
import { makeMove, listPossibleMoves, formatTalkMove } from '../../lib/cluster/moves.ts';
import { worldOf } from '../../lib/cluster/world.ts';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { findRestOfSolution } from '../../lib/chapter/game/hints.ts';

export const games = chapters.flatMap((chapter) =>
  (chapter.challenges ?? []).map((challenge) => ({ chapter, challenge })),
);

export const gameNamed = (name) => games.find(({ challenge }) => challenge.name === name);

const blind = (challenge) => ({
  ...challenge,
  goals: challenge.goals.map((goal) => ({ ...goal, needs: [] })),
});

/** Picks the kind of move first, so that many messages in flight don't crowd out the rest. */
function randomMove(run, { powers, nodes, solution }, random, crashChance) {
  if (random.chance(0.15)) return random.pick(solution);
  if (random.chance(0.35)) return formatTalkMove(nodes.filter(() => random.chance(0.7)));
  const names = listPossibleMoves(worldOf(run.cluster), powers).map(({ name }) => name);
  const verbOf = (name) => name.split(' ')[0];
  const verbs = [...new Set(names.map(verbOf))].filter(
    (verb) => !['crash', 'cut', 'drop'].includes(verb) || random.chance(crashChance),
  );
  if (verbs.length === 0) return 'heal';
  const verb = random.pick(verbs);
  return random.pick(names.filter((name) => verbOf(name) === verb));
}

/** Goes on from some moves at random, until the challenge is won or the tries are used up. */
export function playOn({ chapter, challenge }, names, random, tries, crashChance = 0.4) {
  // The attempt keeps watching its run, so `reachedAt` grows with these moves.
  const { run, reachedAt } = playAttempt(chapter, blind(challenge), names);
  const isWon = () => reachedAt.length === challenge.goals.length;
  const made = [...names];
  for (let count = 0; count < tries && !isWon(); count++) {
    const name = randomMove(run, challenge, random, crashChance);
    if (makeMove(run, challenge.powers, name)) made.push(name);
  }
  return { made, isWon: isWon() };
}

/** A game that follows the solution for a while, and then goes astray. */
export function randomGame(game, random) {
  const { solution } = game.challenge;
  const opening = solution.slice(0, random.between(0, solution.length - 1));
  return playOn(game, opening, random, random.between(1, 16));
}

/** Winning moves that begin with these: the ends of the solution, and random play, half of it followed by such an end. */
export function winFrom(game, names, random, playouts) {
  const { chapter, challenge } = game;
  const { solution } = challenge;
  const rest = findRestOfSolution(chapter, blind(challenge), names);
  if (rest) return [...names, ...rest];
  for (let count = 0; count < playouts; count++) {
    const isShort = count % 2 === 0;
    const tries = isShort ? random.between(1, 8) : 60;
    const { made, isWon } = playOn(game, names, random, tries, isShort ? 0.4 : 0.05);
    if (isWon) return made;
    if (!isShort) continue;
    const all = [...made, ...solution.slice(random.between(0, solution.length - 1))];
    if (playAttempt(chapter, blind(challenge), all).wonAt !== undefined) return all;
  }
  return undefined;
}
