// Writes the page that lists the challenges. Lessons link to it, and the website leads such a link to the challenge itself.

import { chapterRunFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { challengesFile, lessonLink, generatedNote } from './links.ts';
import { markdownCode, escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

export function renderChallengesPage(chapters: readonly Chapter[]): string {
  const sections = chapters.flatMap((chapter) =>
    (chapter.challenges ?? []).map(({ name, title, about, solution }, place) =>
      joinLineBlocks(
        place === 0 ? [`## ${lessonLink(challengesFile, chapter)}`] : [],
        [`### ${name}`],
        [`**${escapeMarkdown(title)}.** ${escapeMarkdown(about)} Par is ${solution.length} moves.`],
        [markdownCode(`npx tsx ${chapterRunFile(chapter.name)} --challenge ${name}`)],
      ),
    ),
  );
  const lines = joinLineBlocks(
    [generatedNote],
    ['# Challenges'],
    [
      'You are the network. Reach each goal by delivering, dropping, and copying messages, letting timers run out, and crashing nodes. Play in the terminal, or in a browser with `npx raft-notebook notebook`.',
    ],
    ...sections,
  );
  return `${lines.join('\n')}\n`;
}
