// What the figures of the lessons promise: each switch changes the ending, and each move to try is possible.

import test from 'tape';
import { asRecorded, play } from '../../../../apps/website/browser/live-run.ts';
import { endingOf } from '../../../../apps/website/browser/moves.ts';
import { figureMarker } from '../../../../apps/website/browser/figure/marker.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { allPowers, diskPowers, movesIn } from '../../../../lib/cluster/moves.ts';
import { sayEnding } from '../../../../lib/story/narrator/summary.ts';
import { textOf } from '../../../../lib/root.ts';
import { hasPart } from '../../../../lib/rules/node.ts';
import { lessonFile } from '../../../../lib/chapter/files.ts';

const figures = chapters.flatMap(({ name: lesson }) =>
  [...textOf(lessonFile(lesson)).matchAll(/^<!-- picture: (.+) -->$/gm)].map(([, argument]) => {
    const marker = figureMarker(argument);
    const [name, folder = lesson] = marker.run.split('/').reverse();
    const chapter = chapters.find((each) => each.name === folder);
    const scenario = chapter.scenarios.find((each) => each.name === name);
    return { ...marker, lesson, live: asRecorded(chapter, scenario) };
  }),
);

/** Who leads, what the logs hold, what the clients were told, and what is broken. */
function seenAtEnd(run) {
  const { moments, violations } = play(run);
  const { world, exchanges } = moments[endingOf(run).step];
  const answers = exchanges.map(({ command, status, result }) => [command, status, result]);
  return [sayEnding(world, true), answers, [...violations.keys()]];
}

test('a run ends differently when the switch of its figure is off', (t) => {
  for (const { run, live, rule } of figures.filter((each) => each.rule)) {
    const { without, moves } = rule;
    t.ok(
      without.every((part) => hasPart(live.chapter.node, part)),
      `${run} has the rule`,
    );
    t.notDeepEqual(seenAtEnd({ ...live, without, moves }), seenAtEnd(live), run);
  }
  t.end();
});

test('a move that a figure invites is possible at the step at which it opens', (t) => {
  for (const { run, live, invitation = '' } of figures) {
    const [, node, label] = /[Cc]lick ([A-Z])\b[^“.]*“(.+?)[,.]?”/.exec(invitation) ?? [];
    if (!node) continue;
    const { moments, points } = play(live);
    const powers = { ...allPowers(live.chapter.node.rules), ...diskPowers(live.chapter.node) };
    const moves = movesIn(moments[points[0].step].world, powers);
    t.ok(
      moves.some((move) => move.on === node && move.label.startsWith(label)),
      `${run}: ${invitation}`,
    );
  }
  t.end();
});

test('a marker with an unknown field, or with half a switch, is refused', (t) => {
  t.throws(() => figureMarker('late-vote | tyr: Click A.'), /but got tyr/);
  t.throws(() => figureMarker('late-vote | without: count-vote'), /a switch needs/);
  t.end();
});
