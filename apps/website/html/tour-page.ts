// The page of the tour, a ten-minute introduction to Raft. The tour is a series of "stops", each
// with an interactive figure (see chapters/tour/), followed by a summary. The page has a section
// for each of them. Its script fills in the figures, and shows one section at a time.

import { chapters } from '../../../chapters/chapters.ts';
import { challengePage } from '../../../lib/chapter/files.ts';
import type { Stop } from '../../../chapters/tour/stop.ts';
import { stops } from '../../../chapters/tour/stops.ts';
import { noscriptNotice } from './play-pages.ts';
import type { SitePage } from './site-frame.ts';
import { challengesPagePath, playgroundPagePath, tourPagePath } from './site-frame.ts';

const renderStop = ({ name, title }: Stop, position: number) =>
  `<section class="stop" id="${name}"${position > 0 ? ' hidden' : ''}>
<h2 tabindex="-1">${title}</h2>
<div class="figure">${noscriptNotice}</div>
</section>`;

// `#dare` is the summary, which ends by daring the reader to try a hard challenge.
const stopLinks = [
  ...stops.map(
    ({ name, title }, position) =>
      `<a href="#${name}" title="${title}" aria-label="${position + 1}: ${title}">${position + 1}</a>`,
  ),
  '<a href="#dare" title="The end" aria-label="The end">★</a>',
];

const headerHtml = `<header><h1>Raft in ten minutes</h1>
<nav class="stops" aria-label="Stops">${stopLinks.join('')}</nav></header>`;

const summaryHtml = `<section class="ending" id="dare" hidden>
<h2 tabindex="-1">That is the heart of Raft</h2>
<ul>
<li>One <b>leader</b> decides the order of the writes in the <b>log</b>.</li>
<li>When its <b>heartbeats</b> stop, a server <b>times out</b> and asks for votes. Timers are set at random, so one is usually first.</li>
<li>It takes a <b>majority</b> to win an election, and to <b>commit</b> a write.</li>
<li>The higher <b>term</b> wins, and nobody votes for a log that is <b>behind</b> their own.</li>
</ul>
<p>Getting servers to agree like this is called consensus. The chapters call a server a node, and a write in a log an entry.
<a href="chapters/overview/index.html">Raft on one page</a> sums it all up in those words.</p>
<h2>Want a hard one?</h2>
<p>A new leader may find a write that an earlier leader left unfinished, and copy it to a majority. Even that doesn’t commit it: the new leader must also get a write of its own term onto a majority.
Figure 8 of the Raft paper shows why. In this challenge, leaders skip that rule, and you deliver or lose each message yourself. There are hints, and you can watch a solution.</p>
<p class="actions"><a class="action" href="${challengePage('figure-8')}?from=tour">Try Figure 8</a></p>
<h2 id="next">Where to go from here</h2>
<ul class="cards">
<li><a href="chapters/${chapters[0]?.name}/index.html"><b>Start chapter 1</b> <small>Build Raft one rule at a time, and write the rules yourself.</small></a></li>
<li><a href="${challengesPagePath}"><b>Play more challenges</b> <small>Take a rule away, and find what it was for. The first ones are easy.</small></a></li>
<li><a href="${playgroundPagePath}"><b>Open the playground</b> <small>Running servers, and every way to break them.</small></a></li>
<li><a href="https://raft.github.io/raft.pdf"><b>Read the paper</b> <small>You now know most of its words.</small></a></li>
</ul>
</section>`;

export const tourSitePage: SitePage = {
  file: tourPagePath,
  title: 'Raft in ten minutes',
  description:
    'Play your way to Raft: crash servers, break the network, and find the rules that keep the data safe.',
  content: `${headerHtml}\n${stops.map(renderStop).join('\n')}\n${summaryHtml}\n`,
  sections: [],
  layout: 'tour',
  script: 'tour.js',
};
