// docs/questions.md answers common questions, each under a ### heading. Every answer links to a run
// or a lesson that shows it, and the website's search finds the answer.

import { posix } from 'node:path';
import test from 'tape';
import { readProjectFileIfExists } from '../../../../apps/generate/walkthroughs/files.ts';
import { createMarkdownParser } from '../../../../apps/website/html/markdown.ts';
import { buildSiteSearchEntries } from '../../../../apps/website/html/site.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createSectionSearch } from '../../../../apps/website/browser/site-search/find-sections.ts';

const entries = buildSiteSearchEntries();
const search = createSectionSearch(entries);
const answers = entries.filter(({ address }) => address.startsWith('docs/questions.html#'));

/** Whether a link from docs/ leads to an existing page, and to a heading or an ID in it. */
function hasTarget(link) {
  const [path, anchor] = link.split('#');
  const text = readProjectFileIfExists(posix.join('docs', path));
  if (text === undefined || anchor === undefined) return text !== undefined;

  const hasHeading = createMarkdownParser()
    .parse(text, {})
    .some((token) => token.attrGet('id') === anchor);
  return hasHeading || text.includes(`id="${anchor}"`);
}

// Captures the address in `](../traces/…)` or in `](../chapters/…#section)`.
const linkToRunOrSection = /\]\((\.\.\/(?:traces\/|chapters\/[^)]+#)[^)]+)\)/g;

test('every answer links to a run or to a section of a lesson, and those links work', (t) => {
  const written = readPackageFile('docs/questions.md').split(/^### /m).slice(1);
  t.equal(written.length, answers.length, 'the search has every answer');

  for (const answer of written) {
    const [question] = answer.split('\n');
    const links = [...answer.matchAll(linkToRunOrSection)];

    t.ok(links.length > 0, question);
    for (const [, link] of links) t.ok(hasTarget(link), link);
  }
  t.end();
});

test('a search for a question finds its answer first, and shows how that begins', (t) => {
  t.ok(answers.length >= 30, 'the answers were found');

  for (const { address, title, text } of answers) {
    const [first] = search(title);

    t.equal(first.address, address, title);
    t.equal(first.excerpt.slice(0, 40), text.slice(0, 40));
  }
  t.end();
});

test('a question in other words finds the same answer first', (t) => {
  const queriesByQuestion = {
    'How is Raft different from two-phase commit?': [
      'raft vs 2PC',
      'is log replication just a two phase commit',
    ],
    'Can a cluster have only two nodes?': ['2 node cluster', 'does it work with just 2 machines'],
    'Do more nodes make a cluster faster?': [
      'will adding servers improve performance',
      'are bigger clusters quicker',
    ],
    'What if the leader commits an entry and then crashes before it tells the followers?': [
      'leader dies after committing',
      'master fails right after commit, is the write lost',
    ],
    'Do commands get applied again after a restart?': ['commands get applied again after restart'],
    'How many nodes do I need? Must the number be odd, and is there a limit?': [
      'limit of raft nodes',
      'maximum number of servers',
    ],
    "What if a node's IP address changes?": ['server gets a new ip address'],
    'Can I use the elections without the log?': ['leader election without a log'],
    'Can Raft run over UDP, or does it need TCP?': ['raft over udp'],
    'Can the term number overflow?': [
      'can a term overflow',
      'what if the term counter wraps around',
      'do we ever run out of term numbers',
    ],
    "What if the leader's fsync fails, or its disk is full?": [
      "what happens if the leader's fsync fails",
      'fsync returns an error',
      'leader disk full',
    ],
    'Can a log index serve as a unique ID or a version number?': [
      'use the log index as a unique id',
      'is the index a version number',
    ],
    'May a follower ignore a vote request from its own leader?': [
      'follower ignores vote request from current leader',
    ],
    'Do clients have to wait while a node takes a snapshot?': ['do clients wait during a snapshot'],
    'How does matchIndex differ from commitIndex?': [
      'matchIndex vs commitIndex',
      'what is the difference between commit index and match index',
      'is matchindex the same as commitindex',
    ],
  };

  for (const [question, queries] of Object.entries(queriesByQuestion)) {
    for (const query of queries) t.equal(search(query)[0].title, question, query);
  }
  t.end();
});
