// Points the reader of a report to a heading in a chapter's lesson. A report in a terminal shows a
// command that opens the lesson, and a report in an HTML page links to it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { packageRoot } from '../../../lib/files/root.ts';
import { parseChapterNumber, lessonFile } from '../../../lib/chapter/files.ts';
import { formatPageCommand } from '../../../lib/terminal/format-command.ts';

export const formatLessonCommand = (chapter: string, anchor: string): string =>
  formatPageCommand(`${parseChapterNumber(chapter)}#${anchor}`);

/**
 * Returns a `file:` URL into the built website, which works without a server. An installed package
 * has the website, and a checkout has it after `npm run site`. Without it, the URL leads to the
 * lesson's Markdown file.
 */
export function buildLessonFileUrl(chapter: string, anchor: string): string {
  const siteFolder = ['dist/site', 'site'].find((folder) =>
    existsSync(join(packageRoot, folder, 'index.html')),
  );
  const file = siteFolder ? `${siteFolder}/chapters/${chapter}/index.html` : lessonFile(chapter);
  return new URL(`${file}#${anchor}`, pathToFileURL(join(packageRoot, '/'))).href;
}
