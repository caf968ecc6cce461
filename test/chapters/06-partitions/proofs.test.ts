// The runs that show the answers about logs are runs of Raft, and end as the answers claim.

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

function logsFrom(seed: number) {
  const random = randomFrom(seed);
  let logs = Array.from({ length: 1 + (seed % 7) }, () => []);
  for (let term = 1; term <= 6; term += random.between(1, 2)) {
    const node = random.pick(nodesWhere(logs, (log) => canWin(logs, log)));
    for (let count = random.between(0, 2); count > 0; count--)
      logs = afterMove(logs, { type: 'append', node, term });
    for (const to of logs.keys()) {
      const upTo = random.between(0, logs[node].length);
      if (random.chance(0.5) && !logStartsWith(logs[to], logs[node].slice(0, upTo)))
        logs = afterMove(logs, { type: 'copy', node, to, upTo });
    }
  }
  return logs;
}

function faultsIn(grid, analysis, proof): string[] {
  const scenario = proofOf(grid, proof);
  const about = buildScenarioHeader(chapter, scenario);
  const { run, trace } = recordRun(
    about,
    withoutNoOp,
    { ...scenario, properties },
    scenario.script,
  );
  const states = scenario.nodes.map((id) => run.stateOf(id));
  const logs = states.map(({ log }) => log.entriesFrom(1).map(({ term }) => term));
  const claims = {
    origin: () => !trace.header.given && sameContent(logs, analysis.logs),
    election: () => (states[proof.node].role === 'leader') === analysis.votes[proof.node].canWin,
    loss: () => logs.every((log) => log[proof.entry.index - 1] !== proof.entry.term),
  };
  const points = run.turningPoints.map(({ step }) => step);
  const holds = {
    claim: claims[proof.kind](),
    outcome: Object.entries(scenario.outcome.nodes).every(
      ([id, is]) => differences(is, run.stateOf(id)).length === 0,
    ),
    guarantees: !run.violation,
    replay: !findReplayMismatch(trace, resolveChapterNode(chapter, trace.header)),
    story: new Set(points).size === points.length && points.at(-1) === run.steps,
  };
  return Object.keys(holds)
    .filter((name) => !holds[name])
    .map((name) => `${scenario.name}: ${name}`);
}

longTest('each run ends as claimed, keeps the five guarantees, and replays', (t) => {
  t.equal(properties.filter(({ paper }) => paper.includes('Fig. 3')).length, 5);
  const known = [
    '1 2 4, 1 2, 1 2, 1, 1 3',
    '1 2 4, 1 2 4, 1 2 4, 1, 1 3',
    '1 1 4, 1 3, 1 3, 2, -',
    '1 1 1 4 4 5 5 6 6 6, 1 1 1 4 4 5 5 6 6, 1 1 1 4, 1 1 1 4 4 5 5 6 6 6 6, 1 1 1 4 4 5 5 6 6 6 7 7, 1 1 1 4 4 4 4, 1 1 1 2 2 2 3 3 3 3 3',
    '-, -, -',
    '20, -',
    '3 3 7',
    'L: 1 2; A: 1; B: 1 2',
    'index 10 11 12; S1: 3; S2: 3 3 4; Leader: 2',
    '1 3 6 6, 2, 2 2, 2 2, 2 5 5, 2 5 7 7 7 8 8',
  ].map(parseLogs);
  const kinds = new Set();
  for (const grid of [
    ...known,
    ...Array.from({ length: 70 }, (_, seed) => buildLogGrid(logsFrom(seed))),
  ]) {
    const analysis = analyzeLogPuzzle(grid.logs);
    const proofs = listProofs(buildPuzzleAnswers(grid, analysis));
    for (const { kind } of proofs) kinds.add(kind);
    t.deepEqual(
      proofs.flatMap((proof) => faultsIn(grid, analysis, proof)),
      [],
      formatLogs(grid),
    );
  }
  t.equal(kinds.size, 3);
  t.end();
});

test('the variant adds no no-op, sends one entry at a time, and writes before it answers', (t) => {
  const run = new Run(withoutNoOp, { nodes: ['A', 'B', 'C'] });
  const orderIn = ({ effects }) =>
    effects.map(({ type }) => type).filter((type) => type !== 'restartTimer');
  run.timeout('A');
  t.deepEqual(orderIn(run.deliver('RequestVote', 'A', 'B')), ['persist', 'persist', 'send']);
  run.settle();
  run.request('A', 'x=1');
  run.dropAll();
  run.request('A', 'x=2');
  t.deepEqual(orderIn(run.deliver('AppendEntries', 'A', 'B')), ['persist', 'send']);
  run.crash('B');
  run.restart('B');
  const kept = { currentTerm: 1, votedFor: 'A', log: [{ term: 1, command: 'x=1' }] };
  t.deepEqual(differences(kept, run.stateOf('B')), []);
  t.end();
});
