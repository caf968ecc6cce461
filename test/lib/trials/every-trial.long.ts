// Every trial of every assignment has a node that fails it. A trial that nothing fails would only cost time.

import test from 'tape';
import { readKnownFindings } from '../../../apps/website/markdown/known-findings.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { withFeatures } from '../../../chapters/teaching/features.ts';
import { featureNames } from '../../../chapters/teaching/feature-names.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { selectChecksForNode, playPlan } from '../../../lib/grader/judge/play.ts';
import { twoDigitTerms } from '../../../lib/trials/safety/two-digit-terms.ts';
import { MissedGoalError, playTrial } from '../../../lib/trials/trial.ts';
import { bugs } from '../../bugs/bugs.ts';
import { hosts } from '../../plain/family/hosts.ts';
import { nodeWith } from '../../plain/family/node.ts';
import { guardsCommitted } from './safety/commit-index-slips.ts';

const inZoo = (name) => bugs.find((bug) => bug.name === name);

const planted = (mistake, host) => ({
  name: `${mistake} in ${host}`,
  chapter: 'figure-2',
  node: nodeWith({ ...hosts[host], mistake }),
});

const unbatched = {
  name: 'the node of chapter 11',
  chapter: '13-database',
  node: assignmentNamed('11-membership').node,
};

/** test/lib/search/missing-part.long.ts plays these. */
const failedWithoutPart = chapters.flatMap(readKnownFindings).flatMap(({ trial }) => trial ?? []);

const failedBy = {
  'majority-elects': inZoo('own-vote-not-counted'),
  replicates: inZoo('never-stores-an-entry'),
  successor: inZoo('plain-commits-its-tail-after-a-heartbeat'),
  'inherited-entries': inZoo('no-entry-at-election'),
  'storms-with-restarts': inZoo('commits-only-after-a-reply'),
  'exactly-once': inZoo('one-session-for-all'),
  'interrupted-snapshots': inZoo('new-snapshot-restarts-the-transfer'),
  'new-member-leads': inZoo('no-vote-for-strangers'),
  'constant-changes': inZoo('new-votes-do-not-count'),
  'batched-writes': unbatched,
  'batched-reads': unbatched,
  'large-messages': unbatched,
  'election-quorums': inZoo('own-vote-not-counted'),
  'leader-quorums': inZoo('own-log-not-counted'),
  'single-faults': inZoo('prev-term-compared-with-last-term'),
  'constant-writes': inZoo('commits-only-the-whole-log'),
  'follower-restarts': inZoo('plain-heartbeats-back-off'),
  'removal-under-writes': inZoo('joint-left-only-when-idle'),
  'deposed-during-transfer': inZoo('transfer-outlives-its-term'),
  'deposed-during-change': inZoo('change-outlives-its-term'),
  // The others have no goal.
  'two-digit-terms': inZoo('last-terms-compared-as-text'),
  'small-commits': inZoo('one-follower-commits'),
  'small-resends': guardsCommitted,
  'small-votes': inZoo('vote-without-comparing-logs'),
  'small-repairs': inZoo('prev-term-not-compared'),
  'rounds-of-three': inZoo('stale-leader-accepted'),
  'rounds-of-five': inZoo('plain-votes-kept'),
  rough: inZoo('vote-counted-twice'),
  'late-heartbeats': inZoo('deposed-by-any-rejection'),
  rivals: inZoo('plain-votes-twice'),
  'awkward-requests': inZoo('conflict-is-no-contact'),
  'old-tail': inZoo('plain-whole-log-acknowledged'),
  'late-rejections': inZoo('next-index-below-one'),
  'sent-too-far-back': inZoo('leader-commit-up-to-own-log'),
  'far-behind': inZoo('commits-beyond-a-batch'),
  'reads-after-election': inZoo('read-before-term-commit'),
  'reads-at-old-leader': inZoo('read-at-once'),
  'reads-after-restart': inZoo('only-node-reads-before-it-leads'),
  'late-snapshots': inZoo('older-snapshot-installed'),
  'snapshot-again': inZoo('installed-again'),
  'vote-after-snapshot': inZoo('empty-log-is-old'),
  'crossed-snapshots': inZoo('completed-by-an-older-snapshot'),
  'snapshot-of-prefix': inZoo('install-reverts-members'),
  'interrupted-vote': inZoo('plain-trusts-a-torn-vote'),
  'repeated-messages': inZoo('start-of-log-after-snapshot'),
  'discarded-configuration': inZoo('install-keeps-discarded-members'),
  'lease-with-learners': inZoo('lease-counts-learners'),
  'rival-of-successor': inZoo('votes-again-in-a-transfer'),
  'rival-proposals': inZoo('own-value-always'),
  'returning-proposer': inZoo('acceptances-never-cleared'),
  relay: inZoo('installed-snapshot-sent-with-a-stale-term'),
  bursts: inZoo('indexes-sorted-as-text'),
  'leads-again': planted('keeps-progress-when-reelected', 'eight-by-term'),
  'back-by-a-hint': planted('commits-past-the-request', 'twenty-pipelined'),
  'late-rival': planted('frees-its-vote-for-a-leader', 'eight-by-term'),
  'rival-after-restart': planted('does-not-restore-its-vote', 'eight-by-term'),
  'replies-after-restart': planted('counts-old-acknowledgments', 'as-in-the-paper'),
  'back-by-old-requests': inZoo('leader-commit-up-to-own-log'),
  'batch-of-old-entries': inZoo('old-term-committed-by-counting'),
};

/** A node fails a goal by missing it, and any other run by breaking a check. */
function fails(plan, node, rubric) {
  const checks = plan.goal ? [] : selectChecksForNode(node, rubric);
  const { stopped, broken } = playPlan(plan, node, rubric, { checks, maxThrows: 100 });
  return plan.goal ? stopped instanceof MissedGoalError : broken.size > 0;
}

test('no trial is left without a node that fails it', (t) => {
  const names = [...chapters, ...milestones, withFeatures(featureNames)]
    .flatMap(({ rubric: { goals, smallCases, shortRuns, heavyRuns, furtherRuns } }) =>
      [goals, smallCases, shortRuns, heavyRuns, furtherRuns.map(({ script }) => script)].flat(),
    )
    .map(({ name }) => name);
  const leftOut = names.filter((name) => !(name in failedBy) && !failedWithoutPart.includes(name));
  t.deepEqual([...new Set(leftOut)], [], 'each trial needs a line in failedBy');
  t.end();
});

test('each of these nodes fails its trial, in a run that our own node passes', (t) => {
  for (const [trial, { name, chapter, node }] of Object.entries(failedBy)) {
    const assignment = assignmentNamed(chapter);
    const { rubric, node: ours } = assignment;
    const plans = planRuns(assignment, 1).filter(
      (plan) => plan.script.name === trial && plan.kind !== 'drawn',
    );
    t.ok(
      plans.some((plan) => fails(plan, node, rubric) && !fails(plan, ours, rubric)),
      `${trial}: ${name}`,
    );
  }
  t.end();
});

test('from chapter 3 on, our node gets to a term of two digits', (t) => {
  const all = [...chapters, ...milestones, withFeatures([])];
  for (const { name, node, rubric } of all.filter(({ name }) => !/^(01|02|12)/.test(name))) {
    const { script } = rubric.furtherRuns.find((each) => each.script === twoDigitTerms);
    const { run, problem } = playTrial(script, node, 0, [], rubric.abilities);
    t.equal(problem, undefined);
    t.ok(run.stateOf('A').currentTerm >= 10, name);
  }
  t.end();
});
