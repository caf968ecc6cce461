// The scenarios (scripted runs) of the lessons pause for multiple-choice questions. These tests
// check that no habit of guessing answers most of them, and that the feedback fits. In a question's
// `choices`, the right one comes first; the reader sees them sorted.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import {
  sortChoicesForDisplay,
  noNode,
  findReasonAgainstChoice,
} from '../../lib/cluster/questions.ts';
import { Run } from '../../lib/cluster/run.ts';
import { resolveChapterNode } from '../../lib/chapter/scenario.ts';

/** Plays a scenario, and returns its questions with their choices. */
function collectQuestions(chapter, scenario) {
  const run = new Run(resolveChapterNode(chapter, scenario), scenario);
  const asked = [];
  run.listen(({ question, choices = [] }) => {
    if (question) asked.push({ ...question, choices });
  });
  scenario.script(run);
  return asked;
}

const runs = chapters.flatMap((chapter) =>
  chapter.scenarios.map((scenario) => ({ scenario, asked: collectQuestions(chapter, scenario) })),
);
const allQuestions = runs.flatMap(({ asked }) => asked);

test('every question has at least two choices, and no choice twice', (t) => {
  const badQuestions = allQuestions.filter(
    ({ choices }) => choices.length < 2 || new Set(choices).size < choices.length,
  );

  t.deepEqual(badQuestions, []);
  t.end();
});

/**
 * How often a habit picks the right choice, from 0 to 1. A habit gets the choices as they are
 * shown. Questions for which it returns undefined don't count.
 */
function successRateOf(habit) {
  const guesses = allQuestions
    .map(({ choices }) => ({ guess: habit(sortChoicesForDisplay(choices)), right: choices[0] }))
    .filter(({ guess }) => guess !== undefined);
  return guesses.filter(({ guess, right }) => guess === right).length / guesses.length;
}

const pickPosition = (position) => (shown) => shown.at(position);
const pickIfOffered = (choice) => (shown) => shown.find((each) => each === choice);
const pickLongest = (shown) => shown.sort((one, other) => other.length - one.length)[0];

test('always choosing the same position, the same node, or the longest choice is mostly wrong', (t) => {
  // Position -1 is the last one.
  for (const position of [0, 1, 2, -1]) {
    t.ok(successRateOf(pickPosition(position)) < 0.5, `position ${position}`);
  }
  for (const choice of ['A', 'B', 'C', noNode]) {
    t.ok(successRateOf(pickIfOffered(choice)) < 0.5, choice);
  }
  t.ok(successRateOf(pickLongest) < 0.5, 'the longest choice');
  t.end();
});

// For each question of a scenario, `whyNot` may map wrong choices to the reasons against them.
test("each reason in a scenario's whyNot is shown for a wrong choice of its own question", (t) => {
  for (const { scenario, asked } of runs) {
    if (!scenario.whyNot) continue;

    const shownReasons = [];
    const stepsSoFar = [];
    for (const question of asked) {
      // A step without a question comes between, as in a real run.
      stepsSoFar.push({}, { question });
      for (const wrongChoice of question.choices.slice(1)) {
        const reason = findReasonAgainstChoice(wrongChoice, stepsSoFar, scenario.whyNot);
        if (reason !== undefined) shownReasons.push(reason);
      }
    }

    const writtenReasons = scenario.whyNot.flatMap(Object.values);
    t.deepEqual(shownReasons.sort(), writtenReasons.sort(), scenario.name);
  }
  t.end();
});

test('"No" is the right choice in 40 to 60 percent of the questions that offer it', (t) => {
  const rate = successRateOf(pickIfOffered('No'));

  t.ok(Math.abs(rate - 0.5) <= 0.1, `the rate is ${rate}`);
  t.end();
});

test('no answer begins with a bare yes or no, which would clash with "Right" or "Not quite"', (t) => {
  // Such as "Yes, …" or "No. …", but not "No node …".
  const clashing = allQuestions.filter(({ answer }) => /^(Yes|No)[.,]/.test(answer));

  t.deepEqual(clashing, []);
  t.end();
});
