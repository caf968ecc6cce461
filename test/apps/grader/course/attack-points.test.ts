// What the attacks are worth: by default, and if a course's points.json lists none of them.

import test from 'tape';
import { addAttackPoints } from '../../../../apps/grader/course/attack-points.ts';
import { readDefaultPoints } from '../../../../apps/grader/course/points.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { sumPoints } from '../../../../lib/grader/report/report.ts';
import { listAttackTests } from '../../../../lib/grader/score/score.ts';
import { assignment } from '../../../lib/grader/made-up.ts';

/** The tests of a made-up chapter, whose first goal is `idea`. */
const names = ['idea', 'second', 'third', 'paper', 'safety'];
const chapter = { ...assignment, attacks: [{ name: 'a' }, { name: 'b' }, { name: 'c' }] };

/** Takes the points of `names`, and returns them followed by those of the three attacks. */
const migrate = (points: number[]) => [
  ...addAttackPoints(chapter, new Map(names.map((name, index) => [name, points[index]]))).values(),
];

test('the attacks get half of the points less the first goal, from safety first', (t) => {
  const cases = [
    ['safety has enough', [2, 3, 3, 2, 10], [2, 3, 3, 2, 2, 3, 3, 2]],
    ['whole points are too large', [1, 1, 0, 1, 3], [1, 1, 0, 1, 1, 1, 0.5, 0.5]],
    ['quarters are too large', [2, 0, 0, 0, 2.5], [2, 0, 0, 0, 2.25, 0.1, 0.1, 0.05]],
    ['the other tests pay the rest', [2, 10, 5, 0, 3], [2, 7, 3, 0, 0, 3, 3, 2]],
    ['the first goal has more than half', [8, 1, 1, 1, 1], [8, 1, 1, 1, 1, 0, 0, 0]],
    ['nothing has points', [0, 0, 0, 0, 0], [0, 0, 0, 0, 0, 0, 0, 0]],
  ];

  for (const [about, written, expected] of cases) t.deepEqual(migrate(written), expected, about);
  t.end();
});

test("a course's own tests keep their points and their place, before the attacks", (t) => {
  const points = addAttackPoints(chapter, new Map(Object.entries({ safety: 6, own: 50 })));

  t.deepEqual([...points.keys()], ['safety', 'own', 'survives-a', 'survives-b', 'survives-c']);
  t.deepEqual([...points.values()], [3, 50, 1, 1, 1]);
  t.end();
});

test('points that list an attack stay as written', (t) => {
  const written = new Map(Object.entries({ safety: 6, 'survives-b': 0 }));

  t.deepEqual(addAttackPoints(chapter, written), written);
  t.end();
});

test('any points keep their total, stay readable, and leave every goal worth something', (t) => {
  const random = randomFrom(1);
  const drawPoints = () => random.between(0, 20) / [1, 2, 10][random.between(0, 2)];

  const wrong = Array.from({ length: 500 }, () => names.map(drawPoints)).filter((written) => {
    const points = migrate(written);
    if (sumPoints(points) !== sumPoints(written)) return true;
    if (points.some((each) => each < 0 || each !== Number(each.toFixed(3)))) return true;
    // Only `safety`, the fifth test, may give away all that it has.
    return written
      .slice(0, 4)
      .some((each, index) => each > 0 !== points[index] > 0 || points[index] > each);
  });

  t.deepEqual(wrong, []);
  t.end();
});

test('by default, every attack has points, and with the first goal they are at most half', (t) => {
  for (const each of gradedChapters) {
    const points = readDefaultPoints().chapters.get(each.name);
    const attacks = listAttackTests(each).map(({ name }) => points.get(name));
    const firstGoals = each.rubric.idea.map(({ name }) => points.get(name));

    const withoutSafety = [...attacks, ...firstGoals];

    t.ok(
      withoutSafety.every((worth) => worth > 0),
      each.name,
    );
    t.ok(sumPoints(withoutSafety) <= sumPoints([...points.values()]) / 2, each.name);
  }
  t.end();
});
