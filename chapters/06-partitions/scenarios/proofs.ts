// The runs that show the answers about some logs: how they come about, an election, and how an entry is lost.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Grid } from '../../../lib/log-puzzles/grid.ts';
import { hasOwnNames, nameIn, nodesDo } from '../../../lib/log-puzzles/grid.ts';
import type { MoveHistory, Terms } from '../../../lib/log-puzzles/logs.ts';
import {
  afterMove,
  canWin,
  highestTerm,
  nodesWhere,
  votersFor,
} from '../../../lib/log-puzzles/logs.ts';
import type { EntryId, Proof } from '../../../lib/log-puzzles/answers.ts';
import { sayEntry, sayVotes } from '../../../lib/log-puzzles/answers.ts';
import { Log } from '../../../lib/node/log.ts';
import { variant } from '../teaching/without-no-op.ts';
import { commandAt, playHistory } from './history.ts';

type Story = Pick<Scenario, 'title' | 'about' | 'start' | 'script' | 'outcome' | 'shows'>;

const entriesFor = (log: Terms) =>
  log.map((term, at) => ({ term, command: commandAt(at + 1, term) }));

const byName = <T>(grid: Grid, of: (log: Terms) => T) =>
  Object.fromEntries(grid.logs.map((log, node) => [nameIn(grid, node), of(log)]));

const endingWith = (grid: Grid, says: string) => ({
  says,
  nodes: byName(grid, (log) => ({ log: entriesFor(log) })),
});

/** Failed elections can bring every node to the same term without changing a log. */
const restartedIn = (currentTerm: number, grid: Grid) =>
  byName(grid, (log) => ({ currentTerm, log: Log.of(entriesFor(log)) }));

const madeUp =
  'The commands are made up. For example, an entry at index 2 from term 3 would be x2=3.';

const begin = (run: Run, ...more: string[]) =>
  run.turningPoint(
    'Every node has just restarted',
    ['Nobody leads, and nothing is in flight.', ...more, madeUp].join(' '),
  );

function origin(grid: Grid, history: MoveHistory): Story {
  const says = 'These are the logs in question.';
  return {
    title: 'How these logs can come about',
    about: 'The nodes follow Figure 2, without a no-op, and with one entry per message.',
    script(run) {
      run.turningPoint(
        'All logs are empty',
        `In this run, a new leader adds no no-op, and a message carries at most one entry. ${madeUp}`,
      );
      playHistory(run, { ...grid, logs: grid.logs.map(() => []) }, history, says);
    },
    outcome: endingWith(grid, says),
  };
}

function election(grid: Grid, node: number, term: number): Story {
  const { logs } = grid;
  const id = nameIn(grid, node);
  const log = logs[node] ?? [];
  const wins = canWin(logs, log);
  const result = `${id} ${wins ? 'wins' : "doesn't win"} term ${term}`;
  const voters = votersFor(logs, log);
  const refusers = nodesWhere(logs, (_, other) => !voters.includes(other));
  // The refusals come first, while they still matter.
  const others = [...refusers, ...voters]
    .filter((other) => other !== node)
    .map((other) => nameIn(grid, other));
  const last = log.at(-1);
  const claim = last === undefined ? 'is empty' : `ends at index ${log.length}, in term ${last}`;
  return {
    title: `${id} runs for election`,
    about: `${id} times out first, and its requests reach every node.`,
    start: restartedIn(term - 1, grid),
    script(run) {
      begin(run);
      run.timeout(id);
      if (others.length > 0)
        run.turningPoint(
          `${id} asks for votes`,
          `Its log ${claim}. Each voter compares that with its own log: first the last terms, and if those are equal, the lengths.`,
        );
      for (const other of others) run.deliver('RequestVote', id, other);
      if (others.length > 0) run.turningPoint('The others answer', sayVotes(grid, node));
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

function loss(grid: Grid, entry: EntryId, history: MoveHistory): Story {
  const { logs } = grid;
  const [first] = history;
  if (first?.type !== 'elect') throw new Error('expected a history that starts with an election');
  const name = sayEntry(entry);
  const holders = nodesWhere(logs, (log) => log[entry.index - 1] === entry.term);
  const says = `Now no node has ${name}. Raft allows that, because it was never committed.`;
  return {
    title: `How ${name} can be lost`,
    about: 'A node without the entry is elected, and overwrites every copy.',
    start: restartedIn(first.term - 1, grid),
    script(run) {
      begin(run, `${nodesDo(grid, holders, 'has', 'have')} ${name}.`);
      playHistory(run, grid, history, says);
    },
    outcome: endingWith({ ...grid, logs: history.reduce(afterMove, logs) }, says),
    // The leader would count the copies of its first entry, which draws the eye away from the one in question.
    shows: { majorities: false },
  };
}

const scenarioOf = (grid: Grid, name: string, story: Story): Scenario => ({
  name,
  variant,
  nodes: grid.names,
  ...story,
  shows: {
    logs: true,
    clients: false,
    stores: false,
    disks: false,
    nextIndex: false,
    consistencyCheck: false,
    ...story.shows,
  },
});

/** `elect-a` always means the first row, so a node with a name of its own has another word. */
export function nameOfProof(grid: Grid, proof: Proof): string {
  if (proof.kind === 'origin') return 'origin';
  if (proof.kind === 'election')
    return `${hasOwnNames(grid) ? 'candidate' : 'elect'}-${nameIn(grid, proof.node).toLowerCase()}`;
  return `lose-${proof.entry.index}-term-${proof.entry.term}`;
}

function storyOf(grid: Grid, proof: Proof): Story {
  if (proof.kind === 'origin') return origin(grid, proof.history);
  if (proof.kind === 'election') return election(grid, proof.node, proof.term);
  return loss(grid, proof.entry, proof.history);
}

export const proofOf = (grid: Grid, proof: Proof): Scenario =>
  scenarioOf(grid, nameOfProof(grid, proof), storyOf(grid, proof));

/** A run without steps, for a picture of the logs. */
export const standstill = (grid: Grid): Scenario =>
  scenarioOf(grid, 'logs', {
    title: 'The logs',
    about: 'Nothing happens.',
    start: restartedIn(highestTerm(grid.logs), grid),
    script: (run) => run.turningPoint('The logs', madeUp),
    outcome: endingWith(grid, 'The logs stay as they are.'),
  });
