// Tests the page of a stress run's moment.

import test from 'tape';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { votesTwice } from './moments.ts';

test('the page leads with the rule, the sentence, the paper, and the lessons', async (t) => {
  const page = renderExcerptPage(await votesTwice(50).moment());
  const places = [
    '<h1 class="bad">Broken: A node voted twice in one term',
    'n2 voted for both n1 and n3 in term 1.',
    '§5.2',
    'href="chapters/03-voting/index.html#vote"',
    'href="chapters/08-persistence/index.html#the-idea"',
    'n2 votes for n1',
    'Folded: 49 heartbeats',
    'n2 votes for n3',
    '<h2>The run',
  ].map((text) => page.indexOf(text));
  t.ok(
    places.every((place, index) => place > (places[index - 1] ?? 0)),
    places.join(),
  );
  t.equal(page.match(/class="arrow proof"/g).length, 4);
});

test('a message in a later section keeps what it shows on a line of its own', async (t) => {
  const advice = {
    heading: 'Advice',
    lines: [['0.100 s', 'success false\n  n2 refuses']],
  } as const;
  t.match(
    renderExcerptPage(await votesTwice(1).moment(), [advice]),
    /success false<br> ?n2 refuses/,
  );
});

test('what a program has written stays text, and the page loads nothing', async (t) => {
  const page = renderExcerptPage(await votesTwice(1).moment());
  t.equal(page.match(/&lt;img src=x/g).length, 2, 'in standard error and in the JSON');
  t.doesNotMatch(page, /<img|<script|<link|<b>raft|AAAA/);
});
