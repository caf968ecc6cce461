// A search of every interleaving, with three nodes and two requests, shows that Paxos chooses only
// one value, and that it needs its promises for that.

import test from 'tape';
import { chapter } from '../../../chapters/12-paxos/teaching/chapter.ts';
import { oneValueIsChosen } from '../../../chapters/12-paxos/teaching/properties.ts';
import type { RuleNode } from '../../../lib/rules/node.ts';
import { resolveChapterNode } from '../../../lib/chapter/scenario.ts';
import { runExhaustiveSearch } from '../../../lib/search/exhaustive/search.ts';

const search = (node: RuleNode) =>
  runExhaustiveSearch({
    node,
    nodes: ['A', 'B', 'C'],
    properties: [oneValueIsChosen],
    bounds: { terms: 2, log: 0, requests: 2, restarts: 0, depth: Infinity },
    // The search forgets replies that should never matter again, and then checks that guess.
    filter: 'dead',
    // A term belongs to one node, so nodes are not alike.
    symmetry: false,
  });

test('Paxos chooses only one value in every interleaving', (t) => {
  const { outcome, isProof } = search(chapter.node);

  t.deepEqual([outcome, isProof], ['exhausted', true], 'every state was visited, which is a proof');
  t.end();
});

test('the variant without promises can choose two values', (t) => {
  const withoutPromises = resolveChapterNode(chapter, { variant: 'without-promises' });

  t.equal(search(withoutPromises).outcome, 'violation');
  t.end();
});

test('nodes that accept a proposal despite a newer promise can choose two values', (t) => {
  const breaksPromises = chapter.node.without('accept', 'no newer term was promised');

  t.equal(search(breaksPromises).outcome, 'violation');
  t.end();
});
