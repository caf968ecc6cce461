// Lists and reads the project's files, for the generators of pages and for tools and tests. Unless
// a comment says otherwise, a path is relative to the root of the project, and has forward slashes.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { packageRoot } from '../../../lib/files/root.ts';
import { isJunkFile } from '../../grader/intake/items.ts';
import { safetyPage } from './links.ts';

/** Lists the top-level pages, the lessons, the starters' pages, the docs, and generated pages. */
export function listMarkdownPages(): string[] {
  const topPages = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md'].filter((file) =>
    existsSync(join(packageRoot, file)),
  );
  const lessons = [...listProjectFilesIn('chapters'), ...listProjectFilesIn('starters')].filter(
    (file) => file.endsWith('/README.md') || file === safetyPage.file,
  );
  const docsAndTraces = [...listProjectFilesIn('docs'), ...listProjectFilesIn('traces')].filter(
    (file) => file.endsWith('.md'),
  );
  return [...topPages, ...lessons, ...docsAndTraces];
}

/** Like `listFilesRecursively`, but with paths from the root of the project. */
export const listProjectFilesIn = (folder: string): string[] =>
  listFilesRecursively(join(packageRoot, folder)).map((file) => `${folder}/${file}`);

/**
 * Lists the files and subfolders under a folder, sorted, by their paths from that folder. It skips
 * the junk files that macOS and Windows leave behind.
 */
export const listFilesRecursively = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !isJunkFile({ name: basename(file) }))
    .sort();

/** What a generator returns: the text of each file, by path. Undefined means "delete the file". */
export type GeneratedFiles = ReadonlyMap<string, string | undefined>;

export function readProjectFileIfExists(file: string): string | undefined {
  const path = join(packageRoot, file);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}
