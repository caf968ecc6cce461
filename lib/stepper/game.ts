// A challenge as a stage of the stepper, and what there is to read of it: goals, hints, and the lesson.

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
import type { Chapter } from '../chapter/scenario.ts';
import { findWinEvidence } from '../chapter/game/win.ts';
import { wrapBesideLabel, applyStyle, wrapToColumns } from '../terminal/text.ts';
import type { Trace, TurningPoint } from '../trace/trace.ts';
import { joinLineBlocks } from '../trace/format-values.ts';
import type { LoadedRun } from './loaded-run.ts';
import { labelParagraph, labelLines, labelWidth } from './stop-text.ts';
import { buildLoadedRun } from './loaded-run.ts';
import type { StepperGame, InteractiveRun, PlayerTurn } from './interactive-run.ts';

export const isWon = ({ played, shows }: StepperGame): boolean =>
  shows === 'own run' && played.wonAt !== undefined;

const namesIn = (moves: StepperGame['played']['moves']) => moves.map(({ name }) => name);

/** A challenge after these moves. */
export function buildChallengeRun(
  chapter: Chapter,
  challenge: Challenge,
  names: string[] = [],
): InteractiveRun {
  const played = playAttempt(chapter, challenge, names);
  const game: StepperGame = { challenge, played, shows: 'own run' };
  const turnAt = (inView: number): PlayerTurn | string => {
    // The setup cannot be changed, and a talk is one move.
    const kept = played.moves.filter(({ ends }) => ends <= inView);
    const step = kept.at(-1)?.ends ?? played.setupStepCount;
    const world = played.worlds[step];
    if (!world || step >= (played.wonAt ?? Infinity)) return 'You have won. u undoes a move.';
    const make = (name: string) => buildChallengeRun(chapter, challenge, [...namesIn(kept), name]);
    return { step, world, powers: challenge.powers, make };
  };
  return { scene: sceneWith(chapter, played.trace), turnAt, game };
}

/** The same moves, made against nodes that lack nothing. */
export function buildRealRulesRun(
  chapter: Chapter,
  { challenge, played: flawed }: StepperGame,
): InteractiveRun {
  const played = playAttempt(chapter, challenge, namesIn(flawed.moves), true);
  const prevention = findPrevention(chapter, challenge, played);
  const game: StepperGame = { challenge, played, shows: 'real rules', prevention };
  const turnAt = () => 'These are your moves against the real rules. r goes back to your run.';
  return { scene: sceneWith(chapter, played.trace), turnAt, game };
}

/** The known solution, with a turning point at the last step of each move. */
export function buildSolutionRun(chapter: Chapter, challenge: Challenge): InteractiveRun {
  const played = playAttempt(chapter, challenge, challenge.solution);
  const words = describeAttemptMoves(played);
  const points = played.moves.map(({ name, ends }, move) => ({
    step: ends,
    title: words[move] ?? name,
    says: `To make this move, type ${name}`,
  }));
  const start = { step: played.setupStepCount, title: 'At the start', says: challenge.about };
  const game: StepperGame = { challenge, played, shows: 'solution' };
  const turnAt = () => 'This is a solution to watch. v goes back to your run.';
  return { scene: sceneWith(chapter, played.trace, [start, ...points]), turnAt, game };
}

export const describePrevention = ({ says, because }: Prevention): string => `${says} ${because}`;

/** The lines of the goals say what the nodes lack and how it ends, so the steps don't. */
function sceneWith(chapter: Chapter, trace: Trace, points: TurningPoint[] = []): LoadedRun {
  const { header, steps } = trace;
  const { without: _, variant: __, ...rest } = header;
  // The player decides who times out, so timers would explain nothing.
  const scene = buildLoadedRun(chapter, trace, points, []);

  // Logs with only no-ops are usually left out, but a no-op can cost a candidate a vote.
  const topics = { ...scene.setting.features, ...(steps.some(refusesForLog) && { logs: true }) };
  const setting = {
    ...scene.setting,
    features: topics,
    showsEveryMessage: true,
    hasSteadyFrames: true,
  };
  return {
    ...scene,
    setting,
    trace: { header: { ...rest, outcome: { says: '', nodes: {} } }, steps },
  };
}

/** `2 moves · par 3` */
export function formatChallengeScore({ challenge, played, shows }: StepperGame): string {
  const count = played.moves.length;
  if (shows === 'solution') return `a solution in ${count} moves`;
  return `${count} ${count === 1 ? 'move' : 'moves'} · par ${challenge.solution.length}`;
}

/** The checklist after a step, and what matters most at that step. */
export function goalLines(
  { edits }: Chapter,
  game: StepperGame,
  step: number,
  width: number,
): string[] {
  const isLost = lossAt(game, step) !== undefined;
  const goals = game.challenge.goals.flatMap(({ says }, index) => {
    const isReached = (game.played.reachedAt[index] ?? Infinity) <= step;
    const [done, open] = isLost
      ? ['[-] ', applyStyle('bad', '[✗] ')]
      : [applyStyle('good', '[✓] '), '[ ] '];
    const text = isLost && isReached ? `${says} (done, but in vain)` : says;
    return wrapBesideLabel(isReached ? done : open, text, width - labelWidth);
  });
  const news = newsAt(game, step);
  const told = news.length > 0 ? news : [flawWords(game)];
  const refusals = describeRefusalsInTalk(game.played, step);
  if (refusals) told.push(['Refused', refusals]);
  if (edits) told.push(['Edited', 'Your edit applies here, also to the “real” rules.']);
  return [
    ...labelLines('Goal', goals),
    ...told.flatMap((words) => labelParagraph(...words, width)),
  ];
}

type Labeled = [label: string, text: string];

const lossAt = ({ played: { lost, moves } }: StepperGame, step: number) =>
  lost && step >= (moves[lost.afterMove]?.ends ?? 0) ? lost : undefined;

function newsAt(game: StepperGame, step: number): Labeled[] {
  const { played, shows, prevention } = game;
  const news: Labeled[] = [];
  const lost = lossAt(game, step);
  const finding = step >= (played.wonAt ?? Infinity) && findWinEvidence(played);
  if (lost) {
    const says = `You can no longer win. ${lost.says} Go back to before move ${lost.afterMove + 1}.`;
    news.push(['Lost', applyStyle('bad', says)]);
  }
  if (finding) news.push(['Result', applyStyle('accent', finding.says)]);
  if (prevention?.step === step) {
    news.push(['Saved', applyStyle('good', describePrevention(prevention))]);
  }
  if (shows === 'real rules' && step === played.trace.steps.length) {
    news.push(['Outcome', describeOutcomeWithRealRules(played)]);
  }
  return news;
}

function flawWords({ challenge, shows }: StepperGame): Labeled {
  const flaw = findChallengeFlaw(challenge);
  if (!flaw || shows === 'real rules') {
    return ['Missing', 'Nothing. These are the real rules of this chapter.'];
  }
  const { rule, condition, asBefore } = flaw;
  if (!challenge.without) return ['Changed', `The rule ${rule}`];
  if (asBefore) return ['Missing', `This chapter's change to the rule ${rule}`];
  if (condition === undefined) return ['Missing', `The rule ${rule}`];
  return ['Missing', `The condition “${condition}” of ${rule}`];
}

export const listGameHints = (
  chapter: Chapter,
  { challenge, played }: StepperGame,
): readonly string[] => listChallengeHints(chapter, challenge, namesIn(played.moves));

/** The situation, and the first hints. */
export function hintLines(chapter: Chapter, game: StepperGame, count: number, width: number) {
  const hints = listGameHints(chapter, game);
  const shown = hints.slice(0, count);
  return joinLineBlocks(
    wrapToColumns(game.challenge.about, width),
    shown.flatMap((hint, index) =>
      labelParagraph(`Hint ${index + 1}/${hints.length}`, hint, width),
    ),
  );
}

/** What a win shows. `open` says how to get to the next challenge of the chapter, and `afterLast` where to go if there is none. */
export function lessonLines(
  chapter: Chapter,
  game: StepperGame,
  width: number,
  open: (next: Challenge) => string,
  afterLast = 'For more, open another chapter with --challenge.',
): string[] {
  const { challenge } = game;
  const { challenges = [], node } = chapter;
  const rule = node.rules.find(({ name }) => name === findChallengeFlaw(challenge)?.rule);
  const next = challenges[challenges.indexOf(challenge) + 1];
  const onward = next
    ? `${next.title}. ${open(next)}`
    : `This was the last challenge of the chapter. ${afterLast}`;
  return joinLineBlocks(
    [
      applyStyle('good', `You won! ${formatChallengeScore(game)}`),
      ...wrapToColumns(challenge.lesson, width),
    ],
    labelParagraph('Real rule', rule && `${rule.name} (${rule.paper}): ${rule.says}`, width),
    [
      ...labelParagraph('Read on', lessonFile(chapter.name), width),
      ...labelParagraph('Next', onward, width),
    ],
  );
}
