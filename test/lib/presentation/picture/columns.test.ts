// Which indexes the aligned logs show.

import test from 'tape';
import { buildLogRows } from '../../../../lib/trace/trace.ts';
import { chooseLogColumns } from '../../../../lib/presentation/picture/columns.ts';

const nodeWith = (id, length) => ({
  id,
  peers: [],
  role: 'follower' as const,
  log: Array.from({ length }, () => ({ term: 1, command: 'x=1' })),
});

test('the end of a short log and a marked entry stay in sight beside a long log', (t) => {
  const rows = buildLogRows({ A: nodeWith('A', 4), B: nodeWith('B', 40) });
  const columns = chooseLogColumns(rows, [20], { roomPx: 200, most: 14 });
  t.deepEqual(
    columns.map(({ first, isGap }) => (isGap ? '…' : first)),
    ['…', 4, '…', 20, '…', 38, 39, 40],
  );
  t.ok(columns.reduce((sum, { widthPx }) => sum + widthPx, 0) <= 200);
  t.end();
});
