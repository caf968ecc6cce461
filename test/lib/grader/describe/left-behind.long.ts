// What the grader tells a student whose node leaves a follower behind for good, or counts a reply
// from a node that has no vote. An explanation has one sentence (`verdict`), and `details` that
// list steps of the failing run, with ▶ at the faulty one. A `textbookNode` is a correct node
// whose design choices are options.

import test from 'tape';
import { ledByA } from '../../../../chapters/11-membership/scenarios/lead.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { readsAreConfirmed } from '../../../../lib/checks/properties/read.ts';
import { describeViolationFacts } from '../../../../lib/checks/property.ts';
import { neededSnapshotsAreInstalled } from '../../../../lib/checks/requirements/snapshots.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { marksRightStep } from '../../../bugs/right-step.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';
import { chapterNamed } from '../../../support.ts';
import { explainWitness } from '../witness.ts';

const withSnapshots = withFeatures(['snapshots']);

/** The node, except that it installs no snapshot if its own log is longer. */
const trustingLongerLog = (correct) => ({
  init: correct.init,
  step(state, event) {
    const isComplete = event.type === 'InstallSnapshot' && event.done !== false;
    const { lastIndex } = logOf(state);
    const isRefused = isComplete && event.lastIncludedIndex < lastIndex;
    // A textbookNode takes a snapshot up to index 0 for an outdated one, and only replies.
    return correct.step(state, isRefused ? { ...event, lastIncludedIndex: 0 } : event);
  },
});

test('a follower that refuses a snapshot that it needs has that step marked', (t) => {
  // The snapshot comes in one message, or in several chunks.
  for (const charactersPerChunk of [Infinity, 30]) {
    const correct = textbookNode(['snapshots'], { charactersPerChunk, entriesPerSnapshot: 4 });
    const faulty = trustingLongerLog(correct);

    const { verdict, details, diagnosis } = explainWitness(
      withSnapshots,
      faulty,
      'storms-with-restarts 2',
    );

    // "… C needs the snapshot: its log has an entry of term 1 at index 4, where the snapshot ends
    // with term 2. But in step 67, C receives InstallSnapshot yet again, and still has not
    // installed the snapshot."
    t.match(
      verdict,
      /needs the snapshot: its log has an entry of term 1 .* still has not installed the snapshot\.$/,
    );
    // "▶ 47  C  gets    InstallSnapshot from B: …"
    t.match(details, /▶ +\d+ +\w +gets +InstallSnapshot/);
    t.ok(
      marksRightStep(diagnosis, faulty, correct),
      `the correct node acts differently in the marked step (chunks of ${charactersPerChunk})`,
    );
  }
  t.end();
});

test('three correct designs pass the check that needed snapshots are installed', (t) => {
  const plans = planRuns(withSnapshots, 1).filter(
    ({ script, seed }) => seed === 0 && /snapshot|storms/.test(script.name),
  );
  const nodes = [
    chapterNamed('10-snapshots').node,
    textbookNode(['snapshots'], { installs: 'inTwoSteps', skipsKnownSnapshot: true }),
    textbookNode(['snapshots'], { charactersPerChunk: 100 }),
  ];

  const violations = nodes.flatMap((node) =>
    plans.flatMap(
      ({ script }) =>
        playTrial(script, node, 0, [neededSnapshotsAreInstalled], {}).run.violation ?? [],
    ),
  );

  t.ok(plans.length > 0, 'some runs were played');
  t.deepEqual(violations, []);
  t.end();
});

test('a leader that lets a new node confirm a read is told that this node has no vote', (t) => {
  const correct = chapterNamed('11-membership').node;
  // The leader takes a reply from D for one from B, so it counts toward a majority.
  const creditsD = {
    init: correct.init,
    step(state, event) {
      const isFromD = event.type === 'AppendEntriesReply' && event.from === 'D';
      return correct.step(state, isFromD ? { ...event, from: 'B' } : event);
    },
  };
  // A leads the voters A, B, and C. It begins to add D, which has no vote yet.
  const cluster = ledByA(['A', 'B', 'C'], ['D']);
  const run = new Run(creditsD, { ...cluster, properties: [readsAreConfirmed] });
  run.change('A', 'A', 'B', 'C', 'D');
  run.dropAll();

  run.request('A', { command: 'x?', read: 'index', client: 'Ada', sequence: 1 });
  run.roundTrip('AppendEntries', 'A', 'D');

  // "… has received no reply from B or C to a message that it sent after the read arrived (a reply
  // from D does not count, …"
  t.match(
    describeViolationFacts(run.violation),
    /no reply from B or C .* \(a reply from D does not count, because D has no vote in that configuration\), but A answers x\?/,
  );
  t.end();
});

/** The node, except that it does not reply to a leader of an older term. */
const ignoringStaleLeaders = (correct) => ({
  init: correct.init,
  step: (state, event) =>
    event.type === 'AppendEntries' && event.term < state.currentTerm
      ? { state, effects: [] }
      : correct.step(state, event),
});

/**
 * Brings C into term 2 while A still leads term 1. Then it lets the cluster run without faults,
 * gives the leader a command, and returns C's commitIndex. That stays 0 if C is shut out.
 */
function playWithCInNewerTerm(node): number {
  const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 1 });
  run.timeout('A');
  run.settle();

  // B loses contact with A, so it grants C's pre-vote. C's requests for real votes are lost.
  run.timeout('B', 'contact');
  run.timeout('C');
  run.roundTrip('PreVote', 'C', 'B');
  run.dropAll();

  run.runFor(2000);
  const leader = ['A', 'B', 'C'].find((id) => run.stateOf(id).role === 'leader');
  run.request(leader, 'x=1');
  run.runFor(5000);
  return run.stateOf('C').commitIndex;
}

test('a node with PreVote that ignores a stale leader is told that it can be shut out', (t) => {
  const chapter = chapterNamed('07-prevote');
  const correct = chapter.node;
  const faulty = ignoringStaleLeaders(correct);

  const { details } = explainWitness(chapter, faulty, 'recovery 1');

  t.match(
    details,
    /The risk: a node in a newer term can be shut out for as long as the leader stays/,
  );
  t.equal(playWithCInNewerTerm(faulty), 0, 'the risk is real: the faulty C commits nothing');
  t.ok(playWithCInNewerTerm(correct) > 0, 'the correct C catches up');
  t.end();
});
