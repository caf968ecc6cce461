// The questions of the runs with a page: no habit of guessing answers most of them.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import {
  sortChoicesForDisplay,
  noNode,
  findReasonAgainstChoice,
} from '../../lib/cluster/questions.ts';
import { Run } from '../../lib/cluster/run.ts';
import { resolveChapterNode } from '../../lib/chapter/scenario.ts';

const runs = chapters.flatMap((chapter) =>
  chapter.scenarios.map((scenario) => {
    const run = new Run(resolveChapterNode(chapter, scenario), scenario);
    const asked: { answer: string; choices: readonly string[] }[] = [];
    run.listen(({ question, choices = [] }) => question && asked.push({ ...question, choices }));
    scenario.script(run);
    return { scenario, asked };
  }),
);
const questions = runs.flatMap(({ asked }) => asked);

/** The share of questions in which a guess is right, among those that offer it. */
function successOf(guess: (shown: string[]) => string | undefined): number {
  const offered = questions.filter(
    ({ choices }) => guess(sortChoicesForDisplay(choices)) !== undefined,
  );
  const right = offered.filter(
    ({ choices }) => guess(sortChoicesForDisplay(choices)) === choices[0],
  );
  return right.length / offered.length;
}

const always = (choice: string) => (shown: string[]) => shown.find((each) => each === choice);

test('always choosing the same place, the same node, or the longest choice is wrong most of the time', (t) => {
  for (const place of [0, 1, 2, -1])
    t.ok(successOf((shown) => shown.at(place)) < 0.5, `place ${place}`);
  for (const choice of ['A', 'B', 'C', noNode]) t.ok(successOf(always(choice)) < 0.5, choice);
  t.ok(successOf((shown) => shown.sort((one, other) => other.length - one.length)[0]) < 0.5);
  t.end();
});

test('each reason of a run is given for a wrong choice of its own question', (t) => {
  for (const { scenario, asked } of runs) {
    const steps = asked.flatMap((question) => [{}, { question }]);
    const given = asked.flatMap(({ choices }, place) =>
      choices
        .slice(1)
        .flatMap(
          (choice) =>
            findReasonAgainstChoice(choice, steps.slice(0, 2 * place + 2), scenario.whyNot) ?? [],
        ),
    );
    if (scenario.whyNot)
      t.deepEqual(given.sort(), scenario.whyNot.flatMap(Object.values).sort(), scenario.name);
  }
  t.end();
});

test('yes and no are right about equally often', (t) => {
  t.ok(Math.abs(successOf(always('No')) - 0.5) <= 0.1);
  t.end();
});

test('no answer begins with a bare yes or no, which would clash with "Right" or "Not quite"', (t) => {
  t.deepEqual(
    questions.filter(({ answer }) => /^(Yes|No)[.,]/.test(answer)),
    [],
  );
  t.end();
});
