// In the stepper, the key x saves the run in view, with the reader's moves, as a trace file in the
// current folder. That file must replay. A challenge is a puzzle that the reader solves by moves.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { readTrace, replay, writeWalkthrough } from '../../../apps/api/index.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { openChallenge, addChallengeStory } from '../../../lib/stepper/open-challenge.ts';
import { saveRun } from '../../../lib/stepper/save.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { pressInSession, createStepperSession } from '../../../lib/stepper/session.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { runNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

/** Works in an empty folder until the test ends. */
function enterEmptyFolder(t) {
  const previous = process.cwd();
  t.teardown(() => process.chdir(previous));
  process.chdir(createEmptyFolder(t));
}

longTest('x saves a run with the moves of its reader, and never replaces a file', async (t) => {
  enterEmptyFolder(t);
  const { chapter, trace } = runNamed('07-prevote', 'outvoted');
  const runs = {
    count: 1,
    at: () => makeRunInteractive(buildLoadedRun(chapter, trace)),
    save: saveRun,
  };
  let session = createStepperSession(runs, createStepperView());

  // Type a move into the menu (m), and then save twice.
  for (const key of ['m', ...'crash b', 'return', 'x', 'x']) {
    session = pressInSession(session, key, runs, 0);
  }

  // "Saved. Replay it: npx raft-notebook test my-run-2.trace.jsonl"
  t.match(session.view.notice, /test my-run-2.trace.jsonl$/);

  const firstSaved = readTrace('my-run.trace.jsonl');
  t.deepEqual(firstSaved.steps.at(-1).act, { type: 'crash', node: 'B' });
  t.deepEqual(
    [replay(firstSaved).ok, firstSaved.header.story],
    [true, undefined],
    "the run replays, and no longer has the scenario's story",
  );
});

longTest('every challenge can be saved after two moves, and the file replays', async (t) => {
  enterEmptyFolder(t);

  for (const chapter of chapters) {
    for (const { name, solution } of chapter.challenges ?? []) {
      const { session } = openChallenge(chapter, name, solution.slice(0, 2).join(', '));

      const notice = saveRun(session.interactive);

      // The notice ends with the name of the file.
      const file = notice.split(' ').at(-1);
      t.equal(replay(readTrace(file)).mismatch, undefined, name);
    }
  }
});

test('the Markdown page of a saved challenge tells its outcome once, won or not', async (t) => {
  const chapter = chapters.find(({ challenges }) => challenges?.length);
  const [{ name, solution }] = chapter.challenges;
  const file = join(createEmptyFolder(t), 'story.md');

  for (const moves of [solution.slice(0, 1), solution]) {
    const { interactive } = openChallenge(chapter, name, moves.join(', ')).session;

    writeWalkthrough(addChallengeStory(interactive).recorded, file);

    // Either outcome is a sentence that starts with these words.
    const outcomes = readFileSync(file, 'utf8').match(/The challenge is/g);
    t.equal(outcomes.length, 1);
  }
});
