// The first page of the website, for learners: what Raft is for, the tour, and the chapters.

import { chapters } from '../../../chapters/chapters.ts';
import { markup } from '../../../lib/diagram/markup.ts';
import { chapterNumber } from '../../../lib/scenario/files.ts';
import type { Page } from './site-frame.ts';
import { challengesPage, playgroundPage, tourPage } from './site-frame.ts';

const challengeCount = chapters.flatMap(({ challenges = [] }) => challenges).length;

const card = (address: string, title: string, says: string) =>
  `<li><a href="${address}"><b>${markup(title)}</b> <small>${markup(says)}</small></a></li>`;

const cards = (...all: readonly string[]) => `<ul class="cards">\n${all.join('\n')}\n</ul>`;

// A chapter's title is a word that it teaches, so the first sentence of its summary stands in for it.
const lessons = chapters.map(({ name, adds }) => {
  const [first, ...rest] = adds.split('. ');
  return card(`chapters/${name}/index.html`, `${chapterNumber(name)} ${first}`, rest.join('. '));
});

const content = `<section class="hero">
<div>
<h1>Learn Raft by breaking it</h1>
<p>Many databases use Raft to keep the same data on several servers, and to go on working when some of them fail.
These five servers run it right now. Try to stop them.</p>
<p class="actions"><a class="action main" href="${tourPage}">Take the 10-minute tour</a>
<a class="action" id="continue" href="chapters/${chapters[0]?.name}/index.html">Start chapter 1</a></p>
<p><small>${chapters.length} chapters · ${challengeCount} challenges · nothing to install</small></p>
</div>
<div id="simulation"></div>
</section>
<h2 id="the-chapters">The chapters</h2>
<p>Start with rules that are too simple, see them fail, and fix them, one idea at a time. You can write the rules yourself, right in the browser.</p>
${cards(...lessons)}
<h2>More ways to learn</h2>
${cards(
  card(challengesPage, 'Challenges', 'You are the network, and your goal is to make Raft fail.'),
  card(
    playgroundPage,
    'Playground',
    'Crash servers, break the network, switch off rules, and rewind.',
  ),
  card(
    'chapters/capstone/index.html',
    'Final project',
    'Write Raft from a blank file, in TypeScript, Python, or Go.',
  ),
  card(
    'traces/myths/index.html',
    'Myths about Raft',
    'Things that many people believe, and what goes wrong if you do.',
  ),
)}
<p>To check your own Raft, or to teach a course, see <a href="about.html">the tools and their manual</a>.</p>
`;

export const frontPage: Page = {
  file: 'index.html',
  title: 'The Raft notebook',
  content,
  sections: [],
  layout: 'front',
  script: 'front.js',
};
