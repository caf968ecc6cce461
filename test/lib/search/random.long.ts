// The random search is a fuzzer. It plays one random run for each seed, and shortens a run that
// violates a property. A run is a list of acts, such as deliveries, timeouts, and crashes.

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

/** Returns the first violating run, shortened, or undefined if all the runs pass. */
function findViolatingRun(options: Omit<RandomSearchOptions, 'firstSeed'>) {
  const search = searchRandomly({ ...options, firstSeed: 1 });
  let progress = search.next();
  while (!progress.done) {
    const shouldStop = progress.value.best !== undefined;
    progress = search.next(shouldStop);
  }
  return progress.value.best;
}

test('the search finds no violation in our own nodes, even with crashes and restarts', (t) => {
  for (const chapter of [persistence, clients, snapshots, membership]) {
    const { abilities } = chapter.rubric;
    const properties = listChapterProperties(chapter);

    const found = findViolatingRun({ node: chapter.node, properties, runs: 5, abilities });

    t.deepEqual(
      [abilities.restarts, found],
      [true, undefined],
      `${chapter.name}: the runs may restart nodes, and none is a violation`,
    );
  }
  t.end();
});

test('the search finds a run in which a node throws, and the run needs each of its acts', (t) => {
  // Without this rule, a follower accepts entries that don't fit its log, and eventually throws.
  const node = persistence.node.without('check-consistency');

  const found = findViolatingRun({ node, properties: [], runs: 25, abilities: { commands: true } });

  if (!found) throw new Error('no violation was found');
  const findViolatedProperty = (acts: readonly Act[]) =>
    runActs({ node, nodes: found.nodes, properties: [] }, acts).violation?.property;
  t.equal(findViolatedProperty(found.acts), nodeError);

  const needlessActs = found.acts.filter((act) => {
    const otherActs = found.acts.filter((other) => other !== act);
    return findViolatedProperty(otherActs) !== undefined;
  });
  t.deepEqual(needlessActs, []);
  t.end();
});
