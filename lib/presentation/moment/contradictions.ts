// Finds the broken guarantee that a moment shows, and the nodes, entries, or answers that contradict each other.
// The checks in lib/checks judge a run. This only points at what a reader can see for themselves.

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

/** A node, or a place in its log. */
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
  /** What clients were told that no longer holds, by the step in which they asked. */
  readonly answers?: readonly number[];
  /** The term whose leaders the title speaks of. */
  readonly term?: number | undefined;
  /** True once the cluster no longer shows it. The guarantee stays broken. */
  readonly isOutdated?: boolean;
}

export const markAsOutdated = (contradiction: Contradiction): Contradiction => ({
  ...contradiction,
  title: `Earlier: ${toMidSentenceCase(contradiction.title, [])}`,
  isOutdated: true,
});

/** A contradiction about the leaders of a term is past once a later term has begun, and nobody leads the old one. */
export function markIfOutdated(world: World, contradiction: Contradiction): Contradiction {
  const { term, isOutdated: isPast } = contradiction;
  if (term === undefined || isPast) return contradiction;
  const isLed = leadersIn(world).some(({ currentTerm }) => currentTerm === term);
  const isOver = Object.values(world.states).some(({ currentTerm = 0 }) => currentTerm > term);
  return isOver && !isLed ? markAsOutdated(contradiction) : contradiction;
}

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

export const formatBothOrAll = (nodes: readonly NodeId[]): string =>
  `${list(nodes)} ${nodes.length > 2 ? 'all' : 'both'}`;

const promisesOf = ({ command }: Entry, exchanges: readonly Exchange[]): number[] =>
  exchanges.flatMap((each) =>
    each.status === 'done' && each.command === command ? each.askedAt : [],
  );

const leadersOfOneTerm: Finder = ({ leaders }) => {
  const { term } =
    leaders.findLast((one) => leaders.some((each) => each !== one && each.term === one.term)) ?? {};
  const nodes = leaders.flatMap((each) => (each.term === term ? each.node : [])).sort();
  if (term === undefined) return undefined;
  return {
    title: `${nodes.length > 2 ? nodes.length : 'Two'} leaders in term ${term}`,
    says: `${formatBothOrAll(nodes)} became leader in term ${term}. In Raft, a term has at most one leader.`,
    marks: nodes.map((node) => ({ node })),
    term,
  };
};

const differentEntries: Finder = ({ applied, world, exchanges }) => {
  const byIndex = new Map<number, AppliedEntryRecord>();
  const pairs = applied.flatMap((second) => {
    const first = byIndex.get(second.index) ?? second;
    byIndex.set(second.index, first);
    return first.term !== second.term && first.node !== second.node ? { first, second } : [];
  });
  // A no-op says less to a reader.
  const { first, second } = pairs.find((each) => each.first.command !== noOp) ?? pairs[0] ?? {};
  if (!first || !second) return undefined;
  const { node, index, term } = first;
  const log = logOf(world.states[node] ?? {});
  const since = log.mayHold(index, term)
    ? ''
    : ` ${node} has lost that entry since, but cannot take back applying it.`;
  return {
    title: 'Different entries were applied',
    says: `At index ${index}, ${node} applied ${formatEntryCommand(first)}, but ${second.node} applied ${formatEntryCommand(second)}.${since}`,
    marks: [first, second].map(markOf),
    answers: promisesOf(first, exchanges),
  };
};

const leaderWithoutEntry: Finder = ({ applied, world, exchanges }) => {
  const pairs = leadersIn(world).flatMap((leader) =>
    applied
      .filter(({ during }) => (leader.currentTerm ?? 0) > during)
      .filter(({ index, term }) => !logOf(leader).mayHold(index, term))
      .map((entry) => ({ entry, leader })),
  );
  const { entry, leader } = pairs.find((each) => each.entry.command !== noOp) ?? pairs[0] ?? {};
  if (!entry || !leader) return undefined;
  const { node, index, asLeader } = entry;
  return {
    title: `The leader lacks ${asLeader ? 'a committed' : 'an applied'} entry`,
    says: `${node} ${asLeader ? 'committed' : 'applied'} ${formatEntryCommand(entry)} at index ${index}, but ${leader.id} leads term ${leader.currentTerm} without that entry.`,
    marks: [markOf(entry), { node: leader.id, index }],
    answers: promisesOf(entry, exchanges),
    term: leader.currentTerm,
  };
};

const executedTwice: Finder = ({ applied, exchanges }) => {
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
    // Another node may have skipped the duplicate, and given the right answer.
    const atNode = exchanges.filter(
      (each) => each.node === node && each.client === client && each.sequence === sequence,
    );
    return {
      title: 'One command was executed twice',
      says: `${client} wanted ${command} once, but ${node} applied it at index ${first.index} and again at index ${index}.`,
      marks: [first, second].map(markOf),
      answers: second.asLeader ? promisesOf(second, atNode) : [],
    };
  }
  return undefined;
};

/** The value that a plain write sets. */
const valueOf = (command: string) => /^[^=+?]+=([^ ]*)$/.exec(command)?.[1];

/** A read has missed a write that was done before it began, and no other write can explain its result. */
const staleRead: Finder = ({ exchanges }) => {
  for (const read of exchanges) {
    if (read.status !== 'done' || !isRead(read.command) || read.result === undefined) continue;
    const writes = exchanges.filter(
      ({ command }) => !isRead(command) && keyOf(command) === keyOf(read.command),
    );
    const isDoneBy = (each: Exchange, step: number) =>
      each.status === 'done' && each.changedAt < step;
    const write = writes.findLast((each) => isDoneBy(each, read.askedAt));
    const explains = (each: Exchange) => [undefined, read.result].includes(valueOf(each.command));
    if (!write || writes.some((each) => !isDoneBy(each, write.askedAt) && explains(each))) continue;
    const told = ({ node, client = 'a client', command, result }: Exchange) =>
      `${node} told ${client} that ${describeCommandResult(command, result)}`;
    return {
      title: 'A read missed a finished write',
      says: `${told(write)}. After that, ${told(read)}.`,
      marks: [{ node: write.node }, { node: read.node }],
      answers: [write.askedAt, read.askedAt],
    };
  }
  return undefined;
};

const twoValuesChosen: Finder = ({ world }) => {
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

/** With terms, an old leader beside a new one breaks nothing. */
const leadersWithoutTerms: Finder = ({ world }) => {
  const nodes = leadersIn(world).flatMap(({ id, currentTerm }) =>
    currentTerm === undefined ? id : [],
  );
  if (nodes.length < 2) return undefined;
  return {
    title: `${nodes.length > 2 ? nodes.length : 'Two'} leaders at once`,
    says: `${formatBothOrAll(nodes)} act as the leader.`,
    marks: nodes.map((node) => ({ node })),
  };
};

/** What a client can see comes first. */
const finders = [
  staleRead,
  twoValuesChosen,
  leadersOfOneTerm,
  differentEntries,
  leaderWithoutEntry,
  executedTwice,
  leadersWithoutTerms,
];

export function findVisibleContradiction(evidence: Evidence): Contradiction | undefined {
  for (const find of finders) {
    const found = find(evidence);
    if (found) return found;
  }
  return undefined;
}
