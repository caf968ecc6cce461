// The runs of every chapter: they keep what they promise, and together they exercise every rule.

import { readdirSync } from 'node:fs';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { chapters, gradedChapters } from '../../chapters/chapters.ts';
import { electionTimeoutRangeMs } from '../../lib/cluster/random.ts';
import { Run } from '../../lib/cluster/run.ts';
import { findMismatchStep } from '../../lib/chapter/replay.ts';
import {
  listAllScenarios,
  resolveChapterNode,
  recordScenario,
} from '../../lib/chapter/scenario.ts';
import { formatTrace } from '../../lib/trace/format.ts';
import { ownRuns, runsOf, shownRuns } from '../support.ts';
import { longTest } from '../tiers.ts';

test('every chapter has the tests that replay its stored traces, and no other folder of traces looks like a chapter', (t) => {
  const names = chapters.map(({ name }) => name);
  for (const name of names)
    t.ok(
      readPackageFile(`test/chapters/${name}/chapter.test.ts`).includes(`testChapter('${name}')`),
      name,
    );
  t.deepEqual(
    readdirSync(`${packageRoot}/traces`).filter((name) => /^\d/.test(name)),
    names,
  );
  t.end();
});

longTest('a run that only the tests need can be stored and replayed, too', (t) => {
  for (const { chapter, scenario, trace } of chapters.flatMap(runsOf)) {
    if (chapter.scenarios.includes(scenario)) continue;
    formatTrace(trace, scenario.name);
    t.equal(
      findMismatchStep(trace, resolveChapterNode(chapter, scenario)),
      undefined,
      scenario.name,
    );
  }
  t.end();
});

test('everything that a run wants to tell happens in it', (t) => {
  for (const chapter of chapters) {
    for (const scenario of listAllScenarios(chapter))
      t.deepEqual(
        recordScenario(chapter, scenario).run.untold,
        [],
        `${chapter.name}/${scenario.name}`,
      );
  }
  t.end();
});

test('every question of a run with a page has at least two choices, and no choice twice', (t) => {
  for (const { chapter, scenario } of chapters.flatMap(shownRuns)) {
    const run = new Run(resolveChapterNode(chapter, scenario), scenario);
    const lacking: string[] = [];
    run.listen(({ question, choices = [] }) => {
      if (!question) return;
      if (choices.length < 2 || new Set(choices).size < choices.length) lacking.push(question.asks);
    });
    scenario.script(run);
    t.deepEqual(lacking, [], `${chapter.name}/${scenario.name}`);
  }
  t.end();
});

test('turning points are in order, one is the main one, and the first comes before any question', (t) => {
  for (const { chapter, scenario, trace } of chapters.flatMap(shownRuns)) {
    const { header, steps } = trace;
    const { turningPoints: points = [] } = header;
    if (points.length === 0) continue;
    const name = `${chapter.name}/${scenario.name}`;
    const at = points.map(({ step }) => step);
    const inOrder = [...new Set(at)].sort((one, other) => one - other);
    const asked = steps.find(({ question }) => question)?.step ?? Infinity;
    t.deepEqual(at, inOrder, `${name} has them in order, and no two at a step`);
    t.equal(points.filter(({ main }) => main).length, 1, `${name} has one main point`);
    t.ok(at[0] < asked, `${name} opens before its first question`);
  }
  t.end();
});

/** Their leader talks to one follower at a time, and says so. */
const oneAtATime = ['figure-7', 'figure-7-one-by-one'];

/** Late heartbeats are what this run is about. */
const stalledLeader = 'slow-leader';

test('in every run with a page, leaders send their heartbeats, and nobody waits much longer than a timeout', (t) => {
  const latest = {
    heartbeat: 100,
    election: electionTimeoutRangeMs.high - electionTimeoutRangeMs.low + 50,
  };
  for (const { chapter, scenario } of chapters.flatMap(shownRuns)) {
    if (oneAtATime.includes(scenario.name) || scenario.name === stalledLeader) continue;
    const run = new Run(resolveChapterNode(chapter, scenario), scenario);
    const { cluster } = run;
    const late = new Set<string>();
    run.listen(() => {
      for (const node of cluster.nodes) {
        const isLeader = cluster.stateOf(node).role === 'leader';
        const timer = isLeader ? 'heartbeat' : 'election';
        const due = cluster.timerDue(node, timer) ?? Infinity;
        if (cluster.now > due + latest[timer]) late.add(`${node}'s ${timer} timer`);
      }
    });
    scenario.script(run);
    t.deepEqual([...late], [], `${chapter.name}/${scenario.name}`);
  }
  t.end();
});

test('every rule fires in some run of its chapter', (t) => {
  for (const chapter of gradedChapters) {
    const outcomes = ownRuns(chapter).flatMap(({ steps }) =>
      steps.flatMap(({ fired = [] }) => fired),
    );
    const seen = new Set(
      outcomes.flatMap(({ rule, refused }) => (refused === undefined ? rule : [])),
    );
    const missing = chapter.node.rules.filter(({ name }) => !seen.has(name));
    t.deepEqual(missing, [], chapter.name);
  }
  t.end();
});

test('all messages of one type carry the same fields within a chapter', (t) => {
  for (const chapter of chapters) {
    const shapes = new Map<string, string>();
    for (const effect of ownRuns(chapter).flatMap(({ steps }) =>
      steps.flatMap(({ effects = [] }) => effects),
    )) {
      if (effect.type !== 'send') continue;
      const { type } = effect.message;
      const fields = Object.keys(effect.message).join();
      if (shapes.has(type) && shapes.get(type) !== fields)
        t.fail(`${chapter.name}: ${type} has ${fields}`);
      shapes.set(type, fields);
    }
    t.ok(shapes.size > 0, chapter.name);
  }
  t.end();
});

test('the runs of a chapter have unique names', (t) => {
  for (const chapter of chapters) {
    const names = listAllScenarios(chapter).map(({ name }) => name);
    t.equal(new Set(names).size, names.length, chapter.name);
  }
  t.end();
});
