// The terminal's stepper guides a reader through a chapter: its problem, then each of its runs with
// a summary, and finally its exercise. The key → goes one step, and N to the next question or
// captioned step (★). `press` returns the screen after the keys, as one line of text.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { createStepperSession } from '../../../lib/stepper/session.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
import { chapterNamed } from '../../support.ts';
import { playerOf } from './players.ts';
import { sceneNamed } from './scenes.ts';

/** Opens the stepper with all runs of a chapter, at the run with this index. */
function openChapter({ name, scenarios }, runIndex = 0) {
  const runs = {
    count: scenarios.length,
    at: (index) => makeRunInteractive(sceneNamed(name, scenarios[index].name)),
  };
  return playerOf({ runs, session: createStepperSession(runs, createStepperView(runIndex)) });
}

/** Presses a key until the screen no longer changes. Returns all screens, from the opening one. */
function pressUntilStuck(press, key: string): string[] {
  const screens = [press()];
  while (screens.length < 200 && screens.at(-1) !== screens.at(-2)) screens.push(press(key));
  return screens;
}

for (const key of ['right', 'N']) {
  test(`the key ${key} leads from the problem through every run to the exercise`, (t) => {
    const chapter = chapterNamed('01-roles');
    const { press } = openChapter(chapter);

    const screens = pressUntilStuck(press, key);

    const withProblem = screens.filter((screen) => screen.includes(chapter.problem));
    t.same(withProblem, [screens[0]], 'only the first screen states the problem');

    // Each summary has its run's lesson, and names the next run, or the command for the exercise.
    const summaries = screens.filter((screen) => screen.includes('What this run showed'));
    for (const [index, { story }] of chapter.scenarios.entries()) {
      const whatComesNext = chapter.scenarios[index + 1]?.title ?? `${formatCommand('watch')} 1`;
      t.ok(summaries[index].includes(story.teaches));
      t.ok(summaries[index].includes(whatComesNext));
    }

    // "chapters/01-roles/exercise.ts"
    const [exercisePath] = /chapters\S+exercise\.ts/.exec(screens.at(-1));
    t.ok(existsSync(join(packageRoot, exercisePath)));

    // The key ← leads back to the last step: "Step 16 of 16 · 370 ms … C receives AppendEntries".
    const afterGoingBack = press('left');
    t.match(afterGoingBack, /Step (\d+) of \1 .* C receives AppendEntries from B/);
    t.end();
  });
}

test('a chapter without rules of its own ends by saying that it has no exercise', (t) => {
  const chapter = chapterNamed('14-operations');
  const { press } = openChapter(chapter, chapter.scenarios.length - 1);

  const lastSummary = press('end', 'right');

  t.match(lastSummary, /This chapter adds no rules, so it has no exercise/);
  t.end();
});
