// The workshop tries a solved chapter on the earlier exercises in the same browser.

import type { Page } from 'playwright-core';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { textOf } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { commitsToLogEnd } from '../../cli/exposed-later.ts';
import { solutionText, withRules } from '../../cli/solutions.ts';
import { barriersIn, visit } from './in-browser.ts';

const fourth = 'chapters/04-replication/exercise.ts.html';
const solved = (name: string) => solutionText(chapterNamed(name));
const ownRaftIn = (page: Page) => page.getByRole('group', { name: 'Your Raft' });

/** Opens a solved chapter 4 with this earlier work, and returns what is said about the whole. */
async function saidWith(page: Page, work: Record<string, string>): Promise<string> {
  for (const [name, text] of Object.entries({
    ...work,
    '04-replication': solved('04-replication'),
  }))
    await page.evaluate(`localStorage.setItem('exercise:${name}', ${JSON.stringify(text)})`);
  await page.reload();
  return ownRaftIn(page).innerText({ timeout: 300_000 });
}

visit(
  'a solved chapter says how much is the student’s, and what stands in',
  fourth,
  async (t, _, page) => {
    const blank = textOf(exerciseFile({ name: '03-voting' }));
    const said = await saidWith(page, {
      '02-terms': `${solved('02-terms')}\nif (`,
      '03-voting': withRules(blank, ['count-vote'], solved('03-voting')),
    });
    t.match(said, /^It also passes with your earlier chapters. Your code is in \d+ of/);
    t.match(
      said,
      /chapter 1, which you haven't written.*todos in chapter 3.*chapter 2: this chapter can't/,
    );
  },
);

visit(
  'a rule runs if it is exported in a list, and is named if it is not',
  fourth,
  async (t, _, page) => {
    const text = solved('03-voting')
      .replace('=> reply.voteGranted', `=> 'require("./voting")'.length !== 19`)
      .replace('export const countVote', 'const countVote');
    t.match(
      await saidWith(page, { '03-voting': text }),
      /also passes.*stands in for count-vote, because your chapter 3 doesn't export countVote/,
    );
    t.match(
      await saidWith(page, { '03-voting': `${text}\nexport { countVote };` }),
      /stays solved/,
    );
  },
);

for (const [what, mistake] of [
  ['is wrong', 'false /* mine */'],
  ['throws', 'reply.vote.granted'],
]) {
  visit(
    `if an earlier rule ${what}, a link leads to its line, and the chapter stays solved`,
    fourth,
    async (t, _, page) => {
      const text = solved('03-voting').replace('=> reply.voteGranted', `=> ${mistake}`);
      const line = text.split(mistake)[0].split('\n').length;
      t.match(await saidWith(page, { '03-voting': text }), /stays solved/);
      t.equal(await page.evaluate(`localStorage.getItem('solved')`), '04-replication');
      t.ok(await page.getByRole('link', { name: 'On to chapter 5' }).isVisible());
      t.deepEqual(await barriersIn(page), []);
      await ownRaftIn(page)
        .getByRole('link', { name: `chapters/03-voting/exercise.ts:${line}` })
        .click();
      await page.locator('.cm-activeLine', { hasText: mistake }).waitFor();
    },
  );
}

visit(
  'a mistake that the next chapter exposes keeps this one unsolved',
  fourth,
  async (t, _, page) => {
    await page.evaluate(
      `localStorage.setItem('exercise:04-replication', ${JSON.stringify(commitsToLogEnd)})`,
    );
    await page.reload();
    for (const name of [/Trying your rules inside our chapter 5/, /^Not solved yet/])
      await page.getByRole('heading', { name }).waitFor({ timeout: 300_000 });
    const code = page.locator('.excerpt').first();
    t.match(await code.innerText(), /^exercise.ts:\d+ in learn-commit-index.*me.log.lastIndex/s);
    t.equal(await page.getByRole('link', { name: /On to chapter/ }).count(), 0);
  },
);
