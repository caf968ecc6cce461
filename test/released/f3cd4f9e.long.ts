// What people stored with commit f3cd4f9e still opens. That commit has made the files in the folder of its name.

import test from 'tape';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { visit } from '../apps/website/browser/in-browser.ts';
import { filesOf, runCli } from './files.ts';

const { pathOf, stored } = filesOf('f3cd4f9e');

test('a recording of version 3 is judged with the lines of the lab', (t) => {
  const { status, stdout } = runCli(
    'stress',
    pathOf('broken-lab.jsonl.gz'),
    '--out',
    createEmptyFolder(t),
  );
  t.equal(status, 1);
  t.match(stdout, /n3 voted for both n1 and n2 in term 1[^]*election\.go:32 in RequestVote/);
  t.end();
});

visit(
  'work that was saved in the browser is there',
  'index.html',
  async (t, _live, page, { address }) => {
    await page.evaluate(`Object.assign(localStorage, ${stored('local-storage.json.gz')}), 0`);
    await page.goto(`${address}chapters/05-conflict-backoff/exercise.ts.html`);
    const task = page.getByRole('region', { name: 'Task', exact: true });
    await task.getByText('rule 3 of 4').waitFor({ timeout: 300_000 });
    t.match(await task.textContent(), /jump-back/);
  },
);
