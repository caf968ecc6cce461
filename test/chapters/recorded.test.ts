// Properties that the runs of all chapters must have. A scenario is the script of a run, and a
// trace is its recording. A "shown" run has a page for readers, and its trace is stored in traces/.
// The other runs exist only for tests.

import { readdirSync } from 'node:fs';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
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

const chapterNames = chapters.map(({ name }) => name);

test('every chapter has a chapter.test.ts that replays its stored traces', (t) => {
  for (const name of chapterNames) {
    const source = readPackageFile(`test/chapters/${name}/chapter.test.ts`);

    t.ok(source.includes(`testChapter('${name}')`), name);
  }
  t.end();
});

test('the numbered folders in traces/ are exactly the chapters', (t) => {
  const numberedFolders = readdirSync(`${packageRoot}/traces`).filter((name) => /^\d/.test(name));

  t.deepEqual(numberedFolders, chapterNames);
  t.end();
});

longTest('a run that only the tests need can be stored and replayed, too', (t) => {
  for (const { chapter, scenario, trace } of chapters.flatMap(runsOf)) {
    const isShown = chapter.scenarios.includes(scenario);
    if (isShown) continue;

    // This throws if the text of the trace could not be read back.
    formatTrace(trace, scenario.name);
    const mismatch = findMismatchStep(trace, resolveChapterNode(chapter, scenario));

    t.equal(mismatch, undefined, scenario.name);
  }
  t.end();
});

test("every note and answer in a scenario's script comes true in its run", (t) => {
  for (const chapter of chapters) {
    for (const scenario of listAllScenarios(chapter)) {
      const { run } = recordScenario(chapter, scenario);

      // `untold` has the notes whose states were never reached, and the wrongly answered questions.
      t.deepEqual(run.untold, [], `${chapter.name}/${scenario.name}`);
    }
  }
  t.end();
});

// A turning point is a step at which a sentence says why that moment matters.
test('turning points are in order, one is the main one, and the first comes before any question', (t) => {
  for (const { chapter, scenario, trace } of chapters.flatMap(shownRuns)) {
    const { turningPoints = [] } = trace.header;
    if (turningPoints.length === 0) continue;

    const pointSteps = turningPoints.map(({ step }) => step);
    const sortedSteps = [...new Set(pointSteps)].sort((one, other) => one - other);
    const mainPoints = turningPoints.filter(({ main }) => main);
    const firstQuestionStep = trace.steps.find(({ question }) => question)?.step ?? Infinity;

    const name = `${chapter.name}/${scenario.name}`;
    t.deepEqual(pointSteps, sortedSteps, `${name} has them in order, and no two at a step`);
    t.equal(mainPoints.length, 1, `${name} has one main point`);
    t.ok(pointSteps[0] < firstQuestionStep, `${name} has a point before its first question`);
  }
  t.end();
});

const runsWithLateTimers = [
  // Their leader talks to one follower at a time, and they say so.
  'figure-7',
  'figure-7-one-by-one',
  // Late heartbeats are what this run is about.
  'slow-leader',
];

/** A script decides when each timer fires, so it could keep one waiting implausibly long. */
const toleratedDelayMs = {
  heartbeat: 100,
  // The node could have drawn the longest timeout instead of the shortest. The 50 ms are slack.
  election: electionTimeoutRangeMs.high - electionTimeoutRangeMs.low + 50,
};

test("in a shown run, no leader's heartbeat and no other node's election timeout is long overdue", (t) => {
  for (const { chapter, scenario } of chapters.flatMap(shownRuns)) {
    if (runsWithLateTimers.includes(scenario.name)) continue;
    const run = new Run(resolveChapterNode(chapter, scenario), scenario);
    const { cluster } = run;
    const overdue = new Set();
    run.listen(() => {
      for (const node of cluster.nodes) {
        const timer = cluster.stateOf(node).role === 'leader' ? 'heartbeat' : 'election';
        const due = cluster.timerDue(node, timer) ?? Infinity;
        if (cluster.now > due + toleratedDelayMs[timer]) overdue.add(`${node}'s ${timer} timer`);
      }
    });

    scenario.script(run);

    t.deepEqual([...overdue], [], `${chapter.name}/${scenario.name}`);
  }
  t.end();
});

/** The steps of all runs that use the chapter's own rules, rather than a variant of them. */
const listSteps = (chapter) => ownRuns(chapter).flatMap(({ steps }) => steps);

test('every rule fires in some run of its chapter', (t) => {
  for (const chapter of gradedChapters) {
    // A step's `fired` also lists the rules that refused the event.
    const firedRules = listSteps(chapter)
      .flatMap(({ fired = [] }) => fired)
      .filter(({ refused }) => refused === undefined)
      .map(({ rule }) => rule);

    const neverFired = chapter.node.rules.filter(({ name }) => !firedRules.includes(name));

    t.deepEqual(neverFired, [], chapter.name);
  }
  t.end();
});

test('within a chapter, all messages of one type have the same fields, in the same order', (t) => {
  for (const chapter of chapters) {
    const messages = listSteps(chapter)
      .flatMap(({ effects = [] }) => effects)
      .filter(({ type }) => type === 'send')
      .map(({ message }) => message);

    const fieldsByType = new Map();
    for (const message of messages) {
      const fields = Object.keys(message).join();
      const earlierFields = fieldsByType.get(message.type) ?? fields;
      if (fields !== earlierFields) {
        t.fail(`${chapter.name}: ${message.type} has ${fields}, but also ${earlierFields}`);
      }
      fieldsByType.set(message.type, fields);
    }

    t.ok(messages.length > 0, `the runs of ${chapter.name} have messages to compare`);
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
