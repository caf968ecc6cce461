// A diagram shows the messages that matter in their true order, and can be read.

import test from 'tape';
import { within } from '../../../../apps/website/markdown/files.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import { diagramOf, partsOf } from '../../../../lib/story/diagram/diagram.ts';
import { overlap } from '../../../../lib/story/diagram/geometry.ts';
import { widthOf } from '../../../../lib/story/diagram/words.ts';
import { gistOf } from '../../../../lib/story/narrator/messages.ts';
import { textOf } from '../../../../lib/root.ts';
import { prologueOf } from '../../../../lib/trace/trace.ts';
import { runNamed, shownRuns, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

/** GitHub shrinks wider pictures, in pixels. */
const githubWidth = 830;

const recorded = chapters.flatMap(shownRuns).map(({ trace }) => ({ trace, ...partsOf(trace) }));

function runOf(drive: (run: Run) => void) {
  const trace = traceOf('05-conflict-backoff', drive);
  const { arrows, layout } = partsOf(trace);
  const drawn = arrows.map(
    ({ sent: { message, isLost } }) =>
      `${message.from}${message.to} ${gistOf(message)}${isLost ? ' lost' : ''}`,
  );
  return { trace, drawn, rows: layout.rows.map(({ says }) => says) };
}

test('heartbeats and replies that change nothing are left out, and the key says so', (t) => {
  const { trace, drawn, rows } = runOf((run) => {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.settle();
  });
  t.same(drawn, ['AB vote for me', 'AC vote for me', 'BA my vote', 'AB x=1', 'AC x=1', 'BA ok']);
  t.same(rows.slice(1, 3), ['B and C vote for A.', 'A becomes leader in term 1.']);
  t.match(diagramOf(trace), /Routine messages, and most that never arrive, are left out/);
  t.end();
});

function rowsIn(chapter, scenario) {
  const { layout, arrows } = partsOf(runNamed(chapter, scenario).trace);
  return { says: layout.rows.map(({ says }) => says).join('\n'), arrows };
}

longTest('a row names the time of its first step and that of its last', (t) => {
  const wrong = recorded.flatMap(({ trace, layout }) => {
    const drawn = diagramOf(trace);
    return layout.rows.flatMap(({ steps }) => {
      const row = drawn.split(`<g data-step="${steps[0].step}">`)[1].split('</g>')[0];
      const [, ...gutter] = Array.from(
        row.matchAll(/class="time end"[^>]*>(\d+)/g),
        ([, ms]) => ms,
      );
      const times = new Set([steps[0], steps.at(-1)].map(({ time }) => Math.round(time)));
      return gutter.join() === [...times].join() ? [] : `${trace.header.scenario} ${steps[0].step}`;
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
  t.match(partsOf(trace).layout.rows[2].says, /^B replies that its log matches up to entry 7/);
  t.end();
});

test('an acknowledgment is told only beside its arrow, and not in place of keeping a log', (t) => {
  const told = recorded.flatMap(({ layout, arrows }) =>
    layout.rows.map(({ says, steps }) => ({
      says,
      hasArrow: arrows.some(({ sent }) => sent.sentAt === steps.at(-1).step),
    })),
  );
  t.notOk(told.some(({ says, hasArrow }) => says.includes('replies that') && !hasArrow));
  t.ok(told.some(({ says, hasArrow }) => says.includes('keeps its log') && hasArrow));
  t.end();
});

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
  t.same(drawn.filter((each) => /^(BC|CB)/.test(each)).slice(1), [
    'BC heartbeat',
    'CB rejected',
    'BC x=1',
  ]);
  t.end();
});

test('a lost message is drawn only if its loss is the point', (t) => {
  const { drawn } = runOf((run) => {
    run.timeout('A');
    run.drop('RequestVote', 'A', 'B');
    run.note('This was the last hope.');
    run.drop('RequestVote', 'A', 'C');
  });
  t.same(drawn, ['AC vote for me lost']);
  t.end();
});

test('a run without steps has a diagram, and a command stays text of a size that fits', (t) => {
  t.match(diagramOf(runOf(() => {}).trace), /^<svg/);
  const { trace } = runOf((run) => {
    run.timeout('A');
    run.settle();
    run.request('A', `x=<b>${'long'.repeat(1000)}`);
    run.settle();
  });
  t.match(diagramOf(trace), /x=&lt;b&gt;long/);
  t.doesNotMatch(diagramOf(trace), /<b>|(long){12}/);
  t.end();
});

test('a character that XML forbids is shown as text', (t) => {
  const { trace } = runOf((run) => {
    run.timeout('A');
    run.settle();
    for (const odd of ['\u0001', '\ud83d', '\uffff', '😀']) run.request('A', `x=${odd}`);
    run.settle();
  });
  t.equal(widthOf('\u0001😀'), widthOf('\\u0001mm'), 'it gets the room that it needs');
  const svg = diagramOf(trace);
  t.doesNotMatch(svg, /(?!\n)[\p{Cc}\p{Cs}\uffff]/u);
  for (const shown of ['\\u0001', '\\ud83d', '\\uffff', '😀'])
    t.ok(svg.includes(`x=${shown}`), shown);
  t.end();
});

test('no picture needs CSS variables, which librsvg paints black, and each has dark colors', (t) => {
  const svg = diagramOf(runOf(() => {}).trace);
  t.match(svg, /^\.panel\{fill:#ffffff;[^]*scheme:dark\)\{.*\.panel\{fill:#0f141b;/m);
  const files = within('traces').filter((file) => file.endsWith('.svg'));
  const isFaulty = (text: string) => text.includes('var(--') || !text.includes('scheme:dark');
  t.ok(files.length > 0 && !isFaulty(svg));
  t.same(
    files.filter((file) => isFaulty(textOf(file))),
    [],
  );
  t.end();
});

test('every change of a role, a term, or a log has a row, and no message goes back in time', (t) => {
  for (const { trace, layout, arrows } of recorded) {
    const shown = layout.rows.flatMap(({ steps }) => steps);
    const missing = trace.steps
      .slice(prologueOf(trace))
      .filter(({ changed = {} }) => ['role', 'currentTerm', 'log'].some((each) => each in changed))
      .filter((step) => !shown.includes(step));
    const backward = arrows.filter(({ curve }) => curve.to.y <= curve.from.y);
    t.same([...missing, ...backward], [], trace.header.scenario);
  }
  t.end();
});

test('no label in the diagram of any recorded run hides another or a mark, or is too small', (t) => {
  for (const { trace, layout, marks, labels } of recorded) {
    const { chapter, scenario, nodes } = trace.header;
    if (nodes.length <= 5) t.ok(layout.width <= githubWidth, 'it keeps its size');
    const hiding = labels.filter((label, place) =>
      [...marks, ...labels.slice(0, place)].some((other) => overlap(label, other)),
    );
    t.same(hiding, [], `${chapter}/${scenario}`);
  }
  t.end();
});
