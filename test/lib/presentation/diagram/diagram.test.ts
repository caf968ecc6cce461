// A space-time diagram draws a trace (a recorded run), with a lifeline for each node, an arrow for
// each message, and a row with a caption (`says`) for one or more steps. The first steps, or setup,
// are summarized above the lifelines. A turning point is a step with a title. A quiet arrow is
// faint, a fold is one row for many steps, and a cross ends the arrow of a lost message.

import test from 'tape';
import { listProjectFilesIn } from '../../../../apps/generate/walkthroughs/files.ts';
import { generateContradictionFiles } from '../../../../apps/generate/walkthroughs/contradiction.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import { crossClearancePx } from '../../../../lib/presentation/diagram/arrows.ts';
import { renderDiagramSvg, layOutDiagram } from '../../../../lib/presentation/diagram/diagram.ts';
import {
  distance,
  distanceToNearest,
  overlapsBoxOrPoint,
  sampleCurve,
} from '../../../../lib/presentation/diagram/geometry.ts';
import { collectSentMessages } from '../../../../lib/presentation/diagram/messages.ts';
import { estimateDiagramTextWidth } from '../../../../lib/presentation/diagram/text-layout.ts';
import { formatShortLabel } from '../../../../lib/presentation/narrator/messages.ts';
import { termColor } from '../../../../lib/presentation/picture/colors.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { parseTrace } from '../../../../lib/trace/format.ts';
import { memoizePerTrace, computeStatesByStep } from '../../../../lib/trace/trace.ts';
import { runNamed, shownRuns, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

/** GitHub shrinks wider pictures, in pixels. */
const githubWidth = 830;

const phoneWidth = 360;

/** On a phone, the lifelines must end here, a little short of the screen's edge. */
const phoneRightEdge = 340;

/** The number of steps that a diagram shows before it starts to fold some. */
const maxUnfoldedSteps = 50;

/** The end of an arrow may be up to this far from its row or lifeline, in pixels. */
const arrowEndTolerance = 14;

/** The runs that the chapters show. Their scripts are in the chapters' `scenarios` folders. */
const traces = chapters.flatMap(shownRuns).map(({ trace }) => trace);
const diagramOf = memoizePerTrace((trace) => ({ trace, ...layOutDiagram(trace) }));
const allDiagrams = () => traces.map(diagramOf);
const diagramNamed = (name) => diagramOf(traces.find(({ header }) => header.scenario === name));

/** Plays a script on A, B, and C with the rules of chapter 5, and lays out its diagram. */
const diagramOfScript = (script: (run: Run) => void) =>
  diagramOf(traceOf('05-conflict-backoff', script));

function electA(run) {
  run.timeout('A');
  run.settle();
}

/** Describes each arrow by its sender, receiver, label, and style: 'AC vote for me lost quiet'. */
function describeArrows({ arrows }) {
  return arrows.map(({ sent: { message, isLost }, isQuiet }) => {
    const style = `${isLost ? ' lost' : ''}${isQuiet ? ' quiet' : ''}`;
    return `${message.from}${message.to} ${formatShortLabel(message)}${style}`;
  });
}

const captionsOf = ({ layout }) => layout.rows.map(({ says }) => says);

// Arrows

test('in an election and a write, all messages are drawn, and those that change nothing are quiet', (t) => {
  const diagram = diagramOfScript((run) => {
    electA(run);
    run.request('A', 'x=1');
    run.settle();
  });

  const arrows = describeArrows(diagram);
  const prominent = arrows.filter((arrow) => !arrow.endsWith('quiet'));
  t.equal(arrows.length, collectSentMessages(diagram.trace).size);
  t.ok(arrows.includes('AB heartbeat quiet'));
  // B's replies already make a majority, so C's change nothing.
  t.same(prominent, [
    'AB vote for me',
    'AC vote for me',
    'BA my vote',
    'AB x=1',
    'AC x=1',
    'BA ok',
  ]);
  t.same(captionsOf(diagram).slice(1, 3), ['B and C vote for A.', 'A becomes leader in term 1.']);
  t.match(renderDiagramSvg(diagram.trace), />routine message</, 'the legend explains quiet arrows');
  t.end();
});

test('a refusal at a turning point is drawn, although it changes nothing where it arrives', (t) => {
  const { arrows } = diagramOf(runNamed('07-prevote', 'outvoted').trace);

  const messages = arrows.map(({ sent }) => sent.message);
  t.ok(messages.some(({ from, voteGranted }) => from === 'B' && voteGranted === false));
  t.end();
});

test('a heartbeat and its rejection are not quiet if they lead to a repair', (t) => {
  // C misses x=1, and then B becomes the leader.
  const diagram = diagramOfScript((run) => {
    electA(run);
    run.request('A', 'x=1');
    run.drop('AppendEntries', 'A', 'C');
    run.settle();
    run.timeout('B');
    run.settle();
  });

  // The first of these arrows belongs to B's election.
  const [, ...afterElection] = describeArrows(diagram)
    .filter((arrow) => arrow.startsWith('BC') || arrow.startsWith('CB'))
    .filter((arrow) => !arrow.endsWith('quiet'));
  t.same(afterElection, ['BC heartbeat', 'CB rejected', 'BC x=1']);
  t.end();
});

test('a message that never arrives is quiet, and the legend tells a lost one from a delayed one', (t) => {
  // The run ends while the request to B is still in flight.
  const diagram = diagramOfScript((run) => {
    run.partition(['A', 'B'], ['C']);
    run.timeout('A');
  });

  const svg = renderDiagramSvg(diagram.trace);

  t.same(describeArrows(diagram), ['AB vote for me quiet', 'AC vote for me lost quiet']);
  // The delayed arrow, and then three items of the legend, each as in <text …>lost</text>
  t.match(svg, /class="delayed"[^]*>not delivered in this run<[^]*>lost<[^]*>partition</);
  t.end();
});

longTest(
  'every message after the setup is drawn, unless it lies within the folds of a long run',
  (t) => {
    // A broadcast that is lost at one partition has a single arrow for all its messages.
    const standsFor = (drawn, other) =>
      drawn.id === other.id || (drawn.isLost && other.isLost && drawn.sentAt === other.sentAt);

    const missing = allDiagrams().flatMap(({ trace, layout, arrows }) => {
      const mayFold = trace.steps.length - layout.start > maxUnfoldedSteps;
      // A message that is still in flight has no `endsAt`, which counts as hidden.
      const isHidden = (step = 0) =>
        step <= layout.start || (mayFold && layout.rowOf(step).kind === 'fold');
      return [...collectSentMessages(trace).values()]
        .filter(({ sentAt, endsAt }) => !isHidden(sentAt) || !isHidden(endsAt))
        .filter((message) => !arrows.some(({ sent }) => standsFor(sent, message)))
        .map(({ id }) => `${trace.header.scenario} ${id}`);
    });

    t.same(missing, []);
    t.end();
  },
);

/** Whether this is a reply that its receiver counts toward an election, a commit, or a quorum. */
function countsTowardQuorum(trace, { message, endsAt, isLost }) {
  if (!endsAt || isLost || !message.type.endsWith('Reply')) return false;

  const states = computeStatesByStep(trace);
  const before = states[endsAt - 1][message.to];
  const after = states[endsAt][message.to];

  const matchedBefore = before.matchIndex?.[message.from];
  const matchedAfter = after.matchIndex?.[message.from];
  const confirmsUncommittedEntry = matchedAfter > Math.max(matchedBefore, before.commitIndex);
  const addsSupporter = ['votesGranted', 'preVotesGranted', 'heardFrom'].some(
    (field) => after[field]?.length > before[field]?.length,
  );
  return confirmsUncommittedEntry || addsSupporter;
}

longTest('a reply that counts toward a quorum is never quiet', (t) => {
  const counted = allDiagrams().flatMap(({ trace, arrows }) =>
    arrows.filter(({ sent }) => countsTowardQuorum(trace, sent)),
  );

  const quiet = counted.filter(({ isQuiet }) => isQuiet);
  t.ok(counted.length > 300, 'the runs have many such replies');
  t.same(quiet, []);
  t.end();
});

longTest(
  "if a node refuses a pre-vote because it has a leader, that leader's last message is drawn",
  (t) => {
    const isDrawnByRefusal = [];

    for (const { trace, layout, arrows } of allDiagrams()) {
      // Only refusals at turning points matter here.
      for (const { steps } of layout.rows.filter(({ title }) => title)) {
        const { step, node, fired = [] } = steps.at(-1);
        // `refused` names the condition of a rule that did not hold.
        if (!fired.some(({ refused }) => refused === 'does not hear from a leader')) continue;

        const lastHeard = trace.steps
          .slice(layout.start, step)
          .findLast((earlier) => earlier.node === node && earlier.event?.type === 'AppendEntries');
        if (lastHeard)
          isDrawnByRefusal.push(arrows.some(({ sent }) => sent.id === lastHeard.message));
      }
    }

    t.same(
      [...new Set(isDrawnByRefusal)],
      [true],
      'there are such refusals, and it is drawn for all',
    );
    t.end();
  },
);

longTest('no cross touches another arrow', (t) => {
  const touchesAnother = (lost, arrows) =>
    arrows
      .filter((other) => other !== lost)
      .flatMap(({ curve }) => sampleCurve(curve))
      .some((point) => distance(point, lost.curve.to) < crossClearancePx);

  const touching = allDiagrams().flatMap(({ trace, arrows }) =>
    arrows
      .filter((arrow) => arrow.sent.isLost && touchesAnother(arrow, arrows))
      .map(({ sent }) => `${trace.header.scenario} ${sent.sentAt}`),
  );

  t.same(touching, []);
  t.end();
});

test('the arrow of a message that is still in flight ends clear of the other arrows', (t) => {
  const { arrows } = diagramNamed('too-slow');

  // In step 26, A sends entries to B and C. Only C gets them before the run ends.
  const inFlight = arrows.find(({ sent }) => sent.sentAt === 26 && !sent.endsAt);
  const otherPoints = arrows
    .filter((arrow) => arrow !== inFlight)
    .flatMap(({ curve }) => sampleCurve(curve));
  t.ok(otherPoints.every((point) => distance(point, inFlight.curve.to) >= crossClearancePx));
  t.end();
});

test('a cross is on the row in which its message is lost', (t) => {
  const { arrows, layout } = diagramNamed('too-slow');

  for (const { sent, curve } of arrows.filter((arrow) => arrow.sent.isLost)) {
    t.ok(Math.abs(curve.to.y - layout.y(sent.endsAt)) < arrowEndTolerance);
  }
  t.end();
});

// Rows

/** Reads the time beside the row that starts at this step, such as ['150'] or ['155–156']. */
function readRowTimes(svg, step) {
  const row = svg.split(`<g data-step="${step}">`)[1].split('</g>')[0];
  // Such as <text class="time end" x="96" y="245">155–156</text>. The first has the step numbers.
  const [, ...times] = row.matchAll(/class="time end"[^>]*>([\d–]+)/g);
  return times.map(([, text]) => text);
}

longTest(
  'a row shows the times of its first and last steps, or one time if they are equal',
  (t) => {
    const wrongRows = [];

    for (const { trace, layout } of allDiagrams()) {
      const svg = renderDiagramSvg(trace);
      for (const { steps } of layout.rows) {
        const firstMs = Math.round(steps[0].time);
        const lastMs = Math.round(steps.at(-1).time);
        const expected = firstMs === lastMs ? `${firstMs}` : `${firstMs}–${lastMs}`;
        const shown = readRowTimes(svg, steps[0].step).join();
        if (shown !== expected) wrongRows.push(`${trace.header.scenario} ${steps[0].step}`);
      }
    }

    t.same(wrongRows, []);
    t.end();
  },
);

longTest(
  'every change of a role, a term, or a log has a row, and no arrow goes back in time',
  (t) => {
    const isMajorChange = ({ changed = {} }) =>
      ['role', 'currentTerm', 'log'].some((field) => field in changed);

    for (const { trace, layout, arrows } of allDiagrams()) {
      const shownSteps = layout.rows.flatMap(({ steps }) => steps);
      const missingSteps = trace.steps
        .slice(layout.start)
        .filter((step) => isMajorChange(step) && !shownSteps.includes(step));
      const backwardArrows = arrows.filter(({ curve }) => curve.to.y <= curve.from.y);

      t.same([...missingSteps, ...backwardArrows], [], trace.header.scenario);
    }
    t.end();
  },
);

longTest('a run of 100 heartbeats gets one fold, and keeps its turning point', (t) => {
  const { trace, layout } = diagramOfScript((run) => {
    electA(run);
    for (let round = 0; round < 100; round++) {
      run.timeout('A', 'heartbeat');
      run.settle();
    }
  });

  const svg = renderDiagramSvg(trace);

  const stepsInRows = layout.rows.flatMap(({ steps }) => steps);
  const foldCaptions = layout.rows.filter(({ kind }) => kind === 'fold').map(({ says }) => says);
  t.same(stepsInRows, trace.steps);
  t.same(foldCaptions, [`${trace.steps.length - maxUnfoldedSteps} steps are folded.`]);
  // The fold's symbol, and later its item in the legend
  t.match(svg, /class="fold"[^]*>folded steps</);
  // A title about A: <text class="point" x="…" y="…">A …</text>
  t.match(svg, /class="point"[^>]*>A /);
  t.end();
});

test('a long silence takes more room than a delivery, and says how long it is', (t) => {
  // A crashes in step 7, at 210 ms. B times out in step 8, at 360 ms. Step 9 is 10 ms after that.
  const { trace, layout } = diagramNamed('leader-crashes');

  const silenceHeight = layout.y(8) - layout.y(7);
  const deliveryHeight = layout.y(9) - layout.y(8);
  t.ok(silenceHeight > 2.5 * deliveryHeight);
  t.same(renderDiagramSvg(trace).match(/\d+ ms later/g), ['150 ms later']);
  t.end();
});

/** Lists the marked writes by the last step of their rows, such as '1 begun' or '6 done'. */
function listWrites({ marks, layout }) {
  const lastStepAt = (y) => layout.rows.find((row) => row.y === y).after;
  return marks.filter(({ write }) => write).map(({ y, write }) => `${lastStepAt(y)} ${write}`);
}

test('writes are marked as done or begun, but only in a run that is about the disk', (t) => {
  const aboutDisk = diagramNamed('reply-after-write');
  const withUnfinishedWrite = diagramNamed('slow-leader');
  const aboutClients = diagramNamed('executed-once');

  t.same(listWrites(aboutDisk).slice(0, 3), ['1 done', '3 done', '13 done']);
  t.match(listWrites(withUnfinishedWrite).join(), /begun/);
  t.same(listWrites(aboutClients), []);
  t.match(renderDiagramSvg(aboutDisk.trace), />write to disk</, 'the legend explains the mark');
  t.end();
});

// The setup and the titles

test('links that are cut at the start are told in the setup, with their direction', (t) => {
  const { layout } = diagramOfScript((run) => {
    run.cut('B', 'A');
    run.cut('C', 'A');
    run.timeout('A');
  });

  t.same(layout.setup.lines, ['Nothing gets from B and C to A.']);
  t.equal(layout.rows.length, 1, 'only the timeout has a row');
  t.end();
});

test('the setup tells the logs, and names nodes with the same log together', (t) => {
  const { setup } = diagramOf(runNamed('04-replication', 'entry-before').trace).layout;

  t.match(setup.lines.join(' '), /A and C have entries 1–3 \(term 1: x=1, x=2; term 2: x=3\)/);
  t.end();
});

test('the setup says whose clock is wrong', (t) => {
  const { setup } = diagramNamed('slow-clock').layout;

  const aboutClocks = setup.lines.filter((line) => line.includes('clock'));
  t.same(aboutClocks, ["A's clock runs at 40% of the right speed."]);
  t.end();
});

longTest(
  'the titles of the turning points appear in order, and only a quiet row has no text',
  (t) => {
    for (const { trace, layout } of allDiagrams()) {
      const { scenario, turningPoints = [] } = trace.header;
      if (turningPoints.length === 0) continue;

      // Of the turning points in the setup, only the last is shown.
      const countInSetup = turningPoints.filter(({ step }) => step <= layout.start).length;
      const expected = turningPoints.slice(Math.max(0, countInSetup - 1)).map(({ title }) => title);
      const shown = [layout.setup, ...layout.rows]
        .map(({ titleLines }) => titleLines.join(' '))
        .filter(Boolean);

      t.same(shown, expected, scenario);
      t.ok(
        layout.rows.every(({ kind, says, title }) => kind === 'quiet' || says || title),
        scenario,
      );
    }
    t.end();
  },
);

longTest(
  'turning points with empty titles draw no title, but their rows keep their captions',
  (t) => {
    const { header, steps } = runNamed('10-snapshots', 'mixed-chunks').trace;
    const turningPoints = header.turningPoints.map((point) => ({ ...point, title: '' }));

    const withTitles = renderDiagramSvg({ header, steps });
    const withoutTitles = renderDiagramSvg({ header: { ...header, turningPoints }, steps });

    t.match(withoutTitles, /C does not use this chunk/);
    // A title is a <text class="point" …>.
    t.match(withTitles, /class="point"/);
    t.doesNotMatch(withoutTitles, /class="point"/);
    t.end();
  },
);

longTest('a title moves back from its turning point to the row of the event that it names', (t) => {
  const titledSteps = (name) =>
    diagramNamed(name)
      .layout.rows.filter(({ title }) => title)
      .map(({ steps }) => steps.at(-1).step);

  // A script often sets a turning point some steps after its event. The comment on each line lists
  // the steps at which the script has set the turning points that follow the setup.
  t.same(titledSteps('newer-term-wins'), [10, 14, 15]); // 11, 14, 18
  t.same(titledSteps('clean-election'), [1, 2, 3, 7]); // 1, 2, 3, 11
  t.same(titledSteps('split-vote'), [1, 17, 34, 40]); // 1, 27, 36, 40
  t.same(titledSteps('figure-7'), [23, 25, 28, 40]); // 23, 25, 28, 46
  t.end();
});

longTest('no sentence of a caption begins by repeating the title of its row', (t) => {
  const titledRows = allDiagrams().flatMap(({ layout }) =>
    layout.rows.filter(({ title }) => title),
  );
  // The added '. ' lets the first sentence match like any other.
  const repeatsTitle = ({ title, says }) =>
    ['.', ':', ' and '].some((ending) => `. ${says}`.includes(`. ${title}${ending}`));

  const repetitions = titledRows.filter(repeatsTitle).map(({ says }) => says);

  t.same(repetitions, []);
  t.end();
});

// Captions

test("if a follower's acknowledgment is drawn, the caption says what it acknowledges", (t) => {
  const replyTooEarly = captionsOf(diagramOf(runNamed('08-persistence', 'reply-too-early').trace));
  const figure8 = captionsOf(diagramOf(runNamed('05-conflict-backoff', 'figure-8').trace));

  t.match(replyTooEarly.join('\n'), /B replies that its log matches up to entry 2\. B crashes/);
  t.match(figure8.join('\n'), /B replies that its log matches up to entry 2/);
  t.end();
});

test('a caption tells an acknowledgment as its sender wrote it, even if that is wrong', (t) => {
  // In the third step, B acknowledges entry 2. This copy claims an entry that B doesn't have.
  const trace = structuredClone(runNamed('08-persistence', 'reply-too-early').trace);
  const reply = trace.steps[2].effects.find(({ type }) => type === 'send').message;
  reply.lastIndex = 7;

  const captions = captionsOf(layOutDiagram(trace));

  t.match(captions[2], /^B replies that its log matches up to entry 7/);
  t.end();
});

longTest(
  'a caption says "replies that" only beside an arrow, and may say "keeps its log" instead',
  (t) => {
    const rows = allDiagrams().flatMap(({ layout, arrows }) =>
      layout.rows.map(({ says, steps }) => ({
        says,
        hasArrow: arrows.some(({ sent }) => sent.sentAt === steps.at(-1).step),
      })),
    );

    t.notOk(rows.some(({ says, hasArrow }) => says.includes('replies that') && !hasArrow));
    t.ok(rows.some(({ says, hasArrow }) => says.includes('keeps its log') && hasArrow));
    t.end();
  },
);

test('a row in which two nodes refuse to vote gives the reason of the last', (t) => {
  const trace = traces.find(({ header }) => header.title.startsWith('Figure 8 (e)'));

  const text = diagramOf(trace)
    .layout.rows.flatMap(({ lines }) => lines)
    .join(' ');

  // "… for E: its own log is more up to date than E's. E's log ends at entry 2 of term 3, and C's
  // ends at entry 3 of term 4."
  t.match(
    text,
    /B refuses to vote for E\. C refuses to vote for E: .* ends at entry 3 of term 4\./,
  );
  t.end();
});

test('a crash in the middle of a step says what has reached the disk', (t) => {
  const crashIn = (name) =>
    diagramNamed(name).layout.rows.find(({ steps }) => steps[0].act.crashAfter).says;

  t.match(
    crashIn('reply-after-write'),
    /B writes to disk: log from 2 \[t1 x=1\]\. Then it crashes/,
  );
  // "B crashes in the middle of this step. Nothing from this step is on its disk."
  t.match(crashIn('reply-too-early'), /B crashes .*Nothing from this step is on its disk/);
  t.match(crashIn('executed-once'), /^A applies entry 2: x\+=a\. Then it crashes/);
  t.doesNotMatch(crashIn('executed-once'), /disk/, 'A has stored the entry in an earlier step');
  t.end();
});

test('a restart says what the node comes back with', (t) => {
  const restartIn = (name) =>
    diagramNamed(name).layout.rows.find(({ steps }) => steps[0].act.type === 'restart').says;

  // "It has entries 1–2 (term 1: no-op, x=1), with commitIndex 0."
  t.match(restartIn('reply-after-write'), /It has entries 1–2 .*, with commitIndex 0\./);
  t.match(restartIn('log-gone-first'), /It has a gap up to entry 4 that no snapshot covers/);
  t.match(restartIn('reply-too-early'), /It has entry 1 \(term 1: no-op\)/);
  t.end();
});

/** Lays out a saved run in which a faulty node does harm by breaking the check of this name. */
function layOutHarmRun(name) {
  const trace = parseTrace(readPackageFile(`traces/harm/${name}.trace.jsonl`), name);
  return layOutDiagram(trace).layout;
}

longTest('in a run with several elections, each refusal that matters has a caption', (t) => {
  const layout = layOutHarmRun('a-leader-commits-by-an-entry-of-its-own-term');

  // These are B's refusals in terms 1, 2, and 3.
  for (const step of [9, 17, 29]) t.match(layout.rowOf(step).says, /B refuses to vote/);
  t.end();
});

longTest('a caption points out what a faulty node gets wrong in its step', (t) => {
  const staleVoters = layOutHarmRun('the-latest-configuration-is-in-force').rowOf(39);
  const wrongTerm = layOutHarmRun('a-snapshot-has-the-term-of-its-last-entry').rowOf(59);

  t.match(staleVoters.says, /But A still thinks that the voters are A, B, and C/);
  t.match(wrongTerm.says, /But the snapshot says that its last entry is from term 1/);
  t.end();
});

longTest('a caption tells when a leader starts another round to catch up a new node', (t) => {
  const row = diagramNamed('too-slow').layout.rowOf(24);

  t.match(row.says, /another catch-up round, up to entry 3/);
  t.end();
});

longTest('the caption of a fold counts the rejections in it', (t) => {
  const fold = diagramNamed('figure-7-one-by-one').layout.rowOf(2);

  // "22 steps are folded, with 7 rejections."
  t.match(fold.says, /folded, with \d+ rejections/);
  t.end();
});

// The labels of arrows

test('a pre-vote has the color of the term that its sender is in, not the one it asks about', (t) => {
  const { labels } = layOutDiagram(traceOf('07-prevote', electA));

  const preVote = labels.find(({ says }) => says === 'pre-vote?');
  t.is(preVote.color, termColor(0));
  t.end();
});

test('a broadcast is labeled on an arrow that arrives', (t) => {
  const { labels, layout } = diagramNamed('slow-clock');

  const preVote = labels.find(({ says }) => says === 'pre-vote?');
  t.ok(preVote.x > layout.x('B'), "B's label is on the side of C, since A is cut off");
  t.end();
});

test("the reply to a former leader's snapshot is labeled as a rejection", (t) => {
  const { arrows } = diagramNamed('snapshot-of-a-former-leader');

  const replyToA = arrows.findLast(
    ({ sent: { message } }) => message.type === 'InstallSnapshotReply' && message.to === 'A',
  );
  t.is(replyToA.says, 'rejected');
  t.end();
});

longTest("no label hides another label, or a step's mark on a lifeline", (t) => {
  for (const { trace, marks, labels, clientArrows } of allDiagrams()) {
    const allLabels = [...labels, ...clientArrows.map(({ label }) => label)];

    const hiding = allLabels.filter((label, position) => {
      const earlierLabels = allLabels.slice(0, position);
      return [...marks, ...earlierLabels].some((other) => overlapsBoxOrPoint(label, other));
    });

    t.same(hiding, [], `${trace.header.chapter}/${trace.header.scenario}`);
  }
  t.end();
});

/**
 * Lists the labels that cover an arrow with another text, or one of the `bars`: the wide parts of
 * lifelines, the walls of partitions, and the clients' arrows.
 */
function listCoveringLabels({ labels, bars, arrows }) {
  const lines = arrows.map(({ says, curve }) => ({ says, points: sampleCurve(curve) }));
  return labels.filter((label) => {
    const otherLines = lines.filter(({ says }) => says !== label.says);
    const obstacles = [...bars, ...otherLines.flatMap(({ points }) => points)];
    return obstacles.some((obstacle) => overlapsBoxOrPoint(label, obstacle));
  });
}

const countAllLabels = () => allDiagrams().flatMap(({ labels }) => labels).length;

longTest('fewer than one label in 100 covers a bar, or an arrow that says something else', (t) => {
  const covering = allDiagrams().flatMap(listCoveringLabels);

  t.ok(covering.length < countAllLabels() / 100);
  t.end();
});

/** Lists the labels that are nearer to an arrow with another text than to their own arrows. */
function listStrayLabels({ labels, arrows }) {
  const lines = arrows.map((arrow) => ({ arrow, points: sampleCurve(arrow.curve) }));
  const pointsOf = (matches) =>
    lines.flatMap(({ arrow, points }) => (matches(arrow) ? points : []));

  return labels.filter((label) => {
    const ownPoints = pointsOf((arrow) => label.group.includes(arrow));
    const otherPoints = pointsOf((arrow) => arrow.says !== label.says);
    return distanceToNearest(label, otherPoints) < distanceToNearest(label, ownPoints);
  });
}

longTest(
  'fewer than one label in 100 is nearer to an arrow that says something else than to its own',
  (t) => {
    const stray = allDiagrams().flatMap(listStrayLabels);

    t.same(listStrayLabels(diagramNamed('duplicate-vote')), [], 'duplicate-vote has none at all');
    t.ok(stray.length < countAllLabels() / 100);
    t.end();
  },
);

// Clients

/** Describes a request as '<step> <client> > <node> <label>', and an answer likewise with '<'. */
const describeClientArrows = ({ clientArrows }) =>
  clientArrows.map(
    ({ step, client, node, isAnswer, says }) =>
      `${step} ${client} ${isAnswer ? '<' : '>'} ${node} ${says}`,
  );

test('a client has a lifeline with its requests, retries, and answers', (t) => {
  const diagram = diagramNamed('executed-once');

  const svg = renderDiagramSvg(diagram.trace);

  t.same(diagram.layout.clients, ['Ann']);
  t.same(describeClientArrows(diagram), [
    '14 Ann > A x+=a',
    '32 Ann > B retry x+=a',
    '32 Ann < B got a',
  ]);
  // The <desc> says "Clients have lifelines at the left, …", and the legend has both arrows.
  t.match(svg, /<desc.*Clients have[^]*>client's request<[^]*>answer to a client</);
  t.end();
});

test('a retry is labeled as one, even if its client has no name', (t) => {
  const arrows = describeClientArrows(diagramNamed('executed-twice'));

  t.match(arrows.join(), /client > B retry /);
  t.end();
});

test('a trace whose header turns clients off has no lifelines for them', (t) => {
  const { header, steps } = diagramNamed('executed-once').trace;

  const { layout } = layOutDiagram({ header: { ...header, shows: { clients: false } }, steps });

  t.same(layout.clients, []);
  t.end();
});

/** Whether an arrow goes down the page, with one end at its client and the other at its node. */
function joinsClientAndNode({ curve: { from, to }, isAnswer, client, node }, layout) {
  const [clientEnd, nodeEnd] = isAnswer ? [to, from] : [from, to];
  return (
    from.y < to.y &&
    clientEnd.x === layout.clientX(client) &&
    Math.abs(nodeEnd.x - layout.x(node)) < arrowEndTolerance
  );
}

longTest(
  "every request has an arrow, and each client's arrow joins its lifeline and the node's",
  (t) => {
    const wrongScenarios = [];

    for (const { trace, layout, clientArrows } of allDiagrams()) {
      if (layout.clients.length === 0) continue;

      // A change of the voters and a transfer of leadership are requests, too.
      const requests = trace.steps
        .slice(layout.start)
        .filter(({ act }) => ['request', 'change', 'transfer'].includes(act.type));
      const requestArrows = clientArrows.filter(({ isAnswer }) => !isAnswer);
      const areAllJoined = clientArrows.every((arrow) => joinsClientAndNode(arrow, layout));
      if (!areAllJoined || requestArrows.length !== requests.length) {
        wrongScenarios.push(trace.header.scenario);
      }
    }

    t.same(wrongScenarios, []);
    t.end();
  },
);

test('on a phone, three clients share a lifeline, and the labels name them', (t) => {
  const { trace } = diagramNamed('read-together');

  const { layout, clientArrows } = layOutDiagram(trace, [], phoneWidth);

  const labels = clientArrows.map(({ says }) => says);
  t.same(layout.clients, ['clients']);
  t.ok(layout.right <= phoneRightEdge);
  t.same(labels, [
    'Ann: read x',
    'Ben: read x',
    'Cleo: read x',
    'Ann: x has no value',
    '2 answers',
  ]);
  t.end();
});

test("the picture of a stale read has the write that it misses, even if that write's client has no name", (t) => {
  const { trace } = diagramNamed('force-new-cluster');

  const [[, svg]] = generateContradictionFiles(trace);

  // Each operation has a <text class="says" …>Ann: x is 3</text>.
  const operations = Array.from(svg.matchAll(/class="says"[^>]*>([^<]*)/g), ([, says]) => says);
  t.same(operations, ['Before the run: x=3', 'a client: x=4 is done', 'Ann: x is 3']);
  t.end();
});

// The SVG as a whole

longTest('on a phone, the lifelines of three, five, or seven nodes are all in view', (t) => {
  for (const name of ['clean-election', 'split-vote', 'figure-7']) {
    const { layout } = layOutDiagram(diagramNamed(name).trace, [], phoneWidth);

    t.ok(layout.right <= phoneRightEdge, name);
  }
  t.end();
});

longTest('a diagram of up to five nodes is narrow enough that GitHub does not shrink it', (t) => {
  for (const { trace, layout } of allDiagrams()) {
    const { scenario, nodes } = trace.header;
    if (nodes.length <= 5) t.ok(layout.width <= githubWidth, scenario);
  }
  t.end();
});

test('a run without steps has a diagram', (t) => {
  const { trace } = diagramOfScript(() => {});

  t.match(renderDiagramSvg(trace), /^<svg/);
  t.end();
});

test('a long command with markup in it is escaped and shortened', (t) => {
  const { trace } = diagramOfScript((run) => {
    electA(run);
    run.request('A', `x=<b>${'long'.repeat(1000)}`);
    run.settle();
  });

  const svg = renderDiagramSvg(trace);

  t.match(svg, /x=&lt;b&gt;long/);
  t.doesNotMatch(svg, /<b>|(long){12}/, 'there is no raw tag, and no "long" 12 times in a row');
  t.end();
});

longTest('a character that XML forbids is shown as an escape sequence', (t) => {
  // A control character, half of a surrogate pair, a noncharacter, and an emoji, which is allowed.
  const characters = ['\u0001', '\ud83d', '\uffff', '😀'];
  const { trace } = diagramOfScript((run) => {
    electA(run);
    for (const character of characters) run.request('A', `x=${character}`);
    run.settle();
  });

  const svg = renderDiagramSvg(trace);

  t.doesNotMatch(svg, /(?!\n)[\p{Cc}\p{Cs}\uffff]/u, 'no such character is left, but line breaks');
  for (const shown of ['\\u0001', '\\ud83d', '\\uffff', '😀'])
    t.ok(svg.includes(`x=${shown}`), shown);
  t.end();
});

longTest(
  'a control character is as wide as its escape sequence, and an emoji as two letters',
  (t) => {
    t.equal(estimateDiagramTextWidth('\u0001😀'), estimateDiagramTextWidth('\\u0001mm'));
    t.end();
  },
);

/** Features that other viewers lack. librsvg, for one, paints a CSS variable black. */
const needsBrowser = /var\(|light-dark\(|color-mix\(|<foreignObject/;

longTest('a diagram has light and dark colors, and needs no browser', (t) => {
  const { trace } = diagramOfScript(() => {});

  const svg = renderDiagramSvg(trace);

  // ".panel{fill:#ffffff;…}", and later "(prefers-color-scheme:dark){….panel{fill:#0f141b;…}"
  t.match(svg, /^\.panel\{fill:#ffffff;[^]*scheme:dark\)\{.*\.panel\{fill:#0f141b;/m);
  t.doesNotMatch(svg, needsBrowser);
  t.end();
});

longTest(
  'no SVG file of the project needs a browser, and each but the icon has dark colors',
  (t) => {
    const files = ['apps', 'chapters', 'docs', 'lib', 'starters', 'traces']
      .flatMap(listProjectFilesIn)
      .filter((file) => file.endsWith('.svg'));

    const needingBrowser = files.filter((file) => needsBrowser.test(readPackageFile(file)));
    const withoutDarkColors = files.filter(
      (file) => !readPackageFile(file).includes('prefers-color-scheme'),
    );

    t.same(needingBrowser, []);
    t.same(withoutDarkColors, ['apps/website/html/icon.svg']);
    t.end();
  },
);
