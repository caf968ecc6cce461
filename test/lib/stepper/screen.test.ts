// The screens of the terminal's stepper. A reader moves between stops: the start of a run, its
// steps, and the quiz questions before some steps. A turning point (★) is a step with a title and a
// text about why it matters. `screenAt(run, step, view, rows)` returns the screen after a step, by
// default of 80 by 24, as one line of text.

import test from 'tape';
import { chapters } from '../../../chapters/chapters.ts';
import type { Act } from '../../../lib/cluster/step.ts';
import { recordActs } from '../../../lib/chapter/scenario.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { formatRunAsText } from '../../../lib/stepper/print.ts';
import { drawStepperScreen } from '../../../lib/stepper/screen.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { displayWidthOf, stripStyles } from '../../../lib/terminal/text.ts';
import type { TraceStep } from '../../../lib/trace/trace.ts';
import { shownRuns } from '../../support.ts';
import { sceneNamed, screenAt } from './scenes.ts';
import { longTest } from '../../tiers.ts';

/** The panel of the key f, with all fields and rules of a step, on a screen of this many rows. */
const fieldsAt = (loaded, step: number, rows: number) =>
  screenAt(loaded, step, { panel: 'fields' }, rows);

longTest('every screen fits its terminal, and scrolling reaches its end', (t) => {
  const sizes = [
    { columns: 80, rows: 24 },
    { columns: 40, rows: 12 },
    { columns: 120, rows: 40 },
    { columns: 7, rows: 2 },
  ];
  const misfits: string[] = [];

  for (const [index, { chapter, trace }] of chapters.flatMap(shownRuns).entries()) {
    // To save time, each run is drawn at only one stop and in one size, which vary from run to run.
    const loaded = buildLoadedRun(chapter, trace);
    const stopPosition = index % loaded.stops.length;
    const size = sizes[index % sizes.length];

    for (const panel of ['step', 'why', 'fields', 'end'] as const) {
      const scrolledToEnd = { ...createStepperView(0, stopPosition), panel, scroll: Infinity };
      const { lines } = drawStepperScreen(loaded, scrolledToEnd, 2, size);

      const isTooTall = lines.length > size.rows;
      const isTooWide = lines.some((line) => displayWidthOf(line) > size.columns);
      // The rule above the bottom line would end in something like "… 4 more (↓)".
      const hasMoreBelow = lines.at(-2)?.includes('(↓)');
      if (isTooTall || isTooWide || hasMoreBelow) {
        misfits.push(`${trace.header.scenario}, stop ${stopPosition}, ${size.columns} columns`);
      }
    }
  }

  t.same(misfits, []);
  t.end();
});

test('the panel of fields shows the states, the changes, the rules, and the messages', (t) => {
  const loaded = sceneNamed('03-voting', 'one-vote-a-term');

  const screen = fieldsAt(loaded, 3, 40);

  // A * marks what is new in this step. Messages are numbered m1, m2, and so on.
  const expectedParts = [
    `Chapter 3: Voting · ${loaded.trace.header.title} Step 3 of 12 · 160 ms`,
    'C receives RequestVote from A. C moves to term 1 and votes for A.',
    'Message m2: term 1',
    'C role follower, *currentTerm 1, *votedFor A, votesGranted []',
    '✓ adopt-newer-term: A node that sees a newer term adopts it',
    '→ votedFor none → A; resets its election timer; sends RequestVoteReply',
    '*m5 C→A',
  ];
  for (const part of expectedParts) t.ok(screen.includes(part), part);
  t.end();
});

test('a rule that could have fired says why it did not, and others only that they did not apply', (t) => {
  // In step 5, A asks B for its vote, but B has voted for itself.
  const screen = fieldsAt(sceneNamed('03-voting', 'one-vote-a-term'), 5, 40);

  const expected =
    '– grant-vote did not fire: it requires “has not voted for another candidate this term”, ' +
    'but votedFor is B and RequestVote.from is A. Instead, it sends RequestVoteReply ' +
    '(term 1, voteGranted false) to A (m7) refuse-stale-candidate did not apply';
  t.ok(screen.includes(expected), screen);
  t.notOk(screen.includes('✗'), 'nothing is marked as a failure');
  t.end();
});

test('of two splits of the network, only the later one is shown', (t) => {
  const { chapter, trace } = sceneNamed('01-roles', 'two-leaders');
  const splits: Act[] = [
    { type: 'partition', groups: [['A', 'B'], ['C']] },
    { type: 'partition', groups: [['A'], ['B', 'C']] },
  ];
  const splitTwice = recordActs(trace.header, chapter.node, { nodes: ['A', 'B', 'C'] }, splits);

  const screen = fieldsAt(buildLoadedRun(chapter, splitTwice.trace), 2, 60);

  // The label "Network" has only this one entry before the rule (─) that ends the panel.
  t.match(screen, /Network The network splits: A \| B C \(step 2\) ─/);
  t.end();
});

test('a split of the network is shown until it heals', (t) => {
  // The network splits in step 4, and heals in step 10.
  const loaded = sceneNamed('01-roles', 'two-leaders');

  t.ok(fieldsAt(loaded, 9, 60).includes('Network The network splits: A | B C (step 4)'));
  t.notOk(fieldsAt(loaded, 10, 60).includes('Network The'));
  t.end();
});

test('a crashed node is marked, and its disk is shown until it restarts', (t) => {
  const loaded = sceneNamed('08-persistence', 'vote-remembered');
  const findStep = (type: string) => loaded.trace.steps.find(({ act }) => act.type === type)?.step;

  const afterCrash = fieldsAt(loaded, findStep('crash'), 60);
  const afterRestart = fieldsAt(loaded, findStep('restart'), 60);

  t.ok(afterCrash.includes('B (down) '));
  t.ok(afterCrash.includes('On disk B: currentTerm 1, votedFor A, log []'));
  t.notOk(afterRestart.includes('On disk'));
  t.end();
});

/** Adds a fault of the disk to the first matching step of a run, and returns that step's fields. */
function showDiskFault(disk: 'stalls' | 'destroyed', isWanted: (step: TraceStep) => boolean) {
  const { chapter, trace } = sceneNamed('08-persistence', 'vote-remembered');
  const faultyStep = trace.steps.find(isWanted);
  const steps = trace.steps.map((step) => (step === faultyStep ? { ...step, disk } : step));
  return fieldsAt(buildLoadedRun(chapter, { ...trace, steps }), faultyStep.step, 50);
}

test('a stalled disk is shown with the messages that it holds up', (t) => {
  const screen = showDiskFault('stalls', ({ changed }) => changed?.votedFor === 'A');

  // "A's disk stalls. … On disk A: its disk has been stalled in a write since 170 ms, which holds
  // up m7 and m8"
  t.match(
    screen,
    /disk stalls\..* On disk .: its disk has been stalled in a write since \d+ ms, which holds up m\d/,
  );
  t.end();
});

test('a destroyed disk is shown as holding nothing', (t) => {
  const screen = showDiskFault('destroyed', ({ act }) => act.type === 'crash');

  t.match(screen, /On disk B: nothing, because its disk is destroyed/);
  t.doesNotMatch(screen, /B: currentTerm/);
  t.end();
});

test('a run opens at its first turning point, and shows each with its words, also in print', (t) => {
  const { chapter, trace } = sceneNamed('03-voting', 'one-vote-a-term');
  const turningPoints = [
    { step: 2, title: 'Two candidates', says: 'Both need C.' },
    { step: 3, title: 'C decides', says: 'It has one vote.' },
  ];
  const loaded = buildLoadedRun(chapter, { ...trace, header: { ...trace.header, turningPoints } });

  // A view without a position overrides the step, and shows the stop at which the run opens.
  const opening = screenAt(loaded, 0, { stopPosition: undefined });
  const printed = formatRunAsText(loaded);

  // "Step 2 of 12 · 150 ms … ★ Two candidates Both need C."
  t.match(opening, /Step 2 of .* ★ Two candidates \(steps 1 to 2\) Both need C\./);
  t.match(printed, /RequestVote from A\.\n★ C decides\n  It has one vote\./);
  t.end();
});

test('a node that crashes in the middle of a step says what it did not do', (t) => {
  const loaded = sceneNamed('08-persistence', 'between-two-writes');
  const { step } = loaded.trace.steps.find(({ act }) => 'crashAfter' in act);

  const screen = fieldsAt(loaded, step, 40);

  // "Effects resets its election timer; resets its contact timer; writes to disk: log cut after 0"
  // is what happened before the crash, and "Prevented" lists the rest.
  t.match(
    screen,
    /Effects .*writes to disk: log cut after 0 Prevented writes to disk: log from 1 \[t2 no-op\]; sends AppendEntriesReply/,
  );
  t.end();
});

test('a trace of another program can have any fields, rules, and characters', (t) => {
  const { chapter, trace } = sceneNamed('01-roles', 'first-to-time-out');
  const foreignSteps = trace.steps.map((step) => ({
    ...step,
    // These control characters would clear the terminal and ring its bell.
    note: 'clears\u001b[2Jthe screen\u0007 世界',
    // This field has the name of a property that every object inherits.
    ...(step.node !== undefined && { changed: { constructor: step.step } }),
    fired: [{ rule: 'my-rule', refused: 'of mine' }],
  }));
  const loaded = buildLoadedRun(chapter, { header: trace.header, steps: foreignSteps });

  const screen = fieldsAt(loaded, 2, 40);

  // A has acted in step 1, and B in step 2.
  t.ok(screen.includes('A role follower, constructor 1 B role follower, *constructor 2 C'), screen);
  t.ok(screen.includes('clears\ufffd[2Jthe screen\ufffd 世界'), 'control characters are replaced');
  t.ok(screen.includes('my-rule did not fire: it requires “of mine”'));
  t.end();
});

test("a run's name and title are hidden where they could give away an answer", (t) => {
  const loaded = sceneNamed('06-partitions', 'leader-steps-down');
  const { scenario: name, title } = loaded.trace.header;
  const lastQuestion = loaded.stops.findLastIndex(({ kind }) => kind === 'question');

  // The screens before, at, and after the last question.
  const screens = [lastQuestion - 1, lastQuestion, lastQuestion + 1].map((stopPosition) =>
    screenAt(loaded, 0, { stopPosition }),
  );

  const whichShow = (text: string) => screens.map((screen) => screen.includes(text));
  t.same(whichShow(name), [false, false, true], 'the name waits for the last answer');
  t.same(whichShow(title), [true, false, true], 'the title is hidden only above a question');
  t.end();
});

test("a tally of an entry's copies doesn't give away the answer to the next question", (t) => {
  // The question between steps 1 and 2 is about what A may commit.
  const loaded = sceneNamed('06-partitions', 'figure-8-d');

  t.doesNotMatch(screenAt(loaded, 1), /but an old term/);
  // "A knows x=2 is on ●A ●B ●C ○D ○E 3 of 5, but an old term"
  t.match(screenAt(loaded, 2), /but an old term/);
  t.end();
});

test("a run whose rules are not the chapter's says at its start how they differ", (t) => {
  const withChangedRule = sceneNamed('05-conflict-backoff', 'conflict-repaired');
  const withMissingRule = sceneNamed('07-prevote', 'stalled');

  t.match(screenAt(withChangedRule, 0), /commits older entries only along with one from its own/);
  t.match(screenAt(withMissingRule, 0), /Rules All except step-down\./);
  t.end();
});

test('a terminal of 12 rows shows all five nodes, and says that there is more below', (t) => {
  const screen = screenAt(sceneNamed('03-voting', 'split-vote'), 27, {}, 12);

  // The top line is "Step 27 of 40 · 179 ms ─── … 4 more (↓)". E has the last row of the drawing.
  t.match(screen, /^Step 27 .* more \(↓\) .* E \*?(follower|candidate)/);
  t.end();
});

test('a single step is counted in the singular', (t) => {
  const { chapter, trace } = sceneNamed('01-roles', 'first-to-time-out');
  const loaded = buildLoadedRun(chapter, { ...trace, steps: trace.steps.slice(0, 1) });

  t.match(screenAt(loaded, 0), /Start of 1 step ·/);
  t.end();
});

test('heartbeats that are in flight are not said to have arrived', (t) => {
  const screen = screenAt(sceneNamed('02-terms', 'late-heartbeat'), 11);

  // "B sends heartbeats, which will reach C." In the drawing below, ◁╌ marks a message in flight.
  t.match(screen, /which will reach C\. .* ◁╌/);
  t.end();
});

test('a notice that is wider than the terminal takes rows from the panel, and is not cut', (t) => {
  const notice =
    "Saved. Open it: npx raft-notebook run my-run.trace.jsonl capstone --build 'cc -o raft raft.c' --exec ./raft";
  const [{ chapter, trace }] = shownRuns(chapters[0]);
  const view = { ...createStepperView(), notice };

  const { lines } = drawStepperScreen(buildLoadedRun(chapter, trace), view, 1, {
    columns: 80,
    rows: 24,
  });

  t.equal(lines.length, 24);
  t.equal(lines.slice(-2).map(stripStyles).join(' '), notice);
  t.end();
});
