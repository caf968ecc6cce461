// The front page of the website, for learners. It says what Raft is for, links to the tour, and has
// a card for each chapter. Its script puts a running cluster into `#simulation`.

import { chapters } from '../../../chapters/chapters.ts';
import { escapeMarkup } from '../../../lib/presentation/diagram/markup.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { SitePage } from './site-frame.ts';
import { challengesPagePath, playgroundPagePath, tourPagePath } from './site-frame.ts';

const challengeCount = chapters.flatMap(({ challenges = [] }) => challenges).length;

/** The picture on a chapter's card. A whole one would be too small, so the card shows a strip. */
type Cover = readonly [pictureInTraces: string, stripLeftPx: number, stripWidthPx: number];

const covers = new Map<string, Cover>([
  ['01-roles', ['first-to-time-out.step-1', 78, 420]],
  ['02-terms', ['newer-term-wins.step-14', 38, 500]],
  ['03-voting', ['one-vote-a-term.step-4', 73, 430]],
  ['04-replication', ['one-entry.step-3', 440, 310]],
  ['05-conflict-backoff', ['conflict-repaired.step-4', 380, 360]],
  ['06-partitions', ['leader-steps-down.step-6', -4, 530]],
  ['07-prevote', ['returns-in-peace.step-22', 68, 440]],
  ['08-persistence', ['vote-remembered.step-11', 38, 500]],
  ['09-clients', ['read-waits.step-44', 0, 576]],
  ['10-snapshots', ['at-the-edge.step-16', 350, 375]],
  ['11-membership', ['whole-new-cluster.step-6', -14, 484]],
  ['12-paxos', ['value-adopted.step-13', 68, 440]],
  ['13-database', ['sent-together.step-5', -6, 460]],
  ['14-operations', ['slow-leader.step-8', -48, 490]],
]);

const pictureFileOf = (chapter: string, picture: string) => `traces/${chapter}/${picture}.svg`;

export const chapterCoverFiles = [...covers].map(([chapter, [picture]]) =>
  pictureFileOf(chapter, picture),
);

/** The card's text says what the chapter is about, so the picture has an empty alt text. */
function renderCover(chapter: string): string {
  const cover = covers.get(chapter);
  if (!cover) return '';
  const [picture, stripLeftPx, stripWidthPx] = cover;
  const file = pictureFileOf(chapter, picture);
  const [, pictureWidthPx] = /viewBox="0 0 (\S+)/.exec(readPackageFile(file)) ?? [];

  // The strip fills the card. For a strip of 400px at 100px in a picture of 800px, the picture is
  // 200% as wide as the card, and begins at -25%.
  const percentOfStrip = (px: number) => `${((100 * px) / stripWidthPx).toFixed(1)}%`;
  const style = `left: ${percentOfStrip(-stripLeftPx)}; width: ${percentOfStrip(Number(pictureWidthPx))}`;
  return `<span class="cover"><img src="${file}" alt="" loading="lazy" style="${style}"></span>`;
}

/** In the browser, a card that names a `chapter` (or `capstone`) shows the reader's progress. */
function renderCard(address: string, title: string, description: string, chapter?: string): string {
  const attribute = chapter === undefined ? '' : ` data-chapter="${chapter}"`;
  const coverHtml = chapter === undefined ? '' : renderCover(chapter);
  return `<li><a href="${address}"${attribute}>${coverHtml}<b>${escapeMarkup(title)}</b> <small>${escapeMarkup(description)}</small></a></li>`;
}

const renderCardList = (cards: readonly string[]) =>
  `<ul class="cards">\n${cards.join('\n')}\n</ul>`;

// A chapter's title is a term that a newcomer doesn't know yet, so the card's title is the first
// sentence of the chapter's summary.
const chapterCards = chapters.map(({ name, adds: summary }) => {
  const [firstSentence, ...otherSentences] = summary.split('. ');
  return renderCard(
    `chapters/${name}/index.html`,
    `${parseChapterNumber(name)} ${firstSentence}`,
    otherSentences.join('. '),
    name,
  );
});

const moreCards = [
  renderCard(
    challengesPagePath,
    'Challenges',
    'You are the network, and your goal is to make Raft fail.',
  ),
  renderCard(
    playgroundPagePath,
    'Playground',
    'Crash servers, break the network, switch off rules, and rewind.',
  ),
  renderCard(
    'chapters/capstone/index.html',
    'Final project',
    'Write Raft from a blank file, in TypeScript, Python, or Go.',
    'capstone',
  ),
  renderCard(
    'traces/myths/index.html',
    'Myths about Raft',
    'Things that many people believe, and what goes wrong if you do.',
  ),
];

const content = `<section class="hero">
<div>
<h1>Learn Raft by breaking it</h1>
<p>Many databases use Raft to keep the same data on several servers, and to go on working when some of them fail.
These five servers run it right now. Try to stop them.</p>
<p class="actions"><a class="action main" href="${tourPagePath}">Take the 10-minute tour</a>
<a class="action" id="continue" href="chapters/${chapters[0]?.name}/index.html">Start chapter 1</a></p>
<p><small>${chapters.length} chapters · ${challengeCount} challenges · nothing to install</small></p>
</div>
<div id="simulation"></div>
</section>
<h2 id="the-chapters">The chapters</h2>
<p>Start with rules that are too simple, see them fail, and fix them, one idea at a time. You can write the rules yourself, right in the browser.</p>
${renderCardList(chapterCards)}
<h2>More ways to learn</h2>
${renderCardList(moreCards)}
<p>To check your own Raft, or to teach a course, see <a href="about.html">the tools and their manual</a>.</p>
`;

export const frontPage: SitePage = {
  file: 'index.html',
  title: 'The Raft notebook',
  content,
  sections: [],
  layout: 'front',
  script: 'front.js',
};
