// Lets the terminal's stepper play a challenge. In a challenge, the player acts as the network, and
// makes moves such as `crash A` to reach some goals. The nodes usually have a flaw, such as a
// missing rule, and the "real rules" are the chapter's rules without that flaw. This file builds
// the runs of a challenge, and the text around them: the goals, the hints, and the lesson.

import { playAttempt } from '../chapter/game/attempt.ts';
import type { Challenge } from '../chapter/challenge.ts';
import { findChallengeFlaw } from '../chapter/challenge.ts';
import { lessonFile } from '../chapter/files.ts';
import { listChallengeHints } from '../chapter/game/hints.ts';
import { describeAttemptMoves } from '../chapter/game/describe-moves.ts';
import type { Prevention } from '../chapter/game/prevention.ts';
import { findPrevention, describeOutcomeWithRealRules } from '../chapter/game/prevention.ts';
import { describeRefusalsInTalk } from '../chapter/game/refusals.ts';
import { refusesForLog } from '../presentation/narrator/refusals.ts';
import { findWinEvidence } from '../chapter/game/win.ts';
import type { World } from '../cluster/world.ts';
import { wrapBesideLabel, applyStyle, wrapToColumns } from '../terminal/text.ts';
import type { Trace, TurningPoint } from '../trace/trace.ts';
import { joinLineBlocks } from '../trace/format-values.ts';
import type { LoadedRun } from './loaded-run.ts';
import { labelParagraph, labelLines, labelWidth } from './stop-text.ts';
import { buildLoadedRun } from './loaded-run.ts';
import type { StepperGame, InteractiveRun, PlayerTurn } from './interactive-run.ts';
import type { OpenedChapter } from './opened-chapter.ts';

/** A game `shows` the player's own run, its replay with the real rules, or the known solution. */
export const isWon = ({ played, shows }: StepperGame): boolean =>
  shows === 'own run' && played.wonAt !== undefined;

const namesOf = (moves: StepperGame['played']['moves']) => moves.map(({ name }) => name);

/** Builds the player's run of a challenge, after the given moves. */
export function buildChallengeRun(
  chapter: OpenedChapter,
  challenge: Challenge,
  moveNames: string[] = [],
): InteractiveRun {
  const played = playAttempt(chapter, challenge, moveNames);
  const game: StepperGame = { challenge, played, shows: 'own run' };

  // Returns the player's turn, or a sentence about why there is none. A move `ends` at a step.
  const turnAt = (stepInView: number): PlayerTurn | string => {
    // A move such as `talk A B` takes several steps. The player can't interrupt it, or the setup,
    // so the turn comes after the last complete move, or else after the setup.
    const keptMoves = played.moves.filter(({ ends }) => ends <= stepInView);
    const step = keptMoves.at(-1)?.ends ?? played.setupStepCount;
    const world = played.worlds[step];
    if (!world || step >= (played.wonAt ?? Infinity)) {
      return 'You have won. Press u to undo a move.';
    }

    const make = (name: string) =>
      buildChallengeRun(chapter, challenge, [...namesOf(keptMoves), name]);
    return { step, world, powers: challenge.powers, make };
  };
  return { loaded: loadChallengeTrace(chapter, played.trace), turnAt, game };
}

/** Replays the player's moves against nodes without the flaw. */
export function buildRealRulesRun(chapter: OpenedChapter, playerGame: StepperGame): InteractiveRun {
  const { challenge } = playerGame;
  const withRealRules = true;
  const played = playAttempt(chapter, challenge, namesOf(playerGame.played.moves), withRealRules);

  // The prevention is the step at which the real rules stop what the player had achieved.
  const prevention = findPrevention(chapter, challenge, played);

  const game: StepperGame = { challenge, played, shows: 'real rules', prevention };
  const turnAt = () => "You can't move while watching a replay. Press r to return to your run.";
  return { loaded: loadChallengeTrace(chapter, played.trace), turnAt, game };
}

/** Plays the known solution. The last step of each move is a turning point, which has a title. */
export function buildSolutionRun(chapter: OpenedChapter, challenge: Challenge): InteractiveRun {
  const played = playAttempt(chapter, challenge, challenge.solution);
  const descriptions = describeAttemptMoves(played);
  const points = played.moves.map(({ name, ends }, position) => ({
    step: ends,
    title: descriptions[position] ?? name,
    says: `To make this move, type ${name}`,
  }));
  const start = { step: played.setupStepCount, title: 'At the start', says: challenge.about };

  const game: StepperGame = { challenge, played, shows: 'solution' };
  const turnAt = () => "You can't move while watching a solution. Press v to return to your run.";
  return { loaded: loadChallengeTrace(chapter, played.trace, [start, ...points]), turnAt, game };
}

function loadChallengeTrace(
  chapter: OpenedChapter,
  trace: Trace,
  points: TurningPoint[] = [],
): LoadedRun {
  const { header, steps } = trace;

  // The player decides who times out, so timers would explain nothing.
  const noTimers: World['due'][] = [];
  const run = buildLoadedRun(chapter, trace, points, noTimers);

  // Drawings usually leave out logs with only no-ops. But if a vote is refused because of a log,
  // the player needs to see them.
  const features = { ...run.setting.features, ...(steps.some(refusesForLog) && { logs: true }) };
  const setting = { ...run.setting, features, showsEveryMessage: true, hasSteadyFrames: true };

  // `goalLines` shows the flaw and the outcome, so the pages of the steps should not repeat them.
  const { without: _without, variant: _variant, ...headerWithoutFlaw } = header;
  const outcome = { says: '', nodes: {} };
  return { ...run, setting, trace: { header: { ...headerWithoutFlaw, outcome }, steps } };
}

export const describePrevention = ({ says, because }: Prevention): string => `${says} ${because}`;

/** Returns a text such as `2 moves · par 3`. Par is the length of the known solution. */
export function formatChallengeScore({ challenge, played, shows }: StepperGame): string {
  const count = played.moves.length;
  if (shows === 'solution') return `a solution in ${count} ${count === 1 ? 'move' : 'moves'}`;
  return `${count} ${count === 1 ? 'move' : 'moves'} · par ${challenge.solution.length}`;
}

type Notice = [label: string, text: string];

/** Returns the checklist of goals after a step, and below it a result, or else the flaw. */
export function goalLines(
  { edits }: OpenedChapter,
  game: StepperGame,
  step: number,
  width: number,
): string[] {
  const isLost = findLossAt(game, step) !== undefined;
  const [reachedMark, openMark] = isLost
    ? ['[-] ', applyStyle('bad', '[✗] ')]
    : [applyStyle('good', '[✓] '), '[ ] '];
  const checklist = game.challenge.goals.flatMap(({ says }, position) => {
    const isReached = (game.played.reachedAt[position] ?? Infinity) <= step;
    const text = isLost && isReached ? `${says} (done, but in vain)` : says;
    return wrapBesideLabel(isReached ? reachedMark : openMark, text, width - labelWidth);
  });

  const notices = listResultsAt(game, step);
  if (notices.length === 0) notices.push(describeFlaw(game));
  const refusals = describeRefusalsInTalk(game.played, step);
  if (refusals) notices.push(['Refused', refusals]);
  if (edits) notices.push(['Edited', 'Your edit applies here, even to the “real” rules.']);

  return [
    ...labelLines('Goal', checklist),
    ...notices.flatMap(([label, text]) => labelParagraph(label, text, width)),
  ];
}

/** Returns why the challenge is lost, if the losing move has been made by this step. */
function findLossAt({ played }: StepperGame, step: number) {
  const { lost, moves } = played;
  if (!lost) return undefined;

  const lostAtStep = moves[lost.afterMove]?.ends ?? 0;
  return step >= lostAtStep ? lost : undefined;
}

function listResultsAt(game: StepperGame, step: number): Notice[] {
  const { played, shows, prevention } = game;
  const results: Notice[] = [];

  const loss = findLossAt(game, step);
  if (loss) {
    const text = `You can no longer win. ${loss.says} Go back to before move ${loss.afterMove + 1}.`;
    results.push(['Lost', applyStyle('bad', text)]);
  }

  const hasWon = step >= (played.wonAt ?? Infinity);
  const evidence = hasWon ? findWinEvidence(played) : undefined;
  if (evidence) results.push(['Result', applyStyle('accent', evidence.says)]);

  if (prevention?.step === step) {
    results.push(['Saved', applyStyle('good', describePrevention(prevention))]);
  }
  if (shows === 'real rules' && step === played.trace.steps.length) {
    results.push(['Outcome', describeOutcomeWithRealRules(played)]);
  }
  return results;
}

function describeFlaw({ challenge, shows }: StepperGame): Notice {
  const flaw = findChallengeFlaw(challenge);
  if (!flaw || shows === 'real rules') {
    return ['Missing', 'Nothing. These are the real rules of this chapter.'];
  }

  // A challenge either leaves something out (`without`), or uses a rewritten rule. What it leaves
  // out is this chapter's change to a rule (`asBefore`), a whole rule, or one condition.
  const { rule, condition, asBefore } = flaw;
  if (!challenge.without) return ['Changed', `The rule ${rule}`];
  if (asBefore) return ['Missing', `This chapter's change to the rule ${rule}`];
  if (condition === undefined) return ['Missing', `The rule ${rule}`];
  return ['Missing', `The condition “${condition}” of ${rule}`];
}

export const listGameHints = (
  chapter: OpenedChapter,
  { challenge, played }: StepperGame,
): readonly string[] => listChallengeHints(chapter, challenge, namesOf(played.moves));

/** Returns the challenge's description, followed by its first `count` hints. */
export function hintLines(chapter: OpenedChapter, game: StepperGame, count: number, width: number) {
  const hints = listGameHints(chapter, game);
  const shown = hints.slice(0, count);
  return joinLineBlocks(
    wrapToColumns(game.challenge.about, width),
    shown.flatMap((hint, position) =>
      labelParagraph(`Hint ${position + 1}/${hints.length}`, hint, width),
    ),
  );
}

/**
 * Returns the page that follows a win. It ends with how to open the chapter's next challenge, or
 * with `adviceAfterLast` if there is none.
 */
export function lessonLines(
  chapter: OpenedChapter,
  game: StepperGame,
  width: number,
  describeHowToOpen: (next: Challenge) => string,
  adviceAfterLast = 'For more, open another chapter with `--challenge`.',
): string[] {
  const { challenge } = game;
  const { challenges = [], node } = chapter;

  const rule = node.rules.find(({ name }) => name === findChallengeFlaw(challenge)?.rule);
  const next = challenges[challenges.indexOf(challenge) + 1];
  const whatComesNext = next
    ? `${next.title}. ${describeHowToOpen(next)}`
    : `This was the last challenge of the chapter. ${adviceAfterLast}`;

  return joinLineBlocks(
    [
      applyStyle('good', `You won! ${formatChallengeScore(game)}`),
      ...wrapToColumns(challenge.lesson, width),
    ],
    labelParagraph('Real rule', rule && `${rule.name} (${rule.paper}): ${rule.says}`, width),
    [
      ...labelParagraph('Read on', lessonFile(chapter.name), width),
      ...labelParagraph('Next', whatComesNext, width),
    ],
  );
}
