// A reader who keeps pressing one key gets from a chapter's problem to its exercise.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { createStepperSession } from '../../../lib/stepper/session.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
import { chapterNamed } from '../../support.ts';
import { playerOf } from './players.ts';
import { sceneNamed } from './scenes.ts';

function readerOf({ name, scenarios }, run = 0) {
  const at = (place) => makeRunInteractive(sceneNamed(name, scenarios[place].name));
  const runs = { count: scenarios.length, at };
  return playerOf({ runs, session: createStepperSession(runs, createStepperView(run)) });
}

for (const key of ['right', 'N']) {
  test(`${key} leads from the problem through every run to the exercise`, (t) => {
    const chapter = chapterNamed('01-roles');
    const { press } = readerOf(chapter);
    const screens = [press()];
    while (screens.length < 200 && screens.at(-1) !== screens.at(-2)) screens.push(press(key));
    t.same(
      screens.filter((each) => each.includes(chapter.problem)),
      [screens[0]],
    );
    const ends = screens.filter((each) => each.includes('What this run showed'));
    for (const [place, { story }] of chapter.scenarios.entries()) {
      t.ok(ends[place].includes(story.teaches));
      t.ok(
        ends[place].includes(chapter.scenarios[place + 1]?.title ?? `${formatCommand('watch')} 1`),
      );
    }
    t.ok(existsSync(join(packageRoot, /chapters\S+exercise\.ts/.exec(screens.at(-1))[0])));
    t.match(press('left'), /Step (\d+) of \1 .* ★ Now nobody leads/);
    t.end();
  });
}

test('a chapter without rules of its own points to no exercise', (t) => {
  const chapter = chapterNamed('14-operations');
  t.match(readerOf(chapter, chapter.scenarios.length - 1).press('end', 'right'), /has no exercise/);
  t.end();
});
