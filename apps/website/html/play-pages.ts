// The pages of the website that are made for playing, and not from Markdown: the challenges and the playground.

import { chapters } from '../../../chapters/chapters.ts';
import { markup } from '../../../lib/story/diagram/markup.ts';
import type { Challenge } from '../../../lib/chapter/challenge.ts';
import { challengePage, chapterNumber } from '../../../lib/chapter/files.ts';
import type { Page } from './site-frame.ts';
import { challengesPage, playgroundPage } from './site-frame.ts';

const challenges = chapters.flatMap(({ name: chapter, challenges = [] }) =>
  challenges.map((each) => ({ ...each, chapter })),
);

export const needsScript = '<noscript><p>This page needs JavaScript.</p></noscript>';

const card = ({ name, title, solution }: Challenge) =>
  `<li><a href="${name}.html" data-challenge="${name}" data-par="${solution.length}">${markup(title)} <small>par ${solution.length}</small></a></li>`;

function listOfChallenges(): Page {
  const description =
    'You are the network: deliver, drop, and copy messages until the nodes do what they should not. In most challenges, one rule is missing.';
  const sections = chapters.flatMap(({ name, title, challenges = [] }) =>
    challenges.length === 0
      ? []
      : `<h2>${chapterNumber(name)} ${markup(title)}</h2>\n<ul class="cards">${challenges.map(card).join('')}</ul>`,
  );
  const content = `<h1>Challenges</h1>\n<p>${description}</p>\n<div class="challenges">${sections.join('\n')}</div>\n`;
  return { file: challengesPage, title: 'Challenges', description, content, sections: [] };
}

const leadingTo = (next: Challenge | undefined) =>
  next ? ` data-next="${next.name}" data-next-title="${markup(next.title)}"` : '';

const pageOf = (
  { name, title, about, chapter }: (typeof challenges)[number],
  place: number,
): Page => ({
  file: challengePage(name),
  title,
  description: about,
  content: `<div id="challenge" data-chapter="${chapter}" data-name="${name}"${leadingTo(challenges[place + 1])}>${needsScript}</div>\n`,
  sections: [],
  layout: 'full',
  script: 'notebook.js',
});

export const playPages = (): Page[] => [
  listOfChallenges(),
  ...challenges.map(pageOf),
  {
    file: playgroundPage,
    title: 'Playground',
    description:
      'A running Raft cluster. Crash its nodes, split its network, and switch off its rules.',
    content: `<h1 class="unseen">Playground</h1>\n<div id="playground">${needsScript}</div>\n`,
    sections: [],
    layout: 'full',
    script: 'notebook.js',
  },
];

/** Where `raft-notebook notebook <recording>` leads. */
export const recordingPage: Page = {
  file: 'recording.html',
  title: 'A stress run',
  content: `<div id="recording">${needsScript}</div>\n`,
  sections: [],
  layout: 'wide',
  script: 'recording.js',
};
