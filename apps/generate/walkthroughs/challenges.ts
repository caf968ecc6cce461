// Writes the page that lists the challenges: puzzles in which the reader plays the network and has
// to reach a goal. Lessons link to this page. On the website, such a link leads to the playable
// challenge instead.

import { chapterRunFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { challengesFile, lessonLink, generatedNote } from './links.ts';
import { markdownCode, escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

export function renderChallengesPage(chapters: readonly Chapter[]): string {
  const lines = joinLineBlocks(
    [generatedNote],
    ['# Challenges'],
    [
      'You are the network. Reach each goal by delivering, dropping, and copying messages, letting timers run out, and crashing nodes. Play in the terminal, or in a browser with `npx raft-notebook notebook`.',
    ],
    ...chapters.map(renderChapterSection),
  );
  return `${lines.join('\n')}\n`;
}

/** A chapter without challenges gets no lines, not even a heading. */
function renderChapterSection(chapter: Chapter): readonly string[] {
  const { challenges = [] } = chapter;
  if (challenges.length === 0) return [];

  // As in golf, "par" is the number to match: here, the length of our solution.
  const entries = challenges.map(({ name, title, about, solution }) =>
    joinLineBlocks(
      [`### ${name}`],
      [`**${escapeMarkdown(title)}.** ${escapeMarkdown(about)} Par is ${solution.length} moves.`],
      [markdownCode(`npx tsx ${chapterRunFile(chapter.name)} --challenge ${name}`)],
    ),
  );
  return joinLineBlocks([`## ${lessonLink(challengesFile, chapter)}`], ...entries);
}
