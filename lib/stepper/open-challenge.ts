// Opens a challenge of a chapter, after the moves that the command line names: to play on a terminal, or as plain text.

import { findChallengeFlaw } from '../chapter/challenge.ts';
import { describeOutcomeWithRealRules } from '../chapter/game/prevention.ts';
import type { Chapter } from '../chapter/scenario.ts';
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
import type { StepperGame, InteractiveRun, InteractiveRuns } from './interactive-run.ts';

/** Without a name, the chapter's first challenge. Throws UsageError if the name or a move is wrong. */
export function openChallenge(
  chapter: Chapter,
  name: string | true,
  moves = '',
): { stages: InteractiveRuns; session: StepperSession } {
  const { challenges = [] } = chapter;
  const [first] = challenges;
  const { edits } = chapter;
  if (edits?.brokenChallenges?.some((each) => !first || each === name)) {
    throw new UsageError(`That challenge is not available. ${edits.changes}\n${edits.warning}`);
  }
  if (!first) throw new UsageError(`There are no challenges in ${chapterHeading(chapter)}.`);
  const chosen = name === true ? first : requireByName(name, challenges, 'challenge');
  const at = (index: number) => buildChallengeRun(chapter, challenges[index] ?? first);
  const stages = { count: challenges.length, at };
  const session = moves
    .split(',')
    .map((move) => move.trim())
    .filter((move) => move !== '')
    .reduce(
      afterTyped,
      createStepperSession(stages, createStepperView(challenges.indexOf(chosen))),
    );
  return { stages, session };
}

const lastTurn = ({ turnAt, scene }: InteractiveRun) => turnAt(scene.trace.steps.length);

function afterTyped(session: StepperSession, typed: string, index: number): StepperSession {
  const which = `Move ${index + 1}, '${typed}',`;
  const turn = lastTurn(session.stage);
  if (typeof turn === 'string') throw new UsageError(`${which} comes after the win. Leave it out.`);
  const choices = listMoveChoices(turn);
  const found = listMatchingMoves({ turn, input: typed }).map(({ name }) => name);
  // The words of a name may be there, but with `to` and `from` the other way around.
  const choice = choices.find((each) => matchesMoveName(typed, each) && found.includes(each.name));
  if (choice) return makeMoveInSession(session, turn, choice.name);
  const names = choices.map(({ name }) => name);
  const [meant] = found;
  const hint =
    names.length > 0 ? `Did you mean '${meant ?? findNearestName(typed, names)}'?` : 'No move is.';
  throw new UsageError(`${which} is not possible at that point. ${hint}`);
}

function sayReal({ played, prevention }: StepperGame): string {
  const saved = prevention
    ? ` Raft saves you at step ${prevention.step}: ${describePrevention(prevention)}`
    : '';
  return describeOutcomeWithRealRules(played) + saved;
}

/** The scene of a challenge with what a walkthrough tells: the goal, the moves, and whether they win. */
export function addChallengeStory({ scene, game }: InteractiveRun): LoadedRun {
  if (!game) return scene;
  const { challenge, played } = game;
  const { moves, lost, wonAt, reachedAt, run } = played;
  const made =
    moves.length > 0
      ? `The moves are: ${moves.map(({ name }) => name).join(', ')}.`
      : 'No move was made.';
  const open = challenge.goals[reachedAt.length];
  const says = open
    ? lost
      ? `The challenge is lost. ${lost.says}`
      : `The challenge is not won yet. The next goal is “${open.says}”.`
    : `The challenge is won (${formatChallengeScore(game)}).`;
  const { header, steps } = scene.trace;
  const story = {
    stake: `${challenge.about} ${made}`,
    teaches: open ? says : `${says} ${challenge.lesson}`,
  };
  const isBroken = wonAt !== undefined && run.violation?.later.step === wonAt;
  const told = {
    ...header,
    title: `Challenge: ${header.title}`,
    story,
    ...(isBroken && run.violation && { violation: run.violation }),
  };
  // To replay, a trace must also say which rules ran it.
  const stored = { ...played.trace.header, ...told, outcome: { says, nodes: {} } };
  return { ...scene, trace: { header: told, steps }, recorded: { header: stored, steps } };
}

/** The last moment of a challenge, the goals, and the possible moves or the lesson. */
export function formatChallenge(stage: InteractiveRun): string {
  const { scene, game } = stage;
  const moment = scene.moments.at(-1);
  if (!game || !moment) throw new Error('the stage has no challenge');
  const turn = lastTurn(stage);
  const goals = goalLines(scene.chapter, game, moment.step, plainTextWidth);
  const soFar = [...game.played.moves.map(({ name }) => name), 'MOVE'].join(', ');
  const real =
    isWon(game) && findChallengeFlaw(game.challenge) && buildRealRulesRun(scene.chapter, game).game;
  const rest =
    typeof turn === 'string'
      ? [
          lessonLines(scene.chapter, game, plainTextWidth, ({ name }) => `Use --challenge ${name}`),
          real ? wrapToColumns(sayReal(real), plainTextWidth) : [],
        ]
      : [
          [
            `What happens next? (${formatChallengeScore(game)})`,
            ...moveChoiceLines(listMoveChoices(turn)),
          ],
          [`To go on: --challenge ${game.challenge.name} --moves '${soFar}'`],
        ];
  return `${formatStopAsText(scene, moment)}\n${joinPlainParagraphs([goals, ...rest])}`;
}
