// What people stored with commit f3cd4f9e still opens. That commit has made the files in the folder of its name.

import test from 'tape';
import { replayRecords } from '../../apps/cli/replay.ts';
import { correctionIn, placeIn } from '../../apps/website/browser/address.ts';
import { play } from '../../apps/website/browser/live-run.ts';
import { withCluster } from '../apps/database/clusters.ts';
import { emptyFolder, releasedFolder } from '../apps/database/folders.ts';
import { visit } from '../apps/website/browser/in-browser.ts';
import { chapterNamed } from '../support.ts';
import { filesOf, typed } from './files.ts';

const { hasStepsOf, pathOf, stored, storedJson } = filesOf('f3cd4f9e');

test('a link with rules=4 leads to the same run, also in a borrowed figure or without a rule', (t) => {
  const links = storedJson('links/links.json');
  for (const [link, name] of [
    ['borrowed', '05-conflict-backoff'],
    ['switched-off', '11-membership'],
  ]) {
    const place = placeIn(links[link].address.split('#')[1], chapterNamed(name));
    hasStepsOf(t, play(place.live).trace, `links/${link}.trace.jsonl.gz`);
    t.equal(correctionIn(place), undefined);
  }
  t.end();
});

test('a recording of version 3 is judged with the lines of the lab', (t) => {
  const { status, stdout } = typed(
    'stress',
    pathOf('broken-lab.jsonl.gz'),
    '--out',
    emptyFolder(t),
  );
  t.equal(status, 1);
  t.match(stdout, /n3 voted for both n1 and n2 in term 1[^]*election\.go:32 in RequestVote/);
  t.end();
});

test('a cluster whose records have rules: 4 is replayed to its end, and goes on with its values', async (t) => {
  const data = releasedFolder(t, 'f3cd4f9e/three-nodes');
  const { problem, gap, steps } = replayRecords(data);
  t.deepEqual([problem, gap, steps], [undefined, undefined, 67]);
  await withCluster(data, [], async (_, client) => {
    const values = await Promise.all(['x', 'y', 'z'].map((key) => client.get(key)));
    t.deepEqual(values, ['2', 'two words', '3']);
  });
});

visit(
  'work that was saved in the browser is there',
  'index.html',
  async (t, _live, page, { address }) => {
    await page.evaluate(`Object.assign(localStorage, ${stored('local-storage.json.gz')}), 0`);
    await page.goto(`${address}chapters/05-conflict-backoff/exercise.ts.html`);
    const task = page.getByRole('region', { name: 'Task', exact: true });
    await task.getByText('rule 3 of 4').waitFor({ timeout: 120_000 });
    t.match(await task.textContent(), /jump-back/);
  },
);
