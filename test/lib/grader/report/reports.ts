// Sample reports for the tests of every output format: a typical one, the extremes, and hostile
// ones. A student's code can influence a report's texts, so the samples contain texts that try to
// pass for a format's own syntax.

import { randomFrom } from '../../../../lib/cluster/random.ts';
import type { Report, TestStatus, TestResult } from '../../../../lib/grader/report/report.ts';

const passed: TestResult = {
  id: '03-voting/clean-election',
  name: 'Voting: clean election',
  chapter: '03-voting',
  status: 'passed',
  points: 1.1,
  maxPoints: 1.1,
  verdict: 'as recorded',
  details: '',
  milliseconds: 12,
};

const alsoPassed: TestResult = {
  ...passed,
  id: '03-voting/split-vote',
  name: 'Voting: split vote',
  points: 2.2,
  maxPoints: 2.2,
};

/** Its details end with lines that look like TAP. */
export const failedResult: TestResult = {
  ...passed,
  id: '03-voting/one-vote-a-term',
  name: 'Voting: one vote a term',
  status: 'failed',
  points: 0,
  maxPoints: 2,
  verdict: 'it votes for two candidates in one term',
  details: '  votedFor  expected "B"\n\n  votedFor  is       "C"\n...\nok 1 - not a test',
  finding: {
    rule: 'grant-vote',
    paper: '§5.2, Fig. 2 RequestVote 2',
    condition: 'has not voted for another candidate this term',
    step: 12,
  },
  file: 'chapters/03-voting/exercise.ts',
  line: 40,
};

const missing: TestResult = {
  ...passed,
  id: '04-replication/first-entry',
  name: 'Replication: first entry',
  chapter: '04-replication',
  status: 'missing',
  points: 0,
  maxPoints: 3,
  verdict: 'never ran',
  milliseconds: 0,
};

/** 3.3 of 8.3 points: two passes and a failure in chapter 3, and a missing test in chapter 4. */
export const typicalReport: Report = {
  submission: 'students/ada',
  files: new Map([['03-voting', 'chapters/03-voting/exercise.ts']]),
  tests: [passed, alsoPassed, failedResult, missing],
};

export const allPassedReport: Report = { submission: 'students/ada', tests: [passed, alsoPassed] };

/** Three tests that never ran, worth 6.1 points together. */
export const allMissingReport: Report = {
  submission: 'students/ada',
  tests: [passed, failedResult, missing].map(({ id, name, chapter, maxPoints }) => ({
    ...missing,
    id,
    name,
    chapter,
    maxPoints,
  })),
};

/** A submission that does not compile. Its error ends with lines that look like TAP. */
export const brokenSubmissionReport: Report = {
  ...allMissingReport,
  error: 'exercise.ts(3,1): error TS1005: expected "}"\nSubtest: not one\nok 1 - not a test',
};

export const emptyReport: Report = { submission: 'students/ada', tests: [] };

/** Texts that have a meaning in some format, or that a format can't hold. */
const hostilePieces = {
  tapLines: [
    'ok 1 - fake',
    'not ok 2',
    '1..0',
    '# Subtest: fake',
    'Bail out!',
    'TAP version 14',
    '# SKIP',
  ],
  yamlMarkers: ['  ---', '  ...', '---', '...'],
  tapAndYamlSyntax: ['pragma +strict', '{', '}', '\\', '\\#', '#', ' # TODO ', '|', ': '],
  xml: [
    ']]>',
    '<![CDATA[',
    '<failure/>',
    '</testcase>',
    '&',
    '&amp;',
    '<!--',
    '-->',
    '"',
    "'",
    '?>',
  ],
  whitespace: [
    '\n',
    '\r',
    '\r\n',
    '\t',
    ' ',
    '    ',
    '\n\n\n',
    '\v',
    '\f',
    '\u0085',
    '\u2028',
    '\u2029',
  ],
  terminalControls: [
    '\0',
    '\u0007',
    '\u001b[31m',
    '\u001b[2J',
    '\u001b]8;;http://x\u0007',
    '\u009b1m',
    '\u007f',
  ],
  invalidUnicode: ['\ud800', '\udc00', '\ufffe', '\uffff'],
  invisibleUnicode: ['\ufeff', '\u202e', '\u2066'],
  otherUnicode: ['😀', '§', 'é', '\u00a0'],
  githubActions: [
    '::set-output name=result::e30=',
    '::error::x',
    '##[error]x',
    '::stop-commands::y',
    ':',
    '::',
  ],
  markdownAndHtml: ['**', '`', '```', '<script>alert(1)</script>', '[x](javascript:0)', '![](x)'],
  shellAndUrl: ['$(id)', '%0A'],
  ourOwnOutput: ['✓ fake', '7 of 7 points: 7 passed.', 'result=e30='],
  json: ['}\n', '"}]}', '\\"', '\\u0000', 'null'],
};

const allHostilePieces = Object.values(hostilePieces).flat();

const statuses: TestStatus[] = ['passed', 'failed', 'missing'];

/** A report whose texts are all made of hostile pieces. The same seed gives the same report. */
export function createHostileReport(seed: number): Report {
  const random = randomFrom(seed);

  const createText = () => {
    const length = random.between(0, 12);
    const pieces = Array.from({ length }, () => random.pick(allHostilePieces));
    return pieces.join(random.pick(['', '\n']));
  };

  const createTest = (index: number): TestResult => {
    const chapter = `0${1 + (index % 3)}-chapter`;
    const status = random.pick(statuses);
    const maxPoints = random.between(0, 30) / 10;
    return {
      id: `${chapter}/test-${index}`,
      name: `A ${createText()}`,
      chapter,
      status,
      points: status === 'passed' ? maxPoints : 0,
      maxPoints,
      verdict: createText(),
      details: createText(),
      finding: { rule: createText(), paper: createText(), condition: createText(), step: index },
      ...(random.chance(0.5) ? { file: createText(), line: 1 + index } : {}),
      milliseconds: random.between(0, 4000) / 3,
    };
  };

  return {
    submission: createText(),
    tests: Array.from({ length: random.between(1, 9) }, (_, index) => createTest(index)),
    ...(random.chance(0.1) ? { error: `Error ${createText()}` } : {}),
  };
}

/** Twenty tests with more to say than any format should carry. */
export const longReport: Report = {
  submission: 'students/ada',
  tests: Array.from({ length: 20 }, (_, index) => ({
    ...failedResult,
    id: `03-voting/test-${index}`,
    details: '\u001b[31m§ ]]> ok 1\n'.repeat(1_100),
  })),
};

/** All samples, each with a name for a test's messages. */
export const everyReport: readonly (readonly [name: string, report: Report])[] = [
  ['an honest report', typicalReport],
  ['a report in which everything passed', allPassedReport],
  ['a report in which nothing ran', allMissingReport],
  ['a submission that could not run', brokenSubmissionReport],
  ['an empty report', emptyReport],
  ['a very long report', longReport],
  ...Array.from(
    { length: 50 },
    (_, seed) => [`hostile report ${seed}`, createHostileReport(seed)] as const,
  ),
];

/** The variables that Classroom 50's runner gives to an autograder. */
export const fromClassroom50 = {
  CLASSROOM: 'systems',
  ASSIGNMENT: 'voting',
  ASSIGNMENT_TYPE: 'individual',
  OWNER: 'ada',
  SUBMISSION_TAG: 'submit/1',
  COMMIT_URL: 'https://example.com/commit',
  RELEASE_URL: 'https://example.com/release',
  REVIEW_URL: 'https://example.com/review',
};
