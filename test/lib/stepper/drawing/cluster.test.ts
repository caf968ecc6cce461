// The terminal's stepper draws the cluster at each step of a run. These tests check that drawing,
// without colors, and by default on a screen of 80 by 24. A turning point is a step with a title
// and a text about why it matters. `screenAt` turns each run of whitespace into one space.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { recordRun } from '../../../../lib/chapter/scenario.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { createStepperView } from '../../../../lib/stepper/keys.ts';
import { buildLoadedRun } from '../../../../lib/stepper/loaded-run.ts';
import { drawStepperScreen } from '../../../../lib/stepper/screen.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { shownRuns } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';
import { sceneNamed, screenAt } from '../scenes.ts';

const withoutWhitespace = (text) => text.replace(/\s/g, '');

/** Patterns for how the step has changed the node that acts, whose row is marked with ▶. */
function listChangePatterns(node, before, after, showsLogs) {
  const patterns = [];

  // "▶ A *LEADER"
  if (before.role !== after.role) patterns.push(`▶ ${node} \\*${after.role}`);
  // "▶ B follower 1→2"
  if (before.currentTerm !== after.currentTerm) patterns.push(`▶ ${node} .*→${after.currentTerm}`);
  if (!showsLogs) return patterns;

  // The first entry that differs is drawn as its term, with a mark: "+4" if it is new, and "-2" in
  // a line "deleted" below if it is gone. The mark "!" may take the place of either.
  const [oldLog, newLog] = [logOf(before), logOf(after)];
  const index = oldLog.firstDifference(newLog);
  if (newLog.entryAt(index)) patterns.push(`▶ ${node} .*[+!]${newLog.termAt(index)}`);
  // An entry that has only moved into a snapshot is not deleted.
  if (index > newLog.lastIncludedIndex && oldLog.entryAt(index)) {
    patterns.push(`▶ ${node} .*\n.* deleted .*[-!]${oldLog.termAt(index)}`);
  }

  if (after.commitIndex > before.commitIndex) patterns.push(`commits up to ${after.commitIndex}`);
  return patterns;
}

/** Derives from the recorded run which patterns the drawing of a step must match. */
function listExpectedPatterns(loaded, { step, record }) {
  const { before, world } = loaded.momentsByStep[step];
  const { node, event } = record ?? {};

  // Each node has a row, after four columns for arrows: "    A ✗ crashed".
  const patterns = world.nodes.map((id) => `^.{4}${id} ${world.down.has(id) ? '✗ crashed' : ''}`);

  // An arrow points at the node that acts ("└─▶ F follower"), from the sender ("┌── A candidate").
  if (node) patterns.push(`^..▶ ${node} `);
  if (event?.from) patterns.push(`^[┌└]── ${event.from} `);

  if (node && !world.down.has(node)) {
    const showsLogs = loaded.setting.features.logs;
    patterns.push(...listChangePatterns(node, before.states[node], world.states[node], showsLogs));
  }

  // "cut: A ─✗─▶ C"
  if (world.cut.size > 0) patterns.push('the network is split|─✗─▶');
  // A message in flight names its sender, maybe among others: "◁╌ vote for me (from A)".
  for (const { message } of world.inFlight) patterns.push(`\\(from[ A-Z]* ${message.from}\\b`);
  return patterns;
}

/** Lists the texts and patterns that the screen of a turning point should have, but lacks. */
function findMissingParts(loaded, stop, screen) {
  const missingTexts = [stop.point.title, stop.point.says].filter(
    (text) => !withoutWhitespace(screen).includes(withoutWhitespace(text)),
  );
  const missingPatterns = listExpectedPatterns(loaded, stop).filter(
    (pattern) => !new RegExp(pattern, 'im').test(screen),
  );
  return [...missingTexts, ...missingPatterns];
}

longTest('every turning point shows its text, every node, who acts, and what changed', (t) => {
  const size = { columns: 80, rows: 24 };
  const missing = [];
  let turningPoints = 0;
  let scrolling = 0;

  for (const chapter of chapters) {
    for (const [runPosition, { trace }] of shownRuns(chapter).entries()) {
      const loaded = buildLoadedRun(chapter, trace);
      for (const [stopPosition, stop] of loaded.stops.entries()) {
        if (!stop.point) continue;

        const view = createStepperView(runPosition, stopPosition);
        const runCount = chapter.scenarios.length;
        const { lines, maxScroll } = drawStepperScreen(loaded, view, runCount, size);

        turningPoints += 1;
        if (maxScroll > 0) scrolling += 1;
        for (const part of findMissingParts(loaded, stop, lines.map(stripStyles).join('\n'))) {
          missing.push(`${trace.header.scenario}, step ${stop.step}: ${part}`);
        }
      }
    }
  }

  t.same(missing, []);
  t.ok(
    scrolling < 0.05 * turningPoints,
    `less than 5% of the turning points need scrolling: ${scrolling} of ${turningPoints}`,
  );
  t.end();
});

test('tallies, timers, disks, clients, and voters appear where a run is about them', (t) => {
  // The columns are the chapter, the scenario, the step, and what its screen shows.
  const cases = [
    ['03-voting', 'even-cluster', 6, /votes for C ○A ○B ●C ●D 2 of 4, needs 3/],
    ['01-roles', 'first-to-time-out', 0, /A follower ━━━┈┈┈ 150 ms/],
    ['08-persistence', 'leader-restarts', 18, /disk⟨term 1, voted A, log 1⟩/],
    ['09-clients', 'read-waits', 44, /Ann ─ read x ─▶ A: waits for round 7/],
    ['11-membership', 'too-slow', 24, /voters: A B non-voters: C/],
  ];

  for (const [chapter, scenario, step, expected] of cases) {
    t.match(screenAt(sceneNamed(chapter, scenario), step), expected);
  }
  t.end();
});

test('the repair of a log shows the added and deleted entries, and nothing unrelated', (t) => {
  const screen = screenAt(sceneNamed('05-conflict-backoff', 'figure-7'), 28);

  // F is in term 8, and each entry is drawn as its term:
  // "└─▶ F follower 8 1 1 1 +4 +4 +5 L’s nextIndex 7→4 deleted -2 -2 -2 -3 -3 -3 -3 -3"
  t.match(screen, /└─▶ F follower 8 1 1 1 \+4 \+4 \+5 .* deleted( -2){3}( -3){5}/);
  t.doesNotMatch(screen, /●|━|disk⟨|voters:/, 'no tally, timer, disk, or list of voters');
  t.end();
});

test("a long log is cut down to each node's end, and a cut link shows its direction", (t) => {
  const { chapter } = sceneNamed('05-conflict-backoff', 'figure-7');
  const header = { chapter: chapter.name, title: '', about: '', outcome: { says: '', nodes: {} } };
  // A appends 40 entries, but only the first 7 reach C.
  const { trace } = recordRun(header, chapter.node, { nodes: ['A', 'B', 'C'] }, (run) => {
    run.timeout('A');
    for (let value = 1; value <= 40; value++) {
      run.settle();
      if (value === 8) run.cut('A', 'C');
      run.request('A', `x=${value}`);
    }
  });

  const screen = screenAt(buildLoadedRun(chapter, trace, []), trace.steps.length);

  // The column heads and A's row. An entry is term:command, and the committed ones are in brackets.
  t.match(screen, /term … #7 … #38 #39 #40 ▶ A LEADER 1 \[ … 1:x=7 … 1:x=38 1:x=39\]\+1:x=40/);
  t.match(screen, /cut: A ─✗─▶ C \(C ─▶ A works\)/);
  t.end();
});

test('only a larger terminal shows the latest messages, in order', (t) => {
  const loaded = sceneNamed('03-voting', 'one-vote-a-term');

  const with40Rows = screenAt(loaded, 5, {}, 40);
  const with24Rows = screenAt(loaded, 5);

  // step A    B    C  latest messages
  //    3 ├─────────▶  RequestVote: vote for me
  //    4 │    ├────▶  RequestVote: vote for me
  //    5 ├────▶    │  RequestVote: vote for me
  t.match(with40Rows, /latest messages 3 ├─{9}▶ RequestVote: vote for me 4 .* 5 ├────▶ │/);
  t.doesNotMatch(with24Rows, /latest messages/);
  t.end();
});
