// What the stepper saves can be read again, and replays.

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

longTest('x saves a run with the moves of its reader, and never replaces a file', async (t) => {
  const home = process.cwd();
  t.teardown(() => process.chdir(home));
  process.chdir(createEmptyFolder(t));
  const { chapter, trace } = runNamed('07-prevote', 'outvoted');
  const runs = {
    count: 1,
    at: () => makeRunInteractive(buildLoadedRun(chapter, trace)),
    save: saveRun,
  };
  const keys = ['m', ...'crash b', 'return', 'x', 'x'];
  const { view } = keys.reduce(
    (now, key) => pressInSession(now, key, runs, 0),
    createStepperSession(runs, createStepperView()),
  );
  t.match(view.notice, /test my-run-2.trace.jsonl$/);
  const saved = readTrace('my-run.trace.jsonl');
  t.deepEqual(saved.steps.at(-1).act, { type: 'crash', node: 'B' });
  t.deepEqual([replay(saved).ok, saved.header.story], [true, undefined]);

  for (const each of chapters)
    for (const { name, solution } of each.challenges ?? []) {
      const said = saveRun(
        openChallenge(each, name, solution.slice(0, 2).join(', ')).session.interactive,
      );
      t.equal(replay(readTrace(said.split(' ').at(-1))).mismatch, undefined, name);
    }
});

test('the story of a saved challenge tells its outcome once', async (t) => {
  const chapter = chapters.find(({ challenges }) => challenges?.length);
  const [{ name, solution }] = chapter.challenges;
  const file = join(createEmptyFolder(t), 'story.md');
  for (const moves of [solution.slice(0, 1), solution]) {
    const { interactive } = openChallenge(chapter, name, moves.join(', ')).session;
    writeWalkthrough(addChallengeStory(interactive).recorded, file);
    t.equal(readFileSync(file, 'utf8').match(/The challenge is/g).length, 1);
  }
});
