// The search and the shortening decide by the results of runs alone, so these tests make the results up.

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

const plan: VirtualRunPlan = { seed: 10, seconds: 30, nodes: 5, faults: allFaults };

const ending = (reason) => ({ ending: { type: 'end', reason } });
const broken = (rule, ms) => ({ verdict: 'broken', rule, wrong: rule, ms, ...ending('proof') });
const trouble = { verdict: 'undecided', ...ending('trouble') };

const tried = (each: VirtualRunPlan, change = {}) =>
  ({
    ...{
      plan: each,
      seed: each.seed,
      verdict: 'holds',
      ms: each.seconds * 1000,
      ...ending('done'),
    },
    ...{
      messages: each.seconds * 200,
      elections: 2,
      leaders: 1,
      answered: 5,
      entries: 9,
      snapshots: 0,
    },
    ...{ rules: 13, advice: [], hasOnlyElections: false },
    ...change,
  }) as ScenarioOutcome;

/** `asked` gets each plan that is run. */
const trying = (changeOf, asked: VirtualRunPlan[] = []) =>
  async function* (plans: Iterable<VirtualRunPlan>) {
    for (const each of plans) {
      asked.push(each);
      yield tried(each, changeOf(each) || {});
    }
  };

const searched = (changeOf, runs: number, first = plan) =>
  searchLabSeeds(trying(changeOf), { plan: first, runs });

test('a search stops at the first seed that fails, and otherwise shows the last', async (t) => {
  const failing = await searched(({ seed }) => seed >= 13 && broken('A', 5), 9);
  t.deepEqual([failing.runs, failing.failure?.seed, failing.shown?.seed], [4, 13, 13]);
  const clean = await searched(() => false, 9);
  t.deepEqual(
    [clean.runs, clean.failure, clean.shown?.seed, clean.sums.ms],
    [9, undefined, 18, 270_000],
  );
});

test('a run that cannot be judged hides no later failure, and is not hidden by clean ones', async (t) => {
  const changeOf = ({ seed }) => (seed === 11 ? trouble : seed === 15 && broken('A', 5));
  t.equal((await searched(changeOf, 9)).shown?.seed, 15);
  const short = await searched(changeOf, 4);
  t.deepEqual([short.runs, short.undecided, short.shown?.seed], [4, 1, 11]);
  const hopeless = await searched(() => trouble, 100);
  t.deepEqual([hopeless.runs, hopeless.isHopeless], [3, true]);
});

test('a lab with only elections is not blamed for what a restart does to it', async (t) => {
  const tryPlans = trying(({ faults }) => ({
    hasOnlyElections: true,
    ...(faults.includes('restart') ? broken('A', 5) : { verdict: 'undecided' }),
  }));
  const spared = await searchLabSeeds(tryPlans, {
    plan,
    runs: 5,
    electionFaults: defaultStressFaults,
  });
  t.deepEqual([spared.runs, spared.failure, spared.undecided], [5, undefined, 0]);
  t.equal((await searchLabSeeds(tryPlans, { plan, runs: 5 })).failure?.seed, 10);
});

test('the seed after the highest is one that --seed accepts', async (t) => {
  const { last } = await searched(() => false, 2, { ...plan, seed: 999_999_999 });
  t.equal(last?.seed, 0);
});

test('shortening keeps what the failure needs, and takes no other failure for it', async (t) => {
  const changeOf = ({ seed, seconds, nodes, faults }) =>
    seed % 4 === 0 && seconds >= 3 && nodes === 5 && faults.includes('delay')
      ? broken('A', seconds * 1000 - 10)
      : broken('B', 1);
  const best = await shrinkFailingPlan(
    trying((each) => ({ ...changeOf(each), messages: 10 })),
    tried(plan, broken('A', 25_000)),
  );
  t.deepEqual([best.rule, best.plan], ['A', { seed: 12, seconds: 3, nodes: 5, faults: ['delay'] }]);
});

test('shortening gives up within its budget, and does not wait for a spin again', async (t) => {
  const asked: VirtualRunPlan[] = [];
  const found = tried(plan, broken('A', 25_000));
  t.equal(
    await shrinkFailingPlan(
      trying(() => false, asked),
      found,
    ),
    found,
  );
  t.ok(asked.length > 16 && asked.length < 50, `${asked.length} runs`);
  const spin = tried(plan, { ...broken('A', 25_000), ...ending('spin') });
  t.equal(
    await shrinkFailingPlan(
      trying(() => broken('A', 1)),
      spin,
    ),
    spin,
  );
});

test('a seed that gives another run the second time is reported with both', (t) => {
  const first = tried(plan, { ...broken('Two leaders', 500), says: 'n1 and n2 lead term 2.' });
  t.deepEqual(buildNondeterminismSections(first, first), []);
  t.equal(buildNondeterminismSections(tried(plan), tried(plan, { messages: 1 })).length, 1);
  const [{ heading, lines }] = buildNondeterminismSections(first, tried(plan));
  t.equal(heading, 'Seed 10 did not give the same run twice');
  t.match(heading, unrepeated);
  t.match(lines.join(' '), /Two leaders, after 0\.500 s.*n1 and n2 lead.*Nothing was broken/);
  t.end();
});

test('a run that fails sooner is not simpler if it has far more messages', async (t) => {
  const found = tried(plan, broken('A', 20_000));
  const flooding = trying(({ nodes }) => ({
    ...broken('A', nodes === 3 ? 5000 : 20_000),
    messages: nodes === 3 ? 100_000 : 8000,
  }));
  t.ok((await shrinkFailingPlan(flooding, found)).messages <= 8000);
});

test('a run that is stopped for its memory hides nothing, and the lab is not blamed if it then ends well', async (t) => {
  const stopped = { ...trouble, exitCode: null };
  const tally = await searched(({ seed }) => seed === 11 && stopped, 30);
  const { judge } = new Script();
  judge.see({ ms: 0, ...trouble.ending, says: 'It needed too much.' }, 2);
  t.match(
    JSON.stringify(summarizeSeedSearch(tally, judge, String)),
    /^\[{"heading":"1 of 30 runs could not be judged to the end, and no broken rule.*seed 11.*needed too much/,
  );
  const twice = JSON.stringify(buildNondeterminismSections(tried(plan, stopped), tried(plan)));
  t.match(twice, /close to either limit/);
  const blame = /outside input/;
  t.doesNotMatch(twice, blame);
  const unstopped = buildNondeterminismSections(tried(plan), tried(plan, { messages: 1 }));
  t.match(JSON.stringify(unstopped), blame);
});
