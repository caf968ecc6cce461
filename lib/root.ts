// Where the package is, so that its commands work from any folder.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The folder with package.json. This file runs either from the sources, or compiled, from dist/. */
export const root = join(__dirname, __filename.endsWith('.ts') ? '..' : '../..');

/** The file that this process runs in place of a source file, by its path from the root. */
export const runningFile = (source: string): string =>
  __filename.endsWith('.ts')
    ? join(root, source)
    : join(root, 'dist', source.replace(/\.ts$/, '.js'));

/** The text of a file of the package, by its path from the root. */
export const textOf = (file: string): string => readFileSync(join(root, file), 'utf8');
