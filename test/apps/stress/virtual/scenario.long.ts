// Our scenario (a script of clients and faults) runs a lab (a Raft in Go) in virtual time. It must
// expose each bug that is planted in our test lab, and find nothing if all bugs are off. A
// "finding" is the judge's proof that a run broke a rule. Set RAFT_SEEDS to try more correct runs.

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

/** These bugs are planted only in our JavaScript node for Maelstrom, not in the lab. */
const onlyForMaelstrom = new Set(['stale-read', 'stops-campaigning']);

/**
 * Runs the test lab once, and returns the judge. `bug` switches a planted bug on. With
 * `onlyElections: '1'`, the lab ignores commands, like that of a student who has no log yet.
 */
async function runTestLab(planChanges, { bug = '', onlyElections = '' } = {}) {
  program ??= buildLabScenario(findLab(testLabFolder), folder);
  const job = {
    scenario: { program: await program, title: 'lab' },
    plan: { seed: 1, seconds: 15, nodes: 5, faults: allFaults, ...planChanges },
  };

  Object.assign(process.env, { BUG: bug, ONLY_ELECTIONS: onlyElections });
  try {
    return (await runLabScenario(job)).judge;
  } finally {
    delete process.env.BUG;
    delete process.env.ONLY_ELECTIONS;
  }
}

/** Tries one seed after another, and returns the first finding. */
async function searchForFinding(labOptions) {
  for (let seed = 1; seed <= maxSeeds; seed++) {
    const { finding } = await runTestLab({ seed }, labOptions);
    if (finding) return finding;
  }
  return undefined;
}

test('each planted bug is found, and blamed on a rule that fits it', skipUnlessNewGo, async (t) => {
  const fittingRulesByBug = { ...rulesByBug, ...rulesByLabOnlyBug, ...rulesByVirtualTimeBug };

  for (const [bug, fittingRules] of Object.entries(fittingRulesByBug)) {
    if (onlyForMaelstrom.has(bug)) continue;

    const finding = await searchForFinding({ bug });

    t.ok(fittingRules.includes(finding?.rule), `${bug}: ${finding?.says}`);
  }
});

test(
  'the correct lab has no finding, with 1 to 9 servers and all faults',
  skipUnlessNewGo,
  async (t) => {
    // By default, each of the nine sizes of cluster gets two seeds.
    const seedCount = Number(process.env.RAFT_SEEDS ?? 18);
    const seenEvents = new Set();

    for (let seed = 1; seed <= seedCount; seed++) {
      const judge = await runTestLab({ seed, nodes: 1 + (seed % 9), seconds: 10 });

      const { finding, ending, history, applies } = judge;
      t.deepEqual(
        [finding?.says, ending.reason, history.undecided],
        [undefined, 'done', 0],
        `seed ${seed} has no finding, reaches its end, and leaves no key's linearizability undecided`,
      );
      t.ok(history.answered > 0 && applies.entries > 0, `seed ${seed} serves clients`);

      for (const type of judge.faults.keys()) seenEvents.add(type);
      if (applies.snapshots > 0) seenEvents.add('snapshot');
    }

    const expectedEvents = ['drop', 'copy', 'partition', 'pause', 'kill', 'restart', 'snapshot'];
    const missingEvents = expectedEvents.filter((type) => !seenEvents.has(type));
    t.deepEqual(missingEvents, [], 'the runs were no easy ones: each of these events happened');
  },
);

test('a run has only the faults that were asked for', skipUnlessNewGo, async (t) => {
  async function listFaultEvents(faults) {
    const judge = await runTestLab({ faults, seconds: 10 });
    // 'calm' is no fault: it marks the time when the faults stop.
    return [...judge.faults.keys()].filter((type) => type !== 'calm').sort();
  }

  t.deepEqual(await listFaultEvents([]), []);
  t.deepEqual(await listFaultEvents(['pause']), ['pause', 'resume']);
  // A partition drops the messages that would cross it.
  t.deepEqual(await listFaultEvents(['partition']), ['drop', 'heal', 'partition']);
});

test(
  'a correct lab with only elections is recognized, and still gets faults',
  skipUnlessNewGo,
  async (t) => {
    const { finding, ending, electionsOnly, elections } = await runTestLab(
      {},
      { onlyElections: '1' },
    );

    t.deepEqual(
      [finding, ending.reason, electionsOnly.isShown],
      [undefined, 'done', true],
      'the run has no finding, reaches its end, and shows that the lab has only elections',
    );
    t.ok(elections.leaders.size > 3, 'the faults force several elections');
  },
);

test('a second vote is found in a lab with only elections', skipUnlessNewGo, async (t) => {
  const [oneVoteRule] = rulesByBug['votes-twice'];

  const finding = await searchForFinding({ bug: 'votes-twice', onlyElections: '1' });

  t.equal(finding?.rule, oneVoteRule);
});
