// Our scenario in virtual time finds each planted bug, and leaves the correct lab alone. RAFT_SEEDS tries more seeds of that.

import test from 'tape';
import { allFaults } from '../../../../apps/stress/faults.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { runLabScenario } from '../../../../apps/stress/virtual/scenario-run.ts';
import { buildLabScenario } from '../../../../apps/stress/virtual/scenario.ts';
import {
  rulesByBug,
  rulesByLabOnlyBug,
  testLabFolder,
  sharedFolder,
  rulesByVirtualTimeBug,
} from '../command.ts';
import { skipUnlessNewGo } from './new-go.ts';

const folder = sharedFolder('scenario-');
let program: Promise<string> | undefined;

/** Another Go has other runs for the same seeds, so this is far more than any bug has needed. */
const maxSeeds = 400;
const onlyForMaelstrom = new Set(['stale-read', 'stops-campaigning']);

async function run(plan, { bug = '', onlyElections = '' } = {}) {
  program ??= buildLabScenario(findLab(testLabFolder), folder);
  const job = {
    scenario: { program: await program, title: 'lab' },
    plan: { seed: 1, seconds: 15, nodes: 5, faults: allFaults, ...plan },
  };
  Object.assign(process.env, { BUG: bug, ONLY_ELECTIONS: onlyElections });
  try {
    return (await runLabScenario(job)).judge;
  } finally {
    delete process.env.BUG;
    delete process.env.ONLY_ELECTIONS;
  }
}

async function firstFinding(lab, plan = {}) {
  for (let seed = 1; seed <= maxSeeds; seed++) {
    const { finding } = await run({ ...plan, seed }, lab);
    if (finding) return finding;
  }
  return undefined;
}

test('each planted bug is found, and called by its name', skipUnlessNewGo, async (t) => {
  for (const [bug, rules] of Object.entries({
    ...rulesByBug,
    ...rulesByLabOnlyBug,
    ...rulesByVirtualTimeBug,
  })) {
    if (onlyForMaelstrom.has(bug)) continue;
    const finding = await firstFinding({ bug });
    t.ok(rules.includes(finding?.rule), `${bug}: ${finding?.says}`);
  }
});

test('the correct lab is clean, with any number of servers', skipUnlessNewGo, async (t) => {
  const seen = new Set();
  for (let seed = 1; seed <= Number(process.env.RAFT_SEEDS ?? 18); seed++) {
    const judge = await run({ seed, nodes: 1 + (seed % 9), seconds: 10 });
    const { finding, ending, history, applies } = judge;
    t.deepEqual([finding?.says, ending.reason, history.undecided], [undefined, 'done', 0]);
    t.ok(history.answered > 0 && applies.entries > 0, `seed ${seed} serves clients`);
    for (const type of judge.faults.keys()) seen.add(type);
    if (applies.snapshots > 0) seen.add('snapshot');
  }
  const wanted = ['drop', 'copy', 'partition', 'pause', 'kill', 'restart', 'snapshot'];
  t.deepEqual(
    wanted.filter((type) => !seen.has(type)),
    [],
  );
});

test('a run has only the faults that were asked for', skipUnlessNewGo, async (t) => {
  const typesWith = async (faults) => {
    const types = [...(await run({ faults, seconds: 10 })).faults.keys()];
    return types.filter((type) => type !== 'calm').sort();
  };
  t.deepEqual(await typesWith([]), []);
  t.deepEqual(await typesWith(['pause']), ['pause', 'resume']);
  t.deepEqual(await typesWith(['partition']), ['drop', 'heal', 'partition']);
});

test('a lab with only elections gets faults, and is judged', skipUnlessNewGo, async (t) => {
  const { finding, ending, electionsOnly, elections } = await run({}, { onlyElections: '1' });
  t.deepEqual([finding, ending.reason, electionsOnly.isShown], [undefined, 'done', true]);
  t.ok(elections.leaders.size > 3);
  const wrong = await firstFinding({ bug: 'votes-twice', onlyElections: '1' });
  t.equal(wrong?.rule, rulesByBug['votes-twice'][0]);
});
