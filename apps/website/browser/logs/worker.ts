// A web worker that analyzes a set of Raft logs: whether they can occur, who can win an election,
// and which entries are safe. It can also generate the logs, as a practice problem. Either job may
// search for seconds, which would freeze the page.

import type { LogAnalysis } from '../../../../lib/log-puzzles/analyze.ts';
import { analyzeLogPuzzle } from '../../../../lib/log-puzzles/analyze.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { buildLogGrid } from '../../../../lib/log-puzzles/grid.ts';
import type { PracticeProblem } from '../../../../lib/log-puzzles/practice.ts';
import { generatePracticeProblem } from '../../../../lib/log-puzzles/practice.ts';
import type { PuzzleAnswers } from '../../../../lib/log-puzzles/answers.ts';
import { buildPuzzleAnswers } from '../../../../lib/log-puzzles/answers.ts';

/** Asks about the given logs, or for the practice problem with this seed. */
export type LogsRequest = { readonly grid: Grid } | { readonly seed: number };

export interface LogsSolution {
  readonly grid: Grid;
  readonly analysis: LogAnalysis;
  /** The analysis, put into words for the reader. */
  readonly answers: PuzzleAnswers;
  /** Present if the request had a seed. */
  readonly problem?: PracticeProblem;
}

function solve(request: LogsRequest): LogsSolution {
  if ('seed' in request) {
    const problem = generatePracticeProblem(request.seed);
    return { ...solve({ grid: buildLogGrid(problem.logs) }), problem };
  }
  const { grid } = request;
  const analysis = analyzeLogPuzzle(grid.logs);
  return { grid, analysis, answers: buildPuzzleAnswers(grid, analysis) };
}

onmessage = ({ data }: MessageEvent<LogsRequest>) => postMessage(solve(data));
