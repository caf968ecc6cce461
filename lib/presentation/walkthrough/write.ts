// Writes the walkthrough of a run (an illustrated explanation in Markdown) to disk, with its
// pictures beside it. The page needs no file except those pictures, so it can be handed in.

import { mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readPackageFile } from '../../files/root.ts';
import type { RuleNode } from '../../rules/node.ts';
import { writeAtomically } from '../../trace/files.ts';
import { formatFileMark } from '../../trace/file-mark.ts';
import type { Trace, TraceHeader } from '../../trace/trace.ts';
import { joinLineBlocks } from '../../trace/format-values.ts';
import { citationsFile, extractCitationsSection } from './citations.ts';
import { glossaryFile, embedGlossary } from './glossary.ts';
import { escapeMarkdown } from './markdown.ts';
import { stakeLines, buildWalkthrough } from './walkthrough.ts';

/**
 * Returns the paths of the page and its pictures. `harmOf` says what is at stake if a property is
 * violated, and `checkPicture` may throw to prevent a picture's path from being written.
 */
export function writeWalkthroughPage(
  trace: Trace,
  node: RuleNode,
  file: string,
  harmOf?: (property: string) => string | undefined,
  checkPicture?: (path: string) => void,
): string[] {
  const { header } = trace;
  const name = basename(file).replace(/\.md$/i, '');
  const { story: sections, questions, pictures } = buildWalkthrough(trace, { node, name });

  const lines = joinLineBlocks(
    renderOpening(header, harmOf),
    sections,
    renderConclusion(header),
    questions,
  );
  const withGlossary = embedGlossary(lines, readPackageFile(glossaryFile));
  const citations = extractCitationsSection(readPackageFile(citationsFile));
  const page = joinLineBlocks(withGlossary, citations, [formatFileMark('story')]);
  return writeWithPictures(file, page, pictures, checkPicture);
}

function renderOpening(
  { title, about, story, outcome, violation, myth }: TraceHeader,
  harmOf?: (property: string) => string | undefined,
): string[] {
  // The property that the run breaks: found by a check, or else declared by the run's author.
  const violated = violation?.property ?? outcome.violates;
  const harm = violated && (harmOf?.(violated) ?? `The nodes must keep “${violated}”.`);

  // `story` is the author's framing of the run: an introduction (`stake`) and a lesson (`teaches`).
  const introduction = story?.stake ?? about;
  // The author's introduction already says what is at stake, so it replaces our line about the
  // harm. A run that tries out a false claim about Raft (a `myth`) gets both.
  const isMyth = myth !== undefined;
  const showsHarm = !story || isMyth;

  return joinLineBlocks(
    [`# ${escapeMarkdown(title)}`],
    showsHarm ? stakeLines(harm) : [],
    introduction && introduction !== title ? [escapeMarkdown(introduction)] : [],
  );
}

function renderConclusion(header: TraceHeader): string[] {
  const text = [describeResult(header), header.story?.teaches].filter(Boolean).join(' ');
  if (text === '') return [];
  const hasFailed = (header.violation ?? header.findings) !== undefined;
  return [hasFailed ? '## What went wrong' : '## How it ends', '', escapeMarkdown(text)];
}

function describeResult({ story, outcome, violation, findings }: TraceHeader): string {
  if (violation) {
    return `Step ${violation.later.step} breaks “${violation.property}” (${violation.paper}).`;
  }
  // Findings are what a grader's test found wrong. The sections above already describe them.
  if (findings !== undefined) return '';
  // The author's lesson comes next. It may begin with the outcome, as in a saved challenge.
  return story?.teaches.startsWith(outcome.says) ? '' : outcome.says;
}

/**
 * Writes a page and its pictures, and returns their paths. The page is written last, so that it
 * never lacks a picture. If `checkPicture` throws, nothing is written.
 */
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
