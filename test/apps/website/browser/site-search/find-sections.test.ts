// The search understands learners' questions.

import MarkdownIt from 'markdown-it';
import test from 'tape';
import { buildPageSearchEntries } from '../../../../../apps/website/html/search-index.ts';
import { buildSiteSearchEntries } from '../../../../../apps/website/html/site.ts';
import { createSectionSearch } from '../../../../../apps/website/browser/site-search/find-sections.ts';
import { longTest } from '../../../../tiers.ts';
import { detailedQuestions, heldOutQuestions, laterQuestions, questions } from './questions.ts';

// Indexing the whole website is slow, and the quick tests don't need it.
let searchSite;
const search = (query) => (searchSite ??= createSectionSearch(buildSiteSearchEntries()))(query);
const foundAmong = (query, ...texts) =>
  createSectionSearch(texts.map((text) => ({ address: '', page: '', title: '', text })))(query).map(
    ({ text }) => text,
  );

test('a section with more of the words comes first, and filler words do not count', (t) => {
  const texts = ['leader leader leader', 'a leader has a long log', 'why is it what it is'];
  t.deepEqual(foundAmong('why is the leader log red', ...texts), [texts[1], texts[0]]);
  t.end();
});

test('words count more if they stand in one passage, and the result names that passage', (t) => {
  const [apart, together] = ['a lease\nthe clock\na vote', 'a vote\nthe clock ends a lease\na log'];
  const sections = [apart, together].map((text) => ({ address: '#a', page: '', title: 'A', text }));
  const [first] = createSectionSearch(sections)('lease clock');
  t.deepEqual([first.text, first.passage], [together, 'the clock ends a lease']);
  t.end();
});

test('a paragraph, an item, and a row are one passage each, and a line of links is none', (t) => {
  const page =
    '# A page\n\nOne\n[two](a)\n\n[up](a) · [on](b)\n\n- three\n\n| x | y |\n|-|-|\n| 1 | 2 |';
  const [{ text }] = buildPageSearchEntries(new MarkdownIt().parse(page, {}), '');
  t.deepEqual(text.trim().split(/ ?\n/), ['One two', 'three', 'x y', '1 2']);
  t.end();
});

longTest(
  'an excerpt says something, even if only a citation has the words of the question',
  (t) => {
    const excerptOf = (text) =>
      createSectionSearch([{ address: '#a', page: '', title: 'A', text }])('persistent state')[0]
        .excerpt;
    for (const sentence of [
      'Save the vote (Fig. 2, "Persistent state").',
      'Save the vote. (§5.2, Fig. 2 Persistent state)',
      'Save the vote. (Fig. 2 Persistent state)',
    ])
      t.equal(excerptOf(`Grant it. ${sentence}`), sentence);
    t.equal(
      excerptOf(
        'grant-vote on RequestVote · §5.2, Fig. 2 Persistent state\nSave the vote.\nGo on.',
      ),
      'grant-vote on RequestVote: Save the vote.',
    );
    t.match(excerptOf('Save the vote.\nPersistent state · Chapter 8'), /^Save the vote/);
    const excerpts = ['grant-vote', 'persistent state', 'thesis', 'Leaders 3']
      .flatMap(search)
      .map(({ excerpt }) => excerpt);
    t.ok(excerpts.some((excerpt) => /^grant-vote on RequestVote.*: \w/.test(excerpt)));
    t.deepEqual(
      excerpts.filter((excerpt) => /(^\(?| · )(§|Fig\.|thesis)/.test(excerpt)),
      [],
    );
    t.end();
  },
);

longTest('a myth with a page of its own is found, and the result says that it is a myth', (t) => {
  const [{ address, page }] = search('Why not vote by commit index?');
  t.equal(address, 'traces/myths/highest-commit-index-wins.html');
  t.match(page, /^Myth/);
  t.end();
});

longTest(
  'the search finds other forms of a word, and words that are half typed or mistyped',
  (t) => {
    const pairs = [
      ['crashes', 'crash'],
      ['expiration', 'expire'],
      ['entries', 'entry'],
      ['partitioned', 'partitions'],
      ['committed', 'commits'],
      ['linearizable', 'linearizability'],
      ['commitIndex', 'commit index'],
      ['prevote', 'pre-vote'],
    ];
    const both = pairs.flatMap((pair) => [pair, pair.toReversed()]);
    for (const [query, text] of [...both, ['lineariza', 'linearizable'], ['quorom', 'quorum']])
      t.deepEqual(foundAmong(query, text, 'something else'), [text], query);
    t.deepEqual(['', ' ?( ', 'xyzzy'].flatMap(search), []);
    t.end();
  },
);

test('the search knows the synonyms of the field, in any form', (t) => {
  const pairs = [
    ['servers', 'node'],
    ['machine', 'replicas'],
    ['quorums', 'majority'],
    ['died', 'crashes'],
    ['goes down', 'failure'],
    ['cut off', 'partitioned'],
    ['2PC', 'two-phase commit'],
    ['3', 'three'],
  ];
  for (const [query, text] of pairs.flatMap((pair) => [pair, pair.toReversed()]))
    t.deepEqual(foundAmong(query, text, 'something else'), [text], query);
  t.deepEqual(foundAmong('server', 'a state machine'), []);
  t.deepEqual(foundAmong('crash', 'it steps down'), []);
  t.end();
});

longTest("a lesson's list of all rules is not searched", (t) => {
  const lists = buildSiteSearchEntries().filter(
    ({ address, text }) => address.startsWith('chapters/') && /All \d+ rules/.test(text),
  );
  t.deepEqual(lists, []);
  t.end();
});

test('the title of a fold is searched, unless other folds of the page have it, too', (t) => {
  const folds = ['Answer', 'Why leases need clocks', 'Answer'].map(
    (title) => `<details>\n<summary>${title}</summary>\n</details>`,
  );
  const [{ text }] = buildPageSearchEntries(
    new MarkdownIt({ html: true }).parse(`# A page\n\n${folds.join('\n\n')}`, {}),
    '',
  );
  t.equal(text.trim(), 'Why leases need clocks');
  t.end();
});

longTest("the zoo's page is found by its introduction, and not by its tables", (t) => {
  const fromZoo = (query) => search(query).filter(({ address }) => address.startsWith('docs/zoo'));
  t.equal(fromZoo('zoo').length, 1);
  t.deepEqual(fromZoo('struck through'), []);
  t.deepEqual(fromZoo('grant-vote'), []);
  t.end();
});

longTest(
  'a chapter is found by the usual name of its subject, and a question finds its answer',
  (t) => {
    t.equal(search('leader election')[0].address, 'chapters/03-voting/index.html');
    for (const query of [
      'why is commitIndex volatile',
      'uncommitted entry leader crashes',
      'session expiration',
    ])
      t.match(search(query)[0].address, questions[query]);
    t.match(search('session expiration')[0].excerpt, /a session expires/);
    t.end();
  },
);

longTest("most learners' questions have an answer among the first three results", (t) => {
  const all = Object.entries({ ...questions, ...laterQuestions });
  const missed = all
    .filter(
      ([query, answer]) =>
        !search(query)
          .slice(0, 3)
          .some(({ address }) => answer.test(address)),
    )
    .map(([query]) => query);
  t.ok(missed.length <= all.length / 5, `${missed.length} missed: ${missed.join('; ')}`);
  t.end();
});

longTest('most questions about a detail find the myth or the note that answers them', (t) => {
  for (const half of [detailedQuestions, heldOutQuestions]) {
    const missed = half
      .filter(
        ([query, place, word]) =>
          !search(query)
            .slice(0, 3)
            .some(
              ({ address, page, title, text }) =>
                place.test(address) && word.test(`${page} ${title} ${text}`.replaceAll('\n', ' ')),
            ),
      )
      .map(([query]) => query);
    t.ok(missed.length <= half.length / 3, `${missed.length} missed: ${missed.join('; ')}`);
  }
  t.end();
});
