// For a node without rules, the cause is a step in which it differs from the correct node that it was made from.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { blameByRequirements } from '../../../../lib/grader/diagnose/blame-by-requirements.ts';
import { replaySteps } from '../../../../lib/grader/diagnose/evidence.ts';
import { diagnose } from '../../../../lib/grader/diagnose/diagnose.ts';
import { judge } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { play } from '../../../../lib/grader/judge/play.ts';
import { sameContent } from '../../../../lib/node/canonical.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { variants } from '../../../bugs/variants/variants.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { mistakeNames, mistakes } from '../../../plain/family/mistakes.ts';
import { nodeWith } from '../../../plain/family/node.ts';

/** The cause of a node's first failure, and whether it shows a step that the correct node takes differently. */
function blamed(
  assignment,
  node,
  correct,
  isPlayed = ({ seed, kind }) => seed === 0 || kind === 'small',
) {
  const plans = planRuns(assignment, 1).filter(isPlayed);
  const verdict = judge(assignment, node, 1, { plans, stopsAtFailure: true });
  const { cause, shortest } = diagnose(assignment, node, verdict, () => undefined);
  const isRightStep = replaySteps(node, shortest).steps.some(
    ({ number, before, event }) =>
      [cause?.step, cause?.line.otherStep].includes(number) &&
      !sameContent(node.step(before, event), correct.step(before, event)),
  );
  return { ...cause, isRightStep };
}

test('classic mistakes get the right step and rule, whatever their fields are called', (t) => {
  for (const host of [hosts['as-in-the-paper'], hosts['eight-by-term']]) {
    for (const mistake of mistakeNames.filter((_, place) => place % 6 === 1)) {
      const { rule, isRightStep } = blamed(
        assignmentFor(host),
        nodeWith({ ...host, mistake }),
        nodeWith(host),
        ({ goal }) => !goal,
      );
      t.ok(isRightStep && mistakes[mistake].damages.includes(rule), `${mistake}: ${rule}`);
    }
  }
  t.end();
});

const edits = {
  'A request that matches is accepted': [
    '=== prevLogTerm;',
    '=== prevLogTerm && prevLogIndex > 0;',
  ],
  'A request that does not match is rejected': [
    'termAt(node, prevLogIndex) === prevLogTerm',
    'prevLogIndex <= node.log.length',
  ],
  'A conflicting entry is deleted': ['!== entry.term', '=== undefined'],
  'Exactly the new entries are appended': ['entries.slice(held)', 'entries.slice(held + 1)'],
  'A follower replies to its leader': [
    "send(node, out, from, { type: 'AppendE",
    'if (!success) $&',
  ],
  'A follower learns what is committed': ['Math.max(node.commitIndex, committed)', '0'],
  'A committed entry is applied': ['applyCommitted(node, out);', "if (node.role === 'leader') $&"],
  'A leader keeps sending heartbeats': [
    "'leader') sendHeartbeats(node, out)",
    "'leader') out.push({ type: 'restartTimer', timer: 'heartbeat' })",
  ],
  'A leader appends a command': ['writeAfter(node, out, node.log.length,', 'if (false) $&'],
  'A leader answers its client': ["node.role === 'leader' && term === node.currentTerm", 'false'],
  'A leader commits what a majority stores': ['n > node.commitIndex;', 'n > node.commitIndex + 1;'],
  'A leader backs up after a rejection': ['prevLogIndex > known', 'false'],
  'A leader moves on after an acknowledgment': [
    'prevLogIndex, entryCount });',
    'prevLogIndex, entryCount: 0 });',
  ],
  'A leader sends what a follower lacks': ['node.log.slice(prevLogIndex)', '[]'],
  'A new term begins without a vote': ['term, null)', 'term, node.votedFor)'],
  "RequestVote describes the candidate's log": [
    'lastLogTerm: lastTerm(node)',
    'lastLogTerm: node.currentTerm',
  ],
  "AppendEntries describes the leader's log": [
    'leaderCommit: node.commitIndex',
    'leaderCommit: node.log.length',
  ],
};

test('the line that a node breaks is named, in a milestone as under Figure 2', (t) => {
  const correct = figure2With();
  for (const [name, edit] of Object.entries(edits)) {
    const node = figure2With(edit);
    const [early, whole] = ['capstone-repair', 'figure-2'].map((each) => {
      const { line, rule, isRightStep } = blamed(assignmentNamed(each), node, correct);
      return [line?.name, isRightStep, rule];
    });
    t.deepEqual(whole.slice(0, 2), [name, true], name);
    t.deepEqual(early, whole, name);
  }
  t.end();
});

test('a node that restarts with its whole log committed is wrong in init', (t) => {
  const node = figure2With(['commitIndex: 0', 'commitIndex: saved?.log?.lastIndex ?? 0']);
  const { rule, line } = blamed(assignmentNamed('figure-2'), node, node);
  t.deepEqual([rule, line.name], ['init', 'A restart commits nothing']);
  t.end();
});

/** Correct nodes that don't follow Figure 2 to the letter. */
const departing = [
  'pipelining',
  'batched-commands',
  'empty-heartbeats',
  'cut-while-refusing',
  'commit-at-heartbeat',
  'applied-one-by-one',
  'half-of-an-even-number-commits',
  'timer-restarted-by-a-newer-term',
  'next-index-zero',
  'cut-off-leader-refuses-commands',
  'leader-writes-in-parallel',
  'own-names-for-fields',
].map((name) => variants.find((each) => each.name === name));

test('a harmless departure breaks no line', (t) => {
  const family = Object.entries(hosts)
    .slice(-4)
    .map(([name, host]) => [name, assignmentFor(host), nodeWith(host)]);
  const zoo = departing.map(({ name, chapter, node }) => [name, assignmentNamed(chapter), node]);
  for (const [name, assignment, node] of [...zoo, ...family]) {
    const plans = planRuns(assignment, 1).filter(
      ({ seed, script }) => seed === 0 && /rounds|recovery|deaf|power/.test(script.name),
    );
    const broken = plans.flatMap((plan) => {
      const { acts } = play(plan, node, assignment.rubric, { checks: [], maxThrows: 1 });
      const run = { nodes: plan.script.nodes(0), start: plan.start, acts };
      return blameByRequirements(assignment, node, run)?.line.name ?? [];
    });
    t.deepEqual(broken, [], name);
  }
  t.end();
});

/** By the rule that it damages: a mistake that can be planted in any node. One is unsafe, and one stalls. */
const planted = {
  'grant-vote': (node, state, event) =>
    node.step(state, event.type.endsWith('Vote') ? { ...event, lastLogTerm: Infinity } : event),
  'apply-committed'(node, ...given) {
    const { state, effects } = node.step(...given);
    return { state, effects: effects.filter(({ applied }) => !applied) };
  },
};

test('beside a harmless departure, the mistake is the cause', (t) => {
  for (const { name, chapter, node } of departing) {
    for (const [damaged, step] of Object.entries(planted)) {
      const faulty = {
        init: (...given) => node.init(...given),
        step: (...given) => step(node, ...given),
      };
      const { rule, isRightStep } = blamed(assignmentNamed(chapter), faulty, node);
      t.deepEqual([rule, isRightStep], [damaged, true], name);
    }
  }
  t.end();
});
