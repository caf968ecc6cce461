// Each myth goes wrong as its page says, and the real rules do not.

import { readFileSync } from 'node:fs';
import test from 'tape';
import type { Act } from '../../lib/cluster/step.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { replayBehavior } from '../../lib/chapter/replay.ts';
import { computeStatesByStep } from '../../lib/trace/trace.ts';
import { replacing } from '../../lib/rules/node.ts';
import { runActs } from '../../lib/search/shorten.ts';
import type { UnsafeMyth } from '../../myths/myth.ts';
import { isSearched, isUnsafe } from '../../myths/myth.ts';
import { myths, searchedMyths, variantMyths } from '../../myths/myths.ts';
import { measure, paperProperties, refutingTrace } from '../../myths/runs.ts';
import { readMythTrace, baselineNodeOf } from '../../apps/website/markdown/myth-pages.ts';
import { recordMythTrace } from '../../apps/website/markdown/myth-traces.ts';
import { ownTermOnly } from '../../myths/commit-rules.ts';
import { costs } from '../../myths/costs.ts';
import { replayFolder, formatShare } from '../stored-traces.ts';
import { longTest } from '../tiers.ts';

/** The property that a node breaks under a schedule; acts that cannot happen are left out. */
const brokenBy = (node: RaftNode, nodes: readonly string[], acts: readonly Act[]) =>
  runActs({ node, nodes, properties: paperProperties }, acts).violation?.property;

const actsOf = (myth: UnsafeMyth) => readMythTrace(myth).steps.map(({ act }) => act);

/** The searches that take a tenth of a second. For the others, the stored acts stand in. */
const quick = ['lowest-id-is-promoted', 'single-node-mode'];

test("the stored traces of the myths replay through today's rules", (t) => {
  const runs = variantMyths.map((myth) => ({
    ...myth,
    again: () =>
      isSearched(myth) && !quick.includes(myth.name)
        ? refutingTrace(myth, actsOf(myth))
        : recordMythTrace(myth),
  }));
  const replayed = replayFolder(t, 'traces/myths', runs, 'npm run generate -- myths pages');
  t.comment(`Myths: ${formatShare(replayed, runs.length, 'trace')} replayed`);
  t.end();
});

test('each myth violates its property at the last step of its run, and the real rules do not', (t) => {
  for (const myth of variantMyths.filter(isUnsafe)) {
    const trace = readMythTrace(myth);
    const { nodes } = trace.header;
    const acts = actsOf(myth);
    t.equal(brokenBy(myth.node, nodes, acts), myth.breaks, myth.name);
    t.equal(brokenBy(myth.node, nodes, acts.slice(0, -1)), undefined, 'and no step before does');
    t.notOk(
      replayBehavior(trace, baselineNodeOf(myth), paperProperties).violation,
      'the real rules',
    );
  }
  t.end();
});

test('no step of a counterexample that a search has found can be left out', (t) => {
  for (const myth of searchedMyths) {
    const acts = actsOf(myth);
    const superfluous = acts.filter(
      (act, left) =>
        brokenBy(
          myth.node,
          ['A', 'B', 'C'],
          acts.filter((_, index) => index !== left),
        ) !== undefined,
    );
    t.deepEqual(superfluous, [], myth.name);
  }
  t.end();
});

const mythNamed = (name: string) => variantMyths.find((each) => each.name === name);

test('the node that wins by the length of its log has the longest one', (t) => {
  const { A, B, C } = computeStatesByStep(readMythTrace(mythNamed('longest-log-leads'))).at(-1);
  t.equal(A.role, 'leader');
  t.ok(A.log.length > Math.max(B.log.length, C.log.length));
  t.end();
});

test('in the myth about partitions, each side of a partition commits a write', (t) => {
  const trace = readMythTrace(mythNamed('minority-goes-on-writing'));
  const { A, B } = computeStatesByStep(trace).at(-1);
  t.deepEqual(
    trace.steps.flatMap(({ act }) => act.groups ?? []),
    [['A'], ['B', 'C']],
  );
  t.deepEqual([A.machine, B.machine], [{ x: '1' }, { x: '2' }]);
  t.end();
});

test("the run with a guessed matchIndex also needs chapter 5's flaw, as its page says", (t) => {
  const myth = mythNamed('match-index-is-next-index-minus-one');
  t.equal(brokenBy(replacing(myth.node, ownTermOnly), ['A', 'B', 'C'], actsOf(myth)), undefined);
  t.end();
});

test('every note is about an existing step', (t) => {
  for (const myth of variantMyths) {
    const { steps } = readMythTrace(myth);
    const told = steps.flatMap(({ step, note }) => (note === undefined ? [] : [[step, note]]));
    const written = Object.entries(myth.notes ?? {}).map(([step, note]) => [Number(step), note]);
    t.deepEqual(told, written, myth.name);
  }
  t.end();
});

test('the run of each myth has its turning points, in order, and its page tells each once', (t) => {
  for (const myth of variantMyths) {
    const { header, steps } = readMythTrace(myth);
    const { name, turningPoints, happens } = myth;
    const at = turningPoints.map(({ step }) => step);
    const page = readFileSync(`traces/myths/${name}.md`, 'utf8').replace(
      /\[([^\]]+)\]\(.*?\)/g,
      '$1',
    );
    t.deepEqual(header.turningPoints, turningPoints, name);
    t.ok(at.length >= 3 && at.every((step, place) => step > (at[place - 1] ?? 0)), 'in order');
    t.ok(isUnsafe(myth) ? at.at(-1) === steps.length : at.at(-1) <= steps.length, 'to the end');
    t.equal(turningPoints.filter(({ main }) => main).length, 1, 'one is the main point');
    t.ok(turningPoints.every(({ says }) => says.length <= 230 && page.split(says).length === 2));
    t.notOk(page.includes(happens), 'no summary repeats them');
  }
  t.end();
});

test('the names of myths are unique', (t) => {
  t.equal(new Set(myths.map(({ name }) => name)).size, myths.length);
  t.end();
});

const both = (name: string) => {
  const myth = { ...costs.find((each) => each.name === name), seeds: 5 };
  return { claimed: measure(myth, myth.node), real: measure(myth, baselineNodeOf(myth)) };
};

longTest('if only followers send heartbeats, leaders are replaced again and again', (t) => {
  const { claimed, real } = both('followers-send-heartbeats');
  t.ok(real.every(({ terms }) => terms < 5));
  t.ok(claimed.every(({ terms }) => terms > 10));
  t.end();
});

test('a leader that waits for all nodes commits nothing while one is down', (t) => {
  const { claimed, real } = both('leader-waits-for-all');
  t.ok(claimed.every(({ applied }) => applied === 0));
  t.ok(real.every(({ applied }) => applied > 5));
  t.end();
});
