// A chapter is read as a lesson (its README.md) or played in the terminal, where it has only its
// problem statement, its runs (scripted stories), and its challenges (games). These tests check the
// order of the lesson's sections, and that the terminal's version follows it and stands alone.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { lessonFile } from '../../lib/chapter/files.ts';
import { readPackageFile } from '../../lib/files/root.ts';

const readLesson = (chapterName) => readPackageFile(lessonFile(chapterName));

test('each chapter states its problem in at most 140 characters, ending in . or ?', (t) => {
  // "The log grows forever, and a node that restarts has to apply all of it again."
  for (const { name, problem = '' } of chapters) t.match(problem, /^.{1,139}[.?]$/, name);
  t.end();
});

test("a chapter's list of runs begins with those that its lesson links to, in that order", (t) => {
  for (const { name, scenarios } of chapters) {
    const runs = scenarios.map((scenario) => scenario.name);
    // traces/03-voting/one-vote-a-term.md
    const linkPattern = new RegExp(`traces/${name}/([\\w-]+)\\.md`, 'g');
    const linkedPages = [...readLesson(name).matchAll(linkPattern)].map(([, page]) => page);
    const linkedRuns = [...new Set(linkedPages)].filter((page) => runs.includes(page));

    // Taking at least one run makes a lesson without any links fail.
    const firstRuns = runs.slice(0, Math.max(1, linkedRuns.length));

    t.deepEqual(firstRuns, linkedRuns, name);
  }
  t.end();
});

test('no run or challenge speaks of what only the browser shows, such as a crown or a button', (t) => {
  const browserWords =
    /\b(rings?|crowns?|colou?r(s|ed)?|cells?|dashed|hollow|click\w*|drag|hover|buttons?|slider|pictures?|on the (left|right))\b/gi;
  t.ok(readLesson('01-roles').match(browserWords), 'the pattern does find such words in a lesson');

  for (const { name, scenarios, challenges = [] } of chapters) {
    const traces = scenarios.map((run) =>
      readPackageFile(`traces/${name}/${run.name}.trace.jsonl`),
    );
    const challengeTexts = challenges.map(({ about, goals, hints, lesson }) =>
      JSON.stringify([about, goals, hints, lesson]),
    );

    const found = [...traces, ...challengeTexts].join('\n').match(browserWords);

    t.equal(found, null, name);
  }
  t.end();
});

const lastSection = 'What is still broken';

/** The titles of a lesson's sections, without the recap and the appendix that may follow them. */
function listSections(chapterName) {
  const headings = readLesson(chapterName).matchAll(/^## (.*)/gm);
  return [...headings]
    .map(([, title]) => title)
    .filter((title) => title !== 'Raft so far' && title !== 'More');
}

test('a lesson has its exercise, its solution, and what is still broken in that order', (t) => {
  const order = ['Write the rules', 'Solution: the code', lastSection];

  for (const { name } of chapters) {
    const sections = listSections(name);

    // A lesson need not have all three.
    const actual = sections.filter((title) => order.includes(title));
    const expected = order.filter((title) => sections.includes(title));

    t.deepEqual(actual, expected, name);
  }
  t.end();
});

test('a lesson ends on what is still broken', (t) => {
  for (const { name, beside } of chapters) {
    const sections = listSections(name);
    // A chapter that is `beside` the others teaches another protocol, and may leave nothing to fix.
    if (beside && !sections.includes(lastSection)) continue;

    t.equal(sections.at(-1), lastSection, name);
  }
  t.end();
});
