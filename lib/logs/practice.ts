// Makes a practice problem from a seed, with a reason for each wrong answer.

import type { Random } from '../cluster/random.ts';
import { randomFrom } from '../cluster/random.ts';
import type { Analysis } from './analyze.ts';
import { analyze } from './analyze.ts';
import type { Logs, Terms } from './logs.ts';
import {
  afterMove,
  canWin,
  compare,
  entriesOf,
  highestTerm,
  majorityOf,
  nameOf,
  nodesWhere,
  sharedLength,
  startsWith,
} from './logs.ts';
import { answersOf, questions } from './words.ts';

interface Choice {
  readonly label: string;
  readonly isRight: boolean;
  /** Why it is right, or why not. */
  readonly reason: string;
}

interface Question {
  readonly question: string;
  readonly choices: readonly Choice[];
  /** Whether the reader picks all that apply. */
  readonly isMultiple: boolean;
}

export interface Problem extends Question {
  readonly seed: number;
  readonly kind: 'possible' | 'winners' | 'safe';
  readonly logs: Logs;
  readonly analysis: Analysis;
}

const size = 5;
const mostEntries = 6;

/** Draws logs until everything about them is decided. */
export function problemFrom(seed: number): Problem {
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
    const analysis = analyze(logs);
    if (analysis.possible.answer !== (isImpossible ? 'impossible' : 'possible')) continue;
    if (analysis.entries.some(({ safety }) => safety.answer === 'undecided')) continue;
    // A reader can't be expected to repeat a search.
    if (analysis.possible.answer === 'impossible' && analysis.possible.reason.kind === 'no-history')
      continue;
    const ask = { possible: askIfPossible, winners: askWhoWins, safe: askWhatIsSafe }[kind];
    return { seed, kind, logs, analysis, ...ask(analysis) };
  }
}

/** A reason for each mistake, so none for the right answer. `picked` has places in `choices`. */
export function mistakesIn({ choices, isMultiple }: Problem, picked: readonly number[]): string[] {
  const wrong = choices.filter(({ isRight }, place) => isRight !== picked.includes(place));
  const told = isMultiple || picked.length === 0 ? wrong : wrong.filter(({ isRight }) => !isRight);
  return told.map(({ reason }) => reason);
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
  for (const to of nodesWhere(logs, (log) => !startsWith(log, own))) {
    const upTo = random.between(sharedLength(before[to] ?? [], own) + 1, own.length);
    if (random.chance(term === 1 ? 0.85 : 0.35))
      logs = afterMove(logs, { type: 'copy', node, to, upTo });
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
const newestOf = (logs: Logs): Terms => logs.toSorted(compare).at(-1) ?? [];
const isOnMajority = (logs: Logs, entry: Terms) =>
  logs.filter((log) => startsWith(log, entry)).length >= majorityOf(logs.length);

const longestLoses = (logs: Logs) => logs.some((log) => isLongest(logs, log) && !canWin(logs, log));
const majorityLoses = (logs: Logs) =>
  entriesOf([newestOf(logs)]).some(
    (entry) =>
      isOnMajority(logs, entry) && logs.some((log) => canWin(logs, log) && !startsWith(log, entry)),
  );

function askIfPossible(analysis: Analysis): Question {
  const { possible } = answersOf(analysis.logs, analysis);
  const reason = `${possible.verdict} ${possible.reason}`;
  const isPossible = analysis.possible.answer === 'possible';
  return {
    question: questions.possible,
    isMultiple: false,
    choices: [
      { label: 'Yes', isRight: isPossible, reason },
      { label: 'No', isRight: !isPossible, reason },
    ],
  };
}

function askWhoWins(analysis: Analysis): Question {
  const { logs } = analysis;
  const choices = answersOf(logs, analysis).elections.map(({ verdict, reason }, node) => {
    const [label, log = []] = [nameOf(node), logs[node]];
    const isRight = canWin(logs, log);
    const says = [verdict, reason];
    if (!isRight && isLongest(logs, log))
      says.push('No log is longer, but length counts only between logs that end in the same term.');
    if (isRight && compare(log, newestOf(logs)) < 0)
      says.push('Winning takes a majority, not the most up-to-date log.');
    return { label, isRight, reason: says.join(' ') };
  });
  return {
    question: `${questions.winners} Pick all who can.`,
    isMultiple: true,
    choices,
  };
}

function askWhatIsSafe(analysis: Analysis): Question {
  const { logs, safeUpTo = 0 } = analysis;
  const newest = newestOf(logs);
  const { entries } = answersOf(logs, analysis);
  const about = (index: number) => {
    const entry = entries.find((each) => each.index === index && each.term === newest[index - 1]);
    return `${entry?.verdict} ${entry?.reason}`;
  };
  const choices = Array.from({ length: newest.length + 1 }, (_, index) => ({
    label: index === 0 ? 'None' : `Up to index ${index}`,
    isRight: index === safeUpTo,
    // Too low an answer is refuted by the first entry that it leaves out, and too high a one by its last.
    reason: about(index < safeUpTo || index === 0 ? index + 1 : index),
  }));
  const owner = nameOf(logs.findIndex((log) => compare(log, newest) === 0));
  return {
    question: `Which entries of ${owner}'s log are safe? Pick the answer that has every safe entry, and no other.`,
    isMultiple: false,
    choices,
  };
}
