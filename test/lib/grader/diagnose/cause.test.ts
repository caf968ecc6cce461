// The cause of a failure is the step and the rule to blame. If a node is a list of rules, the
// grader finds it by swapping rules for ours until the run passes. For any other node, it looks for
// a step that breaks a requirement of the paper (`cause.line`).

import test from 'tape';
import { appendEntriesDescribesLog } from '../../../../lib/checks/requirements/servers.ts';
import { FirstIndexValidator } from '../../../../lib/grader/contract/first-index.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { findWorstFailure } from '../../../../lib/grader/judge/verdict.ts';
import { describeAlternativeCause } from '../../../../lib/grader/describe/cause.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';
import type { PlainState } from '../../../bugs/variants/plain-voting.ts';
import { plainVoting } from '../../../bugs/variants/plain-voting.ts';
import { withFollowers } from '../../../plain/followers.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';
import { bugNamed, planNamedRuns } from '../witness.ts';

/** Plays these runs, which expose the node's mistake, and diagnoses its worst failure. */
function diagnose(chapterName: string, node: RaftNode, ...runs: string[]) {
  const chapter = chapterNamed(chapterName);
  const verdict = computeVerdict(chapter, node, 1, { plans: planNamedRuns(chapter, ...runs) });
  return { original: findWorstFailure(verdict), ...diagnoseWorstFailure(chapter, node, verdict) };
}

const findCause = (chapterName: string, node: RaftNode, ...runs: string[]) =>
  diagnose(chapterName, node, ...runs).cause;

/** A node that behaves the same, but whose rules the grader can't see or swap. */
const hideRules = (node: RaftNode): RaftNode => ({
  init: (...args) => node.init(...args),
  step: (...args) => node.step(...args),
});

const oneVoteCondition = 'has not voted for another candidate this term';
const votesTwice = chapterNamed('03-voting').node.without('grant-vote', oneVoteCondition);

test('a condition that is missing from a rule is named', (t) => {
  const { rule, condition, isInSubmission, says } = findCause(
    '03-voting',
    votesTwice,
    'recovery 7',
  );

  t.deepEqual([rule, condition, isInSubmission], ['grant-vote', oneVoteCondition, true]);
  t.equal(says, 'It fires when it must not.');
  t.end();
});

test('if the rules are hidden, a missing condition is blamed on the requirement it breaks', (t) => {
  const { rule, line, isInSubmission } = findCause(
    '03-voting',
    hideRules(votesTwice),
    'recovery 7',
  );

  t.deepEqual([rule, line.name, isInSubmission], ['grant-vote', 'One vote per term', false]);
  t.end();
});

longTest('if one of two suspect rules is not among ours, the advice is to remove it', (t) => {
  // This node has changed append-command, and has added the rule append-waiting.
  const { chapter, node, witnesses } = bugNamed('command-stamped-with-new-term');
  const cause = findCause(chapter, node, ...witnesses);

  const [advice] = describeAlternativeCause(cause, undefined);
  const [adviceIfNotAdded] = describeAlternativeCause({ ...cause, isAdded: undefined }, undefined);

  t.match(advice, /passes without append-waiting, or with our version of append-command\.$/);
  t.match(adviceIfNotAdded, /with our version of either rule/);
  t.end();
});

test('a rule that differs from ours harmlessly is not blamed for the mistake of another', (t) => {
  const alsoDiffersHarmlessly = votesTwice.edited('start-election', (rule) => ({
    ...rule,
    then(me, event, act) {
      rule.then(me, event, act);
      Reflect.set(me, 'elections', me.currentTerm);
      act.stopHeartbeatTimer();
    },
  }));

  t.equal(findCause('03-voting', alsoDiffersHarmlessly, 'recovery 7')?.rule, 'grant-vote');
  t.end();
});

const throwsWhenCommitting = chapterNamed('04-replication').node.edited(
  'advance-commit-index',
  (rule) => ({
    ...rule,
    then() {
      throw new Error('no majority');
    },
  }),
);

longTest('a rule that throws is blamed', (t) => {
  t.equal(
    findCause('04-replication', throwsWhenCommitting, 'replicates 0')?.rule,
    'advance-commit-index',
  );
  t.end();
});

longTest('if the rules are hidden, an exception is reported without a cause', (t) => {
  const { cause, error, shortest } = diagnose(
    '04-replication',
    hideRules(throwsWhenCommitting),
    'replicates 0',
  );

  // An `error` would mean that the diagnosis itself has failed.
  t.deepEqual(
    [cause, error, shortest?.harm],
    [undefined, undefined, 'A node fails in a step: no majority'],
  );
  t.end();
});

longTest('a candidate that does not count its own vote is told that it has a majority', (t) => {
  const forgetsOwnVote: RaftNode<PlainState> = {
    init: plainVoting.init,
    step(state, event) {
      const result = plainVoting.step(state, event);
      if (event.type !== 'ElectionTimeout') return result;
      return { ...result, state: { ...result.state, votesGranted: [] } };
    },
  };

  // With the other goals that it misses, the cause must stay the same.
  for (const otherRuns of [[], ['scattered-terms 0', 'steady-leader 0']]) {
    const cause = findCause('03-voting', forgetsOwnVote, 'majority-elects 0', ...otherRuns);

    t.equal(cause.line.name, 'A candidate with a majority leads');
  }
  t.end();
});

longTest('init is blamed if a node restarts without its vote', (t) => {
  const { init, step } = chapterNamed('08-persistence').node;
  const restartsWithoutVote = { init: (...args) => ({ ...init(...args), votedFor: null }), step };

  const cause = findCause('08-persistence', restartsWithoutVote, 'power-failure 0');

  t.deepEqual([cause?.rule, cause?.line.name], ['init', 'A node restarts from its disk']);
  t.end();
});

test('a wrong matchIndex under another name is explained with an earlier step, too', (t) => {
  // After any acknowledgment, this leader believes that every follower has its whole log.
  const overestimates = chapterNamed('05-conflict-backoff').node.edited(
    'count-acknowledgment',
    ({ then, ...rule }) => ({
      ...rule,
      then(me, received, act) {
        then(me, received, act);
        const wholeLogs = Object.keys(me.matchIndex ?? {}).map((id) => [id, logOf(me).lastIndex]);
        Reflect.set(me, 'matchIndex', Object.fromEntries(wholeLogs));
      },
    }),
  );

  // `withFollowers` moves matchIndex into a table, where the grader can't read it.
  const { step, line } = findCause(
    '05-conflict-backoff',
    withFollowers(overestimates),
    'small-commits 20',
  );

  // `otherStep` is the step that sent the reply, so it may be at fault instead.
  t.deepEqual([line.name, line.otherStep < step], ['A committed entry is stored', true]);
  t.end();
});

longTest('swapping finds the faulty rule even if the failing run has over 5,000 acts', (t) => {
  // Every event makes a node leader, so each heartbeat sets off more heartbeats.
  const floods = chapterNamed('01-roles').node.without('become-leader', 'is a candidate');
  // Nothing is ever committed, so the run waits until its deadline.
  const stalls = chapterNamed('06-partitions').node.edited('count-acknowledgment', (rule) => ({
    ...rule,
    conditions: [{ name: 'never', holds: () => false }],
  }));
  const cases = [
    { chapter: '01-roles', node: floods, run: 'leader-crashes 0', faultyRule: 'become-leader' },
    {
      chapter: '06-partitions',
      node: stalls,
      run: 'deaf-leader 0',
      faultyRule: 'count-acknowledgment',
    },
  ];

  for (const { chapter, node, run, faultyRule } of cases) {
    const { original, cause } = diagnose(chapter, node, run);

    t.ok(original.acts.length > 5000, `${original.acts.length} acts`);
    t.equal(cause?.rule, faultyRule);
  }
  t.end();
});

longTest('with hidden rules, a mistake is blamed on the rule whose job it spoils', (t) => {
  const ruleByBug = {
    // It discards entries in one write, and saves the snapshot in another.
    'log-gone-before-its-snapshot': 'compact-log',
    // A candidate that finds another leader in its own term forgets its vote.
    'candidate-gives-up-its-vote': 'follow-leader',
    'deposed-by-any-rejection': 'adopt-newer-term',
  };

  for (const [name, rule] of Object.entries(ruleByBug)) {
    const { chapter, node, witnesses } = bugNamed(name);

    t.equal(findCause(chapter, hideRules(node), ...witnesses)?.rule, rule, name);
  }
  t.end();
});

const entries = [{ term: 1, command: 'x=1' }];
const leaderWithOneEntry = { id: 'A', peers: ['B'], role: 'leader', currentTerm: 1, log: entries };

test("a prevLogIndex beyond the end of the leader's log breaks a requirement", (t) => {
  /** Returns what the requirement says about this request, or undefined if it has no objection. */
  function findObjection(prevLogIndex) {
    const message = { type: 'AppendEntries', from: 'A', to: 'B', prevLogIndex, prevLogTerm: 1 };
    const effects = [{ type: 'send', message }];
    const checkStep = appendEntriesDescribesLog.watch();
    const facts = checkStep({ step: 1, node: 'A', state: leaderWithOneEntry, effects });
    return facts?.[1];
  }

  t.deepEqual([findObjection(1), findObjection(2)], [undefined, 'A sends B prevLogIndex 2']);
  t.end();
});

test('a write at index 0 gets different advice once the node has written at index 1', (t) => {
  const validator = new FirstIndexValidator();
  const checkWriteAt = (from) => {
    const effect = { type: 'persist', fields: { log: { from, entries } } };
    return validator.checkEffect(effect, leaderWithOneEntry);
  };

  const firstAdvice = checkWriteAt(0);
  checkWriteAt(1);
  const laterAdvice = checkWriteAt(0);

  t.match(firstAdvice, /Figure 2/);
  t.match(laterAdvice, /check its `from`, and the index that this is computed from/);
  t.end();
});
