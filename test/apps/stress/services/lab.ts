// Builds a lab (Go code for MIT 6.5840) from our test Raft and the Go files in this folder: the
// key-value services that run on top of Raft, and their tester.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { testLabFolder, scratchFolder } from '../command.ts';

/** Returns a temporary `src` folder with the packages raft, kvraft, and shardkv. */
export function labWithServices(t: Test) {
  const src = join(scratchFolder(t), 'src');
  cpSync(join(testLabFolder, 'src'), src, { recursive: true });
  cpSync(join(packageRoot, 'test/apps/stress/services'), src, { recursive: true });
  return src;
}
