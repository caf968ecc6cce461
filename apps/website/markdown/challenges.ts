// Writes the page that lists the challenges. Lessons link to it, and the website leads such a link to the challenge itself.

import { runFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { blocks } from '../../../lib/trace/words.ts';
import { challengesFile, lessonLink, generatedNote } from './links.ts';
import { code, markdown } from '../../../lib/story/walkthrough/markdown.ts';

export function challengesPage(chapters: readonly Chapter[]): string {
  const sections = chapters.flatMap((chapter) =>
    (chapter.challenges ?? []).map(({ name, title, about, solution }, place) =>
      blocks(
        place === 0 ? [`## ${lessonLink(challengesFile, chapter)}`] : [],
        [`### ${name}`],
        [`**${markdown(title)}.** ${markdown(about)} Par is ${solution.length} moves.`],
        [code(`npx tsx ${runFile(chapter.name)} --challenge ${name}`)],
      ),
    ),
  );
  const lines = blocks(
    [generatedNote],
    ['# Challenges'],
    [
      'You are the network. Reach each goal by delivering, dropping, and copying messages, letting timers run out, and crashing nodes. Play in the terminal, or in a browser with `npx raft-notebook notebook`.',
    ],
    ...sections,
  );
  return `${lines.join('\n')}\n`;
}
