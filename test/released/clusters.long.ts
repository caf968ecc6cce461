// The folder of a cluster whose records have `rules: 4` still opens.

import test from 'tape';
import { replayRecords } from '../../apps/cli/database/replay.ts';
import { withCluster } from '../apps/database/clusters.ts';
import { releasedFolder } from '../apps/database/folders.ts';

for (const [release, recordedSteps] of [
  ['f3cd4f9e', 67],
  ['0f9dca37', 75],
]) {
  test(`a cluster of ${release} is replayed to its end, and goes on with its values`, async (t) => {
    const data = releasedFolder(t, `${release}/three-nodes`);
    const { problem, gap, steps } = replayRecords(data);
    t.deepEqual([problem, gap, steps], [undefined, undefined, recordedSteps]);
    await withCluster(data, [], async (_, client) => {
      const values = await Promise.all(['x', 'y', 'z'].map((key) => client.get(key)));
      t.deepEqual(values, ['2', 'two words', '3']);
    });
  });
}
