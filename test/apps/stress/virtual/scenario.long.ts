// Our scenario (a script of clients and faults) runs a lab (a Raft in Go) in virtual time. It must
// expose each bug that is planted in our test lab, and find nothing if all bugs are off. A
// "finding" is the judge's proof that a run broke a rule. Set RAFT_SEEDS to try more correct runs.

import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { isNightly } from '../../../tiers.ts';
import { rulesByBug, rulesByLabOnlyBug, rulesByVirtualTimeBug } from '../command.ts';
import { runScenario } from '../labs.ts';
import { test } from './new-go.ts';

/** Another Go has other runs for the same seeds, so this is far more than any bug has needed. */
const maxSeeds = 400;

/** The first seed that exposes a bug with Go 1.26, where that is not 1. */
const witnessSeedByBug = {
  'forgets-vote': 4,
  'ping-pong': 4,
  'keeps-conflicting-tail': 29,
  'stale-vote': 4,
  'stale-role': 19,
};

/** These bugs are planted only in our JavaScript node for Maelstrom, not in the lab. */
const onlyForMaelstrom = new Set(['stale-read', 'stops-campaigning']);

/** With this, the lab ignores commands, like that of a student who has no log yet. */
const onlyElections = { ONLY_ELECTIONS: '1' };

/** Tries one seed after another, and returns the judge of the first run with a finding. */
async function searchForFinding(env) {
  const firstSeed = isNightly ? 1 : (witnessSeedByBug[env.BUG] ?? 1);
  for (let seed = firstSeed; seed <= maxSeeds; seed++) {
    const judge = await runScenario({ seed }, env);
    if (judge.finding) return judge;
  }
  throw new Error(`no seed exposes ${env.BUG}`);
}

test('each planted bug is found, and blamed on a rule that fits it', async (t) => {
  const fittingRulesByBug = { ...rulesByBug, ...rulesByLabOnlyBug, ...rulesByVirtualTimeBug };

  for (const [bug, fittingRules] of Object.entries(fittingRulesByBug)) {
    if (onlyForMaelstrom.has(bug)) continue;

    const { finding } = await searchForFinding({ BUG: bug });

    t.ok(fittingRules.includes(finding.rule), `${bug}: ${finding.says}`);
  }
});

test('the correct lab has no finding, with 1 to 9 servers and all faults', async (t) => {
  // Each of the nine sizes of cluster gets one seed, or two in the nightly tier.
  const seedCount = Number(process.env.RAFT_SEEDS ?? (isNightly ? 18 : 9));
  const seenEvents = new Set();

  for (let seed = 1; seed <= seedCount; seed++) {
    const judge = await runScenario({ seed, nodes: 1 + (seed % 9), seconds: 10 });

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
});

test('a run has only the faults that were asked for', async (t) => {
  async function listFaultEvents(faults) {
    const judge = await runScenario({ faults, seconds: 10 });
    // 'calm' is no fault: it marks the time when the faults stop.
    return [...judge.faults.keys()].filter((type) => type !== 'calm').sort();
  }

  t.deepEqual(await listFaultEvents([]), []);
  t.deepEqual(await listFaultEvents(['pause']), ['pause', 'resume']);
  // A partition drops the messages that would cross it.
  t.deepEqual(await listFaultEvents(['partition']), ['drop', 'heal', 'partition']);
});

test('a correct lab with only elections is recognized, and still gets faults', async (t) => {
  const { finding, ending, electionsOnly, elections } = await runScenario({}, onlyElections);

  t.deepEqual(
    [finding, ending.reason, electionsOnly.isShown],
    [undefined, 'done', true],
    'the run has no finding, reaches its end, and shows that the lab has only elections',
  );
  t.ok(elections.leaders.size > 3, 'the faults force several elections');
});

test('a second vote is found in a lab with only elections', async (t) => {
  const judge = await searchForFinding({ BUG: 'votes-twice', ...onlyElections });

  t.equal(judge.finding.rule, stressChecks.oneVote);
  t.doesNotMatch(JSON.stringify(summarizeStressRun(judge, String)), /--names/);
});
