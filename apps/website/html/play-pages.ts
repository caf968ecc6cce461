// The interactive pages of the website, which have no Markdown source: the challenges (puzzles in
// which the reader plays the network), the playground, and the viewer for recorded stress runs.
// Apart from the list of challenges, each page is just an element that its script fills.

import { chapters } from '../../../chapters/chapters.ts';
import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { challengePage, parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { SitePage } from './site-frame.ts';
import { challengesPagePath, playgroundPagePath } from './site-frame.ts';

type ChallengeOfChapter = Challenge & { readonly chapter: string };

const allChallenges: readonly ChallengeOfChapter[] = chapters.flatMap(({ name, challenges = [] }) =>
  challenges.map((challenge) => ({ ...challenge, chapter: name })),
);

export const noscriptNotice = '<noscript><p>This page needs JavaScript.</p></noscript>';

const playgroundPage: SitePage = {
  file: playgroundPagePath,
  title: 'Playground',
  description:
    'A running Raft cluster. Crash its nodes, split its network, and switch off its rules.',
  content: `<h1 class="unseen">Playground</h1>\n<div id="playground">${noscriptNotice}</div>\n`,
  sections: [],
  layout: 'full',
  script: 'notebook.js',
};

/** The command `raft-notebook notebook <recording>` leads to this page. */
export const recordingPage: SitePage = {
  file: 'recording.html',
  title: 'A stress run',
  content: `<div id="recording">${noscriptNotice}</div>\n`,
  sections: [],
  layout: 'wide',
  script: 'recording.js',
};

export function buildPlayPages(): SitePage[] {
  const challengePages = allChallenges.map((challenge, position) =>
    buildChallengePage(challenge, allChallenges[position + 1]),
  );
  return [buildChallengeListPage(), ...challengePages, playgroundPage];
}

function buildChallengeListPage(): SitePage {
  const chapterLists: string[] = [];
  for (const { name, title, challenges = [] } of chapters) {
    if (challenges.length === 0) continue;
    const cards = challenges.map(renderChallengeCard).join('');
    chapterLists.push(
      `<h2>${parseChapterNumber(name)} ${escapeMarkup(title)}</h2>\n<ul class="cards">${cards}</ul>`,
    );
  }

  const description =
    'You are the network: deliver, drop, and copy messages until the nodes do what they should not. In most challenges, one rule is missing.';
  const content = `<h1>Challenges</h1>\n<p>${description}</p>\n<div class="challenges">${chapterLists.join('\n')}</div>\n`;
  return { file: challengesPagePath, title: 'Challenges', description, content, sections: [] };
}

/** As in golf, "par" is the number to match: the number of moves in our solution. */
function renderChallengeCard({ name, title, solution }: Challenge): string {
  const par = solution.length;
  return `<li><a href="${name}.html" data-challenge="${name}" data-par="${par}">${escapeMarkup(title)} <small>par ${par}</small></a></li>`;
}

function buildChallengePage(
  { name, title, about, chapter }: ChallengeOfChapter,
  next: Challenge | undefined,
): SitePage {
  const nextAttributes = next
    ? ` data-next="${next.name}" data-next-title="${escapeMarkup(next.title)}"`
    : '';
  return {
    file: challengePage(name),
    title,
    description: about,
    content: `<div id="challenge" data-chapter="${chapter}" data-name="${name}"${nextAttributes}>${noscriptNotice}</div>\n`,
    sections: [],
    layout: 'full',
    script: 'notebook.js',
  };
}
