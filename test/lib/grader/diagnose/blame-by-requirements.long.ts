// A node that is one `step` function has no rules that the grader could swap for ours. Its failure
// is blamed on the step that breaks a requirement of the paper (`cause.line`), and on the rule that
// this requirement belongs to. Each faulty node here is a correct node with a planted mistake.
// `figure2With` edits test/plain/figure-2.ts. An edit is [old, new], in which `$&` is the old text.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { voteIsKept } from '../../../../lib/checks/properties/election.ts';
import { blameByRequirements } from '../../../../lib/grader/diagnose/blame-by-requirements.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { marksRightStep } from '../../../bugs/right-step.ts';
import { variants } from '../../../bugs/variants/variants.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { mistakeNames, mistakes } from '../../../plain/family/mistakes.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { bugNamed, planNamedRuns } from '../witness.ts';

/**
 * Returns the cause of a node's first failure in these runs, and the verdict. `isRightStep` says
 * whether the grader marks a step that the correct node would have taken differently.
 */
function findCause(assignment, { faulty, correct }, ...runs: string[]) {
  const plans = planNamedRuns(assignment, ...runs);
  const verdict = computeVerdict(assignment, faulty, 1, { plans, stopsAtFailure: true });
  const findNoRules = () => undefined;
  const diagnosis = diagnoseWorstFailure(assignment, faulty, verdict, findNoRules);
  return { ...diagnosis.cause, isRightStep: marksRightStep(diagnosis, faulty, correct), verdict };
}

test('classic mistakes get the right step and rule, whatever the node calls its fields', (t) => {
  // A host is a correct design into which a mistake can be planted. A sample keeps this test short.
  const everySixthMistake = mistakeNames.filter((_, index) => index % 6 === 1);
  const witnesses = ['small-commits 0', 'small-repairs 16', 'duplicate-vote 0', 'rounds-of-three'];

  for (const host of [hosts['as-in-the-paper'], hosts['eight-by-term']]) {
    for (const mistake of everySixthMistake) {
      const nodes = { faulty: nodeWith({ ...host, mistake }), correct: nodeWith(host) };

      const { rule, isRightStep } = findCause(assignmentFor(host), nodes, ...witnesses);

      const isRightRule = mistakes[mistake].damages.includes(rule);
      t.ok(isRightStep && isRightRule, `${mistake}: ${rule}`);
    }
  }
  t.end();
});

/** For each requirement, an edit that breaks it. */
const editsByRequirement = {
  // A follower rejects every request for the start of the log.
  'A request that matches is accepted': [
    '=== prevLogTerm;',
    '=== prevLogTerm && prevLogIndex > 0;',
  ],
  // A follower checks that the previous entry exists, but not its term.
  'A request that does not match is rejected': [
    'termAt(node, prevLogIndex) === prevLogTerm',
    'prevLogIndex <= node.log.length',
  ],
  // A follower writes from the first entry that it lacks, not from the first that differs.
  'A conflicting entry is deleted': ['!== entry.term', '=== undefined'],
  // A follower skips the first new entry.
  'Exactly the new entries are appended': ['entries.slice(held)', 'entries.slice(held + 1)'],
  // A follower sends its AppendEntriesReply only if it rejects the request.
  'A follower replies to its leader': [
    "send(node, out, from, { type: 'AppendE",
    'if (!success) $&',
  ],
  // A follower's commitIndex stays at 0.
  'A follower learns what is committed': ['Math.max(node.commitIndex, committed)', '0'],
  // Only a leader applies entries.
  'A committed entry is applied': ['applyCommitted(node, out);', "if (node.role === 'leader') $&"],
  // At a heartbeat timeout, a leader only restarts the timer.
  'A leader keeps sending heartbeats': [
    "'leader') sendHeartbeats(node, out)",
    "'leader') out.push({ type: 'restartTimer', timer: 'heartbeat' })",
  ],
  // A leader never writes a client's command to its log.
  'A leader appends a command': ['writeAfter(node, out, node.log.length,', 'if (false) $&'],
  // The condition for answering after a command is applied never holds.
  'A leader answers its client': ["node.role === 'leader' && term === node.currentTerm", 'false'],
  // The search for an index to commit skips the one right after commitIndex.
  'A leader commits what a majority stores': ['n > node.commitIndex;', 'n > node.commitIndex + 1;'],
  // The condition for lowering nextIndex never holds.
  'A leader backs up after a rejection': ['prevLogIndex > known', 'false'],
  // A follower's reply acknowledges no entries, so the leader sends them again.
  'A leader moves on after an acknowledgment': [
    'prevLogIndex, entryCount });',
    'prevLogIndex, entryCount: 0 });',
  ],
  // AppendEntries never has entries.
  'A leader sends what a follower lacks': ['node.log.slice(prevLogIndex)', '[]'],
  // A node keeps votedFor when it adopts a newer term.
  'A new term begins without a vote': ['term, null)', 'term, node.votedFor)'],
  // A candidate claims that its last entry is from its current term.
  "RequestVote describes the candidate's log": [
    'lastLogTerm: lastTerm(node)',
    'lastLogTerm: node.currentTerm',
  ],
  // A leader claims that its whole log is committed.
  "AppendEntries describes the leader's log": [
    'leaderCommit: node.commitIndex',
    'leaderCommit: node.log.length',
  ],
};

test('the broken requirement is named, both for all of Figure 2 and for an earlier milestone', (t) => {
  const correct = figure2With();
  // One of these runs exposes each of the edits.
  const smallCases = ['small-commits 1', 'small-repairs 1', 'small-repairs 2', 'small-repairs 7'];
  const runsOfMilestone = [...smallCases, 'repairs-logs 0', 'recovery 0'];
  const runsOfFigure2 = [...smallCases, 'replicates 0', 'power-failure 0', 'recovery 0'];

  for (const [requirement, edit] of Object.entries(editsByRequirement)) {
    const nodes = { faulty: figure2With(edit), correct };

    const inMilestone = findCause(assignmentNamed('capstone-repair'), nodes, ...runsOfMilestone);
    const inFigure2 = findCause(assignmentNamed('figure-2'), nodes, ...runsOfFigure2);

    t.deepEqual([inFigure2.line?.name, inFigure2.isRightStep], [requirement, true], requirement);
    t.deepEqual(
      [inMilestone.line?.name, inMilestone.isRightStep, inMilestone.rule],
      [inFigure2.line?.name, inFigure2.isRightStep, inFigure2.rule],
      requirement,
    );
  }
  t.end();
});

test('init is blamed if a node restarts with its whole log committed', (t) => {
  const faulty = figure2With(['commitIndex: 0', 'commitIndex: saved?.log?.lastIndex ?? 0']);
  const nodes = { faulty, correct: figure2With() };

  const { rule, line } = findCause(assignmentNamed('figure-2'), nodes, 'late-refusal 0');

  t.deepEqual([rule, line.name], ['init', 'A restart commits nothing']);
  t.end();
});

test('a vote that is lost in a crash is blamed on init only if the disk had it', (t) => {
  const figure2 = assignmentNamed('figure-2');
  // The other requirements would find the missing write before the crash.
  const requirements = figure2.rubric.requirements.filter(
    ({ property }) => property === voteIsKept,
  );
  const assignment = { ...figure2, rubric: { ...figure2.rubric, requirements } };
  const voteThenRestart = {
    nodes: ['A', 'B', 'C'],
    acts: [
      { type: 'timeout', node: 'A', timer: 'election' },
      { type: 'deliver', message: { type: 'RequestVote', from: 'A', to: 'B' } },
      { type: 'crash', node: 'B' },
      { type: 'restart', node: 'B' },
    ],
  };
  const neverReadsVote = figure2With(['saved?.votedFor ?? null', 'null']);
  const neverSavesVote = figure2With([
    'setTermAndVote(node, out, term, from)',
    'node.votedFor = from',
  ]);

  t.equal(blameByRequirements(assignment, neverReadsVote, voteThenRestart)?.rule, 'init');
  t.equal(blameByRequirements(assignment, neverSavesVote, voteThenRestart)?.rule, undefined);
  t.end();
});

/**
 * Like `findCause`, for the runs of one script. Both the faulty and the correct node get the
 * `harmlessEdits`. `facts` is the evidence that the grader gives for the broken requirement.
 */
function findCauseInScript(scriptName: string, { mistake, harmlessEdits = [] }) {
  const faulty = figure2With(...harmlessEdits, mistake);
  const correct = figure2With(...harmlessEdits);
  const cause = findCause(assignmentNamed('figure-2'), { faulty, correct }, scriptName);
  return { ...cause, facts: cause.line?.facts.map(({ says }) => says).join('; ') ?? '' };
}

test("a request that misstates the leader's log is quoted, and its sender is blamed", (t) => {
  // `termAt` returns the term of the last entry for index 0, instead of 0.
  const mistake = ['index === 0 ? 0', 'index === 0 ? lastTerm(node)'];

  const { facts, isRightStep } = findCauseInScript('replicates', { mistake });

  // "the request from A has prevLogIndex 0, prevLogTerm 1 (the log of A has no entry there), …"
  t.match(facts, /prevLogIndex 0, prevLogTerm 1 \(the log of . has no entry there\)/);
  t.ok(isRightStep);
  t.end();
});

test('an exception is blamed on the earlier step that sets nextIndex beyond the log', (t) => {
  // A leader adds the acknowledged entries to nextIndex twice.
  const mistake = ['[from]: match + 1', '[from]: match + 1 + entryCount'];
  // Looking up prevLogTerm now throws beyond the end of the log, instead of returning 0.
  const throwsBeyondLog = [
    'termAt(node, prevLogIndex) ?? 0',
    'prevLogIndex && node.log[prevLogIndex - 1].term',
  ];

  const { isRightStep, verdict } = findCauseInScript('steady-leader', {
    mistake,
    harmlessEdits: [throwsBeyondLog],
  });

  t.ok(isRightStep);
  t.ok(verdict.threw);
  const brokenChecks = verdict.departures.flatMap(({ check }) => check?.property.name ?? []);
  t.deepEqual(brokenChecks, [], 'no check objects that the failed step did not restart its timer');
  t.end();
});

test('a write that corrupts the disk is blamed, and not the later reply that relies on it', (t) => {
  // At each RequestVote, a node appends a second copy of its log to the one on disk.
  const mistake = [
    'const isFree =',
    "out.push({ type: 'persist', fields: { log: { from: node.log.length + 1, entries: node.log } } }); $&",
  ];

  const { facts, isRightStep } = findCauseInScript('power-failure', { mistake });

  // "a write leaves B with t1 a=2 at index 2 on its disk, and no entry in its memory; …"
  t.match(facts, /at index \d+ on its disk, and no entry in its memory/);
  t.ok(isRightStep);
  t.end();
});

test('a follower that replies before its write is on disk is told what success means', (t) => {
  // A follower writes new entries lazily, without a reply, but then acknowledges a later request.
  const mistake = [
    'if (held >= 0) writeAfter(node, out, prevLogIndex + held, entries.slice(held));',
    '$& if (held >= 0) return void (out.at(-1).lazily = true);',
  ];

  const { facts } = findCauseInScript('replicates', { mistake });

  // The wildcard matches "B sends AppendEntriesReply (success true, …) to A, and in our protocol,".
  t.match(
    facts,
    /does not wait for the write to reach its disk; .* a successful reply means that the follower's whole log is on disk/,
  );
  t.end();
});

test('a voter that is too strict is told how logs compare', (t) => {
  // A later last term is no longer enough: the candidate's log must be at least as long, too.
  const mistake = ['lastLogTerm > lastTerm(node)', '$& && lastLogIndex >= node.log.length'];

  const { line } = findCauseInScript('longer-but-older', { mistake });

  t.match(line.says, /last entry has the later term is more up to date\. If those terms are equal/);
  t.end();
});

test('a node that raises its term while it asks for pre-votes is told exactly that', (t) => {
  const { chapter, node, witnesses } = bugNamed('pre-candidate-starts-a-term');
  const assignment = assignmentNamed(chapter);

  const { line } = findCause(assignment, { faulty: node, correct: assignment.node }, ...witnesses);

  t.match(line.facts[0].says, /from term 0 to term 1 during its round of pre-votes/);
  t.end();
});

/** Correct nodes that don't follow Figure 2 to the letter. */
const correctVariants = [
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
].map((name) => variants.find((variant) => variant.name === name));

test('a correct node that departs from Figure 2 breaks no requirement', (t) => {
  const variantCases = correctVariants.map(({ name, chapter, node }) => ({
    name,
    assignment: assignmentNamed(chapter),
    node,
  }));
  // The last four hosts range from 'unlimited-pipelined' to 'with-everything'.
  const hostCases = Object.entries(hosts)
    .slice(-4)
    .map(([name, host]) => ({ name, assignment: assignmentFor(host), node: nodeWith(host) }));
  // Scripts such as rounds-of-five, recovery, deaf-leader, and power-failure.
  const scriptsWithFaults = /rounds|recovery|deaf|power/;

  for (const { name, assignment, node } of [...variantCases, ...hostCases]) {
    const plans = planRuns(assignment, 1).filter(
      ({ seed, script }) => seed === 0 && scriptsWithFaults.test(script.name),
    );

    const brokenRequirements = plans.flatMap((plan) => {
      const { acts } = playPlan(plan, node, assignment.rubric, { checks: [], maxThrows: 1 });
      const run = { nodes: plan.script.nodes(0), start: plan.start, acts };
      return blameByRequirements(assignment, node, run)?.line.name ?? [];
    });

    t.deepEqual(brokenRequirements, [], name);
  }
  t.end();
});

/** Mistakes that can be planted in any node's `step`, by the rule that they damage. */
const faultySteps = {
  /** Unsafe: a voter takes every candidate's log to be up to date. */
  'grant-vote'(node, state, event) {
    const asksForVote = event.type.endsWith('Vote');
    return node.step(state, asksForVote ? { ...event, lastLogTerm: Infinity } : event);
  },
  /** Safe, but stalls: no client is told that its command has been applied. */
  'apply-committed'(node, ...args) {
    const { state, effects } = node.step(...args);
    return { state, effects: effects.filter(({ applied }) => !applied) };
  },
};

test('if a node has a mistake and a harmless departure from Figure 2, the mistake is blamed', (t) => {
  const witnesses = ['small-repairs 1', 'recovery 0'];

  for (const { name, chapter, node: correct } of correctVariants) {
    for (const [damagedRule, faultyStep] of Object.entries(faultySteps)) {
      const faulty = {
        init: (...args) => correct.init(...args),
        step: (...args) => faultyStep(correct, ...args),
      };

      const { rule, isRightStep } = findCause(
        assignmentNamed(chapter),
        { faulty, correct },
        ...witnesses,
      );

      t.deepEqual([rule, isRightStep], [damagedRule, true], name);
    }
  }
  t.end();
});
