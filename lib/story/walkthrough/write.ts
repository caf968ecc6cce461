// Writes the walkthrough of anybody's run as a page of its own, with its pictures beside it.

import { mkdirSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { root } from '../../root.ts';
import type { RuleNode } from '../../rules/node.ts';
import { writeWhole } from '../../trace/files.ts';
import { markOf } from '../../trace/mark.ts';
import type { Trace } from '../../trace/trace.ts';
import { blocks } from '../../trace/words.ts';
import { glossaryFile, withGlossary } from './glossary.ts';
import { address, markdown } from './markdown.ts';
import { walkthroughOf } from './walkthrough.ts';

/** Returns the paths of the page and its pictures. */
export function writePage(trace: Trace, node: RuleNode, file: string): string[] {
  const { title, about, story: reasons, outcome, violation, findings } = trace.header;
  const name = basename(file).replace(/\.md$/i, '');
  const { story, messages, pictures } = walkthroughOf(trace, { node, name });
  const opening = reasons?.stake ?? about;
  const hasFailed = (violation ?? findings) !== undefined;
  const breach =
    violation &&
    `Step ${violation.later.step} breaks “${violation.property}” (${violation.paper}).`;
  // A turning point has told what a test has found.
  const ending = [hasFailed ? breach : outcome.says, reasons?.teaches].filter(Boolean).join(' ');
  const lines = blocks(
    [`# ${markdown(title)}`],
    opening && opening !== title ? [markdown(opening)] : [],
    story,
    ending === ''
      ? []
      : [hasFailed ? '## What went wrong' : '## How it ends', '', markdown(ending)],
    messages,
    [markOf('story')],
  );
  const glossary = relative(dirname(file), join(root, glossaryFile)).replaceAll(sep, '/');
  return writeWithPictures(file, withGlossary(lines, address(glossary)), pictures);
}

/** Returns the paths. The page is written last, so that it never lacks a picture. */
export function writeWithPictures(
  file: string,
  lines: readonly string[],
  pictures: ReadonlyMap<string, string>,
): string[] {
  const folder = dirname(file);
  mkdirSync(folder, { recursive: true });
  for (const [picture, svg] of pictures) writeWhole(join(folder, picture), svg);
  writeWhole(file, `${lines.join('\n')}\n`);
  return [file, ...[...pictures.keys()].map((picture) => join(folder, picture))];
}
