// Analyzes logs and makes practice problems away from the page, because either may search for seconds.

import type { LogAnalysis } from '../../../../lib/log-puzzles/analyze.ts';
import { analyzeLogPuzzle } from '../../../../lib/log-puzzles/analyze.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { buildLogGrid } from '../../../../lib/log-puzzles/grid.ts';
import type { PracticeProblem } from '../../../../lib/log-puzzles/practice.ts';
import { generatePracticeProblem } from '../../../../lib/log-puzzles/practice.ts';
import type { PuzzleAnswers } from '../../../../lib/log-puzzles/answers.ts';
import { buildPuzzleAnswers } from '../../../../lib/log-puzzles/answers.ts';

export type LogsRequest = { readonly grid: Grid } | { readonly seed: number };

export interface LogsSolution {
  readonly grid: Grid;
  readonly analysis: LogAnalysis;
  readonly answers: PuzzleAnswers;
  readonly problem?: PracticeProblem;
}

function solve(question: LogsRequest): LogsSolution {
  if ('seed' in question) {
    const problem = generatePracticeProblem(question.seed);
    return { ...solve({ grid: buildLogGrid(problem.logs) }), problem };
  }
  const { grid } = question;
  const analysis = analyzeLogPuzzle(grid.logs);
  return { grid, analysis, answers: buildPuzzleAnswers(grid, analysis) };
}

onmessage = ({ data }: MessageEvent<LogsRequest>) => postMessage(solve(data));
