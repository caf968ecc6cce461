// The relay gets to its end with different designs, and shows what a node makes of a snapshot that it has only received.

import test from 'tape';
import { logMatching } from '../../../../lib/checks/properties/log.ts';
import { lastIncludedTermIsCorrect } from '../../../../lib/checks/properties/snapshot.ts';
import { snapshotRelay } from '../../../../lib/trials/safety/snapshot-relay.ts';
import { logAt, playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { paces } from '../../../plain/family/paces.ts';
import { chapterNamed } from '../../../support.ts';

const played = (node) =>
  playTrial(snapshotRelay, node, 0, [lastIncludedTermIsCorrect, logMatching], {});

test('the first node leads again after the relay, and the last one ends up with its log', (t) => {
  for (const node of [chapterNamed('10-snapshots').node, ...Object.values(paces).map(nodeWith)]) {
    const { run, problem } = played(node);
    t.equal(problem, undefined);
    t.equal(run.stateOf('A').role, 'leader');
    t.equal(logAt(run, 'E').lastTerm, run.stateOf('A').currentTerm);
  }
  t.end();
});

test('a node that sends an installed snapshot on with a stale term is noticed', (t) => {
  const { node } = bugs.find(({ name }) => name === 'installed-snapshot-sent-with-a-stale-term');
  t.match(played(node).problem ?? '', /the snapshot of E has .* lastIncludedTerm 0/);
  t.end();
});

test('a node that restarts with a snapshot and the rest of a conflicting log is noticed', (t) => {
  const { node, correct } = bugs.find(({ name }) => name === 'conflicting-log-survives-a-crash');
  t.equal(played(node).run.violation?.property, logMatching.name);
  t.equal(played(correct).problem, undefined);
  t.end();
});
