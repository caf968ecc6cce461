// The stepper says which condition kept a rule from firing. That would spoil an exercise, so in a
// student's run it says "a condition that is yours to find" instead. These tests check that it
// hides conditions only there, also when the run comes from a trace file.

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
const placeholder = 'yours to find';

/**
 * Records three steps with the API, as a teacher would. In the last, B refuses its vote because of
 * a condition that the exercise asks for: "has not voted for another candidate this term".
 */
const recordRefusedVote = () =>
  record(solution(3), { nodes: ['A', 'B', 'C'] }, (run) => {
    for (const node of ['A', 'B']) run.act({ type: 'timeout', node, timer: 'election' });
    run.act({ type: 'deliver', message: { type: 'RequestVote', from: 'A', to: 'B' } });
    run.turningPoint('B refuses', 'It has voted for itself.');
  });

/** Loads a run into the stepper, either as usual, or as for a student with an unsolved exercise. */
function loadRun(trace, isForStudent: boolean) {
  const exercise = isForStudent ? buildUnsolvedView(voting) : undefined;
  return hideExerciseSpoilers(buildLoadedRun(voting, trace), exercise);
}

/** Saves a run as a trace file, and returns the Markdown page that the stepper makes of it. */
async function saveAndWritePage(t, run): Promise<string> {
  const folder = createEmptyFolder(t);
  const trace = join(folder, 'own.trace.jsonl');
  const out = join(folder, 'own.md');
  writeTrace(run, trace);
  await openStepper(voting, { trace, out }, { write() {} });
  return readFileSync(out, 'utf8');
}

test("the page of a teacher's recording hides no condition", async (t) => {
  const page = await saveAndWritePage(t, recordRefusedVote());

  t.notOk(page.includes(placeholder));
});

longTest('a run that is saved after a move hides a condition only for a student', async (t) => {
  for (const isForStudent of [false, true]) {
    const loaded = loadRun(recordRefusedVote(), isForStudent);
    const { recorded } = makeRunInteractive(loaded).turnAt(3).make('expire C').loaded;

    const page = await saveAndWritePage(t, recorded);

    t.equal(page.includes(placeholder), isForStudent);
  }
});

test("a step's pages hide the condition from a student, even if an unknown rule fired", (t) => {
  for (const unknownRules of [[], [{ rule: 'my-rule' }]]) {
    const trace = structuredClone(recordRefusedVote());
    trace.steps.at(-1).fired.push(...unknownRules);

    for (const isForStudent of [false, true]) {
      const loaded = loadRun(trace, isForStudent);
      const refusal = loaded.stops.at(-1);

      // The screen is 200 columns wide, so that no phrase is wrapped.
      const stepPage = drawStepPage(loaded, refusal, [], 200, 50).join();
      const fieldsPage = allFieldsLines(loaded, refusal, 200).join();

      for (const page of [stepPage, fieldsPage]) {
        t.deepEqual(
          [page.includes('has not voted for'), page.includes(placeholder)],
          [!isForStudent, isForStudent],
          isForStudent ? 'only the placeholder is shown' : 'only the condition is shown',
        );
      }
    }
  }
  t.end();
});

test("no saved scenario or challenge of ours is taken for a student's run", (t) => {
  for (const chapter of gradedChapters) {
    const scenarioHeaders = listAllScenarios(chapter).map((scenario) =>
      buildScenarioHeader(chapter, scenario),
    );
    const challengeHeaders = (chapter.challenges ?? []).map(({ name }) => {
      const { interactive } = openChallenge(chapter, name).session;
      return addChallengeStory(interactive).recorded.header;
    });

    const mistaken = [...scenarioHeaders, ...challengeHeaders]
      .filter((header) => mayBeStudentRun(chapter, header))
      .map(({ scenario }) => scenario);

    t.deepEqual(mistaken, [], chapter.name);
  }
  t.end();
});
