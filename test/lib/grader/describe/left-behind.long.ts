// The verdicts on mistakes that leave a follower behind for good, or count a node without a vote.

import test from 'tape';
import { ledByA } from '../../../../chapters/11-membership/scenarios/lead.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { readsAreConfirmed } from '../../../../lib/checks/properties/read.ts';
import { describeViolationFacts } from '../../../../lib/checks/property.ts';
import { neededSnapshotsAreInstalled } from '../../../../lib/checks/requirements/snapshots.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { marksRightStep } from '../../../bugs/right-step.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';
import { chapterNamed } from '../../../support.ts';

const withSnapshots = withFeatures(['snapshots']);

/** What a student reads after the runs whose names match. */
function verdictOn(assignment, node, runs: RegExp) {
  const plans = planRuns(assignment, 1).filter(({ script, seed }) =>
    runs.test(`${script.name} ${seed}`),
  );
  const assessment = assessNode(assignment, node, 1, { plans, stopsAtFailure: true });
  const { results, diagnosis } = assessment.explained();
  return { ...results.find(({ isMain }) => isMain), diagnosis };
}

/** The node, except that it installs no snapshot if its own log is longer. */
const trustingLongerLog = (correct) => ({
  init: correct.init,
  step(state, event) {
    const isComplete = event.type === 'InstallSnapshot' && event.done !== false;
    const { lastIndex } = logOf(state);
    // The family takes a snapshot up to index 0 for a late one, and only replies.
    const isRefused = isComplete && event.lastIncludedIndex < lastIndex;
    return correct.step(state, isRefused ? { ...event, lastIncludedIndex: 0 } : event);
  },
});

test('a follower that refuses a snapshot that it needs has that step marked', (t) => {
  for (const charactersPerChunk of [Infinity, 30]) {
    const correct = textbookNode(['snapshots'], { charactersPerChunk, entriesPerSnapshot: 4 });
    const faulty = trustingLongerLog(correct);

    const { verdict, details, diagnosis } = verdictOn(
      withSnapshots,
      faulty,
      /^storms-with-restarts 2$/,
    );

    t.match(
      verdict,
      /needs the snapshot: its log has an entry of term 1 .* still has not installed the snapshot\.$/,
    );
    t.match(details, /▶ +\d+ +\w +gets +InstallSnapshot/);
    t.ok(marksRightStep(diagnosis, faulty, correct), `chunks of ${charactersPerChunk}`);
  }
  t.end();
});

test('correct followers install every snapshot that they need', (t) => {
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

  t.ok(plans.length > 0);
  t.deepEqual(violations, []);
  t.end();
});

test('a leader that lets a new node confirm a read is told that this node has no vote', (t) => {
  const correct = chapterNamed('11-membership').node;
  const creditsD = {
    init: correct.init,
    step(state, event) {
      const isFromD = event.type === 'AppendEntriesReply' && event.from === 'D';
      return correct.step(state, isFromD ? { ...event, from: 'B' } : event);
    },
  };
  const cluster = ledByA(['A', 'B', 'C'], ['D']);
  const run = new Run(creditsD, { ...cluster, properties: [readsAreConfirmed] });
  run.change('A', 'A', 'B', 'C', 'D');
  run.dropAll();

  run.request('A', { command: 'x?', read: 'index', client: 'Ada', sequence: 1 });
  run.roundTrip('AppendEntries', 'A', 'D');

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

/** The commitIndex of C, long after it began term 2 and A, which leads term 1, got a command. */
function commitIndexOfC(node): number {
  const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 1 });
  run.timeout('A');
  run.settle();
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

  const { details } = verdictOn(chapter, faulty, / 0$/);

  t.match(
    details,
    /The risk: a node in a newer term can be shut out for as long as the leader stays/,
  );
  t.equal(commitIndexOfC(faulty), 0, 'and that does happen');
  t.ok(commitIndexOfC(correct) > 0);
  t.end();
});
