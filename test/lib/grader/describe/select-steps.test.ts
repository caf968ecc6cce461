// The grader explains a failure by listing the steps of the run that led to it, with ▶ at each step
// that may be at fault. These tests check which steps it selects and how it words them. Most plant
// one mistake in `figure2`, a correct node that does only what Figure 2 of the paper says.
// An act is one thing done to the cluster, such as delivering a message. Each act makes one step.

import test from 'tape';
import { writeDebugSteps } from '../../../../apps/grader/debug/write-steps.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { buildExplanation } from '../../../../lib/grader/describe/describe.ts';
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

const terminal = { columns: 80, rows: 21 };

const electionTimeoutOfA = { type: 'timeout', node: 'A', timer: 'election' };
const deliveryOf = (message) => ({ type: 'deliver', message });

/** Joins wrapped rows into one line, with single spaces. */
const joinRows = (rows: readonly string[]) => rows.join(' ').replace(/\s+/g, ' ');

/** Returns `figure2`, except that `patch` rewrites the `{ state, effects }` of each step. */
const patchFigure2 = (patch) => ({
  init: figure2.init,
  step: (before, event) => patch(figure2.step(before, event), event),
});

/**
 * Plays a script, and explains its run as a violation of the first check that it breaks, or else as
 * a missed goal. Returns the `full` text on one line, the rows of the short form that fits the
 * `screen`, the broken `check`, and the `cause` that the grader found.
 */
function explainRun(node, nodes: string[], script: (run: Run) => void, chapter = 'figure-2') {
  const assignment = assignmentNamed(chapter);
  // A `difference` only departs from our lesson, and is no failure.
  const checks = assignment.rubric.checks.filter(({ stake }) => stake !== 'difference');
  const properties = checks.map(({ property }) => property);

  const run = new Run(node, { nodes, seed: 1, properties });
  try {
    script(run);
  } catch (error) {
    // After a violation, the rest of the script doesn't matter.
    if (!run.violation) throw error;
  }

  // The grader would shrink a failing run to its `shortest` form. These are used as they are.
  const { violation } = run;
  const check = checks.find(({ property }) => property.name === violation?.property);
  const shortest = {
    nodes,
    acts: run.acts.slice(0, violation?.later.step),
    plan: { script: {} },
    ...(check
      ? { kind: 'check', check, violation, harm: check.harm }
      : { kind: 'miss', harm: 'No answer.', problem: 'nothing is committed' }),
  };
  const cause = blameByRequirements(assignment, node, shortest);
  const steps = recordSteps(node, shortest);
  const explanation = buildExplanation(assignment, { shortest, cause, steps });

  const { verdict, details } = renderFullText(explanation);
  const screen = layOutProblem('✗', renderProblem(explanation), terminal);
  return { full: joinRows([verdict, details]), screen: screen.map(stripStyles), check, cause };
}

/** Plays these acts, blames the last one, and returns the first step that is selected. */
function selectBlamedStep(node, nodes: string[], acts) {
  const shortest = { nodes, acts, kind: 'miss' };
  const steps = recordSteps(node, shortest);
  return selectStepsToNarrate({ shortest, steps, cause: { step: acts.length } })[0];
}

/** Plays these acts with the nodes A and B, and returns the last step as rows and as one line. */
function narrateLastStep(node, acts) {
  const rows = layOutSteps([selectBlamedStep(node, ['A', 'B'], acts)], 76);
  return { rows, text: joinRows(rows) };
}

function electA(run: Run) {
  run.timeout('A');
  run.settle();
}

test('a vote that is counted twice is shown as a copy, with the field that counts it', (t) => {
  // The node renames an earlier vote from B to B', so it doesn't notice that B has voted before.
  const countsTwice = {
    init: figure2.init,
    step(before, event) {
      const voters = before.voters.map((id) => (id === event.from ? `${id}'` : id));
      return figure2.step({ ...before, voters }, event);
    },
  };
  function deliverVoteTwice(run: Run) {
    const vote = { type: 'RequestVoteReply', from: 'B', to: 'A' };
    run.timeout('A');
    run.act(deliveryOf({ type: 'RequestVote', from: 'A', to: 'B' }));
    run.act({ type: 'duplicate', message: vote });
    run.act(deliveryOf(vote));
    run.act(deliveryOf(vote));
  }

  const nodes = ['A', 'B', 'C', 'D'];
  const { full, screen, check, cause } = explainRun(countsTwice, nodes, deliverVoteTwice);

  t.equal(check.property.name, 'A leader has a majority');
  for (const text of [full, joinRows(screen)]) {
    t.ok(text.includes(`"${check.property.name}" (${check.property.paper})`), 'the check is cited');
    t.ok(text.toLowerCase().includes(check.harm.toLowerCase()), 'its harm is told');
    // "The mistake shows up in step …" is only for a failure whose cause is unknown.
    t.doesNotMatch(text, /The mistake shows/);
    t.notOk(text.includes(cause.rule), 'no rule of ours is named, since this node has no rules');
  }
  const markedRow = screen.findIndex((row) => row.startsWith('▶'));
  t.deepEqual(screen.slice(markedRow - 2, markedRow + 4), [
    '  2  B  RequestVote from A       currentTerm 1, votedFor A',
    '  4  A  RequestVoteReply from B  voters [A, B]',
    '▶ 5  A  gets    RequestVoteReply from B (a copy of step 4): voteGranted true,',
    '                term 1',
    '        sets    role candidate → leader, matchIndex {} → {B 0, C 0, D 0},',
    "                nextIndex {} → {B 1, C 1, D 1}, voters [A, B] → [A, B', B],",
  ]);
  t.equal(cause.rule, 'count-vote', 'the cause still has the rule, for the result formats');
  t.end();
});

test('the writes before a crash are listed in order, even one that repeats an earlier one', (t) => {
  const wipe = { type: 'persist', fields: { currentTerm: 0, votedFor: null } };
  const wipesBeforeEachWrite = patchFigure2(({ state, effects }) => ({
    state,
    effects: effects.flatMap((effect) => (effect.type === 'persist' ? [wipe, effect] : effect)),
  }));
  // A would wipe, write the new term, wipe, and write its vote. It crashes after three of those.
  const acts = [
    { type: 'timeout', node: 'B', timer: 'election' },
    { type: 'deliver', message: { type: 'RequestVote', from: 'B', to: 'A' }, crashAfter: 3 },
  ];

  const step = selectBlamedStep(wipesBeforeEachWrite, ['A', 'B', 'C'], acts);
  const rows = layOutSteps([step], 80).map((row) => row.trim());

  t.deepEqual(rows.slice(-4), [
    'writes   currentTerm 0, votedFor none',
    'writes   currentTerm 1, votedFor none',
    'writes   currentTerm 0, votedFor none',
    'crashes  midway',
  ]);
  t.end();
});

test("a trace's description of a step also keeps a write that undoes the one before it", (t) => {
  const wipe = { type: 'persist', fields: { currentTerm: 0 } };
  const write = { type: 'persist', fields: { currentTerm: 1 } };
  const step = {
    act: { ...electionTimeoutOfA, crashAfter: 4 },
    node: 'A',
    effects: [wipe, write, wipe, wipe],
  };

  const description = describeStep(step, {}, chapterNamed('08-persistence').node);

  // The last wipe is left out, because it only repeats the write just before it.
  t.deepEqual(description.other.effects, [
    'writes to disk: currentTerm 0',
    'writes to disk: currentTerm 1',
    'writes to disk: currentTerm 0',
  ]);
  t.end();
});

test('a candidate that wins and resigns in one step is not called a follower that appends', (t) => {
  const noOp = { term: 1, command: 'no-op' };
  const resignsAtOnce = patchFigure2(({ state, effects }) =>
    state.role === 'leader'
      ? { state: { ...state, role: 'follower', log: [noOp] }, effects: [] }
      : { state, effects },
  );

  const { full } = explainRun(resignsAtOnce, ['A', 'B'], electA);

  t.match(full, /on winning term 1, but A steps down in the same step/);
  t.end();
});

test('if replication stalls, the steps that send and receive the reply are both marked', (t) => {
  // A follower stores the entries, but replies that it got none, so the leader never commits.
  const acknowledgesNothing = patchFigure2(({ state, effects }) => ({
    state,
    effects: effects.map((effect) =>
      effect.message?.success
        ? { ...effect, message: { ...effect.message, entryCount: 0 } }
        : effect,
    ),
  }));

  const { full, screen } = explainRun(acknowledgesNothing, ['A', 'B'], (run) => {
    electA(run);
    run.request('A', 'x=1');
    run.runFor(500);
  });

  // ▶ 22 B gets AppendEntries from A: … entries [t1 x=1] … entryCount 0 …
  // ▶ 23 A gets AppendEntriesReply … sets nothing
  // The mistake might be in step 22, which sends the message, or in step 23, which receives it.
  for (const text of [full, joinRows(screen)]) {
    t.match(
      text,
      /▶ (\d+) B gets AppendEntries .*x=1.*entryCount 0.*▶ (\d+) A gets AppendEntriesReply .*sets nothing.*might be in step \1, .* or in step \2,/s,
    );
  }
  t.ok(
    screen.length <= terminal.rows && screen.every((row) => row.length <= terminal.columns),
    'the short form still fits the terminal',
  );
  t.end();
});

test('if the fault can be in either of two steps, each gets a debug command, in order', (t) => {
  const inputByStep = new Map([
    [3, '{}'],
    [5, '{}'],
  ]);
  const output = { folder: createFolderWith({}), program: 'raft.py' };
  const suspectSteps = [5, 3];
  const isTerminal = false;

  const result = writeDebugSteps(inputByStep, output, 'elect', suspectSteps);
  const commands = formatReplayCommands(result, isTerminal);

  // Debug step 3: python3 …/elect/steps/debug.py raft.py …/elect/steps/3.json
  // Debug step 5: python3 …/elect/steps/debug.py raft.py …/elect/steps/5.json
  t.match(commands.join('\n'), /^Debug step 3: .*3\.json'?\nDebug step 5: .*5\.json'?$/);
  t.end();
});

test('a leader that raises matchIndex as it sends an entry has that step marked', (t) => {
  const countsOnSending = patchFigure2(({ state, effects }, event) => ({
    state: event.type === 'ClientRequest' ? { ...state, matchIndex: { B: 1, C: 0 } } : state,
    effects,
  }));

  const { full } = explainRun(countsOnSending, ['A', 'B', 'C'], (run) => {
    electA(run);
    run.request('A', 'x=1');
  });

  // "▶ 10 A gets request x=1 sets log[1] = t1 x=1, matchIndex.B 0 → 1 … sends AppendEntries to B
  // and C: …"
  t.match(full, /▶ \d+ .*matchIndex\.B 0 → 1.*sends AppendEntries to B and C/);
  t.match(full, /The risk: a committed entry can be lost/);
  t.end();
});

test('if a round of pre-votes outlives a heartbeat, the step with that heartbeat is shown', (t) => {
  // A heartbeat ends the correct node's round of pre-votes. Here B remembers the round in a field
  // `polling`, and becomes a pre-candidate again when a reply arrives.
  const { node } = chapterNamed('07-prevote');
  const keepsPolling = {
    init: node.init,
    step(before, event) {
      const resumesRound = before.polling && event.type === 'PreVoteReply';
      const asPreCandidate = { ...before, role: 'pre-candidate', preVotesGranted: [before.id] };
      const { state, effects } = node.step(resumesRound ? asPreCandidate : before, event);
      const polling = state.role === 'pre-candidate' || (before.polling && !resumesRound);
      return { state: { ...state, polling: polling && state.id === 'B' }, effects };
    },
  };
  function letHeartbeatOvertakePreVote(run: Run) {
    electA(run);
    // B and C lose contact with A, so C grants B a pre-vote.
    for (const id of ['B', 'C']) run.timeout(id, 'contact');
    run.timeout('B');
    run.act(deliveryOf({ type: 'PreVote', from: 'B', to: 'C' }));
    // B hears from A before it hears from C.
    run.timeout('A', 'heartbeat');
    run.act(deliveryOf({ type: 'AppendEntries', from: 'A', to: 'B' }));
    run.act(deliveryOf({ type: 'PreVoteReply', from: 'C', to: 'B' }));
  }

  const nodes = ['A', 'B', 'C'];
  const { full } = explainRun(keepsPolling, nodes, letHeartbeatOvertakePreVote, '07-prevote');

  // "In step 19, B hears from a leader, which ends any round of pre-votes. … polling true … 19 B
  // AppendEntries from A …"
  t.match(full, /^In step (\d+), B hears from a leader.*polling true.* \1 B Append/s);
  t.end();
});

test('without a known cause, the marked step is only said to be where the mistake shows up', (t) => {
  const alwaysThrows = patchFigure2(() => {
    throw new Error('oops');
  });
  const fact = { step: 1, says: 'A throws' };
  const shortest = {
    nodes: ['A'],
    acts: [electionTimeoutOfA],
    kind: 'throw',
    harm: '',
    plan: {},
    violation: { earlier: fact, later: fact },
  };
  const steps = recordSteps(alwaysThrows, shortest);

  const explanation = buildExplanation(assignmentNamed('figure-2'), { shortest, steps });

  // The mistake shows up in step 1, but might have been made earlier.
  // ▶ 1  A  gets  election timeout
  //         throws
  t.match(renderFullText(explanation).details, /The mistake shows up in step 1, .*▶ 1 .*throws/s);
  t.end();
});

test('a step shows only the changed keys of a large value, and a repeated message once', (t) => {
  // Of the 21 keys in `machine`, only r, t, and u change with the term.
  const constantKeys = Object.fromEntries([...'abcdefghijklmnopqrst'].map((key) => [key, 1]));
  const node = patchFigure2(({ state, effects }) => {
    const term = state.currentTerm;
    const machine = { ...constantKeys, r: term, s: 0, t: -term, u: term };
    const repeatedSends = effects.filter(({ type }) => type === 'send');
    return { state: { ...state, machine }, effects: [...effects, ...repeatedSends] };
  });

  const { text } = narrateLastStep(node, [electionTimeoutOfA, electionTimeoutOfA]);

  t.match(text, /machine\.r 1 → 2, machine\.t -1 → -2, machine\.u 1 → 2 /);
  t.match(text, /sends RequestVote to B \(twice\)/);
  t.end();
});

test("a request that skips a client's sequence number comes with a note that this is allowed", (t) => {
  const request = (sequence) => ({
    type: 'request',
    node: 'A',
    command: 'x=1',
    client: 'Ann',
    sequence,
  });

  const afterGap = narrateLastStep(figure2, [request(3)]);
  const withoutGap = narrateLastStep(figure2, [request(2), request(3)]);

  // "▶ 1 A gets request x=1 (Ann #3), (no request 2: sequence numbers can skip) …"
  t.match(afterGap.text, /no request 2.*sequence numbers can skip/);
  t.doesNotMatch(withoutGap.text, /sequence numbers can skip/);
  t.end();
});

test('a message that a later one has overtaken is shown with the step that sent it', (t) => {
  // A asks for B's vote in terms 1 and 2. The second request arrives first.
  const request = { type: 'RequestVote', from: 'A', to: 'B' };
  const acts = [
    electionTimeoutOfA,
    electionTimeoutOfA,
    deliveryOf({ ...request, nth: 2 }),
    deliveryOf(request),
  ];

  const { text } = narrateLastStep(figure2, acts);

  // "RequestVote from A (sent in step 1, and overtaken): lastLogIndex 0, lastLogTerm 0, term 1"
  t.match(text, /RequestVote from A \(sent in step 1, and overtaken\): .*term 1/);
  t.end();
});

test('a step with 500 huge fields and 500 writes still takes only a few lines', (t) => {
  const fields = Array.from({ length: 500 }, (_, index) => [`field${index}`, 'x'.repeat(10_000)]);
  const writes = fields.map(([name]) => ({ type: 'persist', fields: { [name]: 1 } }));
  const hostile = patchFigure2(({ state, effects }) => ({
    state: { ...state, ...Object.fromEntries(fields) },
    effects: [...writes, ...effects],
  }));

  const { text } = narrateLastStep(hostile, [electionTimeoutOfA]);

  t.ok(text.length < 700, `${text.length} characters`);
  t.end();
});

test("a node's values can't clear the terminal or fake a marked step, and private ones stay hidden", (t) => {
  const hostileFields = {
    $private: 'secret',
    // This would clear the terminal, and then begin a row that looks like a marked step.
    a: '\u001b[2J\n▶ step 9',
    // This looks like a compacted log, but its entries are no list.
    b: { lastIncludedIndex: 1, entries: 5 },
  };
  const hostile = patchFigure2(({ state, effects }) => ({
    state: { ...state, ...hostileFields },
    effects,
  }));

  const { rows, text } = narrateLastStep(hostile, [electionTimeoutOfA]);

  // The escape character and the line break have both become U+FFFD, the replacement character.
  t.match(text, /a = \ufffd\[2J\ufffd▶ step 9/);
  t.doesNotMatch(text, /secret/);
  const markedRows = quoteBehindBar(rows.join('\n')).filter((row) => row.startsWith('  │ ▶'));
  t.equal(markedRows.length, 1, 'in a report, only the real mark begins a row');
  t.end();
});

test('a listing of any size has each crash and restart between two steps of a node', (t) => {
  // A restarts more often than a listing has steps, and the verdict cites only its two timeouts.
  const outage = ['crash', 'restart'].map((type) => ({ type, node: 'A' }));
  const acts = [electionTimeoutOfA, ...Array(7).fill(outage).flat(), electionTimeoutOfA];
  const violation = { earlier: { step: 1, says: 'first' }, later: { step: 16, says: 'last' } };
  const shortest = { nodes: ['A', 'B'], acts, kind: 'check', violation };

  const selected = selectStepsToNarrate({ shortest, steps: recordSteps(figure2, shortest) });

  t.equal(selected.length, acts.length);
  for (const rows of [8, 12, 16, 30]) {
    // "   2  A  crash", or "▶ 16  A  gets    election timeout"
    const numbers = layOutSteps(selected, 80, rows).flatMap(
      (row) => /^. +(\d+) {2}A /.exec(row)?.[1] ?? [],
    );
    t.equal(numbers.at(-1), '16');
    t.equal(numbers.length, 17 - Number(numbers[0]), `no gap in ${rows} rows: ${numbers}`);
  }
  t.end();
});

test('a crash is listed even if the cited step before it is too long to be shown', (t) => {
  const stepOfA = (step, labels, more = {}) => {
    const rows = labels.map((label) => ({ label, parts: [] }));
    return { step, node: 'A', rows, isInFull: false, isSuspect: false, ...more };
  };
  const byImportance = [
    stepOfA(5, ['answers'], { isSuspect: true }),
    stepOfA(1, ['commits', 'applies', 'answers']),
    stepOfA(4, ['wins']),
    stepOfA(2, ['crash'], { isCrashOrRestart: true }),
    stepOfA(3, ['restart'], { isCrashOrRestart: true }),
  ];

  const rows = layOutSteps(byImportance, 80, 3);

  t.deepEqual(rows, ['  2  A  crash', '  3  A  restart', '▶ 5  A  answers']);
  t.end();
});
