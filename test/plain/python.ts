// Plants mistakes in a correct Python node, so that no test needs a copy of it.

import { readPackageFile } from '../../lib/files/root.ts';
import type { ExternalProgram } from '../../lib/grader/child-process/process-node.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import type { Edit } from '../bugs/edited.ts';
import { withEdits } from '../bugs/edited.ts';

/** The file at this path from the root, after these edits, as raft.py in a new folder. */
export function pythonWith(file: string, edits: readonly Edit[]): ExternalProgram {
  const folder = createFolderWith({ 'raft.py': withEdits(readPackageFile(file), edits) });
  return { kind: 'program', command: 'python3 raft.py', folder };
}
