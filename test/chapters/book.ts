// The tests that every chapter has: its stored traces replay, its runs end as they say, and its node reaches its goals.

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

export function testChapter(name: string): void {
  const chapter = chapterNamed(name);
  const { title, node, scenarios, trials, rubric, rulesFrom } = chapter;
  let replayed = 0;

  test(`the stored traces of ${name} replay through today's rules`, async (t) => {
    const runs = scenarios.map((scenario) => ({
      name: scenario.name,
      node: resolveChapterNode(chapter, scenario),
      again: () => runNamed(name, scenario.name).trace,
    }));
    replayed = replayFolder(t, `traces/${name}`, runs, 'npm run walkthroughs');
  });

  for (const scenario of listAllScenarios(chapter))
    test(`the run ${name}/${scenario.name} ends as it says`, async (t) => {
      const { violates } = scenario.outcome;
      const { violation, unreached, skipped } = replayBehavior(
        runNamed(name, scenario.name).trace,
        withFrozenInputs(resolveChapterNode(chapter, scenario)),
        violates === undefined
          ? listChapterProperties(chapter)
          : [getPropertyByName(violates, chapters)],
      );
      t.equal(violation?.property, violates, 'it violates only what it says');
      t.deepEqual([...unreached, ...skipped], [], 'it reaches its outcome');
    });

  test(`the node of ${name} reaches its goals`, async (t) => {
    // A chapter without rules of its own has no goals of its own.
    const reached = (rulesFrom ? [] : trials).filter((trial) => {
      const { problem } = playTrial(
        trial,
        node,
        7,
        listChapterProperties(chapter),
        rubric.abilities,
      );
      t.equal(problem, undefined, trial.name);
      return problem === undefined;
    });
    const traces = `${formatShare(replayed, scenarios.length, 'trace')} replayed`;
    const goals = rulesFrom
      ? ''
      : `, ${formatShare(reached.length, trials.length, 'goal')} reached`;
    t.comment(`${parseChapterNumber(name)} ${title}: ${traces}${goals}`);
  });
}
