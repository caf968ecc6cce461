// The pages of the website that are made for playing, and not from Markdown: the challenges and the playground.

import { chapters } from '../../../chapters/chapters.ts';
import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { challengePage, parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { SitePage } from './site-frame.ts';
import { challengesPagePath, playgroundPagePath } from './site-frame.ts';

const challenges = chapters.flatMap(({ name: chapter, challenges = [] }) =>
  challenges.map((each) => ({ ...each, chapter })),
);

export const noscriptNotice = '<noscript><p>This page needs JavaScript.</p></noscript>';

const card = ({ name, title, solution }: Challenge) =>
  `<li><a href="${name}.html" data-challenge="${name}" data-par="${solution.length}">${escapeMarkup(title)} <small>par ${solution.length}</small></a></li>`;

function listOfChallenges(): SitePage {
  const description =
    'You are the network: deliver, drop, and copy messages until the nodes do what they should not. In most challenges, one rule is missing.';
  const sections = chapters.flatMap(({ name, title, challenges = [] }) =>
    challenges.length === 0
      ? []
      : `<h2>${parseChapterNumber(name)} ${escapeMarkup(title)}</h2>\n<ul class="cards">${challenges.map(card).join('')}</ul>`,
  );
  const content = `<h1>Challenges</h1>\n<p>${description}</p>\n<div class="challenges">${sections.join('\n')}</div>\n`;
  return { file: challengesPagePath, title: 'Challenges', description, content, sections: [] };
}

const leadingTo = (next: Challenge | undefined) =>
  next ? ` data-next="${next.name}" data-next-title="${escapeMarkup(next.title)}"` : '';

const pageOf = (
  { name, title, about, chapter }: (typeof challenges)[number],
  place: number,
): SitePage => ({
  file: challengePage(name),
  title,
  description: about,
  content: `<div id="challenge" data-chapter="${chapter}" data-name="${name}"${leadingTo(challenges[place + 1])}>${noscriptNotice}</div>\n`,
  sections: [],
  layout: 'full',
  script: 'notebook.js',
});

export const buildPlayPages = (): SitePage[] => [
  listOfChallenges(),
  ...challenges.map(pageOf),
  {
    file: playgroundPagePath,
    title: 'Playground',
    description:
      'A running Raft cluster. Crash its nodes, split its network, and switch off its rules.',
    content: `<h1 class="unseen">Playground</h1>\n<div id="playground">${noscriptNotice}</div>\n`,
    sections: [],
    layout: 'full',
    script: 'notebook.js',
  },
];

/** Where `raft-notebook notebook <recording>` leads. */
export const recordingPage: SitePage = {
  file: 'recording.html',
  title: 'A stress run',
  content: `<div id="recording">${noscriptNotice}</div>\n`,
  sections: [],
  layout: 'wide',
  script: 'recording.js',
};
