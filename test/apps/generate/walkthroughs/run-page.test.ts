// Each scenario (a scripted run) of a chapter gets a page, which links to the next one. The closing
// run shows what is still broken, and leads on to the next chapter. These tests check that order,
// and that the recipe "Add a scenario" in docs/recipes.md works as written.

import { runInThisContext } from 'node:vm';
import { transformSync } from 'esbuild';
import test from 'tape';
import { generateRunPageFiles } from '../../../../apps/generate/walkthroughs/run-page.ts';
import {
  renderRunIndexPage,
  listScenariosInReadingOrder,
} from '../../../../apps/generate/walkthroughs/run-index.ts';
import { chapter as voting } from '../../../../chapters/03-voting/teaching/chapter.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { recordScenario, getScenarioByName } from '../../../../lib/chapter/scenario.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';

// The recipe is a heading, a code block that defines `lostRequest`, and a list of instructions.
const [, recipeCode, recipeInstructions] = /## Add a scenario\n.*?```ts\n(.*?)```(.*?)\n#/s.exec(
  readPackageFile('docs/recipes.md'),
);
const recipeJavaScript = transformSync(recipeCode, { loader: 'ts' }).code;
const lostRequest = runInThisContext(`(() => { ${recipeJavaScript}; return lostRequest; })()`);

/** Chapter 3 with the recipe's scenario appended, after its closing run `nothing-is-stored`. */
const extendedChapter = { ...voting, scenarios: [...voting.scenarios, lostRequest] };
const book = chapters.map((chapter) => (chapter.name === voting.name ? extendedChapter : chapter));

function generatePage(scenario) {
  const { trace } = recordScenario(extendedChapter, scenario);
  const [[path, text]] = generateRunPageFiles(extendedChapter, scenario, trace, book);
  return { path, text };
}

test("the recipe's scenario ends in the outcome that it states", (t) => {
  const { run } = recordScenario(extendedChapter, lostRequest);

  t.deepEqual(run.untold, [], "the script's notes and answers all come true");
  for (const [node, fields] of Object.entries(lostRequest.outcome.nodes)) {
    for (const [field, value] of Object.entries(fields)) {
      t.equal(run.stateOf(node)[field], value, `${node}'s ${field}`);
    }
  }
  t.end();
});

test("the recipe's scenario gets a page with its turning points, its question, and its command", (t) => {
  // "npx tsx chapters/03-voting/run.ts --scenario lost-request"
  const [, stepCommand] = /`(npx tsx .*?)`/.exec(recipeInstructions);

  const { path, text } = generatePage(lostRequest);

  t.equal(path, 'traces/03-voting/lost-request.md');
  // The script's two turning points become headings, as in "## Only C can still be asked".
  t.match(text, /## .*Only C can still be asked[^]*## .*A wins without B[^]*Who leads afterward/);
  t.ok(text.includes(stepCommand), 'the page has the same command as the recipe');
  t.end();
});

test("CONTRIBUTING.md has the recipe's command for updating a page", (t) => {
  // "`npm run walkthroughs`"
  const [updateCommand] = /`npm run .*?`/.exec(recipeInstructions);

  t.ok(readPackageFile('CONTRIBUTING.md').includes(updateCommand), updateCommand);
  t.end();
});

test('an appended run is listed before the closing run, which keeps the link to the next chapter', (t) => {
  // "Go on with the first run of the next chapter, [One command, …](../04-replication/…)."
  const linkToNextChapter = /first run of the next chapter, .*04-replication/;

  const closingPage = generatePage(getScenarioByName(voting, 'nothing-is-stored')).text;
  const appendedPage = generatePage(lostRequest).text;
  const indexPage = renderRunIndexPage(extendedChapter);

  t.match(closingPage, linkToNextChapter);
  t.doesNotMatch(appendedPage, linkToNextChapter);
  // "Read the next run, [A leader that stores nothing](nothing-is-stored.md)."
  t.match(appendedPage, /next run, .*nothing-is-stored\.md/);
  // The numbered list ends with "6. **[A lost request for a vote](lost-request.md).** …", and then
  // the closing run.
  t.match(indexPage, /lost-request\.md.*\n\d+\. .*nothing-is-stored\.md.*\n\n/);
  t.end();
});

/** The name of the last run that a lesson pictures under "What is still broken", if any. */
function findLastRunInLesson(chapter) {
  const lesson = readPackageFile(`chapters/${chapter.name}/README.md`);
  const [, ending = ''] = lesson.split(/^## .*What is still broken/m);
  // A picture's marker begins with the name of its run: "<!-- picture: nothing-is-stored".
  const pictures = [...ending.matchAll(/<!-- picture: ([\w-]+)/g)];
  return pictures.at(-1)?.[1];
}

test("a lesson's closing run is marked so, and is read last, apart from runs that repeat a point", (t) => {
  t.ok(chapters.some(findLastRunInLesson), 'the closing runs are found');

  for (const chapter of chapters) {
    const lastRun = findLastRunInLesson(chapter);

    const marked = chapter.scenarios.filter((each) => each.closesChapter).map(({ name }) => name);
    const lastRead = listScenariosInReadingOrder(chapter).findLast(({ repeats }) => !repeats);

    t.deepEqual(marked, lastRun ? [lastRun] : [], chapter.name);
    if (lastRun) t.equal(lastRead.name, lastRun, chapter.name);
  }
  t.end();
});
