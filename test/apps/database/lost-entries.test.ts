// LostEntryDetector notices on a leader that a follower rejects entries that it has acknowledged.
// It warns once, and no longer *admits* that follower's rejections to the leader. A rejection that
// is merely late must raise no alarm. The detector tells them apart by *rounds*: the leader numbers
// its heartbeats, and each reply echoes the number.

import test from 'tape';
import { elect } from '../../../chapters/08-persistence/scenarios/lead.ts';
import type { MembershipState } from '../../../chapters/11-membership/state.ts';
import { limitedDatabase } from '../../../apps/database/limits.ts';
import { LostEntryDetector } from '../../../apps/database/lost-entries.ts';
import { Run } from '../../../lib/cluster/run.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { isMessage } from '../../../lib/node/contract.ts';
import { longTest } from '../../tiers.ts';

/**
 * Simulates three nodes that A leads. As in a real host, each node's detector filters its messages.
 * The node `forgetful` restarts without its disk. `printed` collects the warnings of all detectors.
 */
function startWatchedCluster({ seed, forgetful = undefined }) {
  const nodes = ['A', 'B', 'C'];
  const printed: string[] = [];
  const states = new Map<string, MembershipState>();
  const createDetector = (id: string) =>
    new LostEntryDetector(
      () => states.get(id),
      (warning) => printed.push(warning),
    );
  const detectors = new Map(nodes.map((id) => [id, createDetector(id)]));
  const counts = { messagesToC: 0, rejectionsOfAcknowledged: 0 };

  function countMessage(receiver: MembershipState, { from, to, success, prevLogIndex = 0 }) {
    if (to === 'C') counts.messagesToC += 1;
    const wasAcknowledged = prevLogIndex <= (receiver.matchIndex[from] ?? -1);
    if (success === false && wasAcknowledged) counts.rejectionsOfAcknowledged += 1;
  }

  const watchedNode: RaftNode = {
    init: (id, peers, saved) =>
      limitedDatabase.init(id, peers, id === forgetful ? undefined : saved),
    step(state, event) {
      states.set(state.id, state);
      if (isMessage(event)) {
        countMessage(state, event);
        const isAdmitted = detectors.get(state.id).admits(event);
        if (!isAdmitted) return { state, effects: [] };
      }
      return limitedDatabase.step(state, event);
    },
  };

  const run = new Run(watchedNode, { nodes, seed });
  elect(run, 'A', 'B', 'C');
  run.settle();
  return { run, printed, counts, detectorOfA: detectors.get('A') };
}

test('a follower that has lost entries is named once, and gets only heartbeats until it is removed', (t) => {
  const { run, printed, counts, detectorOfA } = startWatchedCluster({ seed: 1, forgetful: 'C' });
  const runASecondAndCountMessagesToC = () => {
    counts.messagesToC = 0;
    run.runFor(1000);
    return counts.messagesToC;
  };
  // C acknowledges the leader's no-op at index 1, and this entry at index 2.
  run.request('A', 'x=1');
  run.runFor(200);
  const heartbeats = runASecondAndCountMessagesToC();

  run.crash('C');
  run.restart('C');
  run.request('A', 'x=2');
  run.runFor(500);
  const afterLoss = runASecondAndCountMessagesToC();

  // One more heartbeat may happen to fall into the measured second.
  t.ok(afterLoss <= heartbeats + 1, `${afterLoss} messages, and ${heartbeats} before`);
  t.equal(printed.length, 1);
  // "Node C has lost log entries: it acknowledged entries up to index 2, but … Stop C, remove C
  // from the running cluster, and then add … under a name that has never been used."
  t.match(
    printed.join(),
    /^Node C has lost log entries: .* index 2,.* remove C .* never been used/,
  );
  t.deepEqual(detectorOfA.warnings(), printed);

  // A and B become the only voters.
  run.change('A', 'A', 'B');
  run.runFor(500);

  t.deepEqual(detectorOfA.warnings(), []);
  t.end();
});

test('a rejection proves a loss only if its round began after the acknowledgment had arrived', (t) => {
  const { run } = startWatchedCluster({ seed: 1 });
  const leader = { ...run.stateOf('A'), round: 5 };
  const detector = new LostEntryDetector(
    () => leader,
    () => undefined,
  );
  const term = leader.currentTerm;
  /** C rejects an entry that it has acknowledged. Returns whether the detector admits that. */
  const receiveRejection = (fields: object) =>
    detector.admits({
      type: 'AppendEntriesReply',
      from: 'C',
      to: 'A',
      term,
      success: false,
      prevLogIndex: leader.matchIndex.C,
      ...fields,
    });

  // At the first rejection, the detector notes that it had C's acknowledgment by round 5.
  const first = receiveRejection({ round: 3 });
  t.ok(first, 'the first rejection may just be late');

  // None of these rejections proves anything, however far the leader has moved on.
  leader.round = 9;
  const upToRound5 = [4, 5, 5, 3].map((round) => receiveRejection({ round }));
  const fromEarlierTerm = receiveRejection({ round: 9, term: term - 1 });
  const ofUnacknowledgedEntry = receiveRejection({ round: 9, prevLogIndex: 100 });
  t.ok(upToRound5.every(Boolean), 'late ones are admitted');
  t.ok(fromEarlierTerm, 'one from an earlier term is admitted');
  t.ok(ofUnacknowledgedEntry, 'one beyond what was acknowledged is admitted');
  t.deepEqual(detector.warnings(), []);

  // Round 6 began after the acknowledgment, so C must have lost the entry.
  const fromRound6 = receiveRejection({ round: 6 });
  t.notOk(fromRound6, 'the proof is withheld from the leader');
  t.equal(detector.warnings().length, 1);

  const fromLaterTerm = receiveRejection({ round: 0, term: term + 1 });
  t.ok(fromLaterTerm, 'the leader still learns of a later term');
  t.end();
});

longTest('lost, late, and repeated messages and crashes raise no alarm', (t) => {
  // No node loses its disk here, so each rejection of an acknowledged entry is a late one.
  let lateRejections = 0;
  for (let seed = 1; seed <= 10; seed++) {
    const { run, printed, counts } = startWatchedCluster({ seed });

    run.runFor(5000, {
      drop: 0.1,
      duplicate: 0.3,
      partitionEveryMs: 700,
      crashEveryMs: 500,
      restartEveryMs: 200,
      requestEveryMs: 30,
      administerEveryMs: 500,
    });

    t.deepEqual(printed, [], `seed ${seed}`);
    lateRejections += counts.rejectionsOfAcknowledged;
  }

  // Without any late rejection, these runs would prove nothing.
  t.ok(lateRejections > 0, `${lateRejections} rejections were late`);
  t.end();
});
