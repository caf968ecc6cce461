// A lesson keeps its order. In the terminal, its chapter says what it is for, follows that order, and speaks of nothing that only the browser has.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { lessonFile } from '../../lib/chapter/files.ts';
import { readPackageFile } from '../../lib/root.ts';

test('each chapter states its problem in at most 140 characters', (t) => {
  for (const { name, problem = '' } of chapters) t.match(problem, /^.{1,139}[.?]$/, name);
  t.end();
});

test('a chapter begins with the runs that its lesson shows or links to, in that order', (t) => {
  for (const { name, scenarios } of chapters) {
    const runs = scenarios.map((scenario) => scenario.name);
    const links = readPackageFile(lessonFile(name)).matchAll(
      new RegExp(`traces/${name}/([\\w-]+)\\.md`, 'g'),
    );
    const shown = new Set([...links].map(([, run]) => run).filter((run) => runs.includes(run)));
    t.deepEqual(runs.slice(0, Math.max(1, shown.size)), [...shown], name);
  }
  t.end();
});

test('no run or challenge speaks of what only the browser shows', (t) => {
  const drawn =
    /\b(rings?|crowns?|colou?r(s|ed)?|cells?|dashed|hollow|click\w*|drag|hover|buttons?|slider|pictures?|on the (left|right))\b/gi;
  t.ok(readPackageFile(lessonFile('01-roles')).match(drawn), 'a lesson does');
  for (const { name, scenarios, challenges = [] } of chapters) {
    const runs = scenarios.map((run) => readPackageFile(`traces/${name}/${run.name}.trace.jsonl`));
    const games = challenges.map(({ about, goals, hints, lesson }) => [
      about,
      goals,
      hints,
      lesson,
    ]);
    t.equal([...runs, JSON.stringify(games)].join('\n').match(drawn), null, name);
  }
  t.end();
});

test('a lesson has its exercise, then its solution, and ends on what is still broken', (t) => {
  const ending = 'What is still broken';
  const order = ['Write the rules', 'Solution: the code', ending];
  for (const { name, beside } of chapters) {
    const headings = [...readPackageFile(lessonFile(name)).matchAll(/^## (?:<a .*<\/a>)?(.*)/gm)]
      .map(([, heading]) => heading)
      // A recap may follow, and "More" is an appendix of links and folds.
      .filter((heading) => heading !== 'Raft so far' && heading !== 'More');
    t.deepEqual(
      headings.filter((heading) => order.includes(heading)),
      order.filter((heading) => headings.includes(heading)),
      name,
    );
    // A chapter about another protocol leaves nothing for the next one to fix.
    if (!beside || headings.includes(ending)) t.equal(headings.at(-1), ending, name);
  }
  t.end();
});
