// The runs that show the answers about some logs: how they come about, an election, and how an entry is lost.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { History, Logs, Terms } from '../../../lib/logs/logs.ts';
import {
  afterMove,
  canWin,
  highestTerm,
  nameOf,
  nodesWhere,
  votersFor,
} from '../../../lib/logs/logs.ts';
import type { EntryId, Proof } from '../../../lib/logs/words.ts';
import { nodesDo, sayEntry, sayVotes } from '../../../lib/logs/words.ts';
import { Log } from '../../../lib/node/log.ts';
import { variant } from '../teaching/without-no-op.ts';
import { commandAt, playHistory } from './history.ts';

type Story = Pick<Scenario, 'title' | 'about' | 'start' | 'script' | 'outcome'>;

const entriesFor = (log: Terms) =>
  log.map((term, at) => ({ term, command: commandAt(at + 1, term) }));

const byName = <T>(logs: Logs, of: (log: Terms) => T) =>
  Object.fromEntries(logs.map((log, node) => [nameOf(node), of(log)]));

const endingWith = (logs: Logs, says: string) => ({
  says,
  nodes: byName(logs, (log) => ({ log: entriesFor(log) })),
});

/** Failed elections can bring every node to the same term without changing a log. */
const restartedIn = (currentTerm: number, logs: Logs) =>
  byName(logs, (log) => ({ currentTerm, log: Log.of(entriesFor(log)) }));

const madeUp =
  'The commands are made up. For example, an entry at index 2 from term 3 would be x2=3.';

const begin = (run: Run, ...more: string[]) =>
  run.turningPoint(
    'Every node has just restarted',
    ['Nobody leads, and nothing is in flight.', ...more, madeUp].join(' '),
  );

function origin(logs: Logs, history: History): Story {
  const says = 'These are the logs in question.';
  return {
    title: 'How these logs can come about',
    about: 'The nodes follow Figure 2, without a no-op, and with one entry per message.',
    script(run) {
      run.turningPoint(
        'All logs are empty',
        `In this run, a new leader adds no no-op, and a message carries at most one entry. ${madeUp}`,
      );
      playHistory(
        run,
        logs.map(() => []),
        history,
        says,
      );
    },
    outcome: endingWith(logs, says),
  };
}

function election(logs: Logs, node: number, term: number): Story {
  const id = nameOf(node);
  const log = logs[node] ?? [];
  const wins = canWin(logs, log);
  const result = `${id} ${wins ? 'wins' : "doesn't win"} term ${term}`;
  const voters = votersFor(logs, log);
  const refusers = nodesWhere(logs, (_, other) => !voters.includes(other));
  // The refusals come first, while they still matter.
  const others = [...refusers, ...voters].filter((other) => other !== node).map(nameOf);
  const last = log.at(-1);
  const claim = last === undefined ? 'is empty' : `ends at index ${log.length}, in term ${last}`;
  return {
    title: `${id} runs for election`,
    about: `${id} times out first, and its requests reach every node.`,
    start: restartedIn(term - 1, logs),
    script(run) {
      begin(run);
      run.timeout(id);
      if (others.length > 0)
        run.turningPoint(
          `${id} asks for votes`,
          `Its log ${claim}. Each voter compares that with its own log: first the last terms, and if those are equal, the lengths.`,
        );
      for (const other of others) run.deliver('RequestVote', id, other);
      if (others.length > 0) run.turningPoint('The others answer', sayVotes(logs, node));
      for (const other of others)
        if (run.stateOf(id).role !== 'leader') run.deliver('RequestVoteReply', other, id);
      run.mainPoint(
        result,
        wins
          ? `${id} leads as soon as it has counted a majority.`
          : `Every node has answered, and ${id} has no majority. With these logs, a later term would end the same way.`,
      );
    },
    outcome: {
      says: `${result}.`,
      nodes: { [id]: { role: wins ? 'leader' : 'candidate', currentTerm: term } },
    },
  };
}

function loss(logs: Logs, entry: EntryId, history: History): Story {
  const [first] = history;
  if (first?.type !== 'elect') throw new Error('expected a history that starts with an election');
  const name = sayEntry(entry);
  const holders = nodesWhere(logs, (log) => log[entry.index - 1] === entry.term);
  const says = `Now no node has ${name}. Raft allows that, because it was never committed.`;
  return {
    title: `How ${name} can be lost`,
    about: 'A node without the entry is elected, and overwrites every copy.',
    start: restartedIn(first.term - 1, logs),
    script(run) {
      begin(run, `${nodesDo(holders, 'has', 'have')} ${name}.`);
      playHistory(run, logs, history, says);
    },
    outcome: endingWith(history.reduce(afterMove, logs), says),
  };
}

const scenarioOf = (logs: Logs, name: string, story: Story): Scenario => ({
  name,
  variant,
  nodes: [...logs.keys()].map(nameOf),
  shows: {
    logs: true,
    clients: false,
    stores: false,
    disks: false,
    nextIndex: false,
    consistencyCheck: false,
  },
  ...story,
});

export function nameOfProof(proof: Proof): string {
  if (proof.kind === 'origin') return 'origin';
  if (proof.kind === 'election') return `elect-${nameOf(proof.node).toLowerCase()}`;
  return `lose-${proof.entry.index}-term-${proof.entry.term}`;
}

function storyOf(logs: Logs, proof: Proof): Story {
  if (proof.kind === 'origin') return origin(logs, proof.history);
  if (proof.kind === 'election') return election(logs, proof.node, proof.term);
  return loss(logs, proof.entry, proof.history);
}

export const proofOf = (logs: Logs, proof: Proof): Scenario =>
  scenarioOf(logs, nameOfProof(proof), storyOf(logs, proof));

/** A run without steps, for a picture of the logs. */
export const standstill = (logs: Logs): Scenario =>
  scenarioOf(logs, 'logs', {
    title: 'The logs',
    about: 'Nothing happens.',
    start: restartedIn(highestTerm(logs), logs),
    script: (run) => run.turningPoint('The logs', madeUp),
    outcome: endingWith(logs, 'The logs stay as they are.'),
  });
