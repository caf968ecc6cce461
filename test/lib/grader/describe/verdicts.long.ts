// A verdict describes the step that failed. Each of these nodes was once told about another step, or another rule.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { refusalKeepsTimer } from '../../../../lib/checks/properties/election.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import type { Edit } from '../../../bugs/edited.ts';
import {
  configurationSurvivesTruncation,
  grantedPreVoteResetsTimer,
} from '../../../bugs/edited.ts';
import { pythonWith } from '../../../plain/python.ts';

const skip = spawnSync('python3', ['--version']).status !== 0;

/** The mistake is a faulty exercise, or an edit of the Python node. */
async function verdictOn(mistake, chapter: string) {
  const assignment = assignmentNamed(chapter);
  const node = Array.isArray(mistake)
    ? await loadSubmittedNode(pythonWith('test/plain/raft.py', [mistake]))
    : await mistake();
  try {
    const options = { plans: planRuns(assignment, 1), stopsAtFailure: true };
    const { diagnosis, results } = assessNode(assignment, node, 1, options).explained();
    return { ...diagnosis, ...results.find(({ isMain }) => isMain) };
  } finally {
    node.stop();
  }
}

test('a vote that only a heartbeat clears is not blamed on a newer term', { skip }, async (t) => {
  const clearsVote: Edit = ['leaderId=m["from"]', 'leaderId=m["from"], votedFor=None'];
  const { cause, verdict } = await verdictOn(clearsVote, 'capstone-elect');
  t.equal(cause?.rule, 'follow-leader');
  t.match(
    verdict,
    /(.) has votedFor . in term (\d+)\. But in step \d+, \1 has votedFor none in term \2/,
  );
});

test('a wrong message is traced back to the step that has sent it', { skip }, async (t) => {
  const alwaysBacksOff: Edit = [
    'elif m["index"] == me["nextIndex"][peer] - 1 and m["index"] > me["matchIndex"][peer]:',
    'else:',
  ];
  const { cause, verdict } = await verdictOn(alwaysBacksOff, 'capstone-replicate');
  t.equal(cause?.event.type, 'AppendEntriesReply');
  t.match(verdict, /lowers its nextIndex for \w to 0\b/);
});

test('a node that grants a pre-vote is not told about a refusal', async (t) => {
  const { cause, shortest, verdict, details } = await verdictOn(
    grantedPreVoteResetsTimer,
    '07-prevote',
  );
  t.deepEqual(
    [cause?.rule, shortest.violation.property],
    ['grant-pre-vote', 'A pre-vote changes nothing'],
  );
  const refusal = /refus/;
  t.match(refusalKeepsTimer.says, refusal);
  t.doesNotMatch(verdict + details, refusal);
});

test('of two steps in which a rule differs from ours, the one that does the harm is shown', async (t) => {
  const { cause, shortest } = await verdictOn(configurationSurvivesTruncation, '11-membership');
  t.deepEqual(
    [cause?.rule, cause?.says, cause?.step],
    ['use-configuration', 'It does not fire when it must.', shortest.violation.later.step],
  );
});

test('a leader that only applies late is not blamed for what a follower makes of its message', (t) => {
  const choices = { entriesPerMessage: 3, heartbeat: 'entries', backoff: 'conflictTerm' };
  const member = nodeWith({ ...designOf(0), ...choices });
  // It goes back to the first index of a term, and commits up to the end of its log.
  const step = (before, event) => {
    const seen = 'conflictTerm' in event ? { ...event, conflictTerm: -1 } : event;
    const { state, effects } = member.step(before, seen);
    if (!effects.some(({ message }) => message?.success)) return { state, effects };
    const commitIndex = Math.max(state.commitIndex, Math.min(event.leaderCommit, state.log.length));
    return { state: { ...state, commitIndex }, effects };
  };
  const assignment = assignmentNamed('capstone-repair');
  const plans = planRuns(assignment, 1).filter(({ kind }) => kind === 'heavy');
  const { diagnosis } = assessNode(assignment, { ...member, step }, 1, { plans }).explained();
  t.equal(diagnosis?.cause?.rule, 'learn-commit-index');
  t.end();
});

test('a node that counts a late yes is not blamed for how it asks or answers', (t) => {
  const choices = { preVoteType: 'RequestVote', preVoteTerm: 'next', preVoteRole: 'pre-candidate' };
  const member = nodeWith({ ...designOf(0, ['prevote', 'check-quorum']), ...choices });
  const step = (before, event) => {
    const isYes = event.preVote && event.voteGranted;
    return member.step(before, isYes ? { ...event, term: before.currentTerm + 1 } : event);
  };
  const assignment = withFeatures(['prevote', 'check-quorum']);
  const { diagnosis } = assessNode(assignment, { ...member, step }, 1, {
    stopsAtFailure: true,
  }).explained();
  t.equal(diagnosis.shortest.violation.property, 'An election needs pre-votes from a majority');
  const { step: blamed, event } = diagnosis.cause;
  t.deepEqual(
    [blamed, event.type, event.preVote],
    [diagnosis.shortest.acts.length, 'RequestVoteReply', true],
  );
  t.end();
});
