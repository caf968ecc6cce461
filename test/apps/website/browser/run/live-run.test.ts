// A live run is replayed from what the reader did to it.

import { gzipSync } from 'node:zlib';
import test from 'tape';
import { chapter } from '../../../../../chapters/03-voting/teaching/chapter.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import type { VotingState } from '../../../../../chapters/03-voting/voting.ts';
import type { RaftNode } from '../../../../../lib/node/contract.ts';
import {
  buildScenarioHeader,
  recordScenario,
  recordRun,
  getScenarioByName,
} from '../../../../../lib/chapter/scenario.ts';
import { formatTraceUnchecked } from '../../../../../lib/trace/format.ts';
import { createStepperView } from '../../../../../lib/stepper/keys.ts';
import { findStopOfStep, buildLoadedRun } from '../../../../../lib/stepper/loaded-run.ts';
import { drawStepperScreen } from '../../../../../lib/stepper/screen.ts';
import { stripStyles } from '../../../../../lib/terminal/text.ts';
import {
  formatRunAddress,
  damagedRunLinkWarning,
  openRunLink,
  parseRunAddress,
} from '../../../../../apps/website/browser/run/address.ts';
import { readKnownFindings } from '../../../../../apps/website/markdown/known-findings.ts';
import {
  buildBrokenRun,
  hasBrokenRun,
} from '../../../../../apps/website/browser/run/broken-run.ts';
import { freshClusterScenario } from '../../../../../apps/website/browser/run/fresh-cluster.ts';
import type { LiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { withMove } from '../../../../../apps/website/browser/run/moves.ts';
import {
  parseLiveRun,
  readLiveRunFromFile,
} from '../../../../../apps/website/browser/run/open-trace.ts';
import { longTest } from '../../../../tiers.ts';

const scenario = getScenarioByName(chapter, 'one-vote-a-term');
const recorded = createLiveRun(chapter, scenario);
const withoutLeader: LiveRun = { ...recorded, upTo: 10, moves: [{ type: 'crash', node: 'A' }, 40] };

test('a run that nobody touches is the recorded run', (t) => {
  t.deepEqual(playLiveRun(recorded).trace, recordScenario(chapter, scenario).trace);
  t.end();
});

test('a run shows every property that it violates, also if a later chapter has it', (t) => {
  const broken = chapters.flatMap((each) =>
    each.scenarios.filter(({ outcome }) => outcome.violates).map((one) => createLiveRun(each, one)),
  );
  for (const live of broken) {
    const { title, outcome } = live.scenario;
    t.ok(playLiveRun(live).violations.has(outcome.violates ?? ''), title);
  }
  t.end();
});

test('the other nodes elect a new leader after the reader has crashed the first one', (t) => {
  const { moments, violations } = playLiveRun(withoutLeader);
  const states = moments.map(({ world }) => world.states);
  t.equal(states[10]?.A?.role, 'leader');
  const last = states.at(-1) ?? {};
  t.ok([last.B, last.C].some((state) => state?.role === 'leader'));
  t.equal(violations.size, 0);
  t.end();
});

test('a reader goes back and does something else, and what came later is gone', (t) => {
  const fresh = createLiveRun(chapter, freshClusterScenario(5));
  const long = withMove(fresh, playLiveRun(fresh), 0, 30);
  const crashed = withMove(long, playLiveRun(long), 20, { type: 'crash', node: 'B' });
  t.deepEqual(crashed.moves, [20, { type: 'crash', node: 'B' }]);
  t.deepEqual(
    playLiveRun(crashed).trace.steps.slice(0, 20),
    playLiveRun(long).trace.steps.slice(0, 20),
  );
  const fork = withMove(recorded, playLiveRun(recorded), 7, 1);
  t.deepEqual(
    playLiveRun(fork).trace.steps.slice(0, 7),
    playLiveRun(recorded).trace.steps.slice(0, 7),
  );
  t.equal(playLiveRun(fork).trace.steps.length, 8);
  t.end();
});

test('the same schedule without a condition shows every property that breaks', (t) => {
  const rule = 'grant-vote';
  const condition = 'has not voted for another candidate this term';
  const { violations } = playLiveRun({ ...recorded, without: [{ rule, condition }] });
  t.deepEqual([...violations.keys()], ['One vote per term', 'Election Safety']);
  t.equal(violations.get('Election Safety')?.later.says, 'A leads term 1');
  t.end();
});

longTest('the address of a moment leads back to the same run', (t) => {
  const without = [{ rule: 'count-vote', condition: 'the voter has not been counted yet' }];
  const place = { live: { ...withoutLeader, without }, step: 12 };
  const found = parseRunAddress(formatRunAddress(place), chapter);
  t.deepEqual(found, place);
  t.deepEqual(found && playLiveRun(found.live).trace, playLiveRun(place.live).trace);
  t.end();
});

test('a link says that it is damaged if one of its numbers is none, or its step has no run', (t) => {
  const run = 'run=one-vote-a-term';
  for (const rest of ['step=abc', 'step=-1', 'step=1&up-to=x', 'step=1&rules=x'])
    t.deepEqual(openRunLink(`${run}&${rest}`, chapter), { warning: damagedRunLinkWarning }, rest);
  t.deepEqual(openRunLink('step=abc', chapter), { warning: damagedRunLinkWarning });
  t.equal(openRunLink(`${run}&step=3`, chapter).shared?.step, 3);
  t.deepEqual(openRunLink('step-down', chapter), {}, 'an anchor is no link to a run');
  t.end();
});

test('an address that makes no sense leads to the recorded run, or to none', (t) => {
  t.equal(parseRunAddress('run=unknown&step=3', chapter), undefined);
  const found = parseRunAddress(
    'run=one-vote-a-term&step=x&moves=[-1,{}]&without=[{"rule":"no"}]',
    chapter,
  );
  t.deepEqual(found, { live: recorded, step: 0 });
  t.end();
});

test('the stepper in the terminal gives the address of the moment that it shows', (t) => {
  const scene = buildLoadedRun(chapter, playLiveRun(recorded).trace);
  const moment = findStopOfStep(scene.stops, 8);
  const view = { ...createStepperView(0, moment), panel: 'help' as const };
  const { lines } = drawStepperScreen(scene, view, 1, { columns: 120, rows: 60 });
  const [, address] = /#([\w=&-]+)/.exec(stripStyles(lines.join('\n'))) ?? [];
  const place = parseRunAddress(address ?? '', chapter);
  t.equal(place?.live.scenario, scenario);
  t.equal(place?.step, 8);
  t.end();
});

test("a graded run shows what a student's nodes did, and not ours", (t) => {
  const votesTwice = chapter.node.without(
    'grant-vote',
    'has not voted for another candidate this term',
  );
  const own: RaftNode = {
    init: (id, peers) => votesTwice.init(id, peers),
    step(state, event) {
      const { effects, state: after } = votesTwice.step(state as VotingState, event);
      return { effects, state: after };
    },
  };
  const { trace } = recordRun(
    buildScenarioHeader(chapter, scenario),
    own,
    scenario,
    scenario.script,
  );
  const { trace: opened, violations } = playLiveRun(
    parseLiveRun(formatTraceUnchecked(trace), 'safety.trace.jsonl', [chapter]),
  );
  t.deepEqual(opened.steps, trace.steps);
  t.ok(violations.has('Election Safety'));
  t.end();
});

longTest('each run that shows what breaks without a part ends in what its page says', (t) => {
  for (const each of chapters.slice(0, 6)) {
    const wrong = readKnownFindings(each)
      .filter(hasBrokenRun)
      .filter((finding) => {
        const { trace, violations } = playLiveRun(buildBrokenRun(each, finding));
        return 'violates' in finding
          ? !violations.has(finding.violates)
          : trace.steps.every(({ prologue }) => prologue);
      });
    t.deepEqual(wrong, [], each.name);
  }
  t.end();
});

test('a saved run opens also if it is gzipped', async (t) => {
  const { trace } = playLiveRun(createLiveRun(chapter, chapter.scenarios[0]));
  const bytes = gzipSync(formatTraceUnchecked(trace));
  const opened = (part) => readLiveRunFromFile(new File([part], 'run.gz'), chapters);
  t.deepEqual(playLiveRun(await opened(bytes)).trace.steps, trace.steps);
  t.match(await opened(bytes.subarray(0, 100)).catch(String), /run\.gz is damaged/);
});

test('a file that is too large for a trace is refused with its size', async (t) => {
  const file = new File(Array(700).fill(new Blob([new Uint8Array(1_000_000)])), 'big.jsonl');
  t.match(
    await readLiveRunFromFile(file, chapters).catch(String),
    /at most 500 MB, but got 700 MB/,
  );
});
