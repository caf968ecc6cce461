// TAP, as tap-parser reads it.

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
  parser.on('complete', (results: FinalResults) => (final = results));
  parser.end(text);
  if (!final) throw new Error('the TAP is not complete');
  const broken = final.failures.filter(({ tapError }) => tapError);
  if (broken.length > 0) throw new Error(JSON.stringify(broken));
  return { ok: final.ok, bailedOut: final.bailout !== false, chapters, extra };
}

longTest('a reader of the TAP sees every verdict and every point of every report', (t) => {
  const wrong = listMisreadReports((report) => {
    const { ok, chapters, extra, bailedOut } = readTap(formatTapReport(report));
    if (extra.length > 0) throw new Error(`not TAP: ${extra.join('')}`);
    if (bailedOut) throw new Error('bailed out');
    const points = [...chapters.values()].flat();
    const passed = points.filter((point) => point.ok).length;
    if (ok !== (passed === points.length && passed > 0)) throw new Error(`ok is ${ok}`);
    if (points.some(({ todo, skip }) => todo || skip)) throw new Error('a test is left out');
    const scores = points.map(({ name }) => {
      const [, of = '', most = ''] = /\(([\d.]+) of ([\d.]+) points\)$/.exec(name) ?? [];
      return [Number(of), Number(most)] as const;
    });
    return {
      passed,
      failed: points.length - passed,
      points: scores.reduce((total, [of]) => total + of, 0),
      maxPoints: scores.reduce((total, [, most]) => total + most, 0),
    };
  });
  t.deepEqual(wrong, []);
  t.end();
});

test('TAP has a subtest for each chapter, and says what is known of a failure', (t) => {
  const { chapters } = readTap(formatTapReport(typicalReport));
  t.deepEqual([...chapters.keys()], ['03-voting', '04-replication']);
  const [plain, , failure] = chapters.get('03-voting') ?? [];
  t.equal(plain?.diag, null, 'a plain pass needs no words');
  t.equal(failure?.name, 'Voting: one vote a term (0 of 2 points)');
  t.deepEqual(failure?.diag, {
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

test('TAP passes when every test counts, and neither for an empty report nor for a broken submission', (t) => {
  t.ok(readTap(formatTapReport(allPassedReport)).ok);
  t.notOk(readTap(formatTapReport(emptyReport)).ok);
  t.notOk(readTap(formatTapReport(brokenSubmissionReport)).ok);
  t.ok(
    formatTapReport(brokenSubmissionReport).includes('error TS1005'),
    'the error is there to read',
  );
  const subtests = formatTapReport(brokenSubmissionReport).match(/^# Subtest.*$/gm);
  t.deepEqual(subtests, ['# Subtest: 03-voting', '# Subtest: 04-replication'], 'and starts none');
  t.end();
});

test('a reader that skips subtests finds the cause in the YAML of the chapter', (t) => {
  const causesIn = (report) =>
    Parser.parse(formatTapReport(report)).flatMap(([type, point]) =>
      type === 'assert' ? (point.diag?.stack ?? []) : [],
    );
  t.match(
    causesIn(typicalReport)[0],
    /^Voting: one vote a term: it votes for two[^]*votedFor +expected/,
  );
  t.match(causesIn(brokenSubmissionReport)[0], /error TS1005/);
  t.deepEqual(causesIn(emptyReport), ['There is no test.\n']);
  t.deepEqual(causesIn(allPassedReport), []);
  t.end();
});

test('a name keeps its # and its \\ in TAP', (t) => {
  const [first] = typicalReport.tests;
  const name = 'C:\\#1 # SKIP \\\\# {';
  const report = { ...typicalReport, tests: first ? [{ ...first, name }] : [] };
  const [point] = readTap(formatTapReport(report)).chapters.get('03-voting') ?? [];
  t.equal(point?.name, `${name} (1.1 of 1.1 points)`);
  t.notOk(point?.skip);
  t.end();
});
