// Chapter 3 repeats the experiment of the Raft paper's Figure 16: the leader of five nodes crashes,
// again and again, and the "downtime" is how long the cluster is without one (Infinity after 10 s).
// These tests check that what the lesson says is true of the simulation, which is seeded, and that
// the chart and its sentences show the result.

import test from 'tape';
import { drawChart } from '../../chapters/experiment/chart.ts';
import { downtimes } from '../../chapters/experiment/downtime.ts';
import {
  cautionAbout,
  sayPaper,
  sayResult,
  summarizeDowntimes,
} from '../../chapters/experiment/result.ts';
import { longTest } from '../tiers.ts';

/** A duration that is drawn from this range, or a fixed one. */
const range = (lowMs, highMs = lowMs) => ({ lowMs, highMs });

/**
 * Plays the first crashes with this election timeout, and returns their downtimes in ms. By
 * default, a vote takes about 15 ms, most of it for the voter's disk.
 */
function measureDowntimes(crashCount, timeout, delays?) {
  const downtimesMs = [];
  for (const ms of downtimes(timeout, delays)) {
    downtimesMs.push(ms);
    if (downtimesMs.length === crashCount) break;
  }
  return downtimesMs;
}

/** With timeouts of 150 to 200 ms, an election without a split vote is over after 220 ms. */
const countSplitVotes = (downtimesMs) => downtimesMs.filter((ms) => ms > 220).length;

test('the same timeouts give the same downtimes', (t) => {
  const first = measureDowntimes(30, range(150, 200));
  const second = measureDowntimes(30, range(150, 200));

  t.deepEqual(second, first);
  t.equal(new Set(first).size, 30, 'within one experiment, each crash is different');
  t.end();
});

// The shortest downtime with an instant network: a timeout of 100 ms and 20 ms for the voter's
// disk, less the 50 ms (one heartbeat interval) that the timer may have run before the crash.
const shortestDowntimeMs = 100 + 20 - 50;

longTest(
  'with an instant network, the shortest downtime is the rest of a timeout plus a disk write',
  (t) => {
    // Messages are so fast that no two candidates meet.
    const delays = { network: range(0), disk: range(20) };

    const shortest = Math.min(...measureDowntimes(200, range(100, 101), delays));

    // One of 200 random crashes comes close to the limit.
    t.ok(shortest >= shortestDowntimeMs && shortest < shortestDowntimeMs + 3, `${shortest} ms`);
    t.end();
  },
);

longTest('a slow network adds the delays of four messages to the downtime', (t) => {
  const delays = { network: range(30), disk: range(20) };

  const shortest = Math.min(...measureDowntimes(200, range(100, 400), delays));

  // The old leader's last heartbeat, the request for a vote, the vote, and the first new heartbeat.
  t.ok(shortest >= shortestDowntimeMs + 4 * 30, `${shortest} ms`);
  t.end();
});

longTest('without randomness in the timeout, the typical crash ends without a leader', (t) => {
  const { median } = summarizeDowntimes([...downtimes(range(150))]);

  t.equal(median, Infinity);
  t.end();
});

longTest(
  '5 ms of randomness elect a leader within a second, and 50 ms make split votes rarer',
  (t) => {
    const with5Ms = measureDowntimes(200, range(150, 155));
    const with50Ms = measureDowntimes(200, range(150, 200));

    t.ok(summarizeDowntimes(with5Ms).worst < 1000);
    const splitsWith5Ms = countSplitVotes(with5Ms);
    const splitsWith50Ms = countSplitVotes(with50Ms);
    t.ok(splitsWith5Ms > 2 * splitsWith50Ms, `${splitsWith5Ms} and ${splitsWith50Ms} split votes`);
    t.end();
  },
);

test('with a fixed timeout and fixed delays, no leader is ever elected', (t) => {
  const fixedDelays = { network: range(0.5), disk: range(14) };

  const downtimesMs = [...downtimes(range(4000), fixedDelays)];

  t.deepEqual(downtimesMs, Array(100).fill(Infinity), 'the experiment ends after 100 such crashes');
  t.end();
});

longTest('shorter timeouts shorten the downtime, until they are shorter than a vote', (t) => {
  const short = summarizeDowntimes(measureDowntimes(100, range(12, 24)));
  const long = summarizeDowntimes(measureDowntimes(100, range(150, 300)));
  const tooShort = measureDowntimes(1, range(10, 12));

  t.ok(2 * short.median < long.median, `${short.median} and ${long.median} ms`);
  t.deepEqual(tooShort, [Infinity], 'candidates time out before their votes arrive');
  t.end();
});

longTest("split votes are much more common if a vote's 15 ms are all spent on the network", (t) => {
  const allOnNetwork = { network: range(7.25, 7.75), disk: range(0) };

  const withSlowDisk = countSplitVotes(measureDowntimes(100, range(150, 175)));
  const withSlowNetwork = countSplitVotes(measureDowntimes(100, range(150, 175), allOnNetwork));

  t.ok(withSlowNetwork > 3 * withSlowDisk, `${withSlowDisk} and ${withSlowNetwork} of 100`);
  t.end();
});

/** The sentences have a no-break space before each unit. */
const withPlainSpaces = (text) => text.replaceAll('\u00a0', ' ');

/** The median is 100 ms, the average 457 ms, and the worst 1.3 s, when rounded. */
const threeCrashes = { timeout: range(12, 24), downtimesMs: [1250, 20, 100] };

test('the sentence about a result gives its median and its worst downtime', (t) => {
  const sentence = withPlainSpaces(sayResult(threeCrashes));

  // "In 3 crashes, the cluster was typically without a leader for 100 ms, and at worst for 1.3 s."
  t.match(sentence, /3 crashes.*typically.* 100 ms.*worst for 1\.3 s/);
  t.end();
});

test('the sentence about a result counts the crashes that ended without a leader', (t) => {
  const sentence = withPlainSpaces(sayResult({ ...threeCrashes, downtimesMs: [20, Infinity] }));

  t.match(sentence, /1 of 2 crashes, there was still no leader after 10 s/);
  t.end();
});

test("each of the paper's numbers is compared with ours of the same kind, if it has any", (t) => {
  const forPapersRange = withPlainSpaces(sayPaper(threeCrashes));
  const forOtherRange = sayPaper({ ...threeCrashes, timeout: range(12, 25) });

  // "… the average was 35 ms (here: 457 ms), and the worst was 152 ms (here: 1.3 s)."
  t.match(forPapersRange, /average was 35 ms \(here: 457 ms\).*152 ms \(here: 1\.3 s\)/);
  t.match(forOtherRange, /gives no number for this range/);
  t.end();
});

test('a timeout below 150 ms, which is ten times as long as a vote, gets a caution', (t) => {
  t.match(cautionAbout(range(149, 300)), /a price that this experiment doesn’t measure/);
  t.equal(cautionAbout(range(150, 300)), undefined);
  t.end();
});

test('next to 500 fast crashes, the chart has visible bars for one slow and one endless crash', (t) => {
  const downtimesMs = [...Array(500).fill(150), 2000, Infinity];
  const width = 330;

  const chart = drawChart({ timeout: range(150, 155), downtimesMs }, width);

  // <rect class="bar" … height="4"
  const rectangles = chart.matchAll(/<rect class="(\w+)".* height="([\d.]+)"/g);
  const bars = [...rectangles].map(([, kind, height]) => ({ kind, height: Number(height) }));
  const kinds = bars.map(({ kind }) => kind);
  t.deepEqual(kinds, ['bar', 'bar', 'beyond'], 'the bars of 150 ms, 2 s, and no leader');
  t.ok(
    bars.every(({ height }) => height >= 4),
    'each bar is at least 4 pixels tall',
  );
  for (const label of ['median 150 ms', 'worst over 10 s', 'paper’s median 287 ms']) {
    t.ok(chart.includes(label), label);
  }
  t.end();
});
