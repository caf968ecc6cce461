// `--logs` answers questions about a cluster's logs, and backs each answer with a simulated run,
// its proof. A proof shows how the logs come about (`origin`), whether a node can win (`election`),
// or how an entry is lost (`loss`). Proofs use the variant `withoutNoOp` of chapter 6's node.

import test from 'tape';
import { proofOf } from '../../../chapters/06-partitions/scenarios/proofs.ts';
import { chapter } from '../../../chapters/06-partitions/teaching/chapter.ts';
import { withoutNoOp } from '../../../chapters/06-partitions/teaching/without-no-op.ts';
import { findReplayMismatch } from '../../../lib/chapter/replay.ts';
import {
  buildScenarioHeader,
  resolveChapterNode,
  recordRun,
} from '../../../lib/chapter/scenario.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { analyzeLogPuzzle } from '../../../lib/log-puzzles/analyze.ts';
import { afterMove, canWin, nodesWhere, logStartsWith } from '../../../lib/log-puzzles/logs.ts';
import { formatLogs, buildLogGrid } from '../../../lib/log-puzzles/grid.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { buildPuzzleAnswers, listProofs } from '../../../lib/log-puzzles/answers.ts';
import { differences, sameContent } from '../../../lib/node/canonical.ts';
import { longTest } from '../../tiers.ts';

const { properties } = chapter;

/** Makes the logs of 1 to 7 nodes, in which random leaders append entries, and copy some. */
function generateLogs(seed: number) {
  const random = randomFrom(seed);
  let logs = Array.from({ length: 1 + (seed % 7) }, () => []);

  for (let term = 1; term <= 6; term += random.between(1, 2)) {
    const leader = random.pick(nodesWhere(logs, (log) => canWin(logs, log)));
    for (let count = random.between(0, 2); count > 0; count--) {
      logs = afterMove(logs, { type: 'append', node: leader, term });
    }
    for (const to of logs.keys()) {
      const upTo = random.between(0, logs[leader].length);
      if (random.chance(0.5) && !logStartsWith(logs[to], logs[leader].slice(0, upTo))) {
        logs = afterMove(logs, { type: 'copy', node: leader, to, upTo });
      }
    }
  }
  return logs;
}

/** Tells whether a proof's run, which ends in these states, shows what it is meant to. */
function showsItsClaim(proof, analysis, states, trace) {
  const logs = states.map(({ log }) => log.entriesFrom(1).map(({ term }) => term));
  if (proof.kind === 'origin') {
    const startsWithFreshNodes = !trace.header.given;
    return startsWithFreshNodes && sameContent(logs, analysis.logs);
  }
  if (proof.kind === 'election') {
    const hasWon = states[proof.node].role === 'leader';
    return hasWon === analysis.votes[proof.node].canWin;
  }
  // After a loss, no node has the entry.
  return logs.every((log) => log[proof.entry.index - 1] !== proof.entry.term);
}

/** Plays a proof, and lists the demands that it fails. */
function findFaults(grid, analysis, proof): string[] {
  const scenario = proofOf(grid, proof);
  const header = buildScenarioHeader(chapter, scenario);
  const options = { ...scenario, properties };

  const { run, trace } = recordRun(header, withoutNoOp, options, scenario.script);

  const states = scenario.nodes.map((id) => run.stateOf(id));
  // A turning point is a step at which a sentence says why it matters.
  const turningSteps = run.turningPoints.map(({ step }) => step);
  const demands = {
    'it shows its claim': showsItsClaim(proof, analysis, states, trace),
    'it ends in its stated outcome': Object.entries(scenario.outcome.nodes).every(
      ([id, expected]) => differences(expected, run.stateOf(id)).length === 0,
    ),
    'it keeps the guarantees': !run.violation,
    'its trace replays': !findReplayMismatch(trace, resolveChapterNode(chapter, trace.header)),
    'no step has two turning points': new Set(turningSteps).size === turningSteps.length,
    'its last step is a turning point': turningSteps.at(-1) === run.steps,
  };
  return Object.keys(demands)
    .filter((demand) => !demands[demand])
    .map((demand) => `${scenario.name} fails the demand that ${demand}`);
}

/** Each log is written as the terms of its entries, and `-` is an empty one. */
const handwrittenLogs = [
  // Figure 8 (c) and (e).
  '1 2 4, 1 2, 1 2, 1, 1 3',
  '1 2 4, 1 2 4, 1 2 4, 1, 1 3',
  // Everybody who can win now has the first entry, but a later leader can overwrite it.
  '1 1 4, 1 3, 1 3, 2, -',
  // Figure 7.
  '1 1 1 4 4 5 5 6 6 6, 1 1 1 4 4 5 5 6 6, 1 1 1 4, 1 1 1 4 4 5 5 6 6 6 6, 1 1 1 4 4 5 5 6 6 6 7 7, 1 1 1 4 4 4 4, 1 1 1 2 2 2 3 3 3 3 3',
  // No entries, a high term, and a single node.
  '-, -, -',
  '20, -',
  '3 3 7',
  // The reader's own names for the nodes, and logs that begin at a later index.
  'L: 1 2; A: 1; B: 1 2',
  'index 10 11 12; S1: 3; S2: 3 3 4; Leader: 2',
  // Six nodes, with logs that branch several times.
  '1 3 6 6, 2, 2 2, 2 2, 2 5 5, 2 5 7 7 7 8 8',
];

longTest('each proof ends as claimed, keeps the five guarantees, and replays', (t) => {
  const guarantees = properties.filter(({ paper }) => paper.includes('Fig. 3'));
  t.equal(guarantees.length, 5, "the proofs are checked against all of the paper's Figure 3");

  const randomGrids = Array.from({ length: 70 }, (_, seed) => buildLogGrid(generateLogs(seed)));
  const grids = [...handwrittenLogs.map(parseLogs), ...randomGrids];
  const kindsSeen = new Set();
  for (const grid of grids) {
    const analysis = analyzeLogPuzzle(grid.logs);
    const proofs = listProofs(buildPuzzleAnswers(grid, analysis));
    for (const { kind } of proofs) kindsSeen.add(kind);

    const faults = proofs.flatMap((proof) => findFaults(grid, analysis, proof));

    t.deepEqual(faults, [], formatLogs(grid));
  }

  t.equal(kindsSeen.size, 3, 'there were proofs of an origin, an election, and a loss');
  t.end();
});

const listWritesAndSends = ({ effects }) =>
  effects.map(({ type }) => type).filter((type) => type !== 'restartTimer');

test('the variant adds no no-op, sends one entry at a time, and writes before it answers', (t) => {
  const run = new Run(withoutNoOp, { nodes: ['A', 'B', 'C'] });

  // B writes the new term, then its vote, and only then replies.
  run.timeout('A');
  const vote = run.deliver('RequestVote', 'A', 'B');
  t.deepEqual(listWritesAndSends(vote), ['persist', 'persist', 'send']);

  // A wins, and gets two commands. Its first messages are lost, so B lacks both entries.
  run.settle();
  run.request('A', 'x=1');
  run.dropAll();
  run.request('A', 'x=2');
  const append = run.deliver('AppendEntries', 'A', 'B');
  t.deepEqual(listWritesAndSends(append), ['persist', 'send']);

  // B's disk has no no-op before x=1, and no x=2 after it.
  run.crash('B');
  run.restart('B');
  const onDisk = { currentTerm: 1, votedFor: 'A', log: [{ term: 1, command: 'x=1' }] };
  t.deepEqual(differences(onDisk, run.stateOf('B')), []);
  t.end();
});
