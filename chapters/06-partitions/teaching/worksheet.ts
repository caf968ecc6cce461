// Writes the questions about some logs, and their worked solution, as a page of Markdown with its pictures beside it.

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

/** Returns the number of pictures. */
export function writeWorksheet(grid: Grid, answers: PuzzleAnswers, file: string): number {
  assertReplaceable(file, 'worksheet');
  const pictures = new Map<string, string>();
  const illustrated = (scenario: Scenario, firstPoint: number) => {
    const { trace, run } = recordScenario(chapter, scenario);
    const moments = listTraceMoments(trace);
    const setting = buildPictureSetting(trace, moments, withoutNoOp);
    return run.turningPoints.slice(firstPoint).map(({ step, title, says }) => {
      const name = pictureFileName(basename(file).replace(/md$/i, scenario.name), step);
      pictures.set(
        name,
        renderSceneSvg(buildSceneAtStep(setting, moments, run.turningPoints, step), title),
      );
      return {
        caption: `**${escapeMarkdown(title)}.** ${escapeMarkdown(says)}`,
        picture: markdownImage(title, name),
      };
    });
  };
  const told = (scenario: Scenario, firstPoint: number) =>
    joinLineBlocks(
      ...illustrated(scenario, firstPoint).map(({ caption, picture }) => [caption, '', picture]),
    );
  const worked = ({ verdict, reason, proof }: PuzzleAnswer) => {
    const answer = [`**${escapeMarkdown(verdict)}** ${escapeMarkdown(reason)}`];
    if (!proof) return answer;
    const scenario = proofOf(grid, proof);
    // The reason has told all of an election. The other runs start with empty logs, or with those that the page has shown.
    const shown =
      proof.kind === 'election'
        ? illustrated(scenario, -2).map(({ picture }) => picture)
        : told(scenario, 1);
    return joinLineBlocks(answer, markdownDetails(scenario.title, shown));
  };
  const lines = joinLineBlocks(
    ['# Questions about Raft logs'],
    ['Each row is the log of one node, and each cell gives the term of an entry.'],
    tableOf(grid),
    [escapeMarkdown(`${describeSkippedEntries(grid)} ${puzzleAssumptions}`.trim())],
    [
      `1. ${puzzleQuestions.possible} Give a sequence of events, or say why there is none, and stop there.`,
      `2. ${puzzleQuestions.winners} Name the voters.`,
      `3. ${puzzleQuestions.safety} An entry is safe if every future leader has it.`,
    ],
    ['## Solution'],
    told(standstill(grid), 0),
    [`### 1. ${puzzleQuestions.possible}`],
    worked(answers.possible),
    [`### 2. ${puzzleQuestions.winners}`, '', escapeMarkdown(answers.winners)],
    ...answers.elections.map(worked),
    [`### 3. ${puzzleQuestions.safety}`, '', escapeMarkdown(answers.safety)],
    ...answers.groups.map(worked),
    answers.groups.length > 0 ? [escapeMarkdown(safeVersusCommitted)] : [],
    [formatFileMark('worksheet')],
  );
  writeWithPictures(file, lines, pictures, (picture) => assertReplaceable(picture, 'picture'));
  return pictures.size;
}

function tableOf(grid: Grid): readonly string[] {
  const indexes = listGridIndexes(grid);
  return markdownTable(
    ['index', ...indexes.map(String)],
    grid.logs.map((log, node) => [
      `**${nameIn(grid, node)}**`,
      ...indexes.map((index) => String(log[index - 1] ?? '')),
    ]),
  );
}
