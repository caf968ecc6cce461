// A student downloads their work in a real browser, hands it in, and loads it again.

import { join } from 'node:path';
import { chapter as roles } from '../../../../../chapters/01-roles/teaching/chapter.ts';
import { chapter as voting } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as replication } from '../../../../../chapters/04-replication/teaching/chapter.ts';
import { gradeWithThreads, solutionText } from '../../../cli/solutions.ts';
import { createEmptyFolder } from '../../../database/folders.ts';
import {
  waitForCheck,
  openEditorInNewTab,
  verdictOf,
  visit,
  replaceEditorText,
} from '../in-browser.ts';
import { changesState, typeError } from '../../../../phrases.ts';

const pageOf = ({ name }) => `chapters/${name}/exercise.ts.html`;
const storedIn = (page, { name }) => page.evaluate(`localStorage.getItem('exercise:${name}')`);

/** Chapter 4 with the assignments of Figure 2. */
const asInThePaper = solutionText(replication).replace(
  /me\.(\w+Index) = \{ \.\.\.me\.\w+, (\[.*\]): (.*) \};/g,
  'me.$1$2 = $3;',
);

async function verdictIn(page) {
  await waitForCheck(page);
  const texts = await verdictOf(page)
    .locator('.attack-progress, h2, .details > p')
    .allTextContents();
  return texts.join('\n').replace(/^Solved\..*/ms, 'Solved');
}

async function load(page, file, said) {
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByRole('button', { name: 'Load work' }).click(),
  ]);
  await chooser.setFiles(file);
  await page.locator('.news').getByText(said).waitFor();
}

visit(
  'grade says of a download what the workshop has said, and it loads into an empty browser',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, page, { address }) => {
    // In this order, no chapter has earlier work to be tried with, and the cheapest is the one that is graded twice.
    const work = new Map([
      [replication, asInThePaper],
      [voting, solutionText(voting).replace('me.votedFor = request.from;', '')],
      [roles, solutionText(roles)],
    ]);
    t.match(asInThePaper, /me\.matchIndex\[reply\.from\] = /);
    const verdicts = [];
    for (const [chapter, text] of work) {
      await page.goto(address + pageOf(chapter));
      await replaceEditorText(page, text);
      verdicts.push(await verdictIn(page));
      t.equal(await page.locator('.mistake').count(), 0);
    }
    const hasLibrary = () =>
      page.evaluate(
        `performance.getEntriesByType('resource').some(({ name }) => name.includes('exercise-zip'))`,
      );
    t.notOk(await hasLibrary(), 'the zip library waits until it is needed');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Download all work' }).click(),
    ]);
    t.ok(await hasLibrary());
    const folder = createEmptyFolder(t);
    const zip = join(folder, download.suggestedFilename());
    await download.saveAs(zip);

    const out = ['--seed', '1', '--out', join(folder, 'graded')];
    const { text: result } = await gradeWithThreads(zip, ...out);
    const isFull = ({ name }) => new RegExp(`^${name}: (\\d+) of \\1 points`, 'm').test(result);
    t.deepEqual([...work.keys()].map(isFull), [true, false, true]);
    t.deepEqual(
      verdicts.map((each) => /^Solved/m.test(each)),
      [true, false, true],
    );
    const [, survived] = /^(\d of \d) attacks/m.exec(verdicts[1]);
    t.ok(result.includes(survived), `both count ${survived} attacks`);
    t.match(verdicts[1], /Attack 1: two candidates in one term/);
    t.match(result, /In step \d+, ([A-E]) grants [A-E] its vote, but \1 has votedFor none/);
    for (const note of [typeError, changesState]) t.doesNotMatch(result, note);

    await page.evaluate('localStorage.clear()');
    await page.reload();
    await load(page, zip, 'Loaded chapter 1, chapter 3, and chapter 4.');
    for (const [chapter, text] of work) t.equal(await storedIn(page, chapter), text);
    t.equal(await verdictIn(page), verdicts[2]);
  },
);

visit(
  'loading asks before it replaces different work, also in another tab',
  { address: 'about:blank', hasOwnPage: true },
  async (t, _, first, { address }) => {
    const other = await openEditorInNewTab(first, address + pageOf(voting));
    const page = await openEditorInNewTab(first, address + pageOf(roles));
    const answers = [false, true];
    const asked = [];
    page.on('dialog', (dialog) => {
      asked.push(dialog.message());
      return answers.shift() ? dialog.accept() : dialog.dismiss();
    });
    const version = (text) => ({
      name: '03-voting.ts',
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    });
    await load(page, version('// one'), 'Loaded chapter 3.');
    await load(page, { ...version('PK'), name: 'work.zip' }, 'work.zip is damaged');
    await load(page, version('// one'), 'Loaded chapter 3.');
    t.deepEqual(asked, []);
    await load(page, version('// two'), 'Kept your existing code for chapter 3.');
    t.equal(await storedIn(page, voting), '// one');
    await load(page, version('// two'), 'Loaded chapter 3.');
    t.equal(await storedIn(page, voting), '// two');
    t.match(asked[0], /different code for chapter 3/);
    await other.locator('.cm-content').getByText('// two').waitFor();
  },
);
