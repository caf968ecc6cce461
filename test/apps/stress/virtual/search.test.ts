// `stress` searches for a seed whose run breaks a rule of Raft, and then shrinks that run's plan
// (its seed, seconds, nodes, and faults) to a simpler one. Both steps look only at the outcomes of
// runs, so these tests make the outcomes up. An outcome's verdict is 'holds' (clean), 'broken', or
// 'undecided'. A lab is the student's program under test.

import test from 'tape';
import { allFaults, defaultStressFaults } from '../../../../apps/stress/faults.ts';
import {
  summarizeSeedSearch,
  buildNondeterminismSections,
} from '../../../../apps/stress/report/search.ts';
import type {
  VirtualRunPlan,
  ScenarioOutcome,
} from '../../../../apps/stress/virtual/scenario-run.ts';
import { searchLabSeeds } from '../../../../apps/stress/virtual/search.ts';
import { shrinkFailingPlan } from '../../../../apps/stress/virtual/shrink.ts';
import { Script } from '../judge/script.ts';
import { unrepeated } from '../../../phrases.ts';

/** Every search starts with this plan, so it tries the seeds 10, 11, 12, and so on. */
const plan: VirtualRunPlan = { seed: 10, seconds: 30, nodes: 5, faults: allFaults };

/** Makes up the outcome of a clean run with 200 messages per second, and applies the changes. */
const outcomeOf = (runPlan: VirtualRunPlan, changes = {}) =>
  ({
    plan: runPlan,
    seed: runPlan.seed,
    verdict: 'holds',
    ms: runPlan.seconds * 1000,
    ending: { type: 'end', reason: 'done' },
    messages: runPlan.seconds * 200,
    elections: 2,
    leaders: 1,
    answered: 5,
    entries: 9,
    snapshots: 0,
    rules: 13,
    advice: [],
    hasOnlyElections: false,
    ...changes,
  }) as ScenarioOutcome;

// These are changes for `outcomeOf`.
const clean = {};
const breaks = (rule, { atMs }) => ({
  verdict: 'broken',
  rule,
  wrong: rule,
  ms: atMs,
  ending: { type: 'end', reason: 'proof' },
});
const undecided = { verdict: 'undecided', ending: { type: 'end', reason: 'trouble' } };
/** We killed the process, for example because it used too much memory, so it has no exit code. */
const stopped = { ...undecided, exitCode: null };

/** Pretends to run plans. `changesFor` decides each outcome, and `triedPlans` logs each plan. */
const createFakeRunner = (changesFor, triedPlans: VirtualRunPlan[] = []) =>
  async function* (plans: Iterable<VirtualRunPlan>) {
    for (const each of plans) {
      triedPlans.push(each);
      yield outcomeOf(each, changesFor(each));
    }
  };

/** Searches with a fake runner, and returns the tally. Its `shown` is the run that is reported. */
const search = (changesFor, { runs }) =>
  searchLabSeeds(createFakeRunner(changesFor), { plan, runs });

test('a search stops at the first seed that fails, and shows that run', async (t) => {
  const failFrom13 = ({ seed }) => (seed >= 13 ? breaks('A', { atMs: 5 }) : clean);

  const { runs, failure, shown } = await search(failFrom13, { runs: 9 });

  t.deepEqual([runs, failure?.seed, shown?.seed], [4, 13, 13], 'it runs only the seeds 10 to 13');
});

test('a search without a failure runs all seeds, and shows the last run', async (t) => {
  const { runs, failure, shown, sums } = await search(() => clean, { runs: 9 });

  t.deepEqual(
    [runs, failure, shown?.seed, sums.ms],
    [9, undefined, 18, 9 * 30_000],
    'it runs the seeds 10 to 18, for 30 s each',
  );
});

function undecidedAt11AndBrokenAt15({ seed }) {
  if (seed === 11) return undecided;
  return seed === 15 ? breaks('A', { atMs: 5 }) : clean;
}

test('a search goes on after an undecided run, and shows a later failure', async (t) => {
  const { shown } = await search(undecidedAt11AndBrokenAt15, { runs: 9 });

  t.equal(shown?.seed, 15);
});

test('a search shows an undecided run rather than the clean runs after it', async (t) => {
  const tally = await search(undecidedAt11AndBrokenAt15, { runs: 4 });

  t.deepEqual(
    [tally.runs, tally.undecided, tally.shown?.seed],
    [4, 1, 11],
    'of four runs, one is undecided, and its seed is shown',
  );
});

test('a search gives up after three runs in a row that end in trouble', async (t) => {
  const { runs, isHopeless } = await search(() => undecided, { runs: 100 });

  t.deepEqual([runs, isHopeless], [3, true]);
});

test('a lab with only elections is spared restarts if the search has electionFaults', async (t) => {
  // Such a lab saves nothing yet, so a restart breaks it. Without one, its runs are undecided,
  // because it answers no client.
  const runner = createFakeRunner(({ faults }) => ({
    hasOnlyElections: true,
    ...(faults.includes('restart') ? breaks('A', { atMs: 5 }) : { verdict: 'undecided' }),
  }));

  // The default faults are all but 'restart'.
  const spared = await searchLabSeeds(runner, {
    plan,
    runs: 5,
    electionFaults: defaultStressFaults,
  });
  const restarted = await searchLabSeeds(runner, { plan, runs: 5 });

  t.deepEqual(
    [spared.runs, spared.failure, spared.undecided],
    [5, undefined, 0],
    'of five runs, none fails, and none counts as undecided',
  );
  t.equal(restarted.failure?.seed, 10, 'without electionFaults, the first run fails');
});

test('after the highest seed that --seed accepts, a search goes on with seed 0', async (t) => {
  const runner = createFakeRunner(() => clean);

  const { last } = await searchLabSeeds(runner, { plan: { ...plan, seed: 999_999_999 }, runs: 2 });

  t.equal(last?.seed, 0);
});

test('shrinking finds the smallest plan that breaks the same rule, not another rule', async (t) => {
  // Rule A breaks just before the end of a run that meets these conditions. Any other run breaks
  // rule B at once, which is a tempting but different failure.
  const runner = createFakeRunner(({ seed, seconds, nodes, faults }) => {
    const breaksA = seed % 4 === 0 && seconds >= 3 && nodes === 5 && faults.includes('delay');
    const failure = breaksA ? breaks('A', { atMs: seconds * 1000 - 10 }) : breaks('B', { atMs: 1 });
    // With so few messages, shrinking doesn't use up its budget.
    return { ...failure, messages: 10 };
  });
  const original = outcomeOf(plan, breaks('A', { atMs: 25_000 }));

  const best = await shrinkFailingPlan(runner, original);

  // 12 is the first multiple of 4 from the original seed on.
  t.deepEqual([best.rule, best.plan], ['A', { seed: 12, seconds: 3, nodes: 5, faults: ['delay'] }]);
});

test('if no simpler plan fails, shrinking stops at its budget and keeps the original', async (t) => {
  const triedPlans: VirtualRunPlan[] = [];
  const runner = createFakeRunner(() => clean, triedPlans);
  const original = outcomeOf(plan, breaks('A', { atMs: 25_000 }));

  const best = await shrinkFailingPlan(runner, original);

  t.equal(best, original);
  // Each simplification gets 16 seeds. The budget of 150,000 messages runs out during the third.
  t.ok(triedPlans.length > 16 && triedPlans.length < 50, `${triedPlans.length} runs`);
});

test('a run that ended in an endless loop is not shrunk, since each try would be slow', async (t) => {
  const runner = createFakeRunner(() => breaks('A', { atMs: 1 }));
  const original = outcomeOf(plan, {
    ...breaks('A', { atMs: 25_000 }),
    ending: { type: 'end', reason: 'spin' },
  });

  const best = await shrinkFailingPlan(runner, original);

  t.equal(best, original);
});

test('shrinking rejects a run that fails sooner, but has far more messages', async (t) => {
  const runner = createFakeRunner(({ nodes }) =>
    nodes === 3
      ? { ...breaks('A', { atMs: 5000 }), messages: 100_000 }
      : { ...breaks('A', { atMs: 20_000 }), messages: 8000 },
  );
  const original = outcomeOf(plan, breaks('A', { atMs: 20_000 }));

  const best = await shrinkFailingPlan(runner, original);

  t.ok(best.messages <= 8000);
});

test('two runs of one seed get a warning if they differ, even only in their messages', (t) => {
  const failed = outcomeOf(plan, breaks('Two leaders', { atMs: 500 }));
  const withFewerMessages = outcomeOf(plan, { messages: 1 });

  t.deepEqual(buildNondeterminismSections(failed, failed), []);
  t.equal(buildNondeterminismSections(outcomeOf(plan), withFewerMessages).length, 1);
  t.end();
});

test('the warning about two different runs of one seed describes both', (t) => {
  const failed = outcomeOf(plan, {
    ...breaks('Two leaders', { atMs: 500 }),
    says: 'n1 and n2 lead term 2.',
  });

  const [{ heading, lines }] = buildNondeterminismSections(failed, outcomeOf(plan));

  t.equal(heading, 'Seed 10 did not give the same run twice');
  // Other tests assert that this pattern is absent, so it must match the real warning.
  t.match(heading, unrepeated);
  // "first,Two leaders, after 0.500 s and 6,000 messages. n1 and n2 lead term 2. second,Nothing
  // was broken, after 30.000 s and 6,000 messages."
  t.match(lines.join(' '), /Two leaders, after 0\.500 s.*n1 and n2 lead.*Nothing was broken/);
  t.end();
});

test('if one run was stopped, the report begins with the total, and then tells why', async (t) => {
  const tally = await search(({ seed }) => (seed === 11 ? stopped : clean), { runs: 30 });
  // The report also needs a judge that has seen the stopped run. Its only event is on line 2.
  const { judge } = new Script();
  judge.see({ ms: 0, ...stopped.ending, says: 'It needed too much.' }, 2);

  const reportJson = JSON.stringify(summarizeSeedSearch(tally, judge, String));

  // "1 of 30 runs could not be judged to the end, and no broken rule was found … The report below
  // is about that run, which has seed 11. … It needed too much."
  t.match(
    reportJson,
    /^\[{"heading":"1 of 30 runs could not be judged to the end, and no broken rule.*seed 11.*needed too much/,
  );
});

test('two different runs of one seed are blamed on the lab, unless we stopped one', (t) => {
  // "A seed reproduces a run only if the lab uses no outside input."
  const blame = /outside input/;

  const ifStopped = buildNondeterminismSections(outcomeOf(plan, stopped), outcomeOf(plan));
  const otherwise = buildNondeterminismSections(outcomeOf(plan), outcomeOf(plan, { messages: 1 }));

  t.match(JSON.stringify(ifStopped), /a run that comes close to either limit might be stopped/);
  t.doesNotMatch(JSON.stringify(ifStopped), blame);
  t.match(JSON.stringify(otherwise), blame);
  t.end();
});
