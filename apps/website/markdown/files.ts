// The files of the project as generators see them: which are pages, and what they contain now.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { packageRoot } from '../../../lib/root.ts';
import { isJunkFile } from '../../grader/intake/items.ts';
import { safetyPage } from './links.ts';

/** The README, the lessons, the starters, the docs and the generated pages. */
export function listMarkdownPages(): string[] {
  const top = ['README.md', 'CONTRIBUTING.md', 'compat/README.md'].filter((file) =>
    existsSync(join(packageRoot, file)),
  );
  const lessons = [...listProjectFilesIn('chapters'), ...listProjectFilesIn('starters')].filter(
    (file) => file.endsWith('/README.md') || file === safetyPage.file,
  );
  const generated = [...listProjectFilesIn('docs'), ...listProjectFilesIn('traces')].filter(
    (file) => file.endsWith('.md'),
  );
  return [...top, ...lessons, ...generated];
}

/** Every file in a folder of the project, by its path from the root. */
export const listProjectFilesIn = (folder: string): string[] =>
  listFilesRecursively(join(packageRoot, folder)).map((file) => `${folder}/${file}`);

/** Every file under a folder, by its path from there, in order, without what macOS and Windows leave there. */
export const listFilesRecursively = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !isJunkFile({ name: basename(file) }))
    .sort();

/** The text of each file by its path from the root of the project. A file without a text is deleted. */
export type GeneratedFiles = ReadonlyMap<string, string | undefined>;

/** What a file contains now; undefined if there is none. */
export function readProjectFileIfExists(file: string): string | undefined {
  const path = join(packageRoot, file);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}
