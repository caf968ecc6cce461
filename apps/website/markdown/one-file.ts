// Makes each chapter's raft.ts, its diff from the chapter before, and the links into it.

import { spawnSync } from 'node:child_process';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { packageRoot, readPackageFile } from '../../../lib/root.ts';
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

const source = 'tools/one-file/raft.template';

const cutOf = ({ name }: Chapter) =>
  extractChapterProgram(readPackageFile(source), parseChapterNumber(name));

export const generateSingleFileRafts = (): GeneratedFiles =>
  new Map(
    gradedChapters
      .filter(({ name }) => hasSingleFileRaft(name))
      .map((chapter) => [singleFileRaftPath(chapter.name), cutOf(chapter).text]),
  );

/** The address of the line on which a rule starts. */
export function findRuleLineAddress(page: string, chapter: Chapter, rule: string): string {
  const line = cutOf(chapter).ruleLines.get(rule);
  if (!line) throw new Error(`${source} lacks the marker //= ${rule} for ${chapter.name}`);
  return `${pathBetween(page, singleFileRaftPath(chapter.name))}#L${line}`;
}

export const generateRaftDiffPages = (
  chapters: readonly Chapter[],
): [file: string, text: string][] =>
  chapters.flatMap((chapter, index) => {
    const before = chapters[index - 1];
    return before && hasSingleFileRaft(chapter.name)
      ? [[raftDiffFile(chapter.name), diffPage(before, chapter)]]
      : [];
  });

function diffPage(before: Chapter, chapter: Chapter): string {
  const page = raftDiffFile(chapter.name);
  const link = ({ name }: Chapter) =>
    `[chapter ${parseChapterNumber(name)}'s Raft](${pathBetween(page, singleFileRaftPath(name))})`;
  const lines = joinLineBlocks(
    [generatedNote],
    [`# What chapter ${parseChapterNumber(chapter.name)} added`],
    [`*${lessonLink(page, chapter)}*`],
    [
      `**This page gives away the solution to the exercise.** It shows every change from ${link(before)} to ${link(chapter)}.`,
    ],
    ['```diff', ...diff(singleFileRaftPath(before.name), singleFileRaftPath(chapter.name)), '```'],
  );
  return `${lines.join('\n')}\n`;
}

/** The hunks of a unified diff. Git's patience algorithm doesn't pair up the braces of unrelated functions. */
function diff(before: string, after: string): string[] {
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
  return stdout.slice(stdout.indexOf('\n@@') + 1, -1).split('\n');
}
