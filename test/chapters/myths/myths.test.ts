// A myth is a misconception about Raft. A "variant" myth edits a chapter's rules accordingly, and
// has a page and a trace (a recorded run) in traces/myths. It must go wrong as that page says,
// while the real rules don't: an "unsafe" myth violates a safety property, and the others cost
// time. An act is one thing that is done to the cluster, such as delivering a message.

import { readFileSync } from 'node:fs';
import test from 'tape';
import type { Act } from '../../../lib/cluster/step.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { replayBehavior } from '../../../lib/chapter/replay.ts';
import { computeStatesByStep } from '../../../lib/trace/trace.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { runActs } from '../../../lib/search/shorten.ts';
import type { UnsafeMyth } from '../../../chapters/myths/myth.ts';
import { isSearched, isUnsafe } from '../../../chapters/myths/myth.ts';
import { myths, searchedMyths, variantMyths } from '../../../chapters/myths/myths.ts';
import { measure, paperProperties, refutingTrace } from '../../../chapters/myths/runs.ts';
import { readMythTrace, baselineNodeOf } from '../../../apps/generate/walkthroughs/myth-pages.ts';
import { recordMythTrace } from '../../../apps/generate/walkthroughs/myth-traces.ts';
import { ownTermOnly } from '../../../chapters/myths/commit-rules.ts';
import { costs } from '../../../chapters/myths/costs.ts';
import { replayFolder, formatShare } from '../../stored-traces.ts';
import { longTest } from '../../tiers.ts';

/** Plays the acts, skipping impossible ones. Returns the violated property of the paper, if any. */
const findViolation = (node: RaftNode, nodes: readonly string[], acts: readonly Act[]) =>
  runActs({ node, nodes, properties: paperProperties }, acts).violation?.property;

const readStoredActs = (myth: UnsafeMyth) => readMythTrace(myth).steps.map(({ act }) => act);

const mythNamed = (name: string) => variantMyths.find((each) => each.name === name);

const threeNodes = ['A', 'B', 'C'];

/** The myths whose search for a counterexample takes only a tenth of a second. */
const quickSearches = ['lowest-id-is-promoted', 'single-node-mode'];

/** Records the myth's trace anew. A slow search is not repeated: its stored acts are played. */
function recordAgain(myth) {
  const hasSlowSearch = isSearched(myth) && !quickSearches.includes(myth.name);
  return hasSlowSearch ? refutingTrace(myth, readStoredActs(myth)) : recordMythTrace(myth);
}

test("the stored traces of the myths replay through today's rules", (t) => {
  const runs = variantMyths.map((myth) => ({ ...myth, again: () => recordAgain(myth) }));

  // This asserts that each trace repeats. A failure suggests the command.
  const replayed = replayFolder(t, 'traces/myths', runs, 'npm run generate -- myths pages');

  t.comment(`Myths: ${formatShare(replayed, runs.length, 'trace')} replayed`);
  t.end();
});

test('an unsafe myth violates its property in the last step, and the real rules do not', (t) => {
  for (const myth of variantMyths.filter(isUnsafe)) {
    const trace = readMythTrace(myth);
    const { nodes } = trace.header;
    const acts = readStoredActs(myth);

    const afterAllActs = findViolation(myth.node, nodes, acts);
    const beforeLastAct = findViolation(myth.node, nodes, acts.slice(0, -1));
    const withRealRules = replayBehavior(trace, baselineNodeOf(myth), paperProperties).violation;

    t.equal(afterAllActs, myth.breaks, myth.name);
    t.equal(beforeLastAct, undefined, `${myth.name} violates nothing before its last step`);
    t.notOk(withRealRules, `the real rules survive the run of ${myth.name}`);
  }
  t.end();
});

test('no step of a counterexample that a search has found can be left out', (t) => {
  for (const myth of searchedMyths) {
    const acts = readStoredActs(myth);

    const superfluousActs = acts.filter((_act, omitted) => {
      const otherActs = acts.filter((_, index) => index !== omitted);
      return findViolation(myth.node, threeNodes, otherActs) !== undefined;
    });

    t.deepEqual(superfluousActs, [], myth.name);
  }
  t.end();
});

test('in the myth that the longest log leads, the final leader has the longest log', (t) => {
  const trace = readMythTrace(mythNamed('longest-log-leads'));

  const { A, B, C } = computeStatesByStep(trace).at(-1);

  t.equal(A.role, 'leader');
  t.ok(A.log.length > Math.max(B.log.length, C.log.length), "A's log is the longest");
  t.end();
});

test('in the myth about partitions, each side of a partition commits a write', (t) => {
  const trace = readMythTrace(mythNamed('minority-goes-on-writing'));

  const sides = trace.steps.flatMap(({ act }) => act.groups ?? []);
  const { A, B } = computeStatesByStep(trace).at(-1);

  t.deepEqual(sides, [['A'], ['B', 'C']]);
  t.deepEqual([A.machine, B.machine], [{ x: '1' }, { x: '2' }], 'the state machines of A and B');
  t.end();
});

// The myth's page says that its run also needs chapter 5's flaw: committing entries of old terms.
test('the run with a guessed matchIndex is safe if a leader commits only in its own term', (t) => {
  const myth = mythNamed('match-index-is-next-index-minus-one');
  const withCorrectCommitRule = replacing(myth.node, ownTermOnly);

  const violation = findViolation(withCorrectCommitRule, threeNodes, readStoredActs(myth));

  t.equal(violation, undefined);
  t.end();
});

test("each of a myth's notes is in its trace, at the step that the note names", (t) => {
  for (const myth of variantMyths) {
    const { steps } = readMythTrace(myth);

    const inTrace = steps.flatMap(({ step, note }) => (note === undefined ? [] : [[step, note]]));
    const inMyth = Object.entries(myth.notes ?? {}).map(([step, note]) => [Number(step), note]);

    t.deepEqual(inTrace, inMyth, myth.name);
  }
  t.end();
});

/** Reads the myth's page, with each `[text](address)` reduced to its text. */
const readPageWithoutLinks = (name: string) =>
  readFileSync(`traces/myths/${name}.md`, 'utf8').replace(/\[([^\]]+)\]\(.*?\)/g, '$1');

// A turning point is a step with a text (`says`) that explains why it matters.
test("a myth's turning points are in its trace, in order, and its page tells each once", (t) => {
  for (const myth of variantMyths) {
    const { name, turningPoints, happens: summary } = myth;
    const { header, steps } = readMythTrace(myth);
    const page = readPageWithoutLinks(name);

    t.deepEqual(header.turningPoints, turningPoints, name);

    const stepNumbers = turningPoints.map(({ step }) => step);
    const isAscending = stepNumbers.every((step, index) => step > (stepNumbers[index - 1] ?? 0));
    t.ok(stepNumbers.length >= 3 && isAscending, `${name} has at least three, in order`);

    const last = stepNumbers.at(-1);
    t.ok(
      isUnsafe(myth) ? last === steps.length : last <= steps.length,
      `the last one of ${name} is within the run, and is its last step if that is a violation`,
    );
    t.equal(turningPoints.filter(({ main }) => main).length, 1, `${name} has one main point`);

    const countOnPage = (text: string) => page.split(text).length - 1;
    t.ok(
      turningPoints.every(({ says }) => says.length <= 230 && countOnPage(says) === 1),
      `each text of ${name} has at most 230 characters, and is on the page once`,
    );
    t.notOk(page.includes(summary), `the page of ${name} doesn't repeat them in a summary`);
  }
  t.end();
});

test('the names of myths are unique', (t) => {
  const distinctNames = new Set(myths.map(({ name }) => name));

  t.equal(distinctNames.size, myths.length);
  t.end();
});

/**
 * Plays five seeded runs with the myth's rules, and five with the real ones. For each run, it
 * returns the highest term (`terms`), and the number of writes that were `applied`.
 */
function measureCosts(name: string) {
  const myth = { ...costs.find((each) => each.name === name), seeds: 5 };
  return { mythRuns: measure(myth, myth.node), realRuns: measure(myth, baselineNodeOf(myth)) };
}

longTest('if only followers send heartbeats, leaders are replaced again and again', (t) => {
  const { mythRuns, realRuns } = measureCosts('followers-send-heartbeats');

  t.ok(
    realRuns.every(({ terms }) => terms < 5),
    'the real rules need few elections',
  );
  t.ok(
    mythRuns.every(({ terms }) => terms > 10),
    'the myth needs many',
  );
  t.end();
});

test('a leader that waits for all nodes commits nothing while one is down', (t) => {
  const { mythRuns, realRuns } = measureCosts('leader-waits-for-all');

  t.ok(
    mythRuns.every(({ applied }) => applied === 0),
    'the myth applies no write',
  );
  t.ok(
    realRuns.every(({ applied }) => applied > 5),
    'the real rules go on applying writes',
  );
  t.end();
});
