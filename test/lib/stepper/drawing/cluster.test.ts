// What a reader sees without reading, on a screen of 80 by 24 without colors.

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

const squeezed = (text) => text.replace(/\s/g, '');

/** What the screen of a turning point must have, by the trace. */
function lacking(loaded, { point, step, record }, text) {
  const { before, world } = loaded.momentsByStep[step];
  const wanted = world.nodes.map((id) => `^.{4}${id} ${world.down.has(id) ? '✗ crashed' : ''}`);
  const { node, event } = record ?? {};
  if (node) wanted.push(`^..▶ ${node} `);
  if (event?.from) wanted.push(`^[┌└]── ${event.from} `);
  if (node && !world.down.has(node)) {
    const [was, is] = [before.states[node], world.states[node]];
    const differs = logOf(was).firstDifference(logOf(is));
    if (was.role !== is.role) wanted.push(`▶ ${node} \\*${is.role}`);
    if (was.currentTerm !== is.currentTerm) wanted.push(`▶ ${node} .*→${is.currentTerm}`);
    if (loaded.setting.features.logs) {
      if (logOf(is).entryAt(differs)) wanted.push(`▶ ${node} .*[+!]${logOf(is).termAt(differs)}`);
      if (differs > logOf(is).lastIncludedIndex && logOf(was).entryAt(differs))
        wanted.push(`▶ ${node} .*\n.* deleted .*[-!]${logOf(was).termAt(differs)}`);
      if (is.commitIndex > was.commitIndex) wanted.push(`commits up to ${is.commitIndex}`);
    }
  }
  if (world.cut.size > 0) wanted.push('the network is split|─✗─▶');
  for (const { message } of world.inFlight) wanted.push(`\\(from[ A-Z]* ${message.from}\\b`);
  return [
    ...[point.title, point.says].filter((each) => !squeezed(text).includes(squeezed(each))),
    ...wanted.filter((pattern) => !new RegExp(pattern, 'im').test(text)),
  ];
}

longTest('every turning point shows its text, every node, who acts, and what changed', (t) => {
  const wrong = [];
  const scrolls = [];
  for (const chapter of chapters) {
    for (const [run, { trace }] of shownRuns(chapter).entries()) {
      const loaded = buildLoadedRun(chapter, trace);
      for (const [place, moment] of loaded.stops.entries()) {
        if (!moment.point) continue;
        const size = { columns: 80, rows: 24 };
        const { lines, maxScroll } = drawStepperScreen(
          loaded,
          createStepperView(run, place),
          chapter.scenarios.length,
          size,
        );
        scrolls.push(maxScroll > 0);
        for (const part of lacking(loaded, moment, lines.map(stripStyles).join('\n')))
          wrong.push(`${trace.header.scenario}, step ${moment.step}: ${part}`);
      }
    }
  }
  t.same(wrong, []);
  const { length } = scrolls.filter(Boolean);
  t.ok(length < 0.05 * scrolls.length, `${length} of ${scrolls.length} turning points scroll`);
  t.end();
});

test('tallies, timers, disks, clients, and voters appear where a run is about them', (t) => {
  const drawn = [
    ['03-voting', 'even-cluster', 6, /votes for C ○A ○B ●C ●D 2 of 4, needs 3/],
    ['01-roles', 'first-to-time-out', 0, /A follower ━━━┈┈┈ 150 ms/],
    ['08-persistence', 'leader-restarts', 18, /disk⟨term 1, voted A, log 1⟩/],
    ['09-clients', 'read-waits', 44, /Ann ─ read x ─▶ A: waits for round 7/],
    ['11-membership', 'too-slow', 24, /voters: A B non-voters: C/],
  ];
  for (const [chapter, run, step, part] of drawn)
    t.match(screenAt(sceneNamed(chapter, run), step), part);
  const repair = screenAt(sceneNamed('05-conflict-backoff', 'figure-7'), 28);
  t.match(repair, /└─▶ F follower 8 1 1 1 \+4 \+4 \+5 .* deleted( -2){3}( -3){5}/);
  t.doesNotMatch(repair, /●|━|disk⟨|voters:/);
  t.end();
});

test('a long log shows where each node has got to, and a cut link shows its direction', (t) => {
  const { chapter } = sceneNamed('05-conflict-backoff', 'figure-7');
  const about = { chapter: chapter.name, title: '', about: '', outcome: { says: '', nodes: {} } };
  const { trace } = recordRun(about, chapter.node, { nodes: ['A', 'B', 'C'] }, (run) => {
    run.timeout('A');
    for (let value = 1; value <= 40; value++) {
      run.settle();
      if (value === 8) run.cut('A', 'C');
      run.request('A', `x=${value}`);
    }
  });
  const text = screenAt(buildLoadedRun(chapter, trace, []), trace.steps.length);
  t.match(text, /term … #7 … #38 #39 #40 ▶ A LEADER 1 \[ … 1:x=7 … 1:x=38 1:x=39\]\+1:x=40/);
  t.match(text, /cut: A ─✗─▶ C \(C ─▶ A works\)/);
  t.end();
});

test('only a larger terminal shows the latest messages, in order', (t) => {
  const loaded = sceneNamed('03-voting', 'one-vote-a-term');
  t.match(
    screenAt(loaded, 5, {}, 40),
    /latest messages 3 ├─{9}▶ RequestVote: vote for me 4 .* 5 ├────▶ │/,
  );
  t.doesNotMatch(screenAt(loaded, 5), /latest messages/);
  t.end();
});
