// The early chapters each offer their Raft as one program, raft.ts, which is extracted from a
// shared template. This file generates those programs, the pages that show what each chapter
// changed in the program, and the links to the line on which a rule starts.

import { spawnSync } from 'node:child_process';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { extractChapterProgram } from './chapter-template.ts';
import type { GeneratedFiles } from './files.ts';
import {
  raftDiffFile,
  generatedNote,
  hasSingleFileRaft,
  lessonLink,
  singleFileRaftPath,
  pathBetween,
} from './links.ts';

const templateFile = 'tools/one-file/raft.template';

const extractProgram = ({ name }: Chapter) =>
  extractChapterProgram(readPackageFile(templateFile), parseChapterNumber(name));

export const generateSingleFileRafts = (): GeneratedFiles =>
  new Map(
    gradedChapters
      .filter(({ name }) => hasSingleFileRaft(name))
      .map((chapter) => [singleFileRaftPath(chapter.name), extractProgram(chapter).text]),
  );

/** Returns a URL such as `raft.ts#L42`, relative to `page`. */
export function findRuleLineAddress(page: string, chapter: Chapter, rule: string): string {
  const line = extractProgram(chapter).ruleLines.get(rule);
  if (!line) throw new Error(`${templateFile} lacks the marker //= ${rule} for ${chapter.name}`);
  return `${pathBetween(page, singleFileRaftPath(chapter.name))}#L${line}`;
}

/**
 * Compares the programs on disk, so the files of `generateSingleFileRafts` must be written first.
 */
export function generateRaftDiffPages(
  chapters: readonly Chapter[],
): [file: string, text: string][] {
  const pages: [file: string, text: string][] = [];
  for (const [position, chapter] of chapters.entries()) {
    const previous = chapters[position - 1];
    if (previous && hasSingleFileRaft(chapter.name)) {
      pages.push([raftDiffFile(chapter.name), renderDiffPage(previous, chapter)]);
    }
  }
  return pages;
}

function renderDiffPage(previous: Chapter, chapter: Chapter): string {
  const page = raftDiffFile(chapter.name);
  const link = ({ name }: Chapter) =>
    `[chapter ${parseChapterNumber(name)}'s Raft](${pathBetween(page, singleFileRaftPath(name))})`;
  const hunks = diffFiles(singleFileRaftPath(previous.name), singleFileRaftPath(chapter.name));

  const lines = joinLineBlocks(
    [generatedNote],
    [`# What chapter ${parseChapterNumber(chapter.name)} added`],
    [`*${lessonLink(page, chapter)}*`],
    [
      `**This page gives away the solution to the exercise.** It shows every change from ${link(previous)} to ${link(chapter)}.`,
    ],
    ['```diff', ...hunks, '```'],
  );
  return `${lines.join('\n')}\n`;
}

/**
 * Returns the lines of a unified diff. Git's patience algorithm doesn't pair up the braces of
 * unrelated functions.
 */
function diffFiles(before: string, after: string): string[] {
  // A developer's own settings must not change a generated page.
  const env = { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };
  const args = ['diff', '--no-index', '--no-ext-diff', '--no-color', '--patience', before, after];
  const { stdout, stderr, error } = spawnSync('git', args, {
    cwd: packageRoot,
    env,
    encoding: 'utf8',
  });
  if (!stdout) {
    throw new Error(`git could not compare ${before} and ${after}: ${error?.message ?? stderr}`);
  }

  // Drop the header before the first hunk, and the final newline.
  return stdout.slice(stdout.indexOf('\n@@') + 1, -1).split('\n');
}
