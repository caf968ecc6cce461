// A search of every interleaving says what each safeguard of Paxos is for.

import test from 'tape';
import { chapter as paxos } from '../../../chapters/12-paxos/teaching/chapter.ts';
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
    filter: 'dead',
    // A term belongs to one node, so nodes are not alike.
    symmetry: false,
  });

test('Paxos chooses one value, but not without its safeguards', (t) => {
  const { outcome, isProof } = search(paxos.node);
  t.deepEqual([outcome, isProof], ['exhausted', true]);
  const withoutPromises = resolveChapterNode(paxos, { variant: 'without-promises' });
  const forgetful = paxos.node.without('accept', 'no newer term was promised');
  for (const unsafe of [withoutPromises, forgetful]) t.equal(search(unsafe).outcome, 'violation');
  t.end();
});
