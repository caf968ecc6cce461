// The story that lesson 12 tells under "Figure 8 in Paxos", played with the chapter's rules. Each
// term belongs to one node: A has the terms 1 and 6, and E has 5 and 10.

import test from 'tape';
import { paxos } from '../../../chapters/12-paxos/paxos.ts';
import { start } from '../../../chapters/12-paxos/scenarios/start.ts';
import {
  learnedIsChosen,
  oneValueIsChosen,
} from '../../../chapters/12-paxos/teaching/properties.ts';
import { Run } from '../../../lib/cluster/run.ts';

const nodes = ['A', 'B', 'C', 'D', 'E'];

/**
 * A candidate gets the promises of some nodes, and its proposal reaches some. It also accepts the
 * proposal itself. All other messages are lost.
 */
function propose(run: Run, candidate: string, { promisedBy, acceptedBy }): void {
  for (const node of promisedBy) run.roundTrip('Prepare', candidate, node);
  for (const node of acceptedBy) run.deliver('Accept', candidate, node);
  run.dropAll();
}

/** Steps 1 to 3 of the story, in which A's proposal of term 6 reaches these nodes. */
function playThroughTerm6({ acceptedBy }): Run {
  const run = new Run(paxos, { nodes, properties: [oneValueIsChosen, learnedIsChosen] });

  // In term 1, A proposes x=2.
  start(run, 'A', 'x=2');
  propose(run, 'A', { promisedBy: ['B', 'C'], acceptedBy: ['B'] });

  // In term 5, E proposes x=3, because neither C nor D has accepted anything.
  start(run, 'E', 'x=3');
  propose(run, 'E', { promisedBy: ['C', 'D'], acceptedBy: [] });

  // In term 6, A proposes x=2 again.
  run.timeout('A');
  propose(run, 'A', { promisedBy: ['B', 'C'], acceptedBy });
  return run;
}

/** Step 4: E leads term 10 with the promises of B and D, and then all messages arrive. */
function playTerm10(run: Run): void {
  run.timeout('E');
  for (const node of ['B', 'D']) run.roundTrip('Prepare', 'E', node);
  run.settle();
}

/** What each node, from A to E, has accepted last. */
const listAccepted = (run: Run) => nodes.map((node) => run.stateOf(node).accepted);

test('Paxos can overwrite a value that a majority has accepted in different terms', (t) => {
  const run = playThroughTerm6({ acceptedBy: ['C'] });
  t.deepEqual(listAccepted(run), [
    { term: 6, command: 'x=2' },
    { term: 1, command: 'x=2' },
    { term: 6, command: 'x=2' },
    null,
    { term: 5, command: 'x=3' },
  ]);

  playTerm10(run);

  // B reports x=2 from term 1, but E's own x=3 is from term 5.
  t.deepEqual(
    listAccepted(run),
    nodes.map(() => ({ term: 10, command: 'x=3' })),
  );
  t.equal(run.violation, undefined);
  t.end();
});

test('Paxos keeps a value that a majority has accepted in one term', (t) => {
  const run = playThroughTerm6({ acceptedBy: ['B', 'C'] });

  playTerm10(run);

  // B reports x=2 from term 6, which beats E's own x=3 from term 5.
  t.deepEqual(
    listAccepted(run),
    nodes.map(() => ({ term: 10, command: 'x=2' })),
  );
  t.equal(run.violation, undefined);
  t.end();
});
