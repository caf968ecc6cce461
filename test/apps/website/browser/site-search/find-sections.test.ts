// The website's search: what it indexes, and whether it understands learners' questions. It finds
// "sections", each of which is the text below a heading. Each line of that text is a "passage",
// such as a paragraph. A "fold" is a <details> element, and a "myth" is a common misconception.

import MarkdownIt from 'markdown-it';
import test from 'tape';
import { buildPageSearchEntries } from '../../../../../apps/website/html/search-index.ts';
import { buildSiteSearchEntries } from '../../../../../apps/website/html/site.ts';
import { createSectionSearch } from '../../../../../apps/website/browser/site-search/find-sections.ts';
import { longTest } from '../../../../tiers.ts';
import { detailedQuestions, heldOutQuestions, laterQuestions, questions } from './questions.ts';

// Indexing the whole website is slow, and the quick tests don't need it.
let siteSearch;
function searchSite(query) {
  siteSearch ??= createSectionSearch(buildSiteSearchEntries());
  return siteSearch(query);
}

/** Searches untitled sections with these texts, and returns the texts that it finds, best first. */
function searchTexts(query, texts) {
  const sections = texts.map((text) => ({ address: '', page: '', title: '', text }));
  const results = createSectionSearch(sections)(query);
  return results.map(({ text }) => text);
}

/** Searches sections with these texts below a heading, and returns the best result. */
function findBestResult(query, texts) {
  const sections = texts.map((text) => ({ address: '#a', page: '', title: 'A', text }));
  const [best] = createSectionSearch(sections)(query);
  return best;
}

/** Returns the text that is indexed for a Markdown page with one section. */
function indexPage(markdown, options = {}) {
  const tokens = new MarkdownIt(options).parse(markdown, {});
  const [{ text }] = buildPageSearchEntries(tokens, '');
  return text.trim();
}

const inBothOrders = (pairs) => pairs.flatMap((pair) => [pair, pair.toReversed()]);

test('a section with more of the words comes first, and filler words do not count', (t) => {
  const oneWord = 'leader leader leader';
  const twoWords = 'a leader has a long log';
  const onlyFiller = 'why is it what it is';

  const found = searchTexts('why is the leader log red', [oneWord, twoWords, onlyFiller]);

  t.deepEqual(found, [twoWords, oneWord]);
  t.end();
});

test('words count more if they stand in one passage, and the result names that passage', (t) => {
  const apart = 'a lease\nthe clock\na vote';
  const together = 'a vote\nthe clock ends a lease\na log';

  const { text, passage } = findBestResult('lease clock', [apart, together]);

  t.deepEqual([text, passage], [together, 'the clock ends a lease']);
  t.end();
});

test('a paragraph, an item, and a row are one passage each, and a line of links is none', (t) => {
  const blocks = [
    '# A page',
    'One\n[two](a)',
    '[up](a) · [on](b)',
    '- three',
    '| x | y |\n|-|-|\n| 1 | 2 |',
  ];

  const text = indexPage(blocks.join('\n\n'));

  // The line of a table's row ends with a space.
  t.deepEqual(text.split(/ ?\n/), ['One two', 'three', 'x y', '1 2']);
  t.end();
});

longTest('if only a citation has the words of the query, the excerpt includes a sentence', (t) => {
  const excerptOf = (text) => findBestResult('persistent state', [text]).excerpt;
  const sentencesWithCitation = [
    'Save the vote (Fig. 2, "Persistent state").',
    'Save the vote. (§5.2, Fig. 2 Persistent state)',
    'Save the vote. (Fig. 2 Persistent state)',
  ];
  const ruleWithCitation =
    'grant-vote on RequestVote · §5.2, Fig. 2 Persistent state\nSave the vote.\nGo on.';
  const citationOnOwnLine = 'Save the vote.\nPersistent state · Chapter 8';

  for (const sentence of sentencesWithCitation) {
    t.equal(excerptOf(`Grant it. ${sentence}`), sentence);
  }
  t.equal(excerptOf(ruleWithCitation), 'grant-vote on RequestVote: Save the vote.');
  t.match(excerptOf(citationOnOwnLine), /^Save the vote/);
  t.end();
});

longTest("on the website, a rule's excerpt describes the rule, and none is a citation", (t) => {
  const queries = ['grant-vote', 'persistent state', 'thesis', 'Leaders 3'];

  const excerpts = queries.flatMap(searchSite).map(({ excerpt }) => excerpt);

  // A rule's heading, a colon, and a sentence, like "grant-vote on RequestVote: Save the vote."
  t.ok(excerpts.some((excerpt) => /^grant-vote on RequestVote.*: \w/.test(excerpt)));
  // A citation at the start, like "(§5.2, …", or after a heading, like "… on RequestVote · §5.2".
  const citations = excerpts.filter((excerpt) => /(^\(?| · )(§|Fig\.|thesis)/.test(excerpt));
  t.deepEqual(citations, []);
  t.end();
});

longTest('a myth with a page of its own is found, and the result says that it is a myth', (t) => {
  const [{ address, page }] = searchSite('Why not vote by commit index?');

  t.equal(address, 'traces/myths/highest-commit-index-wins.html');
  // "Myth: The node with the highest commitIndex wins the election."
  t.match(page, /^Myth/);
  t.end();
});

longTest('the search finds other forms of a word, and half typed or mistyped words', (t) => {
  const forms = [
    ['crashes', 'crash'],
    ['expiration', 'expire'],
    ['entries', 'entry'],
    ['partitioned', 'partitions'],
    ['committed', 'commits'],
    ['linearizable', 'linearizability'],
    ['commitIndex', 'commit index'],
    ['prevote', 'pre-vote'],
  ];
  const halfTyped = ['lineariza', 'linearizable'];
  const mistyped = ['quorom', 'quorum'];

  for (const [query, text] of [...inBothOrders(forms), halfTyped, mistyped]) {
    t.deepEqual(searchTexts(query, [text, 'something else']), [text], query);
  }
  t.end();
});

longTest('an empty query, mere punctuation, and an unknown word find nothing', (t) => {
  t.deepEqual(['', ' ?( ', 'xyzzy'].flatMap(searchSite), []);
  t.end();
});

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

  for (const [query, text] of inBothOrders(pairs)) {
    t.deepEqual(searchTexts(query, [text, 'something else']), [text], query);
  }
  t.end();
});

test('a state machine is not taken for a server, nor stepping down for a crash', (t) => {
  t.deepEqual(searchTexts('server', ['a state machine']), []);
  t.deepEqual(searchTexts('crash', ['it steps down']), []);
  t.end();
});

longTest("a lesson's list of all rules is not searched", (t) => {
  const lessonSections = buildSiteSearchEntries().filter(({ address }) =>
    address.startsWith('chapters/'),
  );

  // The list is in a fold: "All 10 rules in the order in which a node applies them".
  const withList = lessonSections.filter(({ text }) => /All \d+ rules/.test(text));
  t.deepEqual(withList, []);
  t.end();
});

test('the title of a fold is searched, unless other folds of the page have it, too', (t) => {
  const folds = ['Answer', 'Why leases need clocks', 'Answer'].map(
    (title) => `<details>\n<summary>${title}</summary>\n</details>`,
  );

  const text = indexPage(`# A page\n\n${folds.join('\n\n')}`, { html: true });

  t.equal(text, 'Why leases need clocks');
  t.end();
});

longTest('docs/zoo.html is found by its introduction, and not by its tables', (t) => {
  const searchZoo = (query) =>
    searchSite(query).filter(({ address }) => address.startsWith('docs/zoo'));

  t.equal(searchZoo('zoo').length, 1);
  // These words occur only below the introduction.
  t.deepEqual(searchZoo('struck through'), []);
  t.deepEqual(searchZoo('grant-vote'), []);
  t.end();
});

longTest('the chapter on voting is the first result for "leader election"', (t) => {
  const [best] = searchSite('leader election');

  t.equal(best.address, 'chapters/03-voting/index.html');
  t.end();
});

longTest("a run's name, another word for newer, and a figure each lead to their lesson", (t) => {
  const addressesFor = (query) => searchSite(query).map(({ address }) => address);

  t.equal(addressesFor('split-vote')[0], 'chapters/03-voting/index.html#split-votes');
  t.ok(addressesFor('higher term').includes('chapters/02-terms/index.html#compare-terms'));
  t.match(addressesFor('Figure 8')[0], /^chapters\/06-partitions\//);
  t.end();
});

longTest('for three typical questions, the very first result is an answer', (t) => {
  const queries = [
    'why is commitIndex volatile',
    'uncommitted entry leader crashes',
    'session expiration',
  ];

  // `questions` has a pattern for the addresses that answer each query. The last one matches
  // "chapters/09-clients/index.html#more", for example.
  for (const query of queries) t.match(searchSite(query)[0].address, questions[query], query);
  t.match(searchSite('session expiration')[0].excerpt, /a session expires/);
  t.end();
});

const findTopThree = (query) => searchSite(query).slice(0, 3);

longTest("four fifths of learners' questions have an answer in the first three results", (t) => {
  const allQuestions = Object.entries({ ...questions, ...laterQuestions });

  const missed = [];
  for (const [query, addressPattern] of allQuestions) {
    const isAnswered = findTopThree(query).some(({ address }) => addressPattern.test(address));
    if (!isAnswered) missed.push(query);
  }

  t.ok(missed.length <= allQuestions.length / 5, `${missed.length} missed: ${missed.join('; ')}`);
  t.end();
});

longTest('two thirds of questions about details have an answer in the first three results', (t) => {
  // The search was tuned only on the first set, so each set must pass by itself.
  for (const questionSet of [detailedQuestions, heldOutQuestions]) {
    const missed = [];
    for (const [query, addressPattern, textPattern] of questionSet) {
      const isAnswered = findTopThree(query).some(({ address, page, title, text }) => {
        const wholeText = `${page} ${title} ${text}`.replaceAll('\n', ' ');
        return addressPattern.test(address) && textPattern.test(wholeText);
      });
      if (!isAnswered) missed.push(query);
    }

    t.ok(missed.length <= questionSet.length / 3, `${missed.length} missed: ${missed.join('; ')}`);
  }
  t.end();
});
