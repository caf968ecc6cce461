// Plants mistakes in a correct Python node, so that no test needs a copy of it.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import { textOf } from '../../lib/root.ts';
import type { Program } from '../../lib/grader/sandbox/process-node.ts';
import type { Edit } from '../bugs/edited.ts';
import { withEdits } from '../bugs/edited.ts';

const top = mkdtempSync(join(tmpdir(), 'raft-python-'));
test.onFinish(() => rmSync(top, { recursive: true, force: true }));

/** The file at this path from the root, after these edits, as raft.py in a new folder. */
export function pythonWith(file: string, edits: readonly Edit[]): Program {
  const folder = mkdtempSync(join(top, 'node-'));
  writeFileSync(join(folder, 'raft.py'), withEdits(textOf(file), edits));
  return { command: 'python3 raft.py', folder };
}
