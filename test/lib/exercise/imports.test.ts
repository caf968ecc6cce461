// Where an import goes, with and without a student's earlier exercises.

import test from 'tape';
import { carriedAt, placeMeant } from '../../../lib/exercise/imports.ts';

const text = 'export const appendEntries = 1;\n/*\nexport const acknowledge = 2;\n*/';
const carried = [{ chapter: '04-replication', name: 'mine.ts', text, written: text }];
const later = 'chapters/05-conflict-backoff/exercise';

test('an import means the same place however it is spelled', (t) => {
  for (const path of ['../03-voting/Voting.js', 'raft-notebook/chapters/03-voting/voting.ts'])
    t.equal(placeMeant(path, later, carried), 'chapters/03-voting/voting');
  t.equal(placeMeant('../../../../other.ts', later), '../../other');
  t.equal(placeMeant('node:fs', later), undefined);
  t.end();
});

test("only another chapter's import of a solution gets the student's exports", (t) => {
  const imported = (path: string, importer: string) =>
    carriedAt(placeMeant(path, importer, carried), carried)?.text;
  t.equal(
    imported('../04-replication/storing.ts', later),
    "export { appendEntries } from './exercise.ts';\nexport * from './storing.ts';\n",
  );
  t.equal(imported('../04-replication/state.ts', later), undefined);
  t.equal(imported('./replication.ts', 'chapters/04-replication/finished'), undefined);
  t.end();
});
