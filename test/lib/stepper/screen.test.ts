// What a reader sees: screens that fit, say what happened, and say why.

import test from 'tape';
import { chapters } from '../../../chapters/chapters.ts';
import type { Act } from '../../../lib/cluster/step.ts';
import { recordActs } from '../../../lib/chapter/scenario.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { formatRunAsText } from '../../../lib/stepper/print.ts';
import { drawStepperScreen } from '../../../lib/stepper/screen.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { displayWidthOf } from '../../../lib/terminal/text.ts';
import type { TraceStep } from '../../../lib/trace/trace.ts';
import { shownRuns } from '../../support.ts';
import { sceneNamed, screenAt } from './scenes.ts';
import { longTest } from '../../tiers.ts';

const fields = { panel: 'fields' } as const;

const sizes = [
  { columns: 80, rows: 24 },
  { columns: 40, rows: 12 },
  { columns: 120, rows: 40 },
  { columns: 7, rows: 2 },
];

longTest('every screen fits its terminal, and scrolling reaches its end', (t) => {
  const wrong: string[] = [];
  // One moment of each run.
  for (const [index, { chapter, trace }] of chapters.flatMap(shownRuns).entries()) {
    const loaded = buildLoadedRun(chapter, trace);
    const moment = index % loaded.stops.length;
    const size = sizes[index % sizes.length];
    for (const panel of ['step', 'why', 'fields', 'end'] as const) {
      const view = { ...createStepperView(0, moment), panel, scroll: Infinity };
      const { lines } = drawStepperScreen(loaded, view, 2, size);
      const isWide = lines.some((line) => displayWidthOf(line) > size.columns);
      const isCut = lines.at(-2)?.includes('(↓)');
      if (lines.length > size.rows || isWide || isCut) {
        wrong.push(`${trace.header.scenario}, moment ${moment}, ${size.columns} columns`);
      }
    }
  }
  t.same(wrong, []);
  t.end();
});

test('the page of fields shows the states, the changes, the rules, and the messages', (t) => {
  const loaded = sceneNamed('03-voting', 'one-vote-a-term');
  const text = screenAt(loaded, 3, fields, 40);
  for (const part of [
    `Chapter 3: Voting · ${loaded.trace.header.title} Step 3 of 12 · 160 ms`,
    'C receives RequestVote from A. C moves to term 1 and votes for A.',
    'Message m2: term 1',
    'C role follower, *currentTerm 1, *votedFor A, votesGranted []',
    '✓ adopt-newer-term: A node that sees a newer term adopts it',
    '→ votedFor none → A; resets its election timer; sends RequestVoteReply',
    '*m5 C→A',
  ]) {
    t.ok(text.includes(part), part);
  }
  t.end();
});

test('a rule that could have fired says why it did not, and others only that they did not apply', (t) => {
  const text = screenAt(sceneNamed('03-voting', 'one-vote-a-term'), 5, fields, 40);
  t.ok(
    text.includes(
      '– grant-vote did not fire: it requires “has not voted for another candidate this term”, ' +
        'but votedFor is B and RequestVote.from is A. Instead, it sends RequestVoteReply ' +
        '(term 1, voteGranted false) to A (m7) refuse-stale-candidate did not apply',
    ),
    text,
  );
  t.notOk(text.includes('✗'));
  t.end();
});

test('only the latest split of the network is in effect, until it heals', (t) => {
  const healing = sceneNamed('01-roles', 'two-leaders');
  const { chapter, trace } = healing;
  const splits = [
    [['A', 'B'], ['C']],
    [['A'], ['B', 'C']],
  ].map((groups): Act => ({ type: 'partition', groups }));
  const twice = recordActs(trace.header, chapter.node, { nodes: ['A', 'B', 'C'] }, splits);
  const screen = screenAt(buildLoadedRun(chapter, twice.trace), 2, fields, 60);
  t.match(screen, /Network The network splits: A \| B C \(step 2\) ─/);
  t.ok(screenAt(healing, 9, fields, 60).includes('Network The network splits: A | B C (step 4)'));
  t.notOk(screenAt(healing, 10, fields, 60).includes('Network The'));
  t.end();
});

test('a crashed node is marked, and what its disk holds is shown', (t) => {
  const loaded = sceneNamed('08-persistence', 'vote-remembered');
  const stepOf = (type: string) => loaded.trace.steps.find(({ act }) => act.type === type)?.step;
  const crashed = screenAt(loaded, stepOf('crash'), fields, 60);
  t.ok(crashed.includes('B (down) '));
  t.ok(crashed.includes('On disk B: currentTerm 1, votedFor A, log []'));
  t.notOk(screenAt(loaded, stepOf('restart'), fields, 60).includes('On disk'));
  t.end();
});

test('a stalled disk and a destroyed one are told in words', (t) => {
  const { chapter, trace } = sceneNamed('08-persistence', 'vote-remembered');
  const marked = (disk: 'stalls' | 'destroyed', isIt: (step: TraceStep) => boolean) => {
    const found = trace.steps.find(isIt);
    const steps = trace.steps.map((step) => (step === found ? { ...step, disk } : step));
    return screenAt(buildLoadedRun(chapter, { ...trace, steps }), found.step, fields, 50);
  };
  t.match(
    marked('stalls', ({ changed }) => changed?.votedFor === 'A'),
    /disk stalls\..* On disk .: its disk has been stalled in a write since \d+ ms, which holds up m\d/,
  );
  const destroyed = marked('destroyed', ({ act }) => act.type === 'crash');
  t.match(destroyed, /On disk B: nothing, because its disk is destroyed/);
  t.doesNotMatch(destroyed, /B: currentTerm/);
  t.end();
});

test('a run opens at its first turning point, and shows each with its words, also in print', (t) => {
  const { chapter, trace } = sceneNamed('03-voting', 'one-vote-a-term');
  const turningPoints = [
    { step: 2, title: 'Two candidates', says: 'Both need C.' },
    { step: 3, title: 'C decides', says: 'It has one vote.' },
  ];
  const loaded = buildLoadedRun(chapter, { ...trace, header: { ...trace.header, turningPoints } });
  const opened = screenAt(loaded, 0, { stopPosition: undefined });
  t.match(opened, /Step 2 of .* ★ Two candidates Both need C\./);
  t.match(formatRunAsText(loaded), /RequestVote from A\.\n★ C decides\n  It has one vote\./);
  t.end();
});

test('a node that crashes in the middle of a step says what it did not do', (t) => {
  const loaded = sceneNamed('08-persistence', 'between-two-writes');
  const { step } = loaded.trace.steps.find(({ act }) => 'crashAfter' in act);
  t.match(
    screenAt(loaded, step, fields, 40),
    /Effects .*writes to disk: log cut after 0 Prevented writes to disk: log from 1 \[t2 no-op\]; sends AppendEntriesReply/,
  );
  t.end();
});

test('a trace of another program can have any fields, rules and characters', (t) => {
  const { chapter, trace } = sceneNamed('01-roles', 'first-to-time-out');
  const loaded = buildLoadedRun(chapter, {
    header: trace.header,
    steps: trace.steps.map((step) => ({
      ...step,
      note: 'clears\u001b[2Jthe screen\u0007 世界',
      ...(step.node !== undefined && { changed: { constructor: step.step } }),
      fired: [{ rule: 'my-rule', refused: 'of mine' }],
    })),
  });
  const text = screenAt(loaded, 2, fields, 40);
  t.ok(text.includes('A role follower, constructor 1 B role follower, *constructor 2 C'), text);
  t.ok(text.includes('clears\ufffd[2Jthe screen\ufffd 世界'));
  t.ok(text.includes('my-rule did not fire: it requires “of mine”'));
  t.end();
});

test('the name of a run waits for its last answer, and its title is not above a question', (t) => {
  const loaded = sceneNamed('06-partitions', 'leader-steps-down');
  const { scenario, title } = loaded.trace.header;
  const asked = loaded.stops.findLastIndex(({ kind }) => kind === 'question');
  const screens = [asked - 1, asked, asked + 1].map((moment) =>
    screenAt(loaded, 0, { stopPosition: moment }),
  );
  const having = (text: string) => screens.map((screen) => screen.includes(text));
  t.same(having(scenario), [false, false, true]);
  t.same(having(title), [true, false, true]);
  t.end();
});

test('a tally gives no verdict just before a question', (t) => {
  const loaded = sceneNamed('06-partitions', 'figure-8-d');
  t.doesNotMatch(screenAt(loaded, 1), /but an old term/);
  t.match(screenAt(loaded, 2), /but an old term/);
  t.end();
});

test('a run with other rules says how they differ', (t) => {
  const opening = (chapter: string, run: string) => screenAt(sceneNamed(chapter, run), 0);
  t.match(opening('05-conflict-backoff', 'conflict-repaired'), /commits older entries only along/);
  t.match(opening('07-prevote', 'stalled'), /All except step-down\./);
  t.end();
});

test('a low terminal has room for five nodes, and still tells what is below', (t) => {
  const text = screenAt(sceneNamed('03-voting', 'split-vote'), 27, {}, 12);
  t.match(text, /^Step 27 .* more \(↓\) .* E \*?(follower|candidate)/);
  t.end();
});

test('a single step is counted in the singular', (t) => {
  const { chapter, trace } = sceneNamed('01-roles', 'first-to-time-out');
  const loaded = buildLoadedRun(chapter, { ...trace, steps: trace.steps.slice(0, 1) });
  t.match(screenAt(loaded, 0), /Start of 1 step ·/);
  t.end();
});

test('heartbeats that are in flight are not said to have arrived', (t) => {
  t.match(screenAt(sceneNamed('02-terms', 'late-heartbeat'), 11), /which will reach C\. .* ◁╌/);
  t.end();
});
