// A random search finds mistakes, and none where there is none.

import test from 'tape';
import { chapter as persistence } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { chapter as clients } from '../../../chapters/09-clients/teaching/chapter.ts';
import { chapter as snapshots } from '../../../chapters/10-snapshots/teaching/chapter.ts';
import { chapter as membership } from '../../../chapters/11-membership/teaching/chapter.ts';
import { nodeError } from '../../../lib/cluster/run.ts';
import type { Act } from '../../../lib/cluster/step.ts';
import { listChapterProperties } from '../../../lib/chapter/scenario.ts';
import type { RandomSearchOptions } from '../../../lib/search/random.ts';
import { searchRandomly } from '../../../lib/search/random.ts';
import { runActs } from '../../../lib/search/shorten.ts';

/** Searches this many runs, or until one of them violates a property. */
function search(problem: Omit<RandomSearchOptions, 'firstSeed'>) {
  const running = searchRandomly({ ...problem, firstSeed: 1 });
  let next = running.next();
  while (!next.done) next = running.next(next.value.best !== undefined);
  return next.value;
}

test('nodes that crash and restart with their disk violate nothing', (t) => {
  for (const chapter of [persistence, clients, snapshots, membership]) {
    const { abilities } = chapter.rubric;
    const { node } = chapter;
    const { best } = search({
      node,
      properties: listChapterProperties(chapter),
      runs: 5,
      abilities,
    });
    t.deepEqual([abilities.restarts, best], [true, undefined], chapter.name);
  }
  t.end();
});

test('a node that throws is found, and no act of the run can be left out', (t) => {
  const node = persistence.node.without('check-consistency');
  const { best } = search({ node, properties: [], runs: 25, abilities: { commands: true } });
  if (!best) throw new Error('no violation was found');
  const violatedBy = (acts: readonly Act[]) =>
    runActs({ node, nodes: best.nodes, properties: [] }, acts).violation?.property;
  t.equal(violatedBy(best.acts), nodeError);
  const needless = best.acts.filter(
    (act) => violatedBy(best.acts.filter((other) => other !== act)) !== undefined,
  );
  t.deepEqual(needless, []);
  t.end();
});
