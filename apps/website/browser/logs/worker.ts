// Analyzes logs and makes practice problems away from the page, because either may search for seconds.

import { analyze } from '../../../../lib/logs/analyze.ts';
import type { Logs } from '../../../../lib/logs/logs.ts';
import type { Problem } from '../../../../lib/logs/practice.ts';
import { problemFrom } from '../../../../lib/logs/practice.ts';
import type { Answers } from '../../../../lib/logs/words.ts';
import { answersOf } from '../../../../lib/logs/words.ts';

export type Question = { readonly logs: Logs } | { readonly seed: number };

export interface Solution {
  readonly logs: Logs;
  readonly answers: Answers;
  readonly problem?: Problem;
}

function solve(question: Question): Solution {
  if ('logs' in question)
    return { ...question, answers: answersOf(question.logs, analyze(question.logs)) };
  const problem = problemFrom(question.seed);
  return { logs: problem.logs, answers: answersOf(problem.logs, problem.analysis), problem };
}

onmessage = ({ data }: MessageEvent<Question>) => postMessage(solve(data));
