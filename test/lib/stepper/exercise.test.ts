// A run from a file keeps an exercise's secrets only if it was made for a student.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { record, solution, writeTrace } from '../../../apps/api/index.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { buildScenarioHeader, listAllScenarios } from '../../../lib/chapter/scenario.ts';
import {
  hideExerciseSpoilers,
  mayBeStudentRun,
  buildUnsolvedView,
} from '../../../lib/stepper/exercise.ts';
import { allFieldsLines } from '../../../lib/stepper/stop-text.ts';
import { openChallenge, addChallengeStory } from '../../../lib/stepper/open-challenge.ts';
import { openStepper } from '../../../lib/stepper/open.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { drawStepPage } from '../../../lib/stepper/step-page.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

const voting = chapterNamed('03-voting');
const rivals = () =>
  record(solution(3), { nodes: ['A', 'B', 'C'] }, (run) => {
    for (const node of ['A', 'B']) run.act({ type: 'timeout', node, timer: 'election' });
    run.act({ type: 'deliver', message: { type: 'RequestVote', from: 'A', to: 'B' } });
    run.turningPoint('B refuses', 'It has voted for itself.');
  });

async function storyOf(t, run): Promise<string> {
  const folder = createEmptyFolder(t);
  const [trace, out] = ['own.trace.jsonl', 'own.md'].map((name) => join(folder, name));
  writeTrace(run, trace);
  await openStepper(voting, { trace, out }, { write() {} });
  return readFileSync(out, 'utf8');
}

test("the story of a teacher's recording hides no condition", async (t) => {
  t.notOk((await storyOf(t, rivals())).includes('yours to find'));
});

longTest(
  'a run with moves from the stepper hides a condition only if the stepper did',
  async (t) => {
    for (const exercise of [undefined, buildUnsolvedView(voting)]) {
      const loaded = hideExerciseSpoilers(buildLoadedRun(voting, rivals()), exercise);
      const { recorded } = makeRunInteractive(loaded).turnAt(3).make('expire C').loaded;
      t.equal((await storyOf(t, recorded)).includes('yours to find'), exercise !== undefined);
    }
  },
);

test("a step's pages hide the condition, even if the node has a rule that we lack", (t) => {
  for (const added of [[], [{ rule: 'my-rule' }]]) {
    const trace = structuredClone(rivals());
    trace.steps.at(-1).fired.push(...added);
    for (const exercise of [undefined, buildUnsolvedView(voting)]) {
      const loaded = hideExerciseSpoilers(buildLoadedRun(voting, trace), exercise);
      const last = loaded.stops.at(-1);
      for (const page of [
        drawStepPage(loaded, last, [], 200, 50),
        allFieldsLines(loaded, last, 200),
      ]) {
        const says = (words: string) => page.join().includes(words);
        t.deepEqual([says('has not voted for'), says('yours to find')], [!exercise, !!exercise]);
      }
    }
  }
  t.end();
});

test('a saved scenario or challenge hides nothing', (t) => {
  for (const chapter of gradedChapters) {
    const headers = [
      ...listAllScenarios(chapter).map((each) => buildScenarioHeader(chapter, each)),
      ...(chapter.challenges ?? []).map(
        ({ name }) =>
          addChallengeStory(openChallenge(chapter, name).session.interactive).recorded.header,
      ),
    ];
    const hiding = headers.filter((each) => mayBeStudentRun(chapter, each));
    t.deepEqual(
      hiding.map(({ scenario }) => scenario),
      [],
      chapter.name,
    );
  }
  t.end();
});
