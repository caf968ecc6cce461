// A failure is told by the recorded steps that led to it. Each node is a correct one with one mistake.

import test from 'tape';
import { writeDebugSteps } from '../../../../apps/grader/debug/write-steps.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { buildDiagnostic } from '../../../../lib/grader/describe/describe.ts';
import { selectStepsToNarrate } from '../../../../lib/grader/describe/select-steps.ts';
import { blameByRequirements } from '../../../../lib/grader/diagnose/blame-by-requirements.ts';
import { recordSteps } from '../../../../lib/grader/diagnose/recorded-steps.ts';
import { renderFullText, renderProblem } from '../../../../lib/grader/render/render.ts';
import { layOutProblem } from '../../../../lib/grader/render/screen.ts';
import { layOutSteps } from '../../../../lib/grader/render/steps.ts';
import { formatReplayCommands, quoteBehindBar } from '../../../../lib/grader/report/text.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { describeStep } from '../../../../lib/trace/describe.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import figure2 from '../../../plain/figure-2.ts';
import { chapterNamed } from '../../../support.ts';

const patched = (patch, node = figure2) => ({
  init: node.init,
  step: (before, event) => patch(node.step(before, event), event, before),
});

/** Plays only the failing run, and describes it as a violation of the first check that it breaks, or else as a missed goal. */
function told(node, nodes: string, script: (run: Run) => void, name = 'figure-2') {
  const assignment = assignmentNamed(name);
  const checks = assignment.rubric.checks.filter(({ stake }) => stake !== 'difference');
  const properties = checks.map(({ property }) => property);
  const run = new Run(node, { nodes: [...nodes], seed: 1, properties });
  try {
    script(run);
  } catch (error) {
    if (!run.violation) throw error;
  }
  const { violation } = run;
  const check = checks.find(({ property }) => property.name === violation?.property);
  const shortest = {
    nodes: [...nodes],
    acts: run.acts.slice(0, violation?.later.step),
    plan: { script: {} },
    ...(check
      ? { kind: 'check', check, violation, harm: check.harm }
      : { kind: 'miss', harm: 'No answer.', problem: 'nothing is committed' }),
  };
  const cause = blameByRequirements(assignment, node, shortest);
  const diagnostic = buildDiagnostic(assignment, {
    shortest,
    cause,
    steps: recordSteps(node, shortest),
  });
  const { verdict, details } = renderFullText(diagnostic);
  const screen = layOutProblem('✗', renderProblem(diagnostic), { columns: 80, rows: 21 });
  return { full: flat([verdict, details]), screen: screen.map(stripStyles), cause };
}

const timeout = { type: 'timeout', node: 'A', timer: 'election' };

const flat = (rows: readonly string[]) => rows.join(' ').replace(/\s+/g, ' ');

function elect(run: Run) {
  run.timeout('A');
  run.settle();
}

const countsTwice = {
  init: figure2.init,
  step(before, event) {
    const voters = before.voters.map((id) => (id === event.from ? `${id}'` : id));
    return figure2.step({ ...before, voters }, event);
  },
};

function duplicateVote(run: Run) {
  const vote = { type: 'RequestVoteReply', from: 'B', to: 'A' };
  run.timeout('A');
  run.act({ type: 'deliver', message: { type: 'RequestVote', from: 'A', to: 'B' } });
  for (const type of ['duplicate', 'deliver', 'deliver']) run.act({ type, message: vote });
}

test('a vote that is counted twice is told as a copy, with the field that counts it', (t) => {
  const { full, screen, cause } = told(countsTwice, 'ABCD', duplicateVote);
  for (const text of [full, flat(screen)]) {
    t.match(text, /That breaks "A leader has a majority" \(§5\.2/);
    t.match(text, /The risk: two nodes can lead the same term/);
    t.doesNotMatch(text, /The mistake shows/);
    t.notOk(text.includes(cause.rule), 'no rule of ours is named');
  }
  const marked = screen.findIndex((row) => row.startsWith('▶'));
  t.deepEqual(screen.slice(marked - 2, marked + 4), [
    '  2  B  RequestVote from A       currentTerm 1, votedFor A',
    '  4  A  RequestVoteReply from B  voters [A, B]',
    '▶ 5  A  gets    RequestVoteReply from B (a copy of step 4): voteGranted true,',
    '                term 1',
    '        sets    role candidate → leader, matchIndex {} → {B 0, C 0, D 0},',
    "                nextIndex {} → {B 1, C 1, D 1}, voters [A, B] → [A, B', B],",
  ]);
  t.equal(cause.rule, 'count-vote', 'but the result formats keep it');
  t.end();
});

test('the writes before a crash are told in order, also one that equals an earlier one', (t) => {
  const wipe = { type: 'persist', fields: { currentTerm: 0, votedFor: null } };
  const wipesFirst = patched(({ state, effects }) => ({
    state,
    effects: effects.flatMap((each) => (each.type === 'persist' ? [wipe, each] : each)),
  }));
  const acts = [
    { type: 'timeout', node: 'B', timer: 'election' },
    { type: 'deliver', message: { type: 'RequestVote', from: 'B', to: 'A' }, crashAfter: 3 },
  ];
  const shortest = { nodes: ['A', 'B', 'C'], acts, kind: 'miss' };
  const steps = recordSteps(wipesFirst, shortest);
  const [step] = selectStepsToNarrate({ shortest, steps, cause: { step: 2 } });
  t.deepEqual(
    layOutSteps([step], 80)
      .slice(-4)
      .map((row) => row.trim()),
    [
      'writes   currentTerm 0, votedFor none',
      'writes   currentTerm 1, votedFor none',
      'writes   currentTerm 0, votedFor none',
      'crashes  midway',
    ],
  );
  t.end();
});

test('the stepper, too, keeps a write that undoes the one before it', (t) => {
  const [wipe, write] = [0, 1].map((currentTerm) => ({ type: 'persist', fields: { currentTerm } }));
  const step = {
    act: { ...timeout, crashAfter: 4 },
    node: 'A',
    effects: [wipe, write, wipe, wipe],
  };
  t.deepEqual(
    describeStep(step, {}, chapterNamed('08-persistence').node).other.effects,
    [0, 1, 0].map((term) => `writes to disk: currentTerm ${term}`),
  );
  t.end();
});

test('a candidate that wins and resigns in one step is not called a follower that appends', (t) => {
  const entry = { term: 1, command: 'no-op' };
  const resigns = patched(({ state, effects }) =>
    state.role === 'leader'
      ? { state: { ...state, role: 'follower', log: [entry] }, effects: [] }
      : { state, effects },
  );
  t.match(told(resigns, 'AB', elect).full, /on winning term 1, but A steps down in the same step/);
  t.end();
});

test('a stall shows the request, the reply, and the step that receives it', (t) => {
  const frozen = patched(({ state, effects }) => ({
    state,
    effects: effects.map((each) =>
      each.message?.success ? { ...each, message: { ...each.message, entryCount: 0 } } : each,
    ),
  }));
  const { full, screen } = told(frozen, 'AB', (run) => {
    elect(run);
    run.request('A', 'x=1');
    run.runFor(500);
  });
  for (const text of [full, flat(screen)]) {
    t.match(
      text,
      /▶ (\d+) B gets AppendEntries .*x=1.*entryCount 0.*▶ (\d+) A gets AppendEntriesReply .*sets nothing.*might be in step \1, .* or in step \2,/s,
    );
  }
  t.ok(screen.length <= 21 && screen.every(({ length }) => length <= 80));
  t.end();
});

test('if the fault can be in either of two steps, each has a command to debug it', (t) => {
  const requests = new Map([3, 5].map((step) => [step, '{}']));
  const runs = { folder: createFolderWith({}), program: 'raft.py' };
  t.match(
    formatReplayCommands(writeDebugSteps(requests, runs, 'elect', [5, 3]), false).join('\n'),
    /^Debug step 3: .*3\.json'?\nDebug step 5: .*5\.json'?$/,
  );
  t.end();
});

test('a follower that is counted when its message is sent is told with that message', (t) => {
  const countsOnSending = patched(({ state, effects }, { type }) => ({
    state: type === 'ClientRequest' ? { ...state, matchIndex: { B: 1, C: 0 } } : state,
    effects,
  }));
  const { full } = told(countsOnSending, 'ABC', (run) => {
    elect(run);
    run.request('A', 'x=1');
  });
  t.match(full, /▶ \d+ .*matchIndex\.B 0 → 1.*sends AppendEntries to B and C/);
  t.match(full, /The risk: a committed entry can be lost/);
  t.end();
});

test('a round of pre-votes that outlives a heartbeat is told with that heartbeat', (t) => {
  const { node } = chapterNamed('07-prevote');
  const keepsPolling = {
    init: node.init,
    step(before, event) {
      const isLate = before.polling && event.type === 'PreVoteReply';
      const polled = { ...before, role: 'pre-candidate', preVotesGranted: [before.id] };
      const { state, effects } = node.step(isLate ? polled : before, event);
      const polling = state.role === 'pre-candidate' || (before.polling && !isLate);
      return { state: { ...state, polling: polling && state.id === 'B' }, effects };
    },
  };
  const script = (run: Run) => {
    elect(run);
    for (const id of ['B', 'C']) run.timeout(id, 'contact');
    run.timeout('B');
    run.act({ type: 'deliver', message: { type: 'PreVote', from: 'B', to: 'C' } });
    run.timeout('A', 'heartbeat');
    run.act({ type: 'deliver', message: { type: 'AppendEntries', from: 'A', to: 'B' } });
    run.act({ type: 'deliver', message: { type: 'PreVoteReply', from: 'C', to: 'B' } });
  };
  const { full } = told(keepsPolling, 'ABC', script, '07-prevote');
  t.match(full, /^In step (\d+), B hears from a leader.*polling true.* \1 B Append/s);
  t.end();
});

/** The step that is told when a cluster of two takes these acts, of which the last one is at fault. */
function lastOf(node, ...acts) {
  const shortest = { nodes: ['A', 'B'], acts, kind: 'miss' };
  const steps = recordSteps(node, shortest);
  const rows = layOutSteps(
    selectStepsToNarrate({ shortest, steps, cause: { step: acts.length } }).slice(0, 1),
    76,
  );
  return { rows, says: flat(rows) };
}

test('a mark that no requirement has found is only where the mistake shows', (t) => {
  const throws = patched(() => {
    throw new Error('oops');
  });
  const fact = { step: 1, says: 'A throws' };
  const violation = { earlier: fact, later: fact };
  const shortest = { nodes: ['A'], acts: [timeout], kind: 'throw', harm: '', plan: {}, violation };
  const said = buildDiagnostic(assignmentNamed('figure-2'), {
    shortest,
    steps: recordSteps(throws, shortest),
  });
  t.match(renderFullText(said).details, /The mistake shows up in step 1, .*▶ 1 .*throws/s);
  t.end();
});

test('a receiver is named once, and of a long value only the difference is told', (t) => {
  const machine = Object.fromEntries([...'abcdefghijklmnopqrst'].map((key) => [key, 1]));
  const node = patched(({ state, effects }) => ({
    state: {
      ...state,
      machine: {
        ...machine,
        r: state.currentTerm,
        s: 0,
        t: -state.currentTerm,
        u: state.currentTerm,
      },
    },
    effects: [...effects, ...effects.filter(({ type }) => type === 'send')],
  }));
  const { says } = lastOf(node, timeout, timeout);
  t.match(says, /machine\.r 1 → 2, machine\.t -1 → -2, machine\.u 1 → 2 /);
  t.match(says, /sends RequestVote to B \(twice\)/);
  t.end();
});

test('a gap in the sequence of a client is said to be allowed', (t) => {
  const asks = (sequence) => ({
    type: 'request',
    node: 'A',
    command: 'x=1',
    client: 'Ann',
    sequence,
  });
  t.match(lastOf(figure2, asks(3)).says, /no request 2.*sequence numbers can skip/);
  t.doesNotMatch(lastOf(figure2, asks(2), asks(3)).says, /sequence numbers can skip/);
  t.end();
});

test('a message that a later one has overtaken is told with the step that sent it', (t) => {
  const request = { type: 'RequestVote', from: 'A', to: 'B' };
  const deliver = (message) => ({ type: 'deliver', message });
  const { says } = lastOf(
    figure2,
    timeout,
    timeout,
    deliver({ ...request, nth: 2 }),
    deliver(request),
  );
  t.match(says, /RequestVote from A \(sent in step 1, and overtaken\): .*term 1/);
  t.end();
});

test("a hostile node's values stay bounded text, without what is private", (t) => {
  const fields = Array.from({ length: 500 }, (_, at) => [`field${at}`, 'x'.repeat(10_000)]);
  const hostile = patched(({ state, effects }) => ({
    state: {
      ...state,
      ...Object.fromEntries(fields),
    },
    effects: [...fields.map(([name]) => ({ type: 'persist', fields: { [name]: 1 } })), ...effects],
  }));
  const { length } = lastOf(hostile, timeout).says;
  t.ok(length < 700, `${length} characters`);
  const own = {
    $private: 'secret',
    a: '\u001b[2J\n▶ step 9',
    b: { lastIncludedIndex: 1, entries: 5 },
  };
  const step = lastOf(
    patched(({ state, effects }) => ({ state: { ...state, ...own }, effects })),
    timeout,
  );
  t.match(step.says, /a = \ufffd\[2J\ufffd▶ step 9/);
  t.doesNotMatch(step.says, /secret/);
  t.equal(quoteBehindBar(step.rows.join('\n')).filter((row) => row.startsWith('  │ ▶')).length, 1);
  t.end();
});
