// Sends the reader of a report to a heading of a lesson: with a command in a terminal, and with an address in a page.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../../../lib/root.ts';
import { chapterNumber, lessonFile } from '../../../lib/chapter/files.ts';
import { pageCommand } from '../../../lib/terminal/typed.ts';

export const commandFor = (chapter: string, anchor: string): string =>
  pageCommand(`${chapterNumber(chapter)}#${anchor}`);

/** A package has the website, which also opens without a server. A checkout has it after `npm run site`. */
export function addressOf(chapter: string, anchor: string): string {
  const site = ['dist/site', 'site'].find((each) => existsSync(join(root, each, 'index.html')));
  const file = site ? `${site}/chapters/${chapter}/index.html` : lessonFile(chapter);
  return new URL(`${file}#${anchor}`, pathToFileURL(join(root, '/'))).href;
}
