// The paper's experiment: what chapter 3 says about it is true of the simulation, and the chart and its words show the result.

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

const range = (lowMs, highMs = lowMs) => ({ lowMs, highMs });

function first(count, timeout, delays?) {
  const found = [];
  for (const ms of downtimes(timeout, delays)) if (found.push(ms) === count) break;
  return found;
}

/** With timeouts of 150 to 200 ms, an election without a split vote is over by then. */
const splitVotesIn = (downtimesMs) => downtimesMs.filter((ms) => ms > 220).length;

test('the same timeouts give the same downtimes', (t) => {
  const once = first(30, range(150, 200));
  t.deepEqual(first(30, range(150, 200)), once);
  t.equal(new Set(once).size, 30, 'and each crash is different');
  t.end();
});

longTest(
  'a downtime is a timeout, a vote, and a heartbeat, less the time from the last heartbeat to the crash',
  (t) => {
    // Messages are so fast that no two candidates meet.
    const found = first(200, range(100, 101), { network: range(0), disk: range(20) });
    const shortest = Math.min(...found);
    t.ok(shortest >= 70 && shortest < 73, `${shortest} ms after a crash just before a heartbeat`);
    const slower = first(200, range(100, 400), { network: range(30), disk: range(20) });
    t.ok(Math.min(...slower) >= 70 + 4 * 30, 'four messages follow each other');
    t.end();
  },
);

longTest('no randomness is far worse than a little, and more makes split votes rarer', (t) => {
  t.equal(summarizeDowntimes([...downtimes(range(150))]).median, Infinity);
  const [little, more] = [155, 200].map((highMs) => first(200, range(150, highMs)));
  t.ok(summarizeDowntimes(little).worst < 1000);
  t.ok(splitVotesIn(little) > 2 * splitVotesIn(more), `${[little, more].map(splitVotesIn)}`);
  t.end();
});

test('with a fixed timeout, only differences between messages ever break the tie', (t) => {
  const even = { network: range(0.5), disk: range(14) };
  const found = [...downtimes(range(4000), even)];
  t.deepEqual(found, Array(100).fill(Infinity), 'and the experiment ends after 100 such crashes');
  t.end();
});

longTest('shorter timeouts shorten the downtime, until they are shorter than a vote', (t) => {
  const [short, long] = [range(12, 24), range(150, 300)].map((each) =>
    summarizeDowntimes(first(100, each)),
  );
  t.ok(2 * short.median < long.median, `${short.median} and ${long.median} ms`);
  t.deepEqual(first(1, range(10, 12)), [Infinity]);
  t.end();
});

longTest('split votes are much more common if the broadcast time is all on the network', (t) => {
  const onNetwork = { network: range(7.25, 7.75), disk: range(0) };
  const [assumed, other] = [undefined, onNetwork].map((delays) =>
    splitVotesIn(first(100, range(150, 175), delays)),
  );
  t.ok(other > 3 * assumed, `${assumed} and ${other} of 100`);
  t.end();
});

test('the words compare like with like, and count crashes that ended without a leader', (t) => {
  const plain = (text) => text.replaceAll('\u00a0', ' ');
  const result = { timeout: range(12, 24), downtimesMs: [1250, 20, 100] };
  t.match(plain(sayResult(result)), /3 crashes.*typically.* 100 ms.*worst for 1\.3 s/);
  t.match(plain(sayPaper(result)), /average was 35 ms \(here: 457 ms\).*152 ms \(here: 1\.3 s\)/);
  t.match(sayPaper({ ...result, timeout: range(12, 25) }), /no number/);
  t.match(plain(sayResult({ ...result, downtimesMs: [20, Infinity] })), /1 of 2 crashes.*10 s/);
  t.match(cautionAbout(range(149, 300)), /doesn’t measure/);
  t.equal(cautionAbout(range(150, 300)), undefined);
  t.end();
});

test('the chart shows a single slow crash beside hundreds, and those without a leader apart', (t) => {
  const downtimesMs = [...Array(500).fill(150), 2000, Infinity];
  const chart = drawChart({ timeout: range(150, 155), downtimesMs }, 330);
  const bars = [...chart.matchAll(/<rect class="(\w+)".* height="([\d.]+)"/g)];
  t.deepEqual(
    bars.map(([, kind]) => kind),
    ['bar', 'bar', 'beyond'],
  );
  t.ok(bars.every(([, , height]) => Number(height) >= 4));
  for (const label of ['median 150 ms', 'worst over 10 s', 'paper’s median 287 ms'])
    t.ok(chart.includes(label), label);
  t.end();
});
