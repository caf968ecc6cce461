// Puts the analysis of a log puzzle (see analyze.ts) into sentences: can these logs occur, who can
// win the next election, and which entries are safe? Each answer has a short verdict, a reason, and
// perhaps a run that proves it. The terminal, Markdown, and the browser all show these answers, and
// they are plain data, so that a worker can send them. An entry is "safe" if every future leader
// has it. A `Grid` holds the logs, with the reader's names for the nodes.

import { sameContent } from '../node/canonical.ts';
import { list } from '../trace/format-values.ts';
import type { LogAnalysis, ElectionProspect } from './analyze.ts';
import type { ImpossibilityReason } from './contradictions.ts';
import type { Grid } from './grid.ts';
import { nameIn, nodesDo, formatGridLog, sayNodes } from './grid.ts';
import type { MoveHistory } from './logs.ts';
import {
  afterMove,
  compareUpToDate,
  highestTerm,
  lastTerm,
  majoritySize,
  findMostUpToDateLog,
  nodesWhere,
} from './logs.ts';
import type { EntrySafetyResult, SafetyArgument } from './safety.ts';

/** An index and a term identify an entry (§5.3). */
export type EntryId = Pick<EntrySafetyResult, 'index' | 'term'>;

/** The run that proves an answer: how the logs came about, an election, or an entry's loss. */
export type Proof =
  | { readonly kind: 'origin'; readonly history: MoveHistory }
  | { readonly kind: 'election'; readonly node: number; readonly term: number }
  | { readonly kind: 'loss'; readonly entry: EntryId; readonly history: MoveHistory };

export interface PuzzleAnswer {
  readonly verdict: string;
  readonly reason: string;
  readonly proof?: Proof;
}

export interface PuzzleAnswers {
  readonly possible: PuzzleAnswer;
  /** Whether each node can win. Empty if the logs are impossible. */
  readonly elections: readonly PuzzleAnswer[];
  /** Whether each entry is safe, in the order of the analysis. */
  readonly entries: readonly (PuzzleAnswer & EntryId)[];
  /** `entries` for a worksheet: the safe entries share an answer, as do those lost in one run. */
  readonly groups: readonly PuzzleAnswer[];
  /** The second and third of `puzzleQuestions`, each answered in one sentence. */
  readonly winners: string;
  readonly safety: string;
}

export const puzzleQuestions = {
  possible: 'Can these logs occur?',
  winners: 'Who can win the next election?',
  safety: 'Which entries are safe?',
} as const;

export const restartAssumption =
  'Assume that all nodes have just restarted, and that no message is in flight.';

export const puzzleAssumptions =
  "The nodes follow Figure 2 of the Raft paper: a new leader adds no no-op, the members are fixed, and no disk is lost. Logs don't show who leads or which messages are in flight, and either could change an answer. So assume that every node has just restarted: nobody leads, nothing is in flight, and the next election is in a new term.";

export const safeVersusCommitted =
  'Safe is not the same as committed. An entry is safe if every future leader has it. A leader commits an entry once it knows that a majority stores an entry of its own term, at that index or a later one (§5.4.2). Every committed entry is safe, but a safe entry might not be committed yet.';

export const sayEntry = ({ index, term }: EntryId): string => `entry ${index} (term ${term})`;

const undecidedReason =
  'The search found neither an example run nor a proof that no such run exists.';

function explainImpossibility(grid: Grid, why: ImpossibilityReason): string {
  const { logs } = grid;
  if (why.kind === 'terms-decrease') {
    // Log indexes start at 1, so the entry at `why.index` is at array position `why.index - 1`.
    const earlier = logs[why.node]?.[why.index - 2];
    const later = logs[why.node]?.[why.index - 1];
    return `${nameIn(grid, why.node)} has term ${later} at index ${why.index}, after term ${earlier}. But the terms in a log never decrease: a leader appends entries of its own term, and has no entries from a later term.`;
  }
  if (why.kind === 'log-matching') {
    return `${sayNodes(grid, why.nodes)} both have ${sayEntry(why)}, but they differ at index ${why.differAt}. By Log Matching, two logs with the same term at an index are identical up through that index (§5.3).`;
  }
  if (why.kind === 'term-starts-twice') {
    const starts = why.nodes.map(
      (node, i) => `at index ${why.indexes[i]} on ${nameIn(grid, node)}`,
    );
    return `The entries of term ${why.term} start ${starts.join(', but ')}. A term has at most one leader, and any log with entries from that term matches the leader's log up through those entries. So the term's entries must start at the same index in every log that has them.`;
  }

  // The two remaining reasons are about an election that the leader of a term can't have won.
  // `candidate` is the log with which it was elected.
  const log =
    why.candidate.length > 0 ? `the log ${formatGridLog(grid, why.candidate)}` : 'an empty log';
  const elected = `The entries of term ${why.term} start at index ${why.candidate.length + 1}, so its leader was elected with ${log}.`;
  if (why.kind === 'no-history') {
    return `${elected} A search through every choice of later leaders and voters finds no run in which that leader wins its election and the logs still end up like this.`;
  }

  // The `rivals` are logs that were more up to date than the candidate's at that time.
  const survivors = list(why.rivals.map((rival) => formatGridLog(grid, rival)));
  const holders =
    why.rivals.length === 1
      ? `the log ${survivors} is from before that term and has survived, so another node had it at the time. That node`
      : `the logs ${survivors} are from before that term and have survived, so ${why.rivals.length} different nodes had them at the time. Those nodes`;
  return `${elected} But ${holders} can't have voted for that leader: a node with a more up-to-date log refuses, and a node that has voted accepts no more entries from an earlier term's leader. That leaves at most ${logs.length - why.rivals.length} of ${logs.length} votes, which is not a majority.`;
}

function answerWhetherPossible(grid: Grid, { possible }: LogAnalysis): PuzzleAnswer {
  if (possible.answer === 'impossible') {
    return {
      verdict: "These logs can't occur.",
      reason: explainImpossibility(grid, possible.reason),
    };
  }
  if (possible.answer === 'undecided') {
    return {
      verdict: 'Whether these logs can occur is not decided.',
      reason: `${undecidedReason} The other answers assume that these logs did occur.`,
    };
  }

  const { history } = possible;
  const verdict = 'These logs can occur.';
  if (history.length === 0) return { verdict, reason: 'Every cluster starts with empty logs.' };

  const leaders = history
    .filter((move) => move.type === 'elect')
    .map(({ node, term, voters }) => {
      const others = voters.filter((voter) => voter !== node);
      const votes = others.length > 0 ? `, elected by ${sayNodes(grid, others)}` : '';
      return `${nameIn(grid, node)} leads term ${term}${votes}`;
    });
  return {
    verdict,
    reason: `In one run that ends with them, ${leaders.join('. Then ')}.`,
    proof: { kind: 'origin', history },
  };
}

/** Who votes for a node, and why the others refuse (§5.4.1). */
export function sayVotes(grid: Grid, node: number): string {
  const { logs } = grid;
  const candidate = logs[node] ?? [];
  const otherVoters = nodesWhere(
    logs,
    (log, other) => other !== node && compareUpToDate(candidate, log) >= 0,
  );
  const otherNames = otherVoters.map((other) => nameIn(grid, other));
  const voters = otherNames.length > 0 ? list(['itself', ...otherNames]) : 'itself alone';
  const needed = `${majoritySize(logs.length)} ${logs.length === 1 ? 'vote' : 'votes'}`;
  const tally = `${nameIn(grid, node)} needs ${needed} and gets ${otherVoters.length + 1} (from ${voters}).`;

  const describeRefusal = (nodes: number[], singular: string, plural: string, rest: string) => {
    if (nodes.length === 0) return '';
    const oneRefuses = `refuses, because its log ${singular}`;
    const severalRefuse = `refuse, because their logs ${plural}`;
    return ` ${nodesDo(grid, nodes, oneRefuses, severalRefuse)} ${rest}.`;
  };
  const later = nodesWhere(logs, (log) => lastTerm(log) > lastTerm(candidate));
  const longer = nodesWhere(
    logs,
    (log) => lastTerm(log) === lastTerm(candidate) && log.length > candidate.length,
  );
  const refusalsByTerm =
    candidate.length > 0
      ? describeRefusal(later, 'ends', 'end', 'in a later term')
      : describeRefusal(later, 'has', 'have', 'entries');
  const refusalsByLength = describeRefusal(longer, 'is', 'are', 'longer, with the same last term');
  return tally + refusalsByTerm + refusalsByLength;
}

/**
 * The `holders` are the nodes that have the entry. The `keepers` are the holders whose logs are at
 * least as up to date as the log `floor`. Only a keeper can win (see safety.ts).
 */
function explainSafety(
  grid: Grid,
  holders: readonly number[],
  { keepers, floor }: SafetyArgument,
): string {
  const { logs } = grid;
  if (holders.length === logs.length) {
    return 'Every node has this entry, so the next leader does, too. And a leader never overwrites an entry that is in its own log.';
  }
  if (keepers.length === 1) {
    return `Only ${sayNodes(grid, keepers)} has this entry, and nobody can win an election without that node's vote. To get the vote, a node must first copy the entry.`;
  }
  return `${sayNodes(grid, keepers)} have this entry, and every majority includes one of them. Only their logs are at least as up to date as ${formatGridLog(grid, floor)}, so nobody else can win. Whatever the winner sends, these nodes' logs stay at least that up to date, and another node can catch up only by copying the entry. So the same holds in every later election.`;
}

function explainLoss(grid: Grid, holders: readonly number[], history: MoveHistory): string {
  const { logs } = grid;
  const lastElection = history.findLast((move) => move.type === 'elect');
  if (!lastElection) throw new Error('expected an election in the history of a loss');
  const wins = `${nameIn(grid, lastElection.node)}, which lacks the entry, can win with the votes of ${sayNodes(grid, lastElection.voters)}, and overwrite it. None of these voters has a more up-to-date log.`;

  const detour = describeDetour(grid, history.slice(0, history.indexOf(lastElection)));
  if (detour !== '') {
    return `Every node that can win the next election has this entry.${detour} Then ${wins}`;
  }

  return holders.length >= majoritySize(logs.length)
    ? `A majority of the nodes has this entry, but that is not enough. ${wins}`
    : wins;
}

/** Describes how earlier leaders set logs back, so that a node without the entry can win. */
function describeDetour(grid: Grid, moves: MoveHistory): string {
  let logs = grid.logs;
  let previousLeader: number | undefined;
  let text = '';

  for (const move of moves) {
    if (move.type !== 'copy') continue;
    logs = afterMove(logs, move);
    const follower = nameIn(grid, move.to);
    const log = formatGridLog(grid, logs[move.to] ?? []);

    if (move.node === previousLeader) {
      text += ` It also leaves ${follower} with ${log}.`;
    } else {
      const opening = previousLeader === undefined ? 'But' : 'Next,';
      text += ` ${opening} ${nameIn(grid, move.node)} can win, and overwrite ${follower}'s log with part of its own log, so that ${follower} has just ${log}.`;
    }
    previousLeader = move.node;
  }
  return text;
}

function answerForEntry(
  grid: Grid,
  { index, term, holders, safety }: EntrySafetyResult,
): PuzzleAnswer & EntryId {
  const entry = { index, term };
  const name = `Entry ${index} (term ${term})`;
  if (safety.answer === 'undecided') {
    return {
      ...entry,
      verdict: `Whether ${sayEntry(entry)} can be lost is not decided.`,
      reason: undecidedReason,
    };
  }
  if (safety.answer === 'safe') {
    return {
      ...entry,
      verdict: `${name} is safe.`,
      reason: explainSafety(grid, holders, safety.reason),
    };
  }
  const { history } = safety;
  return {
    ...entry,
    verdict: `${name} can be lost.`,
    reason: explainLoss(grid, holders, history),
    proof: { kind: 'loss', entry, history },
  };
}

/** Gives one answer for each group of entries that have the same proof, the safe group first. */
function answerInGroups(grid: Grid, entries: readonly EntrySafetyResult[]): PuzzleAnswer[] {
  const rank = ({ safety }: EntrySafetyResult) => (safety.answer === 'safe' ? 0 : 1);
  const answers: PuzzleAnswer[] = [];

  for (const entry of entries.toSorted((a, b) => rank(a) - rank(b))) {
    const answer = answerForEntry(grid, entry);
    const group = entries.filter(({ safety }) => sameContent(safety, entry.safety));
    if (entry.safety.answer === 'undecided' || group.length === 1) {
      answers.push(answer);
      continue;
    }

    // One entry speaks for its group, and the others are skipped. If an entry is safe, so are those
    // before it, so the last one speaks. If it is lost, so are those after it, so the first does.
    const isSafe = entry.safety.answer === 'safe';
    const representative = isSafe ? group.at(-1) : group[0];
    if (entry !== representative) continue;

    const aboutOthers = isSafe
      ? 'Whoever has this entry also has the entries before it, so they are safe, too.'
      : `Overwriting it also removes ${list(group.slice(1).map(sayEntry))}.`;
    answers.push({ ...answer, reason: `${answer.reason} ${aboutOthers}` });
  }
  return answers;
}

function summarizeSafety(grid: Grid, { safeUpTo, entries }: LogAnalysis): string {
  if (safeUpTo === undefined) return 'Whether some entries are safe is not decided.';
  if (entries.length === 0) return 'There are no entries.';
  if (safeUpTo === 0) return 'No entry is safe.';

  const mostUpToDate = findMostUpToDateLog(grid.logs);
  const node = grid.logs.findIndex((log) => compareUpToDate(log, mostUpToDate) === 0);
  return `${nameIn(grid, node)}'s log is safe up to index ${safeUpTo}.`;
}

export function buildPuzzleAnswers(grid: Grid, analysis: LogAnalysis): PuzzleAnswers {
  const { logs } = grid;
  const { votes, entries } = analysis;
  const possible = answerWhetherPossible(grid, analysis);
  if (analysis.possible.answer === 'impossible') {
    const moot = "This question doesn't apply, because these logs can't occur.";
    return { possible, elections: [], entries: [], groups: [], winners: moot, safety: moot };
  }

  // Each node that can win has a history with its election, and all of these are in the same term.
  const nextElection = votes
    .flatMap(({ history }) => history)
    .find((move) => move.type === 'elect');
  const nextTerm = nextElection?.term ?? highestTerm(logs) + 1;
  const winners = nodesWhere(votes, ({ canWin }) => canWin);
  const answerForNode = ({ canWin }: ElectionProspect, node: number): PuzzleAnswer => ({
    verdict: `${nameIn(grid, node)} ${canWin ? 'can' : "can't"} win.`,
    reason: sayVotes(grid, node),
    proof: { kind: 'election', node, term: nextTerm },
  });
  return {
    possible,
    elections: votes.map(answerForNode),
    entries: entries.map((entry) => answerForEntry(grid, entry)),
    groups: answerInGroups(grid, entries),
    winners: `${sayNodes(grid, winners)} can win.`,
    safety: summarizeSafety(grid, analysis),
  };
}

/**
 * What a reader asks about: a node's entry at `index`, the election of `node` if there is no index,
 * or whether the logs can occur if there is neither.
 */
export interface AnswerSubject {
  readonly node?: number;
  readonly index?: number;
}

/** Falls back on whether the logs can occur, since impossible logs have no other answers. */
export function findAnswerAbout(
  { logs }: Grid,
  answers: PuzzleAnswers,
  { node, index }: AnswerSubject,
): PuzzleAnswer {
  if (node === undefined) return answers.possible;
  if (index === undefined) return answers.elections[node] ?? answers.possible;

  const term = logs[node]?.[index - 1];
  const aboutEntry = answers.entries.find((each) => each.index === index && each.term === term);
  return aboutEntry ?? answers.possible;
}

export const listProofs = ({ possible, elections, entries }: PuzzleAnswers): Proof[] =>
  [possible, ...elections, ...entries].flatMap(({ proof }) => proof ?? []);
