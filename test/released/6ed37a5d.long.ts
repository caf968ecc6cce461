// The slow part of 6ed37a5d.test.ts: a late exercise, a real cluster, and the browser.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { graded } from '../apps/cli/solutions.ts';
import { withCluster } from '../apps/database/clusters.ts';
import { emptyFolder, releasedFolder } from '../apps/database/folders.ts';
import { visit } from '../apps/website/browser/in-browser.ts';

const pathOf = (name: string) => join(__dirname, '6ed37a5d', name);
const stored = (name: string) => readFileSync(pathOf(name), 'utf8');

test('a solved exercise of chapter 10 keeps full marks', async (t) => {
  const file = join(emptyFolder(t), 'exercise.ts');
  cpSync(pathOf('solved-10.ts.txt'), file);
  const { text } = await graded(file, '--chapter', '10', '--seed', '1');
  t.match(text, /^(\d+) of \1 points: \d+ passed, 0 failed/m);
});

test('a cluster of three goes on with its values', async (t) => {
  await withCluster(releasedFolder(t, '6ed37a5d/three-nodes'), [], async (_, client) => {
    const values = [await client.get('x'), await client.get('y'), await client.get('z')];
    t.deepEqual(values, ['2', 'two', '3']);
  });
});

visit(
  'work that was saved in the browser is there, with only the rules that it had',
  'chapters/05-conflict-backoff/exercise.ts.html',
  async (t, _live, page, { address }) => {
    const saved = {
      ...JSON.parse(stored('local-storage.json')),
      'exercise:05-conflict-backoff': stored('unfinished-05.ts.txt'),
    };
    await page.evaluate(`Object.assign(localStorage, ${JSON.stringify(saved)}), 0`);
    await page.reload();
    await page.getByText('pass every check so far').waitFor({ timeout: 120_000 });
    const task = await page.getByRole('region', { name: 'Task', exact: true }).textContent();
    t.match(task, /rule 6 of 6.*catch-up/);
    await page.goto(`${address}index.html`);
    await page.getByRole('link', { name: /Continue.*Conflict backoff/ }).waitFor();
    await page.goto(`${address}challenges/index.html`);
    await page.locator('[data-challenge="first-leader"]').getByText('won in 4').waitFor();
  },
);
