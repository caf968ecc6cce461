// A trial that no node fails would only cost time. So for every trial (here, any script of runs) of
// every assignment, there must be a faulty node that fails it, in a run that our own node passes.

import test from 'tape';
import { readKnownFindings } from '../../../apps/generate/walkthroughs/known-findings.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { withFeatures } from '../../../chapters/teaching/features.ts';
import { featureNames } from '../../../chapters/teaching/feature-names.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { selectChecksForNode, playPlan } from '../../../lib/grader/judge/play.ts';
import { twoDigitTerms } from '../../../lib/trials/safety/two-digit-terms.ts';
import { MissedGoalError, playTrial } from '../../../lib/trials/trial.ts';
import { bugs } from '../../bugs/bugs.ts';
import { stored } from '../../bugs/results.ts';
import { hosts } from '../../plain/family/hosts.ts';
import { nodeWith } from '../../plain/family/node.ts';

/** The faulty node of this name in test/bugs/, the zoo. */
const inZoo = (name) => bugs.find((bug) => bug.name === name);

/** A faulty node that is made by planting a mistake in a host, which is a correct design. */
const plantMistake = (mistake, host) => ({
  name: `${mistake} in ${host}`,
  chapter: 'figure-2',
  node: nodeWith({ ...hosts[host], mistake }),
});

/** This node is correct, but lacks the batching that chapter 13 demands. */
const withoutBatching = {
  name: 'the node of chapter 11',
  chapter: '13-database',
  node: assignmentNamed('11-membership').node,
};

/**
 * The trials that our own node fails once a part of its rules is removed. They need no line in
 * `failedBy`, because test/lib/search/missing-part.long.ts plays them.
 */
const failedWithoutPart = gradedChapters
  .flatMap(readKnownFindings)
  .flatMap(({ trial }) => trial ?? []);

/** Nor do the trials that have all the witnesses of a mistake, which test/bugs/zoo.long.ts plays. */
const failedInZoo = stored.mistakes.flatMap(({ witnesses }) => {
  // A witness is a trial and a seed, such as "relay 0".
  const trials = new Set(witnesses.map((witness) => witness.split(' ')[0]));
  return trials.size === 1 ? [...trials] : [];
});

/** For each other trial, a node that fails it, and the assignment in which it does. */
const failedBy = {
  // These trials have a goal, which the node misses.
  successor: inZoo('plain-commits-its-tail-after-a-heartbeat'),
  'inherited-entries': inZoo('no-entry-at-election'),
  'new-member-leads': inZoo('no-vote-for-strangers'),
  'batched-writes': withoutBatching,
  'batched-reads': withoutBatching,
  'large-messages': withoutBatching,
  'leader-quorums': inZoo('own-log-not-counted'),
  'removal-under-writes': inZoo('joint-left-only-when-idle'),
  'deposed-during-transfer': inZoo('transfer-outlives-its-term'),

  // The others have no goal, and the node violates a check in them.
  'rounds-of-five': inZoo('plain-votes-kept'),
  rough: inZoo('vote-counted-twice'),
  'late-heartbeats': inZoo('deposed-by-any-rejection'),
  rivals: inZoo('plain-votes-twice'),
  'old-tail': inZoo('plain-whole-log-acknowledged'),
  'late-rejections': inZoo('next-index-below-one'),
  'reads-at-old-leader': inZoo('read-at-once'),
  'early-votes': inZoo('lease-outlasts-an-old-timer'),
  'late-snapshots': inZoo('older-snapshot-installed'),
  'snapshot-again': inZoo('installed-again'),
  'vote-after-snapshot': inZoo('empty-log-is-old'),
  'repeated-messages': inZoo('start-of-log-after-snapshot'),
  'rival-proposals': inZoo('own-value-always'),
  bursts: inZoo('indexes-sorted-as-text'),
  'leads-again': plantMistake('keeps-progress-when-reelected', 'eight-by-term'),
  'back-by-a-hint': plantMistake('commits-past-the-request', 'twenty-pipelined'),
  'late-rival': plantMistake('frees-its-vote-for-a-leader', 'eight-by-term'),
  'rival-after-restart': plantMistake('does-not-restore-its-vote', 'eight-by-term'),
  'replies-after-restart': plantMistake('counts-old-acknowledgments', 'as-in-the-paper'),
  'back-by-old-requests': inZoo('leader-commit-up-to-own-log'),
  'batch-of-old-entries': inZoo('old-term-committed-by-counting'),
};

/** Plays one run. A node fails a run with a goal by missing it, and any other by a check. */
function failsRun(plan, node, rubric) {
  const checks = plan.goal ? [] : selectChecksForNode(node, rubric);
  const { stopped, broken } = playPlan(plan, node, rubric, { checks, maxThrows: 100 });
  return plan.goal ? stopped instanceof MissedGoalError : broken.size > 0;
}

function listTrialNames({ rubric }) {
  return rubric.runs.map(({ script }) => script.name);
}

test('a faulty node is listed for every trial of every assignment', (t) => {
  const assignments = [...gradedChapters, ...milestones, withFeatures(featureNames)];
  const names = [...new Set(assignments.flatMap(listTrialNames))];
  const failed = [...Object.keys(failedBy), ...failedWithoutPart, ...failedInZoo];

  const leftOut = names.filter((name) => !failed.includes(name));

  t.deepEqual(leftOut, [], 'each trial needs a line in failedBy');
  t.end();
});

test('each listed node fails its trial, in a run that our own node passes', (t) => {
  for (const [trial, { name, chapter, node }] of Object.entries(failedBy)) {
    const assignment = assignmentNamed(chapter);
    const { rubric, node: ourNode } = assignment;
    // A drawn run depends on the seed of the grading, so it might catch the node only by luck.
    const plans = planRuns(assignment, 1).filter(
      (plan) => plan.script.name === trial && plan.kind !== 'drawn',
    );

    const isCaught = plans.some(
      (plan) => failsRun(plan, node, rubric) && !failsRun(plan, ourNode, rubric),
    );

    t.ok(isCaught, `${trial}: ${name}`);
  }
  t.end();
});

test('in two-digit-terms, our node reaches term 10 in every assignment with Raft elections', (t) => {
  // Chapters 1 and 2 have no votes yet, and chapter 12 is about Paxos.
  const assignments = [...gradedChapters, ...milestones, withFeatures([])].filter(
    ({ name }) => !/^(01|02|12)/.test(name),
  );

  for (const { name, node, rubric } of assignments) {
    // This throws if the assignment lacks the trial.
    const { script } = rubric.runs.find((run) => run.script === twoDigitTerms);

    const { run, problem } = playTrial(script, node, 0, [], rubric.abilities);

    t.equal(problem, undefined, name);
    t.ok(run.stateOf('A').currentTerm >= 10, name);
  }
  t.end();
});
