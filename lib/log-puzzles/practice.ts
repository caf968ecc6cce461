// Makes a practice problem from a seed, and says what in its logs refutes each wrong answer.

import type { Random } from '../cluster/random.ts';
import { randomFrom } from '../cluster/random.ts';
import type { LogAnalysis } from './analyze.ts';
import { analyzeLogPuzzle } from './analyze.ts';
import type { Logs, Terms } from './logs.ts';
import {
  afterMove,
  canWin,
  compareUpToDate,
  listEntryPrefixes,
  highestTerm,
  majoritySize,
  nodeLetter,
  findMostUpToDateLog,
  nodesWhere,
  sharedLength,
  logStartsWith,
} from './logs.ts';
import type { AnswerSubject } from './answers.ts';
import { puzzleQuestions } from './answers.ts';

export interface PracticeChoice {
  readonly label: string;
  readonly isRight: boolean;
  /** The answer about this says why the choice is right, or why not. */
  readonly subject: AnswerSubject;
  /** The shortcut that a reader who gets it wrong may have taken. */
  readonly trap?: string;
}

interface Question {
  readonly question: string;
  readonly choices: readonly PracticeChoice[];
  /** Whether the reader picks all that apply. */
  readonly isMultiple: boolean;
}

export interface PracticeProblem extends Question {
  readonly seed: number;
  readonly kind: 'possible' | 'winners' | 'safe';
  readonly logs: Logs;
  readonly analysis: LogAnalysis;
}

const size = 5;
const mostEntries = 6;

/** Draws logs until everything about them is decided. */
export function generatePracticeProblem(seed: number): PracticeProblem {
  const random = randomFrom(seed);
  const kind = random.pick(['possible', 'winners', 'winners', 'safe', 'safe'] as const);
  // If the shortcuts were always wrong, that would be a shortcut, too.
  const hasTrap = random.chance(kind === 'possible' ? 0.5 : 0.75);
  const isImpossible = kind === 'possible' && hasTrap;
  for (;;) {
    const real = randomLogs(random);
    if (new Set(real.map(String)).size < 3) continue;
    if (hasTrap && kind === 'winners' && !longestLoses(real)) continue;
    if (hasTrap && kind === 'safe' && !majorityLoses(real)) continue;
    const logs = isImpossible ? withOneTermChanged(real, random) : real;
    const analysis = analyzeLogPuzzle(logs);
    if (analysis.possible.answer !== (isImpossible ? 'impossible' : 'possible')) continue;
    if (analysis.entries.some(({ safety }) => safety.answer === 'undecided')) continue;
    // A reader can't be expected to repeat a search.
    if (
      analysis.possible.answer === 'impossible' &&
      analysis.possible.reason.kind === 'no-history'
    ) {
      continue;
    }
    const ask = { possible: askIfPossible, winners: askWhoWins, safe: askWhatIsSafe }[kind];
    return { seed, kind, logs, analysis, ...ask(analysis) };
  }
}

/** The choices that were wrongly picked, and then those that were wrongly left out. `picked` has places in `choices`. */
export function listWrongChoices(
  { choices, isMultiple }: PracticeProblem,
  picked: readonly number[],
): PracticeChoice[] {
  const wrong = choices.filter(({ isRight }, place) => isRight !== picked.includes(place));
  const [chosen, missed] = [
    wrong.filter((each) => !each.isRight),
    wrong.filter((each) => each.isRight),
  ];
  return isMultiple || picked.length === 0 ? [...chosen, ...missed] : chosen;
}

/** What a few leaders leave behind if each reaches only some nodes. */
function randomLogs(random: Random): Logs {
  let logs: Logs = Array.from({ length: size }, () => []);
  const terms = random.between(3, 5);
  for (let term = 1; term <= terms; term++) logs = afterTerm(logs, term, random);
  return logs;
}

function afterTerm(before: Logs, term: number, random: Random): Logs {
  const node = random.pick(nodesWhere(before, (log) => canWin(before, log)));
  const added = Array.from({ length: random.pick([0, 1, 1, 2, 2, 3]) }, () => term);
  const own = [...(before[node] ?? []), ...added].slice(0, mostEntries);
  let logs: Logs = before.with(node, own);
  for (const to of nodesWhere(logs, (log) => !logStartsWith(log, own))) {
    const upTo = random.between(sharedLength(before[to] ?? [], own) + 1, own.length);
    if (random.chance(term === 1 ? 0.85 : 0.35)) {
      logs = afterMove(logs, { type: 'copy', node, to, upTo });
    }
  }
  return logs;
}

function withOneTermChanged(logs: Logs, random: Random): Logs {
  const node = random.pick(nodesWhere(logs, (log) => log.length > 0));
  const log = logs[node] ?? [];
  const place = random.between(0, log.length - 1);
  const term = random.between(1, log[place + 1] ?? highestTerm(logs) + 1);
  return logs.with(node, log.with(place, term));
}

const isLongest = (logs: Logs, log: Terms) => logs.every(({ length }) => length <= log.length);
const isOnMajority = (logs: Logs, entry: Terms) =>
  logs.filter((log) => logStartsWith(log, entry)).length >= majoritySize(logs.length);

const longestLoses = (logs: Logs) => logs.some((log) => isLongest(logs, log) && !canWin(logs, log));
const majorityLoses = (logs: Logs) =>
  listEntryPrefixes([findMostUpToDateLog(logs)]).some(
    (entry) =>
      isOnMajority(logs, entry) &&
      logs.some((log) => canWin(logs, log) && !logStartsWith(log, entry)),
  );

function askIfPossible({ possible }: LogAnalysis): Question {
  const isPossible = possible.answer === 'possible';
  return {
    question: puzzleQuestions.possible,
    isMultiple: false,
    choices: [
      { label: 'Yes', isRight: isPossible, subject: {} },
      { label: 'No', isRight: !isPossible, subject: {} },
    ],
  };
}

function askWhoWins({ logs }: LogAnalysis): Question {
  const choices = logs.map((log, node): PracticeChoice => {
    const isRight = canWin(logs, log);
    const trap = isRight
      ? compareUpToDate(log, findMostUpToDateLog(logs)) < 0 &&
        'Winning takes a majority, not the most up-to-date log.'
      : isLongest(logs, log) && 'Length counts only between logs that end in the same term.';
    return { label: nodeLetter(node), isRight, subject: { node }, ...(trap && { trap }) };
  });
  return { question: `${puzzleQuestions.winners} Pick all who can.`, isMultiple: true, choices };
}

function askWhatIsSafe({ logs, safeUpTo = 0 }: LogAnalysis): Question {
  const newest = findMostUpToDateLog(logs);
  const node = logs.findIndex((log) => compareUpToDate(log, newest) === 0);
  const choices = Array.from({ length: newest.length + 1 }, (_, index) => ({
    label: index === 0 ? 'None' : `Up to index ${index}`,
    isRight: index === safeUpTo,
    // Too low an answer is refuted by the first entry that it leaves out, and too high a one by its last.
    subject: { node, index: index < safeUpTo || index === 0 ? index + 1 : index },
  }));
  return {
    question: `Which entries of ${nodeLetter(node)}'s log are safe? Pick the answer that has every safe entry, and no other.`,
    isMultiple: false,
    choices,
  };
}
