// For a node without rules, the cause is a step in which it differs from the correct node that it was made from.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { voteIsKept } from '../../../../lib/checks/properties/election.ts';
import { blameByRequirements } from '../../../../lib/grader/diagnose/blame-by-requirements.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { marksRightStep } from '../../../bugs/right-step.ts';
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
  const verdict = computeVerdict(assignment, node, 1, { plans, stopsAtFailure: true });
  const diagnosis = diagnoseWorstFailure(assignment, node, verdict, () => undefined);
  return { ...diagnosis.cause, isRightStep: marksRightStep(diagnosis, node, correct), verdict };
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

test('a vote that a crash loses is blamed on init only if the disk had it', (t) => {
  const whole = assignmentNamed('figure-2');
  // The other requirements would find the missing write before the crash.
  const requirements = whole.rubric.requirements.filter(({ property }) => property === voteIsKept);
  const assignment = { ...whole, rubric: { ...whole.rubric, requirements } };
  const acts = [
    { type: 'timeout', node: 'A', timer: 'election' },
    { type: 'deliver', message: { type: 'RequestVote', from: 'A', to: 'B' } },
    { type: 'crash', node: 'B' },
    { type: 'restart', node: 'B' },
  ];
  const blamedWith = (edit) =>
    blameByRequirements(assignment, figure2With(edit), { nodes: ['A', 'B', 'C'], acts })?.rule;
  t.equal(blamedWith(['saved?.votedFor ?? null', 'null']), 'init');
  t.equal(blamedWith(['setTermAndVote(node, out, term, from)', 'node.votedFor = from']), undefined);
  t.end();
});

/** Plays one script with Figure 2, which has a mistake, and possibly harmless edits. */
function blamedIn(name: string, mistake, ...design) {
  const found = blamed(
    assignmentNamed('figure-2'),
    figure2With(...design, mistake),
    figure2With(...design),
    ({ script }) => script.name === name,
  );
  return { ...found, facts: found.line?.facts.map(({ says }) => says).join('; ') ?? '' };
}

test('a request that misstates its sender is quoted as it is, and its sender is marked', (t) => {
  const { facts, isRightStep } = blamedIn('replicates', [
    'index === 0 ? 0',
    'index === 0 ? lastTerm(node)',
  ]);
  t.match(facts, /prevLogIndex 0, prevLogTerm 1 \(the log of . has no entry there\)/);
  t.ok(isRightStep);
  t.end();
});

test('a throw is traced to a nextIndex beyond the log, and the timer that it stops is no finding', (t) => {
  const { isRightStep, verdict } = blamedIn(
    'steady-leader',
    ['[from]: match + 1', '[from]: match + 1 + entryCount'],
    ['termAt(node, prevLogIndex) ?? 0', 'prevLogIndex && node.log[prevLogIndex - 1].term'],
  );
  t.ok(isRightStep);
  t.ok(verdict.threw);
  t.deepEqual(
    verdict.departures.flatMap(({ check }) => check?.property.name ?? []),
    [],
  );
  t.end();
});

test('a write that spoils the disk is marked, and not the next reply', (t) => {
  const { facts, isRightStep } = blamedIn('power-failure', [
    'const isFree =',
    "out.push({ type: 'persist', fields: { log: { from: node.log.length + 1, entries: node.log } } }); $&",
  ]);
  t.match(facts, /at index \d+ on its disk, and no entry in its memory/);
  t.ok(isRightStep);
  t.end();
});

test('a node that acknowledges less than its log is told what we take success to mean', (t) => {
  const { facts } = blamedIn('replicates', [
    'if (held >= 0) writeAfter(node, out, prevLogIndex + held, entries.slice(held));',
    '$& if (held >= 0) return void (out.at(-1).lazily = true);',
  ]);
  t.match(
    facts,
    /does not wait for the write to reach its disk; .* a successful reply means that the follower's whole log is on disk/,
  );
  t.end();
});

test('a voter that is too strict is told how logs compare', (t) => {
  const { line } = blamedIn('longer-but-older', [
    'lastLogTerm > lastTerm(node)',
    '$& && lastLogIndex >= node.log.length',
  ]);
  t.match(line.says, /last entry has the later term is more up to date\. If those terms are equal/);
  t.end();
});

test('a node that changes its term while it asks for pre-votes is not said to lack a yes', (t) => {
  const { chapter, node } = bugs.find(({ name }) => name === 'pre-candidate-starts-a-term');
  const { line } = blamed(assignmentNamed(chapter), node, node);
  t.match(line.facts[0].says, /from term 0 to term 1 during its round of pre-votes/);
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
      const { acts } = playPlan(plan, node, assignment.rubric, { checks: [], maxThrows: 1 });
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
