// `npm run generate` deletes the pages of runs that no longer exist, in folders where a user may
// have saved files, too.

import test from 'tape';
import { readPackageFile } from '../../lib/files/root.ts';
import { spareUsersFiles } from '../../tools/generate.ts';

test("a leftover generated page is deleted with its files, but a user's notes and runs stay", async (t) => {
  const ours = {
    'old.md': readPackageFile('traces/01-roles/two-leaders.md'),
    'old.trace.jsonl': '',
    'old.step-4.svg': '',
  };
  const theirs = { 'mine.md': '# Mine', 'mine.step-4.svg': '', 'my-run.trace.jsonl': '' };
  const existing = { ...ours, ...theirs };
  const deletions = new Map(Object.keys(existing).map((file) => [file, undefined]));

  const remaining = spareUsersFiles(deletions, (file) => existing[file]);

  t.deepEqual([...remaining.keys()], Object.keys(ours));
});
