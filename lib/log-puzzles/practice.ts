// Generates multiple-choice problems about five nodes' logs from a seed: can the logs occur, who
// can win, or which entries are safe? Many problems have a "trap": logs on which a tempting
// shortcut, such as "the longest log wins", gives the wrong answer. A link names a problem by its
// seed, so a change in the order of the random draws changes what old links show.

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
  /** The node or entry whose analysis explains why the choice is right or wrong. */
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

const clusterSize = 5;
const maxLogLength = 6;

/**
 * Draws logs until they suit the kind of problem, and the analysis decides everything about them.
 */
export function generatePracticeProblem(seed: number): PracticeProblem {
  const random = randomFrom(seed);
  const kind = random.pick(['possible', 'winners', 'winners', 'safe', 'safe'] as const);
  // If the shortcuts were always wrong, that would be a shortcut, too.
  const hasTrap = random.chance(kind === 'possible' ? 0.5 : 0.75);
  // In a question about whether logs can occur, the trap is that they look real, but are not.
  const isImpossible = kind === 'possible' && hasTrap;

  for (;;) {
    const realLogs = generateLogs(random);
    const distinctLogCount = new Set(realLogs.map(String)).size;
    if (distinctLogCount < 3) continue;
    if (hasTrap && kind === 'winners' && !hasLongestLogThatLoses(realLogs)) continue;
    if (hasTrap && kind === 'safe' && !canMajorityEntryBeLost(realLogs)) continue;

    const logs = isImpossible ? changeOneTerm(realLogs, random) : realLogs;
    const analysis = analyzeLogPuzzle(logs);
    if (!isSuitable(analysis, isImpossible)) continue;

    const ask = { possible: askIfPossible, winners: askWhoWins, safe: askWhatIsSafe }[kind];
    return { seed, kind, logs, analysis, ...ask(analysis) };
  }
}

function isSuitable({ possible, entries }: LogAnalysis, mustBeImpossible: boolean): boolean {
  if (entries.some(({ safety }) => safety.answer === 'undecided')) return false;
  if (!mustBeImpossible) return possible.answer === 'possible';

  // A reader can't be expected to repeat a search, so there must be a direct argument.
  return possible.answer === 'impossible' && possible.reason.kind !== 'no-history';
}

/**
 * Lists the choices that were wrongly picked, and then those that were wrongly left out. For a
 * single choice, a wrong pick is listed alone. `picked` has positions in `choices`.
 */
export function listWrongChoices(
  { choices, isMultiple }: PracticeProblem,
  picked: readonly number[],
): PracticeChoice[] {
  const wrong = choices.filter(({ isRight }, position) => isRight !== picked.includes(position));
  const chosen = wrong.filter((choice) => !choice.isRight);
  const missed = wrong.filter((choice) => choice.isRight);
  const isSinglePick = !isMultiple && picked.length > 0;
  return isSinglePick ? chosen : [...chosen, ...missed];
}

/** What a few leaders leave behind if each reaches only some nodes. */
function generateLogs(random: Random): Logs {
  let logs: Logs = Array.from({ length: clusterSize }, () => []);
  const terms = random.between(3, 5);
  for (let term = 1; term <= terms; term++) logs = simulateTerm(logs, term, random);
  return logs;
}

/** Elects a random node that can win. It appends a few entries, and copies them to some nodes. */
function simulateTerm(before: Logs, term: number, random: Random): Logs {
  const node = random.pick(nodesWhere(before, (log) => canWin(before, log)));
  const added = Array.from({ length: random.pick([0, 1, 1, 2, 2, 3]) }, () => term);
  const leaderLog = [...(before[node] ?? []), ...added].slice(0, maxLogLength);

  // The first leader reaches most nodes, so that the logs tend to begin alike.
  const copyChance = term === 1 ? 0.85 : 0.35;
  let logs: Logs = before.with(node, leaderLog);
  for (const to of nodesWhere(logs, (log) => !logStartsWith(log, leaderLog))) {
    const upTo = random.between(sharedLength(before[to] ?? [], leaderLog) + 1, leaderLog.length);
    if (random.chance(copyChance)) {
      logs = afterMove(logs, { type: 'copy', node, to, upTo });
    }
  }
  return logs;
}

function changeOneTerm(logs: Logs, random: Random): Logs {
  const node = random.pick(nodesWhere(logs, (log) => log.length > 0));
  const log = logs[node] ?? [];
  const position = random.between(0, log.length - 1);
  // The new term is no later than the next entry's. The last entry may get a term that is new.
  const maxTerm = log[position + 1] ?? highestTerm(logs) + 1;
  const term = random.between(1, maxTerm);
  return logs.with(node, log.with(position, term));
}

const isLongest = (logs: Logs, log: Terms) => logs.every(({ length }) => length <= log.length);
/** An entry is given as the log that ends with it, as in the result of `listEntryPrefixes`. */
const isOnMajority = (logs: Logs, entry: Terms) =>
  logs.filter((log) => logStartsWith(log, entry)).length >= majoritySize(logs.length);

const hasLongestLogThatLoses = (logs: Logs) =>
  logs.some((log) => isLongest(logs, log) && !canWin(logs, log));

/** Whether a node can win without an entry of the most up-to-date log that a majority stores. */
const canMajorityEntryBeLost = (logs: Logs) =>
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
    const trap = findElectionTrap(logs, log);
    return { label: nodeLetter(node), isRight, subject: { node }, ...(trap && { trap }) };
  });
  return {
    question: `${puzzleQuestions.winners} Select all that apply.`,
    isMultiple: true,
    choices,
  };
}

/**
 * Returns the correction for a shortcut that misjudges whether this log can win, if there is one.
 */
function findElectionTrap(logs: Logs, log: Terms): string | undefined {
  if (canWin(logs, log)) {
    const isBehind = compareUpToDate(log, findMostUpToDateLog(logs)) < 0;
    return isBehind
      ? 'A candidate needs a majority of the votes, not the most up-to-date log.'
      : undefined;
  }
  return isLongest(logs, log)
    ? 'Length matters only when two logs end in the same term.'
    : undefined;
}

/** Finds the entry that shows whether "safe up to `claimedIndex`" is the right answer. */
function findDecidingIndex(claimedIndex: number, safeUpTo: number): number {
  // The answer "None" depends on the first entry.
  if (claimedIndex === 0) return 1;
  // A claim that is too low is refuted by the first entry that it leaves out.
  if (claimedIndex < safeUpTo) return claimedIndex + 1;
  // Any other claim stands or falls with its last entry.
  return claimedIndex;
}

function askWhatIsSafe({ logs, safeUpTo = 0 }: LogAnalysis): Question {
  const mostUpToDate = findMostUpToDateLog(logs);
  const node = logs.findIndex((log) => compareUpToDate(log, mostUpToDate) === 0);
  const choices = Array.from({ length: mostUpToDate.length + 1 }, (_, index) => ({
    label: index === 0 ? 'None' : `Up to index ${index}`,
    isRight: index === safeUpTo,
    subject: { node, index: findDecidingIndex(index, safeUpTo) },
  }));
  return {
    question: `Which entries of ${nodeLetter(node)}'s log are safe? Pick the answer that includes all of the safe entries and no others.`,
    isMultiple: false,
    choices,
  };
}
