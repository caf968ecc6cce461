// Reports as TAP, checked with tap-parser. Each chapter is a subtest, and each of its tests is a
// "test point". `listMisreadReports` passes each sample in reports.ts to a reader, and lists those
// for which the reader throws or gets the wrong totals. The typical sample has two passes and a
// failure in chapter 3, and a test that never ran in chapter 4.

import { Parser } from 'tap-parser';
import type { FinalResults, Result } from 'tap-parser';
import test from 'tape';
import { formatTapReport } from '../../../../lib/grader/report/tap.ts';
import { allPassedReport, brokenSubmissionReport, emptyReport, typicalReport } from './reports.ts';
import { listMisreadReports } from './same-verdict.ts';
import { longTest } from '../../../tiers.ts';

interface Tap {
  readonly ok: boolean;
  readonly bailedOut: boolean;
  /** The test points of the subtests, by the subtest's name. */
  readonly chapters: ReadonlyMap<string, readonly Result[]>;
  /** Everything that is not TAP. */
  readonly extra: readonly string[];
}

/** Throws at anything a strict reader would not accept. */
function readTap(text: string): Tap {
  const chapters = new Map<string, Result[]>();
  const extra: string[] = [];
  let final: FinalResults | undefined;

  const parser = new Parser({ strict: true });
  parser.on('child', (child: Parser) => {
    const points: Result[] = [];
    chapters.set(child.name, points);
    child.on('assert', (point: Result) => points.push(point));
    child.on('child', () => extra.push('a subtest in a subtest'));
  });
  parser.on('extra', (line: string) => extra.push(line));
  parser.on('complete', (results: FinalResults) => {
    final = results;
  });
  parser.end(text);

  if (!final) throw new Error('the TAP is not complete');
  const broken = final.failures.filter(({ tapError }) => tapError);
  if (broken.length > 0) throw new Error(JSON.stringify(broken));
  return { ok: final.ok, bailedOut: final.bailout !== false, chapters, extra };
}

/** Reads the score in a name such as "Voting: one vote a term (0 of 2 points)". */
function parseScore(name: string) {
  const [, points = '', maxPoints = ''] = /\(([\d.]+) of ([\d.]+) points\)$/.exec(name) ?? [];
  return { points: Number(points), maxPoints: Number(maxPoints) };
}

longTest('the TAP of every sample is valid, and has the right passes and points', (t) => {
  const misread = listMisreadReports((report) => {
    const { ok, chapters, extra, bailedOut } = readTap(formatTapReport(report));
    if (extra.length > 0) throw new Error(`not TAP: ${extra.join('')}`);
    if (bailedOut) throw new Error('bailed out');

    const tests = [...chapters.values()].flat();
    const passed = tests.filter((each) => each.ok).length;
    const shouldBeOk = passed === tests.length && passed > 0;
    if (ok !== shouldBeOk) throw new Error(`ok is ${ok}`);
    if (tests.some(({ todo, skip }) => todo || skip)) throw new Error('a test is left out');

    const scores = tests.map(({ name }) => parseScore(name));
    return {
      passed,
      failed: tests.length - passed,
      points: scores.reduce((total, { points }) => total + points, 0),
      maxPoints: scores.reduce((total, { maxPoints }) => total + maxPoints, 0),
    };
  });

  t.deepEqual(misread, []);
  t.end();
});

test('TAP has a subtest for each chapter, and explains a failure in YAML', (t) => {
  const { chapters } = readTap(formatTapReport(typicalReport));

  t.deepEqual([...chapters.keys()], ['03-voting', '04-replication']);
  const [pass, , failure] = chapters.get('03-voting');
  t.equal(pass.diag, null, 'a pass without details has no YAML');
  t.equal(failure.name, 'Voting: one vote a term (0 of 2 points)');
  t.deepEqual(failure.diag, {
    status: 'failed',
    verdict: 'it votes for two candidates in one term',
    rule: 'grant-vote',
    paper: '§5.2, Fig. 2 RequestVote 2',
    condition: 'has not voted for another candidate this term',
    step: 12,
    file: 'chapters/03-voting/exercise.ts',
    line: 40,
    details: 'votedFor  expected "B"\n\n  votedFor  is       "C"\n...\nok 1 - not a test\n',
  });
  t.end();
});

test('TAP is ok if all tests pass, but not for an empty report or a broken submission', (t) => {
  t.ok(readTap(formatTapReport(allPassedReport)).ok);
  t.notOk(readTap(formatTapReport(emptyReport)).ok);
  t.notOk(readTap(formatTapReport(brokenSubmissionReport)).ok);
  t.end();
});

test("TAP shows a broken submission's error, and a line of that error starts no subtest", (t) => {
  // The error has the line "Subtest: not one", which would start a subtest as a TAP comment.
  const tap = formatTapReport(brokenSubmissionReport);

  t.ok(tap.includes('error TS1005'));
  t.deepEqual(tap.match(/^# Subtest.*$/gm), ['# Subtest: 03-voting', '# Subtest: 04-replication']);
  t.end();
});

/** Lists why the top-level test points fail. Their YAML has that under the key `stack`. */
function listTopLevelCauses(report) {
  const events = Parser.parse(formatTapReport(report));
  const testPoints = events.filter(([type]) => type === 'assert').map(([, point]) => point);
  return testPoints.flatMap(({ diag }) => diag?.stack ?? []);
}

test('a reader that skips subtests finds the cause in the YAML of the chapter', (t) => {
  // 'Voting: one vote a term: it votes for two candidates in one term\n\n  votedFor  expected "B"'
  t.match(
    listTopLevelCauses(typicalReport)[0],
    /^Voting: one vote a term: it votes for two[^]*votedFor +expected/,
  );
  t.match(listTopLevelCauses(brokenSubmissionReport)[0], /error TS1005/);
  t.deepEqual(listTopLevelCauses(emptyReport), ['There is no test.\n']);
  t.deepEqual(listTopLevelCauses(allPassedReport), []);
  t.end();
});

test("a test's name keeps its # and \\ in TAP, and a # SKIP in it skips nothing", (t) => {
  const name = 'C:\\#1 # SKIP \\\\# {';
  const report = { ...typicalReport, tests: [{ ...typicalReport.tests[0], name }] };

  const [point] = readTap(formatTapReport(report)).chapters.get('03-voting');

  t.equal(point.name, `${name} (1.1 of 1.1 points)`);
  t.notOk(point.skip);
  t.end();
});
