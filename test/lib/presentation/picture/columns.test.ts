// A picture shows the logs as a table with a column for each index. If not all indexes fit,
// `chooseLogColumns()` folds the least important ones into gaps, which are drawn as "…".

import test from 'tape';
import { buildLogRows } from '../../../../lib/trace/trace.ts';
import { chooseLogColumns } from '../../../../lib/presentation/picture/columns.ts';

const nodeWithEntries = (id, length) => ({
  id,
  peers: [],
  role: 'follower' as const,
  log: Array.from({ length }, () => ({ term: 1, command: 'x=1' })),
});

test('beside a long log, a required index and the end of a short log keep their columns', (t) => {
  const rows = buildLogRows({ A: nodeWithEntries('A', 4), B: nodeWithEntries('B', 40) });
  const requiredIndexes = [20];
  const roomPx = 200;

  const columns = chooseLogColumns(rows, requiredIndexes, { roomPx, most: 14 });

  // The room that remains after 4 and 20 goes to the latest indexes.
  const headings = columns.map(({ first, isGap }) => (isGap ? '…' : first));
  t.deepEqual(headings, ['…', 4, '…', 20, '…', 38, 39, 40]);
  const totalWidthPx = columns.reduce((sum, { widthPx }) => sum + widthPx, 0);
  t.ok(totalWidthPx <= roomPx);
  t.end();
});
