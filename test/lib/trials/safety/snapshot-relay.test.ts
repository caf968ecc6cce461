// In the grader's run `snapshotRelay`, a snapshot goes from A to D to E: each node that installs it
// leads next, and passes it on. Finally, A leads again and replaces E's longer log by a snapshot,
// while E crashes if that takes several writes. This must catch nodes that mishandle a snapshot.

import test from 'tape';
import { logMatching } from '../../../../lib/checks/properties/log.ts';
import { lastIncludedTermIsCorrect } from '../../../../lib/checks/properties/snapshot.ts';
import { snapshotRelay } from '../../../../lib/trials/safety/snapshot-relay.ts';
import { logAt, playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { paces } from '../../../plain/family/paces.ts';
import { chapterNamed } from '../../../support.ts';

const playRelay = (node) =>
  playTrial(snapshotRelay, node, 0, [lastIncludedTermIsCorrect, logMatching], {});

test("correct nodes get to the end of the run, where A leads and has repaired E's log", (t) => {
  // `paces` has correct designs that do as much as they can in one step, or as little.
  const correctNodes = [chapterNamed('10-snapshots').node, ...Object.values(paces).map(nodeWith)];

  for (const node of correctNodes) {
    const { run, problem } = playRelay(node);

    t.equal(problem, undefined);
    t.equal(run.stateOf('A').role, 'leader');
    t.equal(logAt(run, 'E').lastTerm, run.stateOf('A').currentTerm, "E's log ends in A's term");
  }
  t.end();
});

test('a node that sends an installed snapshot on with a stale term is caught', (t) => {
  const { node } = bugs.find(({ name }) => name === 'installed-snapshot-sent-with-a-stale-term');

  const { problem } = playRelay(node);

  // "the committed entry at index 11 has term 1 … the snapshot of E has lastIncludedIndex 11 and
  // lastIncludedTerm 0"
  t.match(problem ?? '', /the snapshot of E has .* lastIncludedTerm 0/);
  t.end();
});
