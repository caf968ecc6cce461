// The pages of a chapter's runs lead from one to the next, and the recipe for a scenario makes such a page.

import { runInThisContext } from 'node:vm';
import { transformSync } from 'esbuild';
import test from 'tape';
import { generateRunPageFiles } from '../../../../apps/website/markdown/run-page.ts';
import {
  renderRunIndexPage,
  listScenariosInReadingOrder,
} from '../../../../apps/website/markdown/run-index.ts';
import { chapter as voting } from '../../../../chapters/03-voting/teaching/chapter.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { recordScenario, getScenarioByName } from '../../../../lib/chapter/scenario.ts';
import { readPackageFile } from '../../../../lib/root.ts';

const [, code, steps] = /## Add a scenario\n.*?```ts\n(.*?)```(.*?)\n#/s.exec(
  readPackageFile('docs/recipes.md'),
);
const added = runInThisContext(
  `(() => { ${transformSync(code, { loader: 'ts' }).code}; return lostRequest; })()`,
);
const extended = { ...voting, scenarios: [...voting.scenarios, added] };
const book = chapters.map((chapter) => (chapter.name === voting.name ? extended : chapter));
const pageOf = (scenario) =>
  generateRunPageFiles(extended, scenario, recordScenario(extended, scenario).trace, book)[0];

test('the scenario in the recipe ends as it says, and gets its page', (t) => {
  const { run } = recordScenario(extended, added);
  t.deepEqual(run.untold, []);
  for (const [node, fields] of Object.entries(added.outcome.nodes))
    for (const [field, value] of Object.entries(fields))
      t.equal(run.stateOf(node)[field], value, `${node}'s ${field}`);
  const [file, text] = pageOf(added);
  t.equal(file, 'traces/03-voting/lost-request.md');
  t.match(text, /## .*Only C can still be asked[^]*## .*A wins without B[^]*Who leads afterward/);
  t.ok(text.includes(/`(npx tsx .*?)`/.exec(steps)[1]), 'the page has the same command');
  t.ok(
    readPackageFile('CONTRIBUTING.md').includes(/`npm run .*?`/.exec(steps)[0]),
    'so has CONTRIBUTING',
  );
  t.end();
});

test('a run that is appended leaves the link to the next chapter with the closing run', (t) => {
  const onward = /first run of the next chapter, .*04-replication/;
  t.match(pageOf(getScenarioByName(voting, 'nothing-is-stored'))[1], onward);
  t.doesNotMatch(pageOf(added)[1], onward);
  t.match(pageOf(added)[1], /next run, .*nothing-is-stored\.md/);
  t.match(renderRunIndexPage(extended), /lost-request\.md.*\n\d+\. .*nothing-is-stored\.md.*\n\n/);
  t.end();
});

test('the run with which a lesson ends is the last that makes a point of its own', (t) => {
  const closed = chapters.flatMap((chapter) => {
    const [, ending = ''] = readPackageFile(`chapters/${chapter.name}/README.md`).split(
      /^## .*What is still broken/m,
    );
    const shown = [...ending.matchAll(/<!-- picture: ([\w-]+)/g)].at(-1)?.[1];
    const marked = chapter.scenarios.filter(({ closesChapter }) => closesChapter);
    t.deepEqual(
      marked.map(({ name }) => name),
      shown ? [shown] : [],
      chapter.name,
    );
    return shown ? { chapter, shown } : [];
  });
  t.ok(closed.length > 0);
  for (const { chapter, shown } of closed)
    t.equal(listScenariosInReadingOrder(chapter).findLast(({ repeats }) => !repeats).name, shown);
  t.end();
});
