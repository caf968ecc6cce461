// Our test lab with the services of this folder on top of it, and their tester.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { testLabFolder, scratchFolder } from '../command.ts';

/** Returns the folder that has raft, kvraft, and shardkv. */
export function labWithServices(t: Test) {
  const src = join(scratchFolder(t), 'src');
  cpSync(join(testLabFolder, 'src'), src, { recursive: true });
  cpSync(join(packageRoot, 'test/apps/stress/services'), src, { recursive: true });
  return src;
}
