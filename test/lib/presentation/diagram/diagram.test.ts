// A diagram shows every message in its true order, and can be read.

import test from 'tape';
import { listProjectFilesIn } from '../../../../apps/website/markdown/files.ts';
import { generateContradictionFiles } from '../../../../apps/website/markdown/contradiction.ts';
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
import { readPackageFile } from '../../../../lib/root.ts';
import { parseTrace } from '../../../../lib/trace/format.ts';
import { memoizePerTrace, computeStatesByStep } from '../../../../lib/trace/trace.ts';
import { runNamed, shownRuns, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

/** GitHub shrinks wider pictures, in pixels. */
const githubWidth = 830;

const traces = chapters.flatMap(shownRuns).map(({ trace }) => trace);
const laidOut = memoizePerTrace((trace) => ({ trace, ...layOutDiagram(trace) }));
const allDiagrams = () => traces.map(laidOut);

function runOf(drive: (run: Run) => void) {
  const trace = traceOf('05-conflict-backoff', drive);
  const { arrows, layout } = layOutDiagram(trace);
  const drawn = arrows.map(
    ({ sent: { message, isLost }, isQuiet }) =>
      `${message.from}${message.to} ${formatShortLabel(message)}${isLost ? ' lost' : ''}${isQuiet ? ' quiet' : ''}`,
  );
  return { trace, drawn, rows: layout.rows.map(({ says }) => says) };
}

test('heartbeats and replies that change nothing are quiet, and the key says so', (t) => {
  const { trace, drawn, rows } = runOf((run) => {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.settle();
  });
  t.equal(drawn.length, collectSentMessages(trace).size);
  t.ok(drawn.includes('AB heartbeat quiet'));
  t.same(
    drawn.filter((each) => !each.endsWith('quiet')),
    ['AB vote for me', 'AC vote for me', 'BA my vote', 'AB x=1', 'AC x=1', 'BA ok'],
  );
  t.same(rows.slice(1, 3), ['B and C vote for A.', 'A becomes leader in term 1.']);
  t.match(renderDiagramSvg(trace), />routine message</);
  t.end();
});

function rowsIn(chapter, scenario) {
  const { layout, arrows } = layOutDiagram(runNamed(chapter, scenario).trace);
  return { says: layout.rows.map(({ says }) => says).join('\n'), arrows };
}

longTest('a row names the time of its first step and that of its last', (t) => {
  const wrong = allDiagrams().flatMap(({ trace, layout }) => {
    const drawn = renderDiagramSvg(trace);
    return layout.rows.flatMap(({ steps }) => {
      const row = drawn.split(`<g data-step="${steps[0].step}">`)[1].split('</g>')[0];
      const [, ...gutter] = Array.from(
        row.matchAll(/class="time end"[^>]*>([\d–]+)/g),
        ([, ms]) => ms,
      );
      const times = new Set([steps[0], steps.at(-1)].map(({ time }) => Math.round(time)));
      return gutter.join() === [...times].join('–')
        ? []
        : `${trace.header.scenario} ${steps[0].step}`;
    });
  });
  t.same(wrong, []);
  t.end();
});

test('a follower whose acknowledgment is drawn is not said to only reset its timer', (t) => {
  t.match(
    rowsIn('08-persistence', 'reply-too-early').says,
    /B replies that its log matches up to entry 2\. B crashes/,
  );
  t.match(
    rowsIn('05-conflict-backoff', 'figure-8').says,
    /B replies that its log matches up to entry 2/,
  );
  t.end();
});

test('an acknowledgment is told as its sender wrote it, even if that is wrong', (t) => {
  const trace = structuredClone(runNamed('08-persistence', 'reply-too-early').trace);
  trace.steps[2].effects.find(({ type }) => type === 'send').message.lastIndex = 7;
  t.match(
    layOutDiagram(trace).layout.rows[2].says,
    /^B replies that its log matches up to entry 7/,
  );
  t.end();
});

longTest(
  'an acknowledgment is told only beside its arrow, and not in place of keeping a log',
  (t) => {
    const told = allDiagrams().flatMap(({ layout, arrows }) =>
      layout.rows.map(({ says, steps }) => ({
        says,
        hasArrow: arrows.some(({ sent }) => sent.sentAt === steps.at(-1).step),
      })),
    );
    t.notOk(told.some(({ says, hasArrow }) => says.includes('replies that') && !hasArrow));
    t.ok(told.some(({ says, hasArrow }) => says.includes('keeps its log') && hasArrow));
    t.end();
  },
);

test('a refusal at a turning point is drawn, although it changes nothing where it arrives', (t) => {
  const { arrows } = rowsIn('07-prevote', 'outvoted');
  t.ok(
    arrows.some(({ sent: { message } }) => message.from === 'B' && message.voteGranted === false),
  );
  t.end();
});

test('a heartbeat and its rejection are drawn if a repair comes of them', (t) => {
  const { drawn } = runOf((run) => {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.drop('AppendEntries', 'A', 'C');
    run.settle();
    run.timeout('B');
    run.settle();
  });
  t.same(drawn.filter((each) => /^(BC|CB)(?!.*quiet)/.test(each)).slice(1), [
    'BC heartbeat',
    'CB rejected',
    'BC x=1',
  ]);
  t.end();
});

test('a message that never arrives is faint, and the key tells a lost one from a delayed one', (t) => {
  const { drawn, trace } = runOf((run) => {
    run.partition(['A', 'B'], ['C']);
    run.timeout('A');
  });
  t.same(drawn, ['AB vote for me quiet', 'AC vote for me lost quiet']);
  t.match(
    renderDiagramSvg(trace),
    /class="delayed"[^]*>not delivered in this run<[^]*>lost<[^]*>partition</,
  );
  t.end();
});

longTest(
  'each turning point has its title, in order, and the words of a row do not depend on it',
  (t) => {
    for (const { trace, layout } of allDiagrams()) {
      const { scenario, turningPoints = [] } = trace.header;
      if (turningPoints.length === 0) continue;
      const inSetup = turningPoints.filter(({ step }) => step <= layout.start).length;
      t.same(
        [layout.setup, ...layout.rows].flatMap(({ titleLines }) => titleLines.join(' ') || []),
        turningPoints.slice(Math.max(0, inSetup - 1)).map(({ title }) => title),
        scenario,
      );
      t.ok(
        layout.rows.every(({ kind, says, title }) => kind === 'quiet' || says || title),
        scenario,
      );
    }
    const { header, steps } = runNamed('10-snapshots', 'mixed-chunks').trace;
    const turningPoints = header.turningPoints.map((point) => ({ ...point, title: '' }));
    const blank = renderDiagramSvg({ header: { ...header, turningPoints }, steps });
    t.match(blank, /C does not use this chunk/);
    t.match(renderDiagramSvg({ header, steps }), /class="point"/);
    t.doesNotMatch(blank, /class="point"/);
    t.end();
  },
);

longTest(
  'every message after the setup is drawn, or lies within the folds of a run of over 50 steps',
  (t) => {
    const missing = allDiagrams().flatMap(({ trace, layout, arrows }) => {
      const mayFold = trace.steps.length - layout.start > 50;
      const isHidden = (step = 0) =>
        step <= layout.start || (mayFold && layout.rowOf(step).kind === 'fold');
      // A broadcast that is lost at one wall has one cross.
      const standsFor = (one, other) =>
        one.id === other.id || (one.isLost && other.isLost && one.sentAt === other.sentAt);
      return [...collectSentMessages(trace).values()]
        .filter(({ sentAt, endsAt }) => !isHidden(sentAt) || !isHidden(endsAt))
        .filter((each) => !arrows.some(({ sent }) => standsFor(sent, each)))
        .map(({ id }) => `${trace.header.scenario} ${id}`);
    });
    t.same(missing, []);
    t.end();
  },
);

longTest('a reply that counts toward a quorum is never quiet', (t) => {
  const counted = allDiagrams().flatMap(({ trace, arrows }) =>
    arrows.filter(({ sent: { endsAt, isLost, message } }) => {
      if (!endsAt || isLost || !message.type.endsWith('Reply')) return false;
      const [was, is] = [endsAt - 1, endsAt].map(
        (step) => computeStatesByStep(trace)[step][message.to],
      );
      const [had, has] = [was, is].map(({ matchIndex }) => matchIndex?.[message.from]);
      return (
        has > Math.max(had, was.commitIndex) ||
        ['votesGranted', 'preVotesGranted', 'heardFrom'].some(
          (field) => is[field]?.length > was[field]?.length,
        )
      );
    }),
  );
  t.ok(counted.length > 300);
  t.same(
    counted.filter(({ isQuiet }) => isQuiet),
    [],
  );
  t.end();
});

longTest('a title is on the row of its event, and no caption repeats it', (t) => {
  const titled = (name) =>
    diagramNamed(name).layout.rows.flatMap(({ title, steps }) => (title ? steps.at(-1).step : []));
  t.same(titled('newer-term-wins'), [10, 14, 15]);
  t.same(titled('clean-election'), [1, 2, 3, 7]);
  t.same(titled('split-vote'), [1, 17, 34, 40]);
  t.same(titled('figure-7'), [23, 25, 28, 40]);
  const rows = allDiagrams().flatMap(({ layout }) => layout.rows.filter(({ title }) => title));
  const echoes = rows.filter(({ title, says }) =>
    ['.', ':', ' and '].some((end) => `. ${says}`.includes(`. ${title}${end}`)),
  );
  t.same(
    echoes.map(({ says }) => says),
    [],
  );
  t.end();
});

longTest('on a phone, all of up to seven lifelines are in view', (t) => {
  for (const name of ['clean-election', 'split-vote', 'figure-7'])
    t.ok(layOutDiagram(diagramNamed(name).trace, [], 360).layout.right <= 340, name);
  t.end();
});

longTest(
  'the last message that a node had from its leader is drawn before it refuses a pre-vote out of loyalty',
  (t) => {
    const found = allDiagrams().flatMap(({ trace, layout, arrows }) =>
      layout.rows.flatMap(({ steps, title }) => {
        const { step, node, fired = [] } = steps.at(-1);
        if (!title || fired.every(({ refused }) => refused !== 'does not hear from a leader'))
          return [];
        const heard = trace.steps
          .slice(layout.start, step)
          .findLast((each) => each.node === node && each.event?.type === 'AppendEntries');
        return heard ? arrows.some(({ sent }) => sent.id === heard.message) : [];
      }),
    );
    t.same([...new Set(found)], [true]);
    t.end();
  },
);

longTest('a long run folds whole stretches, marks them, and keeps its turning points', (t) => {
  const { trace } = runOf((run) => {
    run.timeout('A');
    run.settle();
    for (let round = 0; round < 100; round++) {
      run.timeout('A', 'heartbeat');
      run.settle();
    }
  });
  const { rows } = layOutDiagram(trace).layout;
  t.same(
    rows.flatMap(({ steps }) => steps),
    trace.steps,
  );
  t.same(
    rows.filter(({ kind }) => kind === 'fold').map(({ says }) => says),
    [`${trace.steps.length - 50} steps are folded.`],
  );
  t.match(renderDiagramSvg(trace), /class="fold"[^]*>folded steps</);
  t.match(renderDiagramSvg(trace), /class="point"[^>]*>A /);
  t.end();
});

test('the setup is told above the lifelines, with the direction of each cut', (t) => {
  const { trace, rows } = runOf((run) => {
    run.cut('B', 'A');
    run.cut('C', 'A');
    run.timeout('A');
  });
  t.same(layOutDiagram(trace).layout.setup.lines, ['Nothing gets from B and C to A.']);
  t.equal(rows.length, 1);
  const { setup } = layOutDiagram(runNamed('04-replication', 'entry-before').trace).layout;
  t.match(setup.lines.join(' '), /A and C have entries 1–3 \(term 1: x=1, x=2; term 2: x=3\)/);
  t.end();
});

longTest('no cross touches another arrow', (t) => {
  const touching = allDiagrams().flatMap(({ trace, arrows }) =>
    arrows
      .filter(({ sent }) => sent.isLost)
      .filter((lost) =>
        arrows
          .filter((other) => other !== lost)
          .flatMap(({ curve }) => sampleCurve(curve))
          .some((point) => distance(point, lost.curve.to) < crossClearancePx),
      )
      .map(({ sent }) => `${trace.header.scenario} ${sent.sentAt}`),
  );
  t.same(touching, []);
  t.end();
});

test('a run without steps has a diagram, and a command stays text of a size that fits', (t) => {
  t.match(renderDiagramSvg(runOf(() => {}).trace), /^<svg/);
  const { trace } = runOf((run) => {
    run.timeout('A');
    run.settle();
    run.request('A', `x=<b>${'long'.repeat(1000)}`);
    run.settle();
  });
  t.match(renderDiagramSvg(trace), /x=&lt;b&gt;long/);
  t.doesNotMatch(renderDiagramSvg(trace), /<b>|(long){12}/);
  t.end();
});

longTest('a character that XML forbids is shown as text', (t) => {
  const { trace } = runOf((run) => {
    run.timeout('A');
    run.settle();
    for (const odd of ['\u0001', '\ud83d', '\uffff', '😀']) run.request('A', `x=${odd}`);
    run.settle();
  });
  t.equal(
    estimateDiagramTextWidth('\u0001😀'),
    estimateDiagramTextWidth('\\u0001mm'),
    'it gets the room that it needs',
  );
  const svg = renderDiagramSvg(trace);
  t.doesNotMatch(svg, /(?!\n)[\p{Cc}\p{Cs}\uffff]/u);
  for (const shown of ['\\u0001', '\\ud83d', '\\uffff', '😀'])
    t.ok(svg.includes(`x=${shown}`), shown);
  t.end();
});

longTest('no SVG file needs a browser, and each but the icon has dark colors', (t) => {
  const svg = renderDiagramSvg(runOf(() => {}).trace);
  t.match(svg, /^\.panel\{fill:#ffffff;[^]*scheme:dark\)\{.*\.panel\{fill:#0f141b;/m);
  const files = ['apps', 'chapters', 'docs', 'lib', 'starters', 'traces']
    .flatMap(listProjectFilesIn)
    .filter((file) => file.endsWith('.svg'));
  // librsvg, for one, paints a CSS variable black.
  const needsBrowser = /var\(|light-dark\(|color-mix\(|<foreignObject/;
  t.doesNotMatch(svg, needsBrowser);
  t.same(
    files.filter((file) => needsBrowser.test(readPackageFile(file))),
    [],
  );
  t.same(
    files.filter((file) => !readPackageFile(file).includes('prefers-color-scheme')),
    ['apps/website/html/icon.svg'],
  );
  t.end();
});

longTest(
  'every change of a role, a term, or a log has a row, and no message goes back in time',
  (t) => {
    for (const { trace, layout, arrows } of allDiagrams()) {
      const shown = layout.rows.flatMap(({ steps }) => steps);
      const missing = trace.steps
        .slice(layout.start)
        .filter(({ changed = {} }) =>
          ['role', 'currentTerm', 'log'].some((each) => each in changed),
        )
        .filter((step) => !shown.includes(step));
      const backward = arrows.filter(({ curve }) => curve.to.y <= curve.from.y);
      t.same([...missing, ...backward], [], trace.header.scenario);
    }
    t.end();
  },
);

longTest(
  'no label in the diagram of any recorded run hides another or a mark, or is too small',
  (t) => {
    for (const { trace, layout, marks, clientArrows, labels: ofNodes } of allDiagrams()) {
      const labels = [...ofNodes, ...clientArrows.map(({ label }) => label)];
      const { chapter, scenario, nodes } = trace.header;
      if (nodes.length <= 5) t.ok(layout.width <= githubWidth, 'it keeps its size');
      const hiding = labels.filter((label, place) =>
        [...marks, ...labels.slice(0, place)].some((other) => overlapsBoxOrPoint(label, other)),
      );
      t.same(hiding, [], `${chapter}/${scenario}`);
    }
    t.end();
  },
);

test('a row in which several nodes refuse gives a reason', (t) => {
  const { layout } = laidOut(traces.find(({ header }) => header.title.startsWith('Figure 8 (e)')));
  t.match(
    layout.rows.flatMap(({ lines }) => lines).join(' '),
    /B refuses to vote for E\. C refuses to vote for E: .* ends at entry 3 of term 4\./,
  );
  t.end();
});

const diagramNamed = (name) => laidOut(traces.find(({ header }) => header.scenario === name));

test('a diagram says whose clock is wrong', (t) => {
  const { lines } = diagramNamed('slow-clock').layout.setup;
  t.same(
    lines.filter((line) => line.includes('clock')),
    ["A's clock runs at 40% of the right speed."],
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
  t.match(crashIn('reply-too-early'), /B crashes .*Nothing from this step is on its disk/);
  t.match(crashIn('executed-once'), /^A applies entry 2: x\+=a\. Then it crashes/);
  t.doesNotMatch(crashIn('executed-once'), /disk/, 'A has stored the entry in an earlier step');
  t.end();
});

test('a pre-vote has the color of the term that its sender is in', (t) => {
  const { labels } = layOutDiagram(
    traceOf('07-prevote', (run) => {
      run.timeout('A');
      run.settle();
    }),
  );
  t.is(labels.find(({ says }) => says === 'pre-vote?').color, termColor(0));
  t.end();
});

test('a broadcast is labeled on an arrow that arrives', (t) => {
  const { labels, layout } = diagramNamed('slow-clock');
  const { x } = labels.find(({ says }) => says === 'pre-vote?');
  t.ok(x > layout.x('B'), 'toward C, since A is cut off');
  t.end();
});

test('a restart says what the node comes back with', (t) => {
  const restartIn = (name) =>
    diagramNamed(name).layout.rows.find(({ steps }) => steps[0].act.type === 'restart').says;
  t.match(restartIn('reply-after-write'), /It has entries 1–2 .*, with commitIndex 0\./);
  t.match(restartIn('log-gone-first'), /It has a gap up to entry 4 that no snapshot covers/);
  t.match(restartIn('reply-too-early'), /It has entry 1 \(term 1: no-op\)/);
  t.end();
});

test('the reply to a chunk from a former leader is labeled as a rejection', (t) => {
  const { arrows } = diagramNamed('snapshot-of-a-former-leader');
  t.is(
    arrows.findLast(
      ({ sent }) => sent.message.type === 'InstallSnapshotReply' && sent.message.to === 'A',
    ).says,
    'rejected',
  );
  t.end();
});

longTest(
  'fewer than one label in 100 covers a role bar, a wall, or an arrow that says something else',
  (t) => {
    const covers = allDiagrams().flatMap(({ labels, bars, arrows }) => {
      const lines = arrows.map(({ says, curve }) => ({ says, points: sampleCurve(curve) }));
      return labels.map((label) =>
        [bars, ...lines.filter(({ says }) => says !== label.says).map(({ points }) => points)].some(
          (all) => all.some((each) => overlapsBoxOrPoint(label, each)),
        ),
      );
    });
    t.ok(covers.filter(Boolean).length < covers.length / 100);
    t.end();
  },
);

test('a stub ends clear of other arrows, and a cross is on the row of its loss', (t) => {
  const { arrows, layout } = diagramNamed('too-slow');
  const stub = arrows.find(({ sent }) => sent.sentAt === 26 && !sent.endsAt);
  const points = arrows.flatMap((each) => (each === stub ? [] : sampleCurve(each.curve)));
  t.ok(points.every((point) => distance(point, stub.curve.to) >= crossClearancePx));
  for (const { sent, curve } of arrows.filter((each) => each.sent.isLost))
    t.ok(Math.abs(curve.to.y - layout.y(sent.endsAt)) < 14);
  t.end();
});

longTest(
  'captions tell why an election fails, a mistake of omission, a new round, and folded rejections',
  (t) => {
    const harm = (name) =>
      layOutDiagram(parseTrace(readPackageFile(`traces/harm/${name}.trace.jsonl`), name)).layout;
    const layout = harm('a-leader-commits-by-an-entry-of-its-own-term');
    for (const step of [9, 17, 29]) t.match(layout.rowOf(step).says, /B refuses to vote/);
    t.match(harm('the-latest-configuration-is-in-force').rowOf(39).says, /A still thinks/);
    t.match(harm('a-snapshot-has-the-term-of-its-last-entry').rowOf(59).says, /is from term 1/);
    t.match(
      diagramNamed('too-slow').layout.rowOf(24).says,
      /another catch-up round, up to entry 3/,
    );
    t.match(
      diagramNamed('figure-7-one-by-one').layout.rowOf(2).says,
      /folded, with \d+ rejections/,
    );
    t.end();
  },
);

const clientArrowsIn = ({ clientArrows }) =>
  clientArrows.map(
    ({ step, client, node, isAnswer, says }) =>
      `${step} ${client} ${isAnswer ? '<' : '>'} ${node} ${says}`,
  );

test('a client has a lifeline with its requests, retries, and answers, if the run is about clients', (t) => {
  const once = diagramNamed('executed-once');
  t.same(once.layout.clients, ['Ann']);
  t.same(clientArrowsIn(once), ['14 Ann > A x+=a', '32 Ann > B retry x+=a', '32 Ann < B got a']);
  t.match(
    renderDiagramSvg(once.trace),
    /<desc.*Clients have[^]*>client's request<[^]*>answer to a client</,
  );
  t.match(clientArrowsIn(diagramNamed('executed-twice')).join(), /client > B retry /);
  const { header, steps } = once.trace;
  const without = { header: { ...header, shows: { clients: false } }, steps };
  t.same(layOutDiagram(without).layout.clients, []);
  t.end();
});

longTest('an arrow of a client joins its lifeline and the node, and every request has one', (t) => {
  const wrong = allDiagrams()
    .filter(({ layout }) => layout.clients.length > 0)
    .filter(({ trace, layout, clientArrows }) => {
      const requests = trace.steps
        .slice(layout.start)
        .filter(({ act }) => ['request', 'change', 'transfer'].includes(act.type));
      const joins = ({ curve: { from, to }, isAnswer, client, node }) =>
        from.y < to.y &&
        (isAnswer ? to : from).x === layout.clientX(client) &&
        Math.abs((isAnswer ? from : to).x - layout.x(node)) < 14;
      return (
        !clientArrows.every(joins) ||
        clientArrows.filter(({ isAnswer }) => !isAnswer).length !== requests.length
      );
    });
  t.same(
    wrong.map(({ trace }) => trace.header.scenario),
    [],
  );
  t.end();
});

test('clients share a lifeline if there is no room for each, and then the labels name them', (t) => {
  const parts = layOutDiagram(diagramNamed('read-together').trace, [], 360);
  t.same(parts.layout.clients, ['clients']);
  t.ok(parts.layout.right <= 340);
  t.same(
    parts.clientArrows.map(({ says }) => says),
    ['Ann: read x', 'Ben: read x', 'Cleo: read x', 'Ann: x has no value', '2 answers'],
  );
  t.end();
});

test('a run about the disk marks its writes, and tells those that are not done', (t) => {
  const writesIn = (name) => {
    const { marks, layout } = diagramNamed(name);
    return marks.flatMap(({ y, write }) =>
      write ? `${layout.rows.find((row) => row.y === y).after} ${write}` : [],
    );
  };
  t.same(writesIn('reply-after-write').slice(0, 3), ['1 done', '3 done', '13 done']);
  t.match(writesIn('slow-leader').join(), /begun/);
  t.same(writesIn('executed-once'), []);
  t.match(renderDiagramSvg(diagramNamed('reply-after-write').trace), />write to disk</);
  t.end();
});

test('a long silence takes more room than a hop, and says how long it is', (t) => {
  const { trace, layout } = diagramNamed('leader-crashes');
  t.ok(layout.y(8) - layout.y(7) > 2.5 * (layout.y(9) - layout.y(8)));
  t.same(renderDiagramSvg(trace).match(/\d+ ms later/g), ['150 ms later']);
  t.end();
});

longTest(
  'fewer than one label in 100 is nearer to an arrow that says something else than to its own',
  (t) => {
    const strayIn = ({ labels, arrows }) => {
      const lines = arrows.map((arrow) => ({ arrow, points: sampleCurve(arrow.curve) }));
      const gap = (label, counts) =>
        distanceToNearest(
          label,
          lines.flatMap(({ arrow, points }) => (counts(arrow) ? points : [])),
        );
      return labels.filter(
        (label) =>
          gap(label, ({ says }) => says !== label.says) <
          gap(label, (each) => label.group.includes(each)),
      );
    };
    t.same(strayIn(diagramNamed('duplicate-vote')), []);
    t.ok(
      allDiagrams().flatMap(strayIn).length <
        allDiagrams().flatMap(({ labels }) => labels).length / 100,
    );
    t.end();
  },
);

test('a history has the write that a read contradicts, even if its client has no name', (t) => {
  const [[, svg]] = generateContradictionFiles(diagramNamed('force-new-cluster').trace);
  t.same(
    Array.from(svg.matchAll(/class="says"[^>]*>([^<]*)/g), ([, says]) => says),
    ['Before the run: x=3', 'a client: x=4 is done', 'Ann: x is 3'],
  );
  t.end();
});
