// Writes the walkthrough of anybody's run as a page of its own, with its pictures beside it. It needs no other file, so it can be handed in.

import { mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readPackageFile } from '../../root.ts';
import type { RuleNode } from '../../rules/node.ts';
import { writeAtomically } from '../../trace/files.ts';
import { formatFileMark } from '../../trace/file-mark.ts';
import type { Trace } from '../../trace/trace.ts';
import { joinLineBlocks } from '../../trace/format-values.ts';
import { glossaryFile, embedGlossary } from './glossary.ts';
import { escapeMarkdown } from './markdown.ts';
import { stakeLines, buildWalkthrough } from './walkthrough.ts';

/** Returns the paths of the page and its pictures. `harmOf` says what is at stake if a property is violated. */
export function writeWalkthroughPage(
  trace: Trace,
  node: RuleNode,
  file: string,
  harmOf?: (property: string) => string | undefined,
  checkPicture?: (path: string) => void,
): string[] {
  const { title, about, story: reasons, outcome, violation, findings } = trace.header;
  const name = basename(file).replace(/\.md$/i, '');
  const { story, questions, pictures } = buildWalkthrough(trace, { node, name });
  const opening = reasons?.stake ?? about;
  const violated = violation?.property ?? outcome.violates;
  const harm = violated && (harmOf?.(violated) ?? `The nodes must keep “${violated}”.`);
  const hasFailed = (violation ?? findings) !== undefined;
  const breach =
    violation &&
    `Step ${violation.later.step} breaks “${violation.property}” (${violation.paper}).`;
  // The lesson of a saved challenge begins with its outcome.
  const result = reasons?.teaches.startsWith(outcome.says) ? '' : outcome.says;
  // A turning point has told what a test has found.
  const ending = [hasFailed ? breach : result, reasons?.teaches].filter(Boolean).join(' ');
  const lines = joinLineBlocks(
    [`# ${escapeMarkdown(title)}`],
    reasons && trace.header.myth === undefined ? [] : stakeLines(harm),
    opening && opening !== title ? [escapeMarkdown(opening)] : [],
    story,
    ending === ''
      ? []
      : [hasFailed ? '## What went wrong' : '## How it ends', '', escapeMarkdown(ending)],
    questions,
  );
  const page = joinLineBlocks(embedGlossary(lines, readPackageFile(glossaryFile)), [
    formatFileMark('story'),
  ]);
  return writeWithPictures(file, page, pictures, checkPicture);
}

/** Returns the paths. The page is written last, so that it never lacks a picture. If `checkPicture` throws, nothing is written. */
export function writeWithPictures(
  file: string,
  lines: readonly string[],
  pictures: ReadonlyMap<string, string>,
  checkPicture?: (path: string) => void,
): string[] {
  const folder = dirname(file);
  const paths = [...pictures.keys()].map((picture) => join(folder, picture));
  for (const path of paths) checkPicture?.(path);
  mkdirSync(folder, { recursive: true });
  for (const [picture, svg] of pictures) writeAtomically(join(folder, picture), svg);
  writeAtomically(file, `${lines.join('\n')}\n`);
  return [file, ...paths];
}
