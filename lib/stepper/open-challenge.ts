// Handles `--challenge NAME --moves '…'`. In a challenge, the player makes moves such as `crash A`
// to reach some goals, usually against nodes with a flaw. This file makes the moves from the
// command line, and prepares the result for the interactive stepper, for plain text, or for a file.

import { findChallengeFlaw } from '../chapter/challenge.ts';
import { describeOutcomeWithRealRules } from '../chapter/game/prevention.ts';
import { requireByName, findNearestName, UsageError } from '../terminal/flags.ts';
import { wrapToColumns } from '../terminal/text.ts';
import {
  buildChallengeRun,
  goalLines,
  isWon,
  lessonLines,
  buildRealRulesRun,
  describePrevention,
  formatChallengeScore,
} from './game.ts';
import { createStepperView } from './keys.ts';
import { moveChoiceLines, listMoveChoices, matchesMoveName, listMatchingMoves } from './menu.ts';
import { chapterHeading } from './stop-text.ts';
import type { LoadedRun } from './loaded-run.ts';
import { formatStopAsText, joinPlainParagraphs, plainTextWidth } from './print.ts';
import type { StepperSession } from './session.ts';
import { makeMoveInSession, createStepperSession } from './session.ts';
import type {
  StepperGame,
  InteractiveRun,
  InteractiveRuns,
  PlayerTurn,
} from './interactive-run.ts';
import type { OpenedChapter } from './opened-chapter.ts';

/**
 * Opens a challenge after the comma-separated `moves`. The name `true` means the chapter's first
 * challenge. Returns all the chapter's challenges as `runs`, and a session in the chosen one.
 * Throws a UsageError if the name or a move is wrong.
 */
export function openChallenge(
  chapter: OpenedChapter,
  name: string | true,
  moves = '',
): { runs: InteractiveRuns; session: StepperSession } {
  const { challenges = [], edits } = chapter;
  const [first] = challenges;

  // A reader's edits to the rules can break this challenge, or leave the chapter without any.
  // Broken challenges are already missing from `challenges`.
  const broken = edits?.brokenChallenges ?? [];
  const areAllBroken = broken.length > 0 && !first;
  const isChosenBroken = name !== true && broken.includes(name);
  if (edits && (areAllBroken || isChosenBroken)) {
    throw new UsageError(`That challenge is not available. ${edits.changes}\n${edits.warning}`);
  }
  if (!first) throw new UsageError(`There are no challenges in ${chapterHeading(chapter)}.`);

  const chosen = name === true ? first : requireByName(name, challenges, 'challenge');
  const at = (position: number) => buildChallengeRun(chapter, challenges[position] ?? first);
  const runs = { count: challenges.length, at };

  const session = createStepperSession(runs, createStepperView(challenges.indexOf(chosen)));
  return { runs, session: makeNamedMoves(session, moves) };
}

/**
 * Makes the comma-separated `moves`, the first of them after `step`, or else at the end of the run.
 * Throws a UsageError if a move is wrong.
 */
export function makeNamedMoves(start: StepperSession, moves: string, step?: number) {
  const inputs = moves
    .split(',')
    .map((move) => move.trim())
    .filter((move) => move !== '');

  let session = start;
  for (const [position, input] of inputs.entries()) {
    session = makeNamedMove(session, input, position + 1, position === 0 ? step : undefined);
  }
  return session;
}

/** Returns the turn at the end of a run, or a string if the challenge is already won. */
const lastTurnOf = ({ turnAt, loaded }: InteractiveRun) => turnAt(loaded.trace.steps.length);

/** Unlike the menu, the command line needs a move's full name. A near miss gets a suggestion. */
function makeNamedMove(
  session: StepperSession,
  input: string,
  moveNumber: number,
  step = session.interactive.loaded.trace.steps.length,
): StepperSession {
  const subject = `Move ${moveNumber}, '${input}',`;
  const turn = session.interactive.turnAt(step);
  if (typeof turn === 'string') {
    throw new UsageError(
      `${subject} comes after the challenge is already won. Remove it from \`--moves\`.`,
    );
  }

  // `matchesMoveName` ignores `to` and `from`, so it takes `deliver RequestVote to A from B` for
  // the message from A to B. The menu's search heeds those words, so it must find the move, too.
  const choices = listMoveChoices(turn);
  const searchResults = listMatchingMoves({ turn, input }).map(({ name }) => name);
  const choice = choices.find(
    (each) => matchesMoveName(input, each) && searchResults.includes(each.name),
  );
  if (choice) return makeMoveInSession(session, turn, choice.name);

  const names = choices.map(({ name }) => name);
  const hint =
    names.length > 0
      ? `Did you mean '${searchResults[0] ?? findNearestName(input, names)}'?`
      : 'There are no possible moves.';
  throw new UsageError(`${subject} is not possible at that point. ${hint}`);
}

/**
 * Adds to a challenge's trace what the reader of a file needs to know: the goal, the moves, and
 * whether they win. Any other run is returned as it is.
 */
export function addChallengeStory({ loaded: run, game }: InteractiveRun): LoadedRun {
  if (!game) return run;

  const { challenge, played } = game;
  const moveNames = played.moves.map(({ name }) => name);
  const movesSentence =
    moveNames.length > 0 ? `The moves are: ${moveNames.join(', ')}.` : 'No move was made.';
  const result = describeResult(game);

  // A story has an introduction (`stake`) and a moral (`teaches`). Only a win earns the lesson.
  const story = {
    stake: `${challenge.about} ${movesSentence}`,
    teaches: findNextGoal(game) ? result : `${result} ${challenge.lesson}`,
  };

  const { header, steps } = run.trace;
  const shownHeader = { ...header, title: `Challenge: ${header.title}`, story };
  const { violation } = played.run;
  const isWonByViolation = violation && violation.later.step === played.wonAt;
  if (isWonByViolation) shownHeader.violation = violation;

  // `trace` is for showing, and `recorded` for storing. To be replayed, the stored trace must also
  // name the nodes' flaw, which only the original header has.
  const outcome = { says: result, nodes: {} };
  const storedHeader = { ...played.trace.header, ...shownHeader, outcome };
  return {
    ...run,
    trace: { header: shownHeader, steps },
    recorded: { header: storedHeader, steps },
  };
}

/** Goals are reached in order, and `reachedAt` has a step for each so far. */
const findNextGoal = ({ challenge, played }: StepperGame) =>
  challenge.goals[played.reachedAt.length];

function describeResult(game: StepperGame): string {
  const nextGoal = findNextGoal(game);
  if (!nextGoal) return `The challenge is won (${formatChallengeScore(game)}).`;
  if (game.played.lost) return `The challenge is lost. ${game.played.lost.says}`;
  return `The challenge is not won yet. The next goal is “${nextGoal.says}”.`;
}

/** Formats a challenge as plain text: its last step and goals, then the moves or the lesson. */
export function formatChallenge(interactive: InteractiveRun): string {
  const { loaded: run, game } = interactive;
  const stop = run.stops.at(-1);
  if (!game || !stop) throw new Error('the stage has no challenge');

  const turn = lastTurnOf(interactive);
  const goals = goalLines(run.chapter, game, stop.step, plainTextWidth);
  const closing =
    typeof turn === 'string' ? winParagraphs(run.chapter, game) : nextMoveParagraphs(game, turn);
  return `${formatStopAsText(run, stop)}\n${joinPlainParagraphs([goals, ...closing])}`;
}

function nextMoveParagraphs(game: StepperGame, turn: PlayerTurn): string[][] {
  const moves = [...game.played.moves.map(({ name }) => name), 'MOVE'].join(', ');
  return [
    [
      `What happens next? (${formatChallengeScore(game)})`,
      ...moveChoiceLines(listMoveChoices(turn)),
    ],
    [`To continue: --challenge ${game.challenge.name} --moves '${moves}'`],
  ];
}

/** Returns the lesson, and what the same moves do to nodes without the flaw. */
function winParagraphs(chapter: OpenedChapter, game: StepperGame): string[][] {
  const exploitedFlaw = isWon(game) && findChallengeFlaw(game.challenge);
  const realGame = exploitedFlaw ? buildRealRulesRun(chapter, game).game : undefined;
  return [
    lessonLines(chapter, game, plainTextWidth, ({ name }) => `Use --challenge ${name}`),
    realGame ? wrapToColumns(describeRealRulesGame(realGame), plainTextWidth) : [],
  ];
}

function describeRealRulesGame({ played, prevention }: StepperGame): string {
  const rescue = prevention
    ? ` Raft saves you at step ${prevention.step}: ${describePrevention(prevention)}`
    : '';
  return describeOutcomeWithRealRules(played) + rescue;
}
