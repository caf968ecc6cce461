// `stress` writes an HTML page with a run's "moment": the messages that prove a bug. In the run
// `votesTwice(count)`, n2 votes for n1, gets `count` heartbeats, restarts, and votes for n3.

import test from 'tape';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { votesTwice } from './moments.ts';

test('the page has the bug, the paper, the lessons, the diagram, and the run, in that order', async (t) => {
  const expectedOrder = [
    '<h1 class="bad">Broken: A node voted twice in one term',
    'n2 voted for both n1 and n3 in term 1.',
    '§5.2',
    'href="chapters/03-voting/index.html#vote"',
    'href="chapters/08-persistence/index.html#the-idea"',
    'n2 votes for n1',
    'Folded: 49 heartbeats', // The first of the 50 is shown.
    'n2 votes for n3',
    '<h2>The run',
  ];

  const page = renderExcerptPage(await votesTwice(50).moment());

  // A missing text has the offset -1.
  const offsets = expectedOrder.map((text) => page.indexOf(text));
  const isAscending = offsets.every((offset, index) => offset > (offsets[index - 1] ?? 0));
  t.ok(isAscending, offsets.join());
  t.equal(page.match(/class="arrow proof"/g).length, 4, 'two requests and two votes are the proof');
});

test('in an extra section, a line break between a message and its note becomes <br>', async (t) => {
  const adviceSection = {
    heading: 'Advice',
    lines: [['0.100 s', 'success false\n  n2 refuses']],
  } as const;

  const page = renderExcerptPage(await votesTwice(1).moment(), [adviceSection]);

  // The indentation of the note may remain as one space.
  t.match(page, /success false<br> ?n2 refuses/);
});

test("a program's text is escaped, and the page loads nothing", async (t) => {
  // This program has "<b>raft.rb</b>" in its name, and puts "<img src=x …>" into a message and its
  // standard error. The message also has the binary field gob: "AAAA", which the page must omit.
  const page = renderExcerptPage(await votesTwice(1).moment());

  t.equal(page.match(/&lt;img src=x/g).length, 2, 'in standard error and in the JSON');
  t.doesNotMatch(page, /<img|<script|<link|<b>raft|AAAA/);
});
