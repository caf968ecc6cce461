// The witness, our example of an instructor's own chapter, as files for a test's course.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../lib/files/root.ts';

export const witnessFolder = join(packageRoot, 'test/cases/own-chapter/21-witness');

const read = (name: string) => readFileSync(join(witnessFolder, name), 'utf8');

export const witnessSolution = read('witness.ts');

/** `edit` may change the text of chapter.ts. */
export const witnessFiles = (edit = (text: string) => text) => ({
  '21-witness/chapter.ts': edit(read('chapter.ts')),
  '21-witness/witness.ts': witnessSolution,
  '21-witness/course.ts': read('course.ts'),
});
