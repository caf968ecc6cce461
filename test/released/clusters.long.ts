// The folder of a cluster whose records have `rules: 4` or `rules: 5` still opens.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { replayRecords } from '../../apps/cli/database/replay.ts';
import { latestRulesRevision } from '../../compat/revisions.ts';
import { withCluster } from '../apps/database/clusters.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';

for (const [release, recordedSteps] of [
  ['f3cd4f9e', 67],
  ['0f9dca37', 75],
]) {
  test(`a cluster of ${release} is replayed to its end, and goes on with its values`, async (t) => {
    const data = copyReleasedFolder(t, `${release}/three-nodes`);
    const { problem, gap, steps } = replayRecords(data);
    t.deepEqual([problem, gap, steps], [undefined, undefined, recordedSteps]);
    await withCluster(data, [], async (_, client) => {
      const values = await Promise.all(['x', 'y', 'z'].map((key) => client.get(key)));
      t.deepEqual(values, ['2', 'two words', '3']);
    });
  });
}

// D joins with a snapshot, and crashes. After another 10 MB of writes, the leader compacts its log.
// Today's leader would go on waiting for D. The folder has only the records.
const followerBehind = 'fa617059/follower-behind';

test('a record of fa617059 is replayed without trim-log and postpone-compaction', (t) => {
  const data = copyReleasedFolder(t, followerBehind);

  const { problem, gap } = replayRecords(data);

  t.deepEqual([problem, gap], [undefined, undefined]);
  t.end();
});

test("the same record doesn't fit today's rules, because postpone-compaction would fire", (t) => {
  const data = copyReleasedFolder(t, followerBehind);
  for (const node of ['A', 'B', 'C']) {
    const record = join(data, node, 'record.jsonl');
    const text = readFileSync(record, 'utf8');
    writeFileSync(record, text.replace('"rules":5', `"rules":${latestRulesRevision}`));
  }

  const { problem } = replayRecords(data);

  t.match(problem ?? '', /the rules produce a different number/);
  t.end();
});
