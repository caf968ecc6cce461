// The JSON of Gradescope, GitHub Classroom, Classroom 50, and Exercism: each fits the schema of its documentation.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Ajv2020 from 'ajv/dist/2020.js';
import test from 'tape';
import {
  formatClassroomOutput,
  formatClassroomReport,
} from '../../../../lib/grader/report/classroom.ts';
import { formatClassroom50Report } from '../../../../lib/grader/report/classroom50.ts';
import { formatExercismReport } from '../../../../lib/grader/report/exercism.ts';
import { formatGradescopeReport } from '../../../../lib/grader/report/gradescope.ts';
import { isPassed, computeScore } from '../../../../lib/grader/report/report.ts';
import type { TestResult } from '../../../../lib/grader/report/report.ts';
import {
  allMissingReport,
  allPassedReport,
  brokenSubmissionReport,
  emptyReport,
  everyReport,
  failedResult,
  fromClassroom50,
  createHostileReport,
  typicalReport,
  longReport,
} from './reports.ts';
import { listMisreadReports } from './same-verdict.ts';

/** Reads JSON and throws unless it fits the schema. */
function readerOf<T>(schema: string): (text: string) => T {
  const file = join(__dirname, 'schemas', `${schema}.schema.json`);
  const read: unknown = JSON.parse(readFileSync(file, 'utf8'));
  if (typeof read !== 'object' || read === null) throw new Error(`${file} is not a schema`);
  const ajv = new Ajv2020({
    allErrors: true,
    strict: true,
    strictTypes: false,
    strictRequired: false,
  });
  const validate = ajv.compile<T>(read);
  return (text) => {
    const value: unknown = JSON.parse(text);
    if (!validate(value)) throw new Error(ajv.errorsText(validate.errors));
    return value;
  };
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

interface Gradescope {
  score: number;
  execution_time: number;
  output?: string;
  output_format: string;
  tests: {
    score: number;
    max_score: number;
    status: string;
    name: string;
    name_format: string;
    number: string;
    output: string;
    output_format: string;
  }[];
}
const readGradescope = readerOf<Gradescope>('gradescope');

test("a reader of Gradescope's results sees every verdict and every point of every report", (t) => {
  const wrong = listMisreadReports((report) => {
    const { score, tests, output_format } = readGradescope(formatGradescopeReport(report));
    const passed = tests.filter(({ status }) => status === 'passed').length;
    const points = sum(tests.map((each) => each.score));
    if (Math.abs(points - score) > 1e-9) throw new Error(`${score} is not ${points}`);
    const formats = tests.flatMap((each) => [each.name_format, each.output_format]);
    if ([output_format, ...formats].some((format) => format !== 'text')) {
      throw new Error('Gradescope would render what a submission says');
    }
    return {
      passed,
      failed: tests.length - passed,
      points,
      maxPoints: sum(tests.map((each) => each.max_score)),
    };
  });
  t.deepEqual(wrong, []);
  t.end();
});

test("Gradescope's tests are numbered by chapter, and a failure says what is known", (t) => {
  const { tests, execution_time } = readGradescope(formatGradescopeReport(typicalReport));
  t.deepEqual(
    tests.map(({ number }) => number),
    ['3.1', '3.2', '3.3', '4.1'],
  );
  t.equal(execution_time, 0.036, 'in seconds');
  t.ok(tests[2]?.output.startsWith('it votes for two candidates in one term\n\n  votedFor'));
  t.equal(tests[1]?.output, 'as recorded');
  t.equal(readGradescope(formatGradescopeReport(emptyReport)).score, 0);
  t.ok(readGradescope(formatGradescopeReport(brokenSubmissionReport)).output?.includes('TS1005'));
  t.end();
});

interface Classroom {
  status: string;
  max_score: number;
  tests: { status: string; score: number; message: string; name: string }[];
}
const readClassroom = readerOf<Classroom>('classroom');

test("a reader of GitHub Classroom's result sees every verdict and every point of every report", (t) => {
  const wrong = listMisreadReports((report) => {
    const { status, max_score, tests } = readClassroom(formatClassroomReport(report));
    const passed = tests.filter((each) => each.status === 'pass').length;
    if ((status === 'pass') !== (passed === report.tests.length && passed > 0 && !report.error)) {
      throw new Error(status);
    }
    const points = sum(tests.map(({ score }) => score));
    return { passed, failed: tests.length - passed, points, maxPoints: max_score };
  });
  t.deepEqual(wrong, []);
  t.end();
});

test("the step's output for GitHub Classroom is one line that decodes to the result", (t) => {
  for (const report of [
    typicalReport,
    emptyReport,
    brokenSubmissionReport,
    longReport,
    createHostileReport(1),
  ]) {
    const line = formatClassroomOutput(report);
    const [, encoded = ''] = /^result=([A-Za-z0-9+/]+=*)\n$/.exec(line) ?? [];
    t.equal(
      atob(encoded),
      formatClassroomReport(report),
      'also for a reader that knows only bytes',
    );
    t.ok(encoded.length < 128 * 1024, 'it fits an environment variable');
  }
  t.end();
});

test("GitHub Classroom's reporter prints nothing that the runner would take for a command", (t) => {
  for (let seed = 0; seed < 300; seed++) {
    const { tests } = readClassroom(formatClassroomReport(createHostileReport(seed)));
    const printed = tests.flatMap(({ name, message }) => `${name}\n${message}`.split('\n'));
    const commands = printed.filter((each) => /^\s*::|##\[/.test(each));
    if (commands.length > 0) t.fail(`seed ${seed}: ${JSON.stringify(commands)}`);
  }
  t.equal(readClassroom(formatClassroomReport(allPassedReport)).status, 'pass');
  t.equal(readClassroom(formatClassroomReport(brokenSubmissionReport)).status, 'error');
  t.equal(readClassroom(formatClassroomReport(emptyReport)).status, 'error');
  t.equal(readClassroom(formatClassroomReport(typicalReport)).status, 'fail');
  t.end();
});

const readClassroom50 = (report) => JSON.parse(formatClassroom50Report(report, fromClassroom50));

const hasWholePoints = ({ score, 'max-score': most }) =>
  Number.isInteger(score) && Number.isInteger(most) && 0 <= score && score <= most;

test("Classroom 50's result says whose it is, and has no field of our own", (t) => {
  const {
    datetime,
    tests: _,
    score: __,
    'max-score': ___,
    ...about
  } = readClassroom50(typicalReport);
  t.match(datetime, /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/);
  t.deepEqual(about, {
    schema: 'classroom50/result/v1',
    classroom: 'systems',
    assignment: 'voting',
    assignment_type: 'individual',
    owner: 'ada',
    submission: 'submit/1',
    commit: 'https://example.com/commit',
    release: 'https://example.com/release',
    review: 'https://example.com/review',
  });
  t.end();
});

test('Classroom 50 gets named tests and whole points, and sees a success only if there is one', (t) => {
  const wrong = everyReport.filter(([, report]) => {
    const result = readClassroom50(report);
    const isSuccess = !report.error && report.tests.length > 0 && report.tests.every(isPassed);
    return !(
      [result, ...result.tests].every(hasWholePoints) &&
      Math.abs(result.score - computeScore(report.tests).points) <= 0.5 &&
      result.tests.every((each) => each['test-name'] && typeof each.passed === 'boolean') &&
      result.tests.every(({ passed }) => passed) === isSuccess
    );
  });
  t.deepEqual(
    wrong.map(([name]) => name),
    [],
  );
  t.end();
});

test('for Classroom 50, small points add up before they are rounded', (t) => {
  const small = { ...allPassedReport.tests[0], points: 0.4, maxPoints: 1.4 };
  const result = readClassroom50({ submission: 'ada', tests: Array(5).fill(small) });
  t.deepEqual([result.score, result['max-score']], [2, 7]);
  t.end();
});

interface Exercism {
  status: string;
  message?: string;
  tests?: { name: string; status: string; message?: string }[];
}
const readExercism = readerOf<Exercism>('exercism');

test("a reader of Exercism's results sees every verdict of every report", (t) => {
  const wrong = listMisreadReports((report) => {
    const { status, message, tests = [] } = readExercism(formatExercismReport(report));
    const longest = Math.max(0, ...[message, ...tests.map((each) => each.message)].map(bytes));
    if (longest > 65_535) throw new Error(`a message of ${longest} bytes`);
    if (report.error !== undefined && status !== 'error') throw new Error(status);
    // An error stands for all tests, and only a report that has one itself may have passes.
    const seen =
      status === 'error' && report.error !== undefined
        ? report.tests.filter(isPassed)
        : tests.filter((each) => each.status === 'pass');
    const all = status === 'error' ? report.tests : tests;
    // The format knows no points.
    return { passed: seen.length, failed: all.length - seen.length, ...computeScore(report.tests) };
  });
  t.deepEqual(wrong, []);
  t.end();
});

const bytes = (text = ''): number => Buffer.byteLength(text);

test("Exercism's tests say what is known of a failure", (t) => {
  const { status, message, tests = [] } = readExercism(formatExercismReport(typicalReport));
  t.deepEqual(
    [status, ...tests.map((each) => each.status)],
    ['fail', 'pass', 'pass', 'fail', 'error'],
  );
  t.equal(message, undefined);
  t.equal(tests[0]?.message, undefined);
  t.ok(tests[2]?.message?.startsWith('it votes for two candidates in one term'));
  t.equal(readExercism(formatExercismReport(allPassedReport)).status, 'pass');
  t.end();
});

test('the first failure, which is all that Exercism shows, also explains the main failure', (t) => {
  const consequence = {
    ...failedResult,
    id: 'paper',
    finding: undefined,
    isMain: undefined,
    name: 'Paper',
    verdict: 'It also fails this test.',
  };
  const cause = {
    ...failedResult,
    id: 'safety',
    name: 'Safety',
    verdict: 'It counts twice.',
    isMain: true,
  };

  const { tests } = readExercism(
    formatExercismReport({ submission: 'ada', tests: [consequence, cause] }),
  );

  t.match(tests[0].message, /^It also fails.*Start with this failure: Safety\n\nIt counts twice/s);
  t.doesNotMatch(tests[1].message, /Start with this failure/);
  t.end();
});

test('a submission of which no test can run is one error for Exercism', (t) => {
  const verdict = 'it does not type-check: line 40: TS2322';
  const alike = ['a', 'b'].map((id) => ({ ...failedResult, id, name: id, verdict }));
  const resultOf = (tests: readonly TestResult[]) =>
    readExercism(formatExercismReport({ submission: 'ada', tests }));
  const { status, message, tests } = resultOf(alike);
  t.deepEqual([status, tests], ['error', undefined]);
  t.ok(message?.startsWith(`${verdict}\n`), 'that says why');
  t.equal(
    resultOf([...alike, ...allMissingReport.tests]).status,
    'error',
    "a course's own tests are missing",
  );
  t.equal(resultOf([...alike, failedResult]).status, 'fail', 'two different failures are no error');
  t.equal(
    resultOf([...alike, ...allPassedReport.tests]).status,
    'fail',
    'nor is one beside a pass',
  );
  t.equal(readExercism(formatExercismReport(allMissingReport)).message, 'No test ran.');
  t.ok(readExercism(formatExercismReport(brokenSubmissionReport)).message?.includes('TS1005'));
  t.end();
});
