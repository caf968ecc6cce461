// Finds a "contradiction": a broken guarantee that a reader can see in the picture of a cluster,
// such as two leaders in one term, along with the nodes, entries, and answers to highlight.
// An "exchange" is a client's request with its answer.
// This file only explains a run. The checks in lib/checks decide whether it passes.

import type { World } from '../../cluster/world.ts';
import type { NodeId } from '../../node/contract.ts';
import { isRead, keyOf, noOp } from '../../node/key-value.ts';
import type { Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { list, toMidSentenceCase, describeCommandResult } from '../../trace/format-values.ts';
import type { Exchange } from './clients.ts';
import { fieldOf } from './step-summary.ts';
import type { AppliedEntryRecord, RunHistory } from './run-history.ts';
import { leadersIn } from './reach.ts';

/** Something to highlight: a node or, with `index`, an entry of its log. */
export interface ContradictionMark {
  readonly node: NodeId;
  readonly index?: number;
  /** The entry that is meant, which the node may have lost since. */
  readonly entry?: Entry;
}

export interface Contradiction {
  /** What is wrong, in a few words. */
  readonly title: string;
  readonly says: string;
  readonly marks: readonly ContradictionMark[];
  /** The answers to clients that are contradicted, each identified by its exchange's `askedAt`. */
  readonly answers?: readonly number[];
  /** The term whose leaders the title speaks of. */
  readonly term?: number | undefined;
  /** True once the cluster has stopped showing the contradiction. The guarantee stays broken. */
  readonly isOutdated?: boolean;
}

export const markAsOutdated = (contradiction: Contradiction): Contradiction => ({
  ...contradiction,
  title: `Earlier: ${toMidSentenceCase(contradiction.title, [])}`,
  isOutdated: true,
});

/** A contradiction about a term is outdated once that term has no leader and a later one exists. */
export function markIfOutdated(world: World, contradiction: Contradiction): Contradiction {
  const { term, isOutdated } = contradiction;
  if (term === undefined || isOutdated) return contradiction;
  const hasLeader = leadersIn(world).some(({ currentTerm }) => currentTerm === term);
  const hasLaterTerm = Object.values(world.states).some(
    ({ currentTerm = 0 }) => currentTerm > term,
  );
  return hasLaterTerm && !hasLeader ? markAsOutdated(contradiction) : contradiction;
}

/** The cluster now, plus the `leaders` and `applied` entries of the run so far, oldest first. */
interface Evidence extends RunHistory {
  readonly world: World;
  readonly exchanges: readonly Exchange[];
}

type Finder = (evidence: Evidence) => Contradiction | undefined;

const markOf = ({ node, index, term, command }: AppliedEntryRecord): ContradictionMark => ({
  node,
  index,
  entry: { term, command },
});

export const formatEntryCommand = ({ command, term }: Entry): string =>
  command === noOp ? `the no-op of term ${term}` : command;

/** Returns `A and B both`, or for more nodes, their list followed by `all`. */
export const formatBothOrAll = (nodes: readonly NodeId[]): string =>
  `${list(nodes)} ${nodes.length > 2 ? 'all' : 'both'}`;

/** Lists the `askedAt` of each exchange in which a client heard that this command is done. */
const listConfirmations = ({ command }: Entry, exchanges: readonly Exchange[]): number[] =>
  exchanges
    .filter((each) => each.status === 'done' && each.command === command)
    .map((each) => each.askedAt);

const findLeadersOfOneTerm: Finder = ({ leaders }) => {
  const latestWithRival = leaders.findLast((leader) =>
    leaders.some((other) => other !== leader && other.term === leader.term),
  );
  if (!latestWithRival) return undefined;

  const { term } = latestWithRival;
  const nodes = leaders
    .filter((each) => each.term === term)
    .map((each) => each.node)
    .sort();
  return {
    title: `${nodes.length > 2 ? nodes.length : 'Two'} leaders in term ${term}`,
    says: `${formatBothOrAll(nodes)} became leader in term ${term}. In Raft, a term has at most one leader.`,
    marks: nodes.map((node) => ({ node })),
    term,
  };
};

const findDifferentAppliedEntries: Finder = ({ applied, world, exchanges }) => {
  const firstByIndex = new Map<number, AppliedEntryRecord>();
  const conflicts: { first: AppliedEntryRecord; second: AppliedEntryRecord }[] = [];
  for (const second of applied) {
    const first = firstByIndex.get(second.index);
    if (!first) {
      firstByIndex.set(second.index, second);
    } else if (first.term !== second.term && first.node !== second.node) {
      conflicts.push({ first, second });
    }
  }

  // A client's command makes a better example than a no-op.
  const conflict = conflicts.find((each) => each.first.command !== noOp) ?? conflicts[0];
  if (!conflict) return undefined;

  const { first, second } = conflict;
  const { node, index, term } = first;
  const lossRemark = logOf(world.states[node] ?? {}).mayHold(index, term)
    ? ''
    : ` ${node} has lost that entry since, but cannot take back applying it.`;
  return {
    title: 'Different entries were applied',
    says: `At index ${index}, ${node} applied ${formatEntryCommand(first)}, but ${second.node} applied ${formatEntryCommand(second)}.${lossRemark}`,
    marks: [first, second].map(markOf),
    answers: listConfirmations(first, exchanges),
  };
};

/** Finds a leader that lacks an entry which some node applied during an earlier term. */
const findLeaderWithoutEntry: Finder = ({ applied, world, exchanges }) => {
  const pairs = leadersIn(world).flatMap((leader) =>
    applied
      .filter(({ during: appliedInTerm }) => (leader.currentTerm ?? 0) > appliedInTerm)
      .filter(({ index, term }) => !logOf(leader).mayHold(index, term))
      .map((entry) => ({ entry, leader })),
  );
  // Here, too, a client's command makes the better example.
  const pair = pairs.find((each) => each.entry.command !== noOp) ?? pairs[0];
  if (!pair) return undefined;

  const { entry, leader } = pair;
  const { node, index, asLeader } = entry;
  return {
    title: `The leader lacks ${asLeader ? 'a committed' : 'an applied'} entry`,
    says: `${node} ${asLeader ? 'committed' : 'applied'} ${formatEntryCommand(entry)} at index ${index}, but ${leader.id} leads term ${leader.currentTerm} without that entry.`,
    marks: [markOf(entry), { node: leader.id, index }],
    answers: listConfirmations(entry, exchanges),
    term: leader.currentTerm,
  };
};

/** Finds a request that one node applied at two indexes, and did not skip the second time. */
const findDoubleExecution: Finder = ({ applied, exchanges }) => {
  for (const second of applied) {
    const { node, client, sequence, command, index, hadEffect } = second;
    if (sequence === undefined || !hadEffect) continue;
    const first = applied.find(
      (each) =>
        each.node === node &&
        each.client === client &&
        each.sequence === sequence &&
        each.index < index,
    );
    if (!first) continue;

    // Only this node's answers are wrong, because another may have skipped the duplicate. And they
    // count only if it applied the duplicate as leader, because a follower answers no client.
    const atNode = exchanges.filter(
      (each) => each.node === node && each.client === client && each.sequence === sequence,
    );
    return {
      title: 'One command was executed twice',
      says: `${client} wanted ${command} once, but ${node} applied it at index ${first.index} and again at index ${index}.`,
      marks: [first, second].map(markOf),
      answers: second.asLeader ? listConfirmations(second, atNode) : [],
    };
  }
  return undefined;
};

/** Returns `1` for `x=1`, and undefined for a command that does not simply set a value. */
const valueSetBy = (command: string) => /^[^=+?]+=([^ ]*)$/.exec(command)?.[1];

const isDoneBefore = (exchange: Exchange, step: number) =>
  exchange.status === 'done' && exchange.changedAt < step;

/** Returns the last write that finished before the read began, if the read has missed it. */
function findMissedWrite(read: Exchange, exchanges: readonly Exchange[]): Exchange | undefined {
  const writes = exchanges.filter(
    ({ command }) => !isRead(command) && keyOf(command) === keyOf(read.command),
  );
  const lastFinished = writes.findLast((write) => isDoneBefore(write, read.askedAt));
  if (!lastFinished) return undefined;

  // The result may come from `lastFinished`, or from any write that could have taken effect later.
  const isExplained = writes.some((write) => {
    const isOverwritten = isDoneBefore(write, lastFinished.askedAt);
    if (isOverwritten) return false;

    // A write whose value we can't tell might explain any result.
    const value = valueSetBy(write.command);
    return value === undefined || value === read.result;
  });
  return isExplained ? undefined : lastFinished;
}

const describeAnswer = ({ node, client = 'a client', command, result }: Exchange) =>
  `${node} told ${client} that ${describeCommandResult(command, result)}`;

const findStaleRead: Finder = ({ exchanges }) => {
  for (const read of exchanges) {
    if (read.status !== 'done' || !isRead(read.command) || read.result === undefined) continue;
    const write = findMissedWrite(read, exchanges);
    if (!write) continue;

    return {
      title: 'A read missed a finished write',
      says: `${describeAnswer(write)}. After that, ${describeAnswer(read)}.`,
      marks: [{ node: write.node }, { node: read.node }],
      answers: [write.askedAt, read.askedAt],
    };
  }
  return undefined;
};

/** Applies to Paxos, whose nodes agree on a single value instead of a log. */
const findTwoChosenValues: Finder = ({ world }) => {
  const chosen = Object.values(world.states).flatMap((state) => {
    const value = fieldOf(state, 'chosen');
    return typeof value === 'string' ? { node: state.id, value } : [];
  });
  const [first] = chosen;
  const second = chosen.find(({ value }) => value !== first?.value);
  if (!first || !second) return undefined;
  return {
    title: 'Two values were chosen',
    says: `${first.node} takes ${first.value} as chosen, but ${second.node} takes ${second.value}.`,
    marks: [{ node: first.node }, { node: second.node }],
  };
};

/** Applies to nodes that have no terms. With terms, an old leader beside a new one is harmless. */
const findLeadersWithoutTerms: Finder = ({ world }) => {
  const nodes = leadersIn(world)
    .filter(({ currentTerm }) => currentTerm === undefined)
    .map(({ id }) => id);
  if (nodes.length < 2) return undefined;
  return {
    title: `${nodes.length > 2 ? nodes.length : 'Two'} leaders at once`,
    says: `${formatBothOrAll(nodes)} act as the leader.`,
    marks: nodes.map((node) => ({ node })),
  };
};

/** The first finder with a result wins, so a fault that a client can see comes first. */
const finders = [
  findStaleRead,
  findTwoChosenValues,
  findLeadersOfOneTerm,
  findDifferentAppliedEntries,
  findLeaderWithoutEntry,
  findDoubleExecution,
  findLeadersWithoutTerms,
];

export function findVisibleContradiction(evidence: Evidence): Contradiction | undefined {
  for (const find of finders) {
    const found = find(evidence);
    if (found) return found;
  }
  return undefined;
}
