// What people copied or shared with commit 5a701095 still works. That commit has made the files in the folder of its name.

import { join } from 'node:path';
import test from 'tape';
import '../../bin/refresh.js';
import { parseRunAddress } from '../../apps/website/browser/run/address.ts';
import { playLiveRun } from '../../apps/website/browser/run/live-run.ts';
import { parseLogsAddress } from '../../apps/website/browser/logs/link.tsx';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { chapterNamed } from '../support.ts';
import { filesOf, runCli } from './files.ts';
import { happenedIn } from './steps.ts';

const { hasStepsOf, stored, storedJson } = filesOf('5a701095');

test('a link to a grid leads to the same logs, names, and indexes', (t) => {
  for (const { hash, ...then } of storedJson('links/logs.json').grids) {
    const { logs, names, skipped } = parseLogsAddress(new URLSearchParams(hash));
    t.deepEqual({ logs, names, skipped }, then, hash);
  }
  t.end();
});

for (const name of ['stalled', 'longest-log-leads']) {
  test(`the trace of ${name} from before it was revised opens whole, and passes its test`, (t) => {
    const file = `${name}.trace.jsonl`;
    const path = join(copyReleasedFolder(t, '5a701095/revised'), file);
    const last = happenedIn(stored(`revised/${file}.gz`)).length;
    t.match(runCli('run', path, '--print').stdout, new RegExp(`^Step ${last}\\b`, 'm'));
    const { status, stdout } = runCli('test', path);
    t.equal(status, 0, stdout);
    t.end();
  });
}

test('a link to a run that has been revised since leads to the same steps', (t) => {
  const { live } = parseRunAddress('run=stalled&step=21&rules=4', chapterNamed('07-prevote'));
  hasStepsOf(t, playLiveRun(live).trace, 'revised/stalled.trace.jsonl.gz');
  t.end();
});
