// The cause of a failure is a rule: by swapping for a list of rules, and by the lines of Figure 2 for any other node.

import test from 'tape';
import { appendEntriesDescribesLog } from '../../../../lib/checks/requirements/servers.ts';
import { FirstIndexValidator } from '../../../../lib/grader/contract/first-index.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { describeAlternativeCause } from '../../../../lib/grader/describe/cause.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';
import type { RuleNode } from '../../../../lib/rules/node.ts';
import { bugs } from '../../../bugs/bugs.ts';
import type { PlainState } from '../../../bugs/variants/plain-voting.ts';
import { plainVoting } from '../../../bugs/variants/plain-voting.ts';
import { withFollowers } from '../../../plain/followers.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

function explained(name: string, node: RaftNode, stopsAtFailure = true) {
  const chapter = chapterNamed(name);
  return diagnoseWorstFailure(chapter, node, computeVerdict(chapter, node, 1, { stopsAtFailure }));
}

const causeIn = (name: string, node: RaftNode) => explained(name, node)?.cause;
const hidden = ({ init, step }: RuleNode): RaftNode => ({ init, step });
const voting = chapterNamed('03-voting').node;
const condition = 'has not voted for another candidate this term';

test('a missing condition is named; if the rules cannot be seen, the line that it keeps', (t) => {
  const generous = voting.without('grant-vote', condition);
  const [seen, unseen] = [generous, hidden(generous)].map((node) => causeIn('03-voting', node));
  t.deepEqual([seen.rule, seen.condition, seen.isInSubmission], ['grant-vote', condition, true]);
  t.deepEqual(
    [unseen.rule, unseen.line.name, unseen.isInSubmission],
    ['grant-vote', 'One vote per term', false],
  );
  t.end();
});

longTest('of two blamed rules, one that we lack is said to be removed, not replaced', (t) => {
  const { chapter, node } = bugs.find(({ name }) => name === 'command-stamped-with-new-term');
  const cause = causeIn(chapter, node);
  t.match(
    describeAlternativeCause(cause, undefined)[0],
    /passes without append-waiting, or with our version of append-command\.$/,
  );
  const replaced = { ...cause, isAdded: undefined };
  t.match(describeAlternativeCause(replaced, undefined)[0], /with our version of either rule/);
  t.end();
});

test('a rule that differs from ours without harm is not blamed', (t) => {
  const chatty = voting.without('grant-vote', condition).edited('start-election', (rule) => ({
    ...rule,
    then(me, event, act) {
      rule.then(me, event, act);
      Reflect.set(me, 'elections', me.currentTerm);
      act.stopHeartbeatTimer();
    },
  }));
  t.equal(causeIn('03-voting', chatty)?.rule, 'grant-vote');
  t.end();
});

longTest('a rule that throws is named; if the rules cannot be seen, none is', (t) => {
  const throwing = chapterNamed('04-replication').node.edited('advance-commit-index', (rule) => ({
    ...rule,
    then() {
      throw new Error('no majority');
    },
  }));
  t.equal(causeIn('04-replication', throwing)?.rule, 'advance-commit-index');
  const { cause, error, shortest } = explained('04-replication', hidden(throwing)) ?? {};
  t.deepEqual(
    [cause, error, shortest?.harm],
    [undefined, undefined, 'A node fails in a step: no majority'],
  );
  t.end();
});

longTest('a candidate that forgets its own vote is shown the majority that it has', (t) => {
  const modest: RaftNode<PlainState> = {
    init: plainVoting.init,
    step(state, event) {
      const result = plainVoting.step(state, event);
      if (event.type !== 'ElectionTimeout') return result;
      return { ...result, state: { ...result.state, votesGranted: [] } };
    },
  };
  for (const stops of [false, true])
    t.equal(
      explained('03-voting', modest, stops).cause.line.name,
      'A candidate with a majority leads',
    );
  t.end();
});

longTest('a node that restarts without its vote is wrong there, and in no rule', (t) => {
  const { init, step } = chapterNamed('08-persistence').node;
  const cause = causeIn('08-persistence', {
    init: (...given) => ({ ...init(...given), votedFor: null }),
    step,
  });
  t.deepEqual([cause?.rule, cause?.line.name], ['init', 'A node restarts from its disk']);
  t.end();
});

longTest(
  'a node that writes the same as ours, but in two writes, is told which rule writes it',
  (t) => {
    const { node = voting } =
      bugs.find(({ name }) => name === 'log-gone-before-its-snapshot') ?? {};
    t.equal(
      causeIn('10-snapshots', {
        init: (...given) => node.init(...given),
        step: (...given) => node.step(...given),
      })?.rule,
      'compact-log',
    );
    t.end();
  },
);

test('a mistake in a table of followers with names of its own is shown together with the reply', (t) => {
  const guessing = chapterNamed('05-conflict-backoff').node.edited(
    'count-acknowledgment',
    ({ then, ...rule }) => ({
      ...rule,
      then(me, received, act) {
        then(me, received, act);
        // It counts its whole log as stored.
        const all = Object.keys(me.matchIndex ?? {}).map((id) => [id, logOf(me).lastIndex]);
        Reflect.set(me, 'matchIndex', Object.fromEntries(all));
      },
    }),
  );
  const { step, line } = causeIn('05-conflict-backoff', withFollowers(guessing));
  t.deepEqual([line.name, line.otherStep < step], ['A committed entry is stored', true]);
  t.end();
});

longTest('swapping names the cause of a flood, and of a wait that is too long to shorten', (t) => {
  const flooding = chapterNamed('01-roles').node.without('become-leader', 'is a candidate');
  const stuck = chapterNamed('06-partitions').node.edited('count-acknowledgment', (rule) => ({
    ...rule,
    conditions: [{ name: 'never', holds: () => false }],
  }));
  for (const [name, node, rule] of [
    ['01-roles', flooding, 'become-leader'],
    ['06-partitions', stuck, 'count-acknowledgment'],
  ] as const) {
    const { original: of, cause } = explained(name, node);
    t.ok(of.acts.length > 5000, `${of.acts.length} acts`);
    t.equal(cause?.rule, rule);
  }
  t.end();
});

longTest('the rule for newer terms is blamed only if the term changes', (t) => {
  const blamedFor = (mistake: string) => {
    const { chapter, node } = bugs.find(({ name }) => name === mistake);
    return causeIn(chapter, hidden(node))?.rule;
  };
  t.equal(blamedFor('candidate-gives-up-its-vote'), 'follow-leader');
  t.equal(blamedFor('deposed-by-any-rejection'), 'adopt-newer-term');
  t.end();
});

const entries = [{ term: 1, command: 'x=1' }];
const withOneEntry = { id: 'A', peers: ['B'], role: 'leader', currentTerm: 1, log: entries };

test("a request that points past its leader's log breaks a line", (t) => {
  const objection = (prevLogIndex) => {
    const message = { type: 'AppendEntries', from: 'A', to: 'B', prevLogIndex, prevLogTerm: 1 };
    const effects = [{ type: 'send', message }];
    return appendEntriesDescribesLog.watch()({
      step: 1,
      node: 'A',
      state: withOneEntry,
      effects,
    })?.[1];
  };
  t.deepEqual([1, 2].map(objection), [undefined, 'A sends B prevLogIndex 2']);
  t.end();
});

test('a node that has counted from 1, and then writes at index 0, is told what from must be', (t) => {
  const first = new FirstIndexValidator();
  const write = (from) =>
    first.checkEffect({ type: 'persist', fields: { log: { from, entries } } }, withOneEntry);
  t.match(write(0), /log indexes must start at 1, as in Figure 2/);
  write(1);
  t.match(write(0), /set `from` to the index of the first entry/);
  t.end();
});
