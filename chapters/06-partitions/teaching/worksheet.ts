// Writes a worksheet about a cluster's logs: can they occur, who can win the next election, and
// which entries are safe? It is a page of Markdown with the questions and a worked solution, and
// has its pictures beside it. A `Grid` holds the logs. Most answers have a proof, which is a
// scripted run (a scenario), and each picture shows one of its turning points (its key steps).

import { basename } from 'node:path';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { recordScenario } from '../../../lib/chapter/scenario.ts';
import type { Grid } from '../../../lib/log-puzzles/grid.ts';
import { listGridIndexes, nameIn, describeSkippedEntries } from '../../../lib/log-puzzles/grid.ts';
import type { PuzzleAnswer, PuzzleAnswers } from '../../../lib/log-puzzles/answers.ts';
import {
  puzzleAssumptions,
  puzzleQuestions,
  safeVersusCommitted,
} from '../../../lib/log-puzzles/answers.ts';
import { listTraceMoments } from '../../../lib/presentation/moment/moment.ts';
import { renderSceneSvg } from '../../../lib/presentation/picture/svg-file.ts';
import {
  buildSceneAtStep,
  buildPictureSetting,
} from '../../../lib/presentation/picture/recorded.ts';
import {
  markdownDetails,
  escapeMarkdown,
  markdownTable,
} from '../../../lib/presentation/walkthrough/markdown.ts';
import { pictureFileName } from '../../../lib/presentation/walkthrough/pictures.ts';
import { markdownImage } from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { writeWithPictures } from '../../../lib/presentation/walkthrough/write.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { formatFileMark } from '../../../lib/trace/file-mark.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { proofOf, standstill } from '../scenarios/proofs.ts';
import { chapter } from './chapter.ts';
import { withoutNoOp } from './without-no-op.ts';

/** The pictures that the page refers to. They are collected while its text is built. */
interface Pictures {
  /** The name of the page's file, from which the pictures' names are derived. */
  readonly pageName: string;
  readonly svgByFileName: Map<string, string>;
}

/** The Markdown for one turning point. */
interface Illustration {
  readonly caption: string;
  readonly image: string;
}

/** Writes the page and its pictures, and returns the number of pictures. */
export function writeWorksheet(grid: Grid, answers: PuzzleAnswers, file: string): number {
  assertReplaceable(file, 'worksheet');

  const pictures: Pictures = { pageName: basename(file), svgByFileName: new Map() };
  const lines = joinLineBlocks(formatQuestions(grid), buildSolution(grid, answers, pictures), [
    formatFileMark('worksheet'),
  ]);

  const { svgByFileName } = pictures;
  writeWithPictures(file, lines, svgByFileName, (picture) => assertReplaceable(picture, 'picture'));
  return svgByFileName.size;
}

function formatQuestions(grid: Grid): string[] {
  return joinLineBlocks(
    ['# Questions about Raft logs'],
    ['Each row is the log of one node, and each cell gives the term of an entry.'],
    formatLogTable(grid),
    [escapeMarkdown(`${describeSkippedEntries(grid)} ${puzzleAssumptions}`.trim())],
    [
      `1. ${puzzleQuestions.possible} Give a sequence of events, or say why there is none, and stop there.`,
      `2. ${puzzleQuestions.winners} Name the voters.`,
      `3. ${puzzleQuestions.safety} An entry is safe if every future leader has it.`,
    ],
  );
}

function buildSolution(grid: Grid, answers: PuzzleAnswers, pictures: Pictures): string[] {
  const explain = (answer: PuzzleAnswer) => explainAnswer(grid, answer, pictures);
  return joinLineBlocks(
    ['## Solution'],
    // A standstill is a run without steps, whose only picture shows the logs.
    formatWithCaptions(illustrate(standstill(grid), pictures, { firstPoint: 0 })),
    [`### 1. ${puzzleQuestions.possible}`],
    explain(answers.possible),
    [`### 2. ${puzzleQuestions.winners}`, '', escapeMarkdown(answers.winners)],
    ...answers.elections.map(explain),
    [`### 3. ${puzzleQuestions.safety}`, '', escapeMarkdown(answers.safety)],
    // Entries that are safe, or can be lost, for the same reason form a group with one answer.
    ...answers.groups.map(explain),
    answers.groups.length > 0 ? [escapeMarkdown(safeVersusCommitted)] : [],
  );
}

/** Returns an answer and its reason, followed by a collapsed section with its proof, if any. */
function explainAnswer(grid: Grid, answer: PuzzleAnswer, pictures: Pictures): string[] {
  const { verdict, reason, proof } = answer;
  const answerLines = [`**${escapeMarkdown(verdict)}** ${escapeMarkdown(reason)}`];
  if (!proof) return answerLines;

  const scenario = proofOf(grid, proof);
  let proofLines: string[];
  if (proof.kind === 'election') {
    // The reason already describes the whole election, so its last two pictures need no captions.
    proofLines = illustrate(scenario, pictures, { firstPoint: -2 }).map(({ image }) => image);
  } else {
    // Skip the first picture, which has empty logs, or the logs that the page has already shown.
    proofLines = formatWithCaptions(illustrate(scenario, pictures, { firstPoint: 1 }));
  }
  return joinLineBlocks(answerLines, markdownDetails(scenario.title, proofLines));
}

/**
 * Plays a scenario, and adds a picture of each turning point from `firstPoint` on to `pictures`.
 * As in `slice`, a negative `firstPoint` counts from the end.
 */
function illustrate(
  scenario: Scenario,
  pictures: Pictures,
  { firstPoint }: { firstPoint: number },
): Illustration[] {
  const { trace, run } = recordScenario(chapter, scenario);
  const moments = listTraceMoments(trace);
  const setting = buildPictureSetting(trace, moments, withoutNoOp);
  // For the page `quiz.md` and the scenario `origin`, this is `quiz.origin`.
  const namePrefix = pictures.pageName.replace(/md$/i, scenario.name);

  const illustrations: Illustration[] = [];
  for (const { step, title, says } of run.turningPoints.slice(firstPoint)) {
    const fileName = pictureFileName(namePrefix, step);
    const scene = buildSceneAtStep(setting, moments, run.turningPoints, step);
    pictures.svgByFileName.set(fileName, renderSceneSvg(scene, title));
    illustrations.push({
      caption: `**${escapeMarkdown(title)}.** ${escapeMarkdown(says)}`,
      image: markdownImage(title, fileName),
    });
  }
  return illustrations;
}

const formatWithCaptions = (illustrations: readonly Illustration[]): string[] =>
  joinLineBlocks(...illustrations.map(({ caption, image }) => [caption, '', image]));

function formatLogTable(grid: Grid): readonly string[] {
  const indexes = listGridIndexes(grid);
  return markdownTable(
    ['index', ...indexes.map(String)],
    grid.logs.map((log, node) => [
      `**${nameIn(grid, node)}**`,
      ...indexes.map((index) => String(log[index - 1] ?? '')),
    ]),
  );
}
