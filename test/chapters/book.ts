// Registers the tests that every chapter has. A scenario is a scripted run that a lesson tells, and
// a trace is its recording in traces/. A trial is a seeded run in which the chapter's node must
// reach a goal, such as electing a leader, by a deadline.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { parseChapterNumber } from '../../lib/chapter/files.ts';
import { replayBehavior } from '../../lib/chapter/replay.ts';
import {
  listAllScenarios,
  listChapterProperties,
  resolveChapterNode,
  getPropertyByName,
} from '../../lib/chapter/scenario.ts';
import { playTrial } from '../../lib/trials/trial.ts';
import { replayFolder, formatShare } from '../stored-traces.ts';
import { chapterNamed, withFrozenInputs, runNamed } from '../support.ts';

const trialSeed = 7;

export function testChapter(name: string): void {
  const chapter = chapterNamed(name);
  const { title, node, scenarios, rubric, rulesFrom } = chapter;
  // The first test sets this. The last one only prints it, in the chapter's summary line.
  let replayedCount = 0;

  test(`the stored traces of ${name} replay through today's rules`, async (t) => {
    const runs = scenarios.map((scenario) => ({
      name: scenario.name,
      node: resolveChapterNode(chapter, scenario),
      again: () => runNamed(name, scenario.name).trace,
    }));

    // This asserts that each trace is unchanged. A failure names the command that records it anew.
    replayedCount = replayFolder(t, `traces/${name}`, runs, 'npm run walkthroughs');
  });

  for (const scenario of listAllScenarios(chapter)) {
    test(`the run ${name}/${scenario.name} ends with the outcome that it declares`, async (t) => {
      // Some scenarios show how a property is violated. All others must keep every property.
      const { violates } = scenario.outcome;
      const properties =
        violates === undefined
          ? listChapterProperties(chapter)
          : [getPropertyByName(violates, chapters)];
      const { trace } = runNamed(name, scenario.name);
      const scenarioNode = withFrozenInputs(resolveChapterNode(chapter, scenario));

      const { violation, unreached, skipped } = replayBehavior(trace, scenarioNode, properties);

      t.equal(violation?.property, violates, 'it violates only what it says');
      t.deepEqual([...unreached, ...skipped], [], 'it reaches its outcome');
    });
  }

  test(`the node of ${name} reaches the goal of each trial`, async (t) => {
    // A chapter that takes its rules from another has no goals of its own.
    const ownTrials = rulesFrom ? [] : rubric.goals;
    const properties = listChapterProperties(chapter);

    let reachedCount = 0;
    for (const trial of ownTrials) {
      const { problem } = playTrial(trial, node, trialSeed, properties, rubric.abilities);

      t.equal(problem, undefined, trial.name);
      if (problem === undefined) reachedCount++;
    }

    const traces = `${formatShare(replayedCount, scenarios.length, 'trace')} replayed`;
    const goals = rulesFrom
      ? ''
      : `, ${formatShare(reachedCount, rubric.goals.length, 'goal')} reached`;
    t.comment(`${parseChapterNumber(name)} ${title}: ${traces}${goals}`);
  });
}
