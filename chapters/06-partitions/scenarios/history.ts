// Plays a history of lib/log-puzzles in a real run, message by message, and names its turning points.

import type { Run } from '../../../lib/cluster/run.ts';
import type { Grid } from '../../../lib/log-puzzles/grid.ts';
import { nameIn, nodesDo, sayNodes } from '../../../lib/log-puzzles/grid.ts';
import type { MoveHistory, Logs, Move } from '../../../lib/log-puzzles/logs.ts';
import { afterMove, nodesWhere, sharedLength } from '../../../lib/log-puzzles/logs.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import { logOf } from '../../../lib/node/log.ts';

type Election = Extract<Move, { type: 'elect' }>;

/** An exam gives only terms, so we make up a command, and a different one for each entry. */
export const commandAt = (index: number, term: number): string => `x${index}=${term}`;

/** A leader crashes and restarts, as in Figure 8, because Figure 2 gives it no way to resign. Returns the sentence about that. */
function endTerm(run: Run): string {
  const leader = run.cluster.nodes.find((id) => run.stateOf(id).role === 'leader');
  if (leader === undefined) return '';
  run.crash(leader);
  run.restart(leader);
  return `${leader} crashes, and restarts as a follower. `;
}

function elect(run: Run, grid: Grid, { node, term, voters }: Election): void {
  const { logs } = grid;
  const id = nameIn(grid, node);
  const ended = endTerm(run);
  const timeouts = term - (run.stateOf(id).currentTerm ?? 0);
  for (let count = 0; count < timeouts; count++) {
    // A node that is alone wins every term on the way.
    endTerm(run);
    run.dropAll();
    run.timeout(id);
  }
  const others = voters.filter((voter) => voter !== node);
  for (const other of nodesWhere(logs, (_, each) => !voters.includes(each)))
    run.drop('RequestVote', id, nameIn(grid, other));
  for (const voter of others) run.roundTrip('RequestVote', id, nameIn(grid, voter));
  const how =
    others.length > 0
      ? 'and only its last requests get through'
      : 'and restarts after each earlier win';
  const retries = timeouts > 1 ? ` until it reaches term ${term}, ${how}` : '';
  const votes =
    others.length > 0
      ? `${nodesDo(grid, others, 'votes', 'vote')} for it, because ${id}'s log is at least as up to date. With its own vote, that is ${voters.length} of ${logs.length}.`
      : 'Its own vote is a majority.';
  run.turningPoint(`${id} wins term ${term}`, `${ended}${id} times out${retries}. ${votes}`);
}

function copy(run: Run, leader: NodeId, follower: NodeId, upTo: number): void {
  const hasEntry = () =>
    logOf(run.stateOf(follower)).termAt(upTo) === logOf(run.stateOf(leader)).termAt(upTo);
  if (!run.cluster.inFlight.some(({ message }) => message.to === follower))
    run.timeout(leader, 'heartbeat');
  while (!hasEntry()) run.roundTrip('AppendEntries', leader, follower);
}

const sayIndexes = (from: number, to: number) =>
  from === to ? `entry ${to}` : `entries ${from} ${to === from + 1 ? 'and' : 'to'} ${to}`;

/** What a leader's moves have done to the logs. */
function tellWork(
  grid: Grid,
  leader: number,
  before: Logs,
  after: Logs,
): { title: string; says: string } {
  const id = nameIn(grid, leader);
  const [had = 0, has = 0] = [before, after].map((logs) => logs[leader]?.length);
  const keptBy = (node: number) => sharedLength(before[node] ?? [], after[node] ?? []);
  const reached = nodesWhere(after, (log, node) => node !== leader && keptBy(node) < log.length);
  const copies = [...new Set(reached.map((node) => after[node]?.length))].map((upTo) => {
    const nodes = reached.filter((node) => after[node]?.length === upTo);
    return `${nodesDo(grid, nodes, 'gets', 'get')} ${id}'s log up to index ${upTo}.`;
  });
  const overwritten = reached.filter((node) => keptBy(node) < (before[node]?.length ?? 0));
  const deletions = [...new Set(overwritten.map(keptBy))].map((kept) => {
    const nodes = overwritten.filter((node) => keptBy(node) === kept);
    return `${nodesDo(grid, nodes, 'finds', 'find')} a conflict at index ${kept + 1}, so the old entries from there on are deleted.`;
  });
  const appended = sayIndexes(had + 1, has);
  const says = [
    ...(has > had ? [`${id} appends ${appended} for a client.`] : []),
    ...(copies.length > 0 ? copies : ['No other node gets a copy.']),
    ...deletions,
  ].join(' ');
  if (overwritten.length > 0)
    return { title: `${id} overwrites entries on ${sayNodes(grid, overwritten)}`, says };
  return {
    title:
      reached.length > 0
        ? `${id} replicates to ${sayNodes(grid, reached)}`
        : `${id} appends ${appended}`,
    says,
  };
}

/** The run must have the logs of this grid. The `conclusion` ends the last turning point, which is the main one. */
export function playHistory(run: Run, grid: Grid, history: MoveHistory, conclusion: string): void {
  let { logs } = grid;
  let whenElected = logs;
  for (const [at, move] of history.entries()) {
    logs = afterMove(logs, move);
    if (move.type === 'elect') {
      elect(run, grid, move);
      whenElected = logs;
      continue;
    }
    const leader = nameIn(grid, move.node);
    if (move.type === 'copy') copy(run, leader, nameIn(grid, move.to), move.upTo);
    else {
      run.dropAll();
      run.request(leader, commandAt(logs[move.node]?.length ?? 0, move.term));
    }
    const next = history[at + 1];
    if (next && next.type !== 'elect') continue;
    const { title, says } = tellWork(grid, move.node, whenElected, logs);
    const lost = run.cluster.inFlight.length > 0 ? ' All remaining messages are lost.' : '';
    run.dropAll();
    if (next) run.turningPoint(title, says + lost);
    else run.mainPoint(title, `${says}${lost} ${conclusion}`);
  }
}
