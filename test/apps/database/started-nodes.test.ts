// `cluster` keeps a list of the nodes that have run in its folder, so that it can tell a node whose
// files were deleted from a new one.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import {
  addStartedNode,
  describeDeletedNode,
  listStartedNodes,
  writeStartedNodes,
} from '../../../apps/database/started-nodes.ts';
import { copyReleasedFolder, createEmptyFolder } from './folders.ts';

const cluster = createClusterConfig(3, 8000);

/** Updates the list as `cluster` does, and returns the nodes that it would refuse to start. */
function listRefusedNodes(data: string) {
  writeStartedNodes(data, listStartedNodes(data, cluster));
  return Object.keys(cluster.nodes).filter((id) => describeDeletedNode(data, id) !== undefined);
}

test("in an earlier release's folder, only a founder without files is refused", (t) => {
  const data = copyReleasedFolder(t);
  fs.rmSync(join(data, 'B'), { recursive: true });

  t.deepEqual(listRefusedNodes(data), ['B']);
  t.end();
});

test('founders that have never run may start, also after an interrupted first launch', (t) => {
  const data = createEmptyFolder(t);
  t.deepEqual(listRefusedNodes(data), []);

  // Only A has got as far as writing its files.
  fs.writeFileSync(join(data, 'A.receipt'), '{"version":3,"line":1}');
  addStartedNode(data, 'A');

  t.deepEqual(listRefusedNodes(data), []);
  t.end();
});
