// Analyzes logs and makes practice problems away from the page, because either may search for seconds.

import type { Analysis } from '../../../../lib/logs/analyze.ts';
import { analyze } from '../../../../lib/logs/analyze.ts';
import type { Grid } from '../../../../lib/logs/grid.ts';
import { gridOf } from '../../../../lib/logs/grid.ts';
import type { PracticeProblem } from '../../../../lib/logs/practice.ts';
import { problemFrom } from '../../../../lib/logs/practice.ts';
import type { Answers } from '../../../../lib/logs/words.ts';
import { answersOf } from '../../../../lib/logs/words.ts';

export type LogsRequest = { readonly grid: Grid } | { readonly seed: number };

export interface Solution {
  readonly grid: Grid;
  readonly analysis: Analysis;
  readonly answers: Answers;
  readonly problem?: PracticeProblem;
}

function solve(question: LogsRequest): Solution {
  if ('seed' in question) {
    const problem = problemFrom(question.seed);
    return { ...solve({ grid: gridOf(problem.logs) }), problem };
  }
  const { grid } = question;
  const analysis = analyze(grid.logs);
  return { grid, analysis, answers: answersOf(grid, analysis) };
}

onmessage = ({ data }: MessageEvent<LogsRequest>) => postMessage(solve(data));
