// A "live run" describes a run that a reader has changed: a scenario (a scripted run) up to the
// step `upTo`, and then the reader's `moves`, `without` some rules or conditions. A move that is a
// number lets the cluster run by itself for that many steps. `playLiveRun` replays all this into a
// trace (a recorded run). An "address" is the part of a link after `#`, and names a run and a step.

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
import { readKnownFindings } from '../../../../../apps/generate/walkthroughs/known-findings.ts';
import { buildBrokenRun } from '../../../../../apps/website/browser/run/broken-run.ts';
import { hasBrokenRun } from '../../../../../apps/website/browser/run/finding.ts';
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
const untouched = createLiveRun(chapter, scenario);

/** A leads at step 10. The reader crashes it, and lets the others run for 40 steps. */
const withCrashedLeader: LiveRun = {
  ...untouched,
  upTo: 10,
  moves: [{ type: 'crash', node: 'A' }, 40],
};

/** Without this condition, a node votes for several candidates in one term. */
const oneVoteCondition = {
  rule: 'grant-vote',
  condition: 'has not voted for another candidate this term',
};

const stepsOf = (live: LiveRun) => playLiveRun(live).trace.steps;

test("a run without moves has the same trace as its scenario's recording", (t) => {
  t.deepEqual(playLiveRun(untouched).trace, recordScenario(chapter, scenario).trace);
  t.end();
});

test("a run reports its scenario's violation, even of a property from a later chapter", (t) => {
  const violatingRuns = chapters.flatMap((chapter) =>
    chapter.scenarios
      .filter(({ outcome }) => outcome.violates)
      .map((violating) => createLiveRun(chapter, violating)),
  );

  for (const live of violatingRuns) {
    const { title, outcome } = live.scenario;
    const { violations } = playLiveRun(live);

    t.ok(violations.has(outcome.violates), title);
  }
  t.end();
});

test('the other nodes elect a new leader after the reader has crashed the first one', (t) => {
  const { moments, violations } = playLiveRun(withCrashedLeader);

  const beforeCrash = moments[10].world.states;
  const atEnd = moments.at(-1).world.states;
  t.equal(beforeCrash.A.role, 'leader');
  t.ok(atEnd.B.role === 'leader' || atEnd.C.role === 'leader');
  t.equal(violations.size, 0);
  t.end();
});

test("a move in the middle of the reader's own steps replaces the later ones", (t) => {
  const crashB = { type: 'crash', node: 'B' } as const;
  const fresh = createLiveRun(chapter, freshClusterScenario(5));
  // From step 0, the cluster runs by itself for 30 steps.
  const longRun = withMove(fresh, playLiveRun(fresh), 0, 30);

  const crashedAt20 = withMove(longRun, playLiveRun(longRun), 20, crashB);

  t.deepEqual(crashedAt20.moves, [20, { type: 'crash', node: 'B' }]);
  t.deepEqual(stepsOf(crashedAt20).slice(0, 20), stepsOf(longRun).slice(0, 20));
  t.end();
});

test("a move in the middle of a scenario replaces the scenario's later steps", (t) => {
  // From step 7, the cluster runs by itself for one step.
  const forked = withMove(untouched, playLiveRun(untouched), 7, 1);

  t.deepEqual(stepsOf(forked).slice(0, 7), stepsOf(untouched).slice(0, 7));
  t.equal(stepsOf(forked).length, 7 + 1);
  t.end();
});

test('a scenario played without a condition reports every property that then breaks', (t) => {
  const { violations } = playLiveRun({ ...untouched, without: [oneVoteCondition] });

  t.deepEqual([...violations.keys()], ['One vote per term', 'Election Safety']);
  // A violation has two conflicting claims, of which `later` is the second.
  t.equal(violations.get('Election Safety')?.later.says, 'A leads term 1');
  t.end();
});

longTest('an address leads back to the same step, moves, and missing conditions', (t) => {
  const without = [{ rule: 'count-vote', condition: 'the voter has not been counted yet' }];
  const position = { live: { ...withCrashedLeader, without }, step: 12 };

  const parsed = parseRunAddress(formatRunAddress(position), chapter);

  t.deepEqual(parsed, position);
  t.deepEqual(playLiveRun(parsed.live).trace, playLiveRun(position.live).trace);
  t.end();
});

test('a link is called damaged if a number in it is invalid, or it has a step but no run', (t) => {
  const open = (address) => openRunLink(address, chapter);
  const run = 'run=one-vote-a-term';
  const damaged = { warning: damagedRunLinkWarning };

  for (const fields of ['step=abc', 'step=-1', 'step=1&up-to=x', 'step=1&rules=x']) {
    t.deepEqual(open(`${run}&${fields}`), damaged, fields);
  }
  t.deepEqual(open('step=abc'), damaged);
  t.equal(open(`${run}&step=3`).shared?.step, 3, 'a valid link opens');
  t.deepEqual(open('step-down'), {}, 'an anchor is no link to a run');
  t.end();
});

test('an address with an unknown run is parsed as nothing', (t) => {
  t.equal(parseRunAddress('run=unknown&step=3', chapter), undefined);
  t.end();
});

test('parsing an address drops an invalid step, invalid moves, and unknown rules', (t) => {
  const address = 'run=one-vote-a-term&step=x&moves=[-1,{}]&without=[{"rule":"no"}]';

  t.deepEqual(parseRunAddress(address, chapter), { live: untouched, step: 0 });
  t.end();
});

test("the help of the terminal's stepper links to the run and the step that it shows", (t) => {
  const loadedRun = buildLoadedRun(chapter, playLiveRun(untouched).trace);
  const stop = findStopOfStep(loadedRun.stops, 8);
  const view = { ...createStepperView(0, stop), panel: 'help' as const };

  const { lines } = drawStepperScreen(loadedRun, view, 1, { columns: 120, rows: 60 });

  // The address is whatever follows `#`, as in `#run=one-vote-a-term&step=8`.
  const [, address] = /#([\w=&-]+)/.exec(stripStyles(lines.join('\n')));
  const position = parseRunAddress(address, chapter);
  t.equal(position?.live.scenario, scenario);
  t.equal(position?.step, 8);
  t.end();
});

test("an opened trace shows what a student's node did, not what our rules would do", (t) => {
  const votesTwice = chapter.node.without(oneVoteCondition.rule, oneVoteCondition.condition);
  // Like a student's node, this one reports only its state and effects, and not which rules fired.
  const studentNode: RaftNode = {
    init: (id, peers) => votesTwice.init(id, peers),
    step(state, event) {
      const { effects, state: after } = votesTwice.step(state as VotingState, event);
      return { effects, state: after };
    },
  };
  const header = buildScenarioHeader(chapter, scenario);
  const { trace } = recordRun(header, studentNode, scenario, scenario.script);

  const opened = parseLiveRun(formatTraceUnchecked(trace), 'safety.trace.jsonl', [chapter]);
  const played = playLiveRun(opened);

  t.deepEqual(played.trace.steps, trace.steps);
  t.ok(played.violations.has('Election Safety'));
  t.end();
});

/**
 * A "finding" says what breaks without a rule or a condition. Its run must violate the property
 * that it names, and mark that step in the picture. If it names none, the run must at least get
 * beyond its lead-up (the prologue).
 */
function isShownByItsRun(chapter, finding) {
  const { trace, violations, moments } = playLiveRun(buildBrokenRun(chapter, finding));
  if (!('violates' in finding)) return trace.steps.some(({ prologue }) => !prologue);

  const violation = violations.get(finding.violates);
  return violation !== undefined && moments[violation.later.step].contradiction !== undefined;
}

longTest('each run on a "what breaks" page shows what the page says', (t) => {
  for (const chapter of chapters.filter(({ rulesFrom }) => !rulesFrom)) {
    const findings = readKnownFindings(chapter).filter(hasBrokenRun);

    const notShown = findings.filter((finding) => !isShownByItsRun(chapter, finding));

    t.deepEqual(notShown, [], chapter.name);
  }
  t.end();
});

test('a gzipped trace opens, and is called damaged if it is cut off', async (t) => {
  const { trace } = playLiveRun(createLiveRun(chapter, chapter.scenarios[0]));
  const gzipped = gzipSync(formatTraceUnchecked(trace));
  const open = (bytes) => readLiveRunFromFile(new File([bytes], 'run.gz'), chapters);

  const whole = await open(gzipped);
  const errorIfCutOff = await open(gzipped.subarray(0, 100)).catch(String);

  t.deepEqual(stepsOf(whole), trace.steps);
  t.match(errorIfCutOff, /run\.gz is damaged/);
});

test('a file that is too large for a trace is refused with its size', async (t) => {
  const megabyte = new Blob([new Uint8Array(1_000_000)]);
  const file = new File(Array(700).fill(megabyte), 'big.jsonl');

  const error = await readLiveRunFromFile(file, chapters).catch(String);

  t.match(error, /at most 500 MB, but got 700 MB/);
});
