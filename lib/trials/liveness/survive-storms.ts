// Trials (graded tests of a simulated cluster) for bugs that need a combination of faults. They mix
// "storms" of small random faults (nemesis/storm.ts) with runs of "big moves", such as electing
// another leader (nemesis/big-moves.ts). There is one trial for each set of abilities that a
// chapter adds, because points are awarded by a trial's name.

import { electionTimeoutRangeMs, createSeededTiming } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import { crashBetweenWrites } from '../drivers/crash-points.ts';
import { BigMovesNemesis } from '../nemesis/big-moves.ts';
import { expectStableLeader, expectReplicated, expectAnswered } from '../drivers/expectations.ts';
import type { StormWorkload } from '../nemesis/fault-mixes.ts';
import { gradedWorkloads, buildFaultMixes } from '../nemesis/fault-mixes.ts';
import { Storm } from '../nemesis/storm.ts';
import type { Abilities, ShortRun, Trial } from '../trial.ts';
import { firstNodeIds } from '../trial.ts';

/**
 * Scripts for the cases that no random mix of faults reaches. The two numbers of
 * `crashBetweenWrites` are the entries that a cut-off leader appends, and those that replace them.
 */
const scriptedCases: readonly { size: number; play: (run: Run, abilities: Abilities) => void }[] = [
  { size: 1, play: serveAsSingleNode },
  { size: 3, play: (run) => crashBetweenWrites(run, 2, 1) },
  // The conflicting entries reach beyond the snapshot that replaces them.
  { size: 3, play: (run) => crashBetweenWrites(run, 14, 9) },
];

/**
 * The first seeds play the scripted cases, and all later ones play storms with these workloads. A
 * "mix" is a storm's parameters. The seeds below `runs` cover every pair of parameter values.
 */
export function buildStormRuns(workloads: readonly StormWorkload[]): Omit<ShortRun, 'name'> {
  const mixes = buildFaultMixes(workloads);
  const mixOf = (seed: number) => mixes.of(seed - scriptedCases.length);

  return {
    runs: scriptedCases.length + mixes.covering.length,
    nodes: (seed) => firstNodeIds((scriptedCases[seed] ?? mixOf(seed)).size),
    timing(random, seed) {
      if (scriptedCases[seed]) return createSeededTiming(random);
      return mixOf(seed).workload.timing(random);
    },
    play(run, seed, abilities) {
      const scriptedCase = scriptedCases[seed];
      if (scriptedCase) scriptedCase.play(run, abilities);
      else new Storm(run, seed, mixOf(seed), abilities).play();
    },
  };
}

/**
 * Exposes a node that looks for a quorum only when a reply arrives. A single node gets no replies,
 * but must still lead and commit.
 */
function serveAsSingleNode(run: Run, { clients }: Abilities): void {
  expectAnswered(run, 'alone=1');
  expectStableLeader(run, 2 * electionTimeoutRangeMs.high);
  run.crash('A');
  run.restart('A');
  expectReplicated(run, 'alone=2');

  if (!clients) return;
  for (const read of ['index', 'lease'] as const) {
    expectAnswered(run, { client: 'Ann', sequence: run.steps, command: 'alone?', read });
  }
}

const storms = buildStormRuns(gradedWorkloads);

/**
 * Returns the storms, followed by `count` runs of big moves. The counts of the trials below make
 * grading about a tenth longer. `stormAbilities` limits the features that the storms exercise, and
 * also tells which trial this is. From the least demanding to the most:
 * - stormsWithRestarts passes `{}`, for no optional features.
 * - stormsWithClients passes `{ clients: true }`, for client sessions.
 * - stormsWithChanges passes nothing, for all that the nodes have, including membership changes.
 */
function withBigMoves(count: number, stormAbilities?: Abilities): Omit<ShortRun, 'name'> {
  const runs = storms.runs + count;
  // Seeds beyond the graded ones are storms, too.
  const isStorm = (seed: number) => seed < storms.runs || seed >= runs;

  // A chapter may be graded with several of the three trials below. Big moves always use all of the
  // nodes' abilities, so only the chapter's most demanding trial plays them.
  const isMostDemanding = ({ clients, changes }: Abilities) => {
    // This is stormsWithChanges, which has no limits.
    if (!stormAbilities) return true;
    // Nodes that support changes play their big moves in stormsWithChanges.
    if (changes) return false;
    // Both sides are true for stormsWithClients on nodes with sessions. Both are undefined for
    // stormsWithRestarts on nodes without them.
    return stormAbilities.clients === clients;
  };

  return {
    runs,
    nodes(seed) {
      if (isStorm(seed)) return storms.nodes(seed);
      // The runs of big moves have 3, 4, and 5 nodes in turn.
      return firstNodeIds(3 + ((seed - storms.runs) % 3));
    },
    timing(random, seed) {
      const stormTiming = isStorm(seed) ? storms.timing?.(random, seed) : undefined;
      return stormTiming ?? createSeededTiming(random);
    },
    play(run, seed, abilities) {
      if (isStorm(seed)) storms.play(run, seed, stormAbilities ?? abilities);
      else if (isMostDemanding(abilities)) new BigMovesNemesis(run, abilities).play();
    },
  };
}

const describeGoal = (lastDemand: string) =>
  'Clusters of one to five nodes go through combinations of load, slow links, lost messages, partitions, and crashes. ' +
  `Afterward, while the load continues, a bare majority must serve the clients. ${lastDemand} ` +
  'A healthy majority must also serve the clients if the other nodes never recover from their faults.';

export const stormsWithRestarts: Trial = {
  ...withBigMoves(8, {}),
  name: 'storms-with-restarts',
  title: 'Survives storms and restarts',
  paper: '§5.2, §5.4.3, §5.6, thesis §3.8',
  says: describeGoal('Every node must catch up.'),
};

export const stormsWithClients: Trial = {
  ...withBigMoves(8, { clients: true }),
  name: 'storms-with-clients',
  title: 'Serves its clients through storms and restarts',
  paper: '§5.6, §8, thesis §6.3, §6.4',
  says: describeGoal('Every node must catch up, and every kind of request must get an answer.'),
};

export const stormsWithChanges: Trial = {
  ...withBigMoves(13),
  name: 'storms-with-changes',
  title: 'Changes its members through storms and restarts',
  paper: '§6, §8, thesis §3.10, §4.1, §4.2, §4.3',
  says: describeGoal(
    'Members must be able to leave and join, even after a request to add a node that is down.',
  ),
};
