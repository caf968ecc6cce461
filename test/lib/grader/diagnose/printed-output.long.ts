// A student may debug with `console.log`, or with standard error in another language. The grader
// shows that output with its results: cut to 50 lines of 500 characters, and with characters that
// could control a terminal replaced by U+FFFD.

import test from 'tape';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { parseProgramCommands } from '../../../../apps/grader/submission/programs.ts';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { redactHiddenTests } from '../../../../lib/grader/report/report.ts';
import { formatTestFailure } from '../../../../lib/grader/report/text.ts';
import { withTinyGradings } from '../../../apps/cli/tiny-gradings.ts';
import { pythonWith } from '../../../plain/python.ts';
import { chapterNamed } from '../../../support.ts';

const voting = chapterNamed('03-voting');

/** The statement with which the rule grant-vote records its vote. */
const recordVote = 'me.votedFor = request.from;';

/** Grades our solution of chapter 3 with this code instead of `recordVote`. */
async function gradeWithVoteCode(code: string, jobOptions = {}, notify?) {
  const text = readMergedSolution(voting).replace(recordVote, code);
  const submitted = buildSubmittedFromText(voting, text);
  const job = { kind: 'runs', chapter: voting.name, submitted, seed: 1, skipsSandbox: true };

  const { results } = await judgeJob({ ...job, ...jobOptions }, notify);
  return { results, mainResult: results.find(({ isMain }) => isMain) };
}

const gradeBriefly = (code: string) => withTinyGradings(() => gradeWithVoteCode(code));

test('a failure is first reported without output, and then with that of its faulty step', async (t) => {
  // This node prints instead of recording its vote, so it fails.
  const code = "console.log('votes', new Set([1]));";
  // The smoke test, which has a few quick runs, reports these along the way.
  const earlyFailures = [];
  const notify = ({ smokeTest }) => smokeTest && earlyFailures.push(smokeTest.failure);

  const { mainResult } = await gradeWithVoteCode(code, { tellsSmokeTest: true }, notify);

  const [firstReport, secondReport] = earlyFailures;
  t.equal(firstReport.printed, undefined, 'the first report does not wait for the output');
  for (const { steps, printed } of [secondReport, mainResult.problem]) {
    const { step } = steps.find(({ isSuspect }) => isSuspect);
    // "step 3, B: votes [1]"
    t.match(printed.join('\n'), new RegExp(`^step ${step}, \\w: votes \\[1\\]$`));
  }
});

test('a correct node that floods the terminal passes, and gets a harmless sample', async (t) => {
  // A color, "red", "clear the screen", a carriage return, a right-to-left override, a long line.
  const log = String.raw`console.log('\x1b[31mred\x1b[2J\r\u202e\n' + 'x'.repeat(900));`;

  const { results } = await gradeBriefly(`for (let i = 0; i < 99; i++) ${log} ${recordVote}`);

  t.ok(results.every(({ status }) => status === 'passed'));
  const { printed } = results[0];
  // "B: red�[2J��": the color is removed, and the other three controls are replaced.
  t.match(printed[0], /^\w: red\ufffd\[2J\ufffd\ufffd$/);
  t.equal(printed.length, 50);
  t.ok(printed.every((line) => line.length <= 500));
});

test('a call of `print` is an error, and the output before it is shown', async (t) => {
  const { mainResult } = await gradeBriefly(`console.log('before'); print('x'); ${recordVote}`);

  // "A node fails in a step: print is not defined". The sandbox's engine puts the name in quotes.
  t.match(mainResult.verdict + mainResult.details, /print'? is not defined/);
  // "step 2, B: before"
  t.match(mainResult.problem.printed.join('\n'), /^step \d+, \w: before$/);
});

test(
  "a Python node's standard error in its failing step is shown, unless the test is hidden",
  { skip: !isCommandInstalled('python3') },
  async (t) => {
    // In every step, the starter now prints two lines. It crashes at the first AppendEntries.
    const code = String.raw`    print("\x1b[2J" + event["type"], "x" * 900, sep="\n", file=sys.stderr)
    assert event["type"] != "AppendEntries"
    return effects`;
    const { command, folder } = pythonWith('starters/python/node.py', [
      ['    return effects', code],
    ]);
    const roles = chapterNamed('01-roles');
    const submitted = {
      kind: 'program',
      ...parseProgramCommands({ exec: command }, { chapters: [roles] }),
      folder,
    };
    const job = { kind: 'runs', chapter: roles.name, submitted, seed: 1, waived: [] };

    const { results } = await withTinyGradings(() => judgeJob(job));

    const mainResult = results.find(({ isMain }) => isMain);
    // step 2, E: �[2JAppendEntries
    // step 2, E: xxx…
    t.match(
      mainResult.problem.printed.join('\n'),
      /^step 2, \w: \ufffd\[2JAppendEntries\nstep 2, \w: x{500}…$/,
    );
    // Your code printed:
    //   │ step 2, E: �[2JAppendEntries
    t.match(
      formatTestFailure(mainResult, false),
      /Your code printed:\n {2}│ step 2, .*AppendEntries/,
    );

    const redacted = redactHiddenTests({ tests: [{ ...mainResult, visibility: 'hidden' }] });
    const hiddenFailure = formatTestFailure(redacted.tests[0], false);
    t.doesNotMatch(hiddenFailure, /printed|AppendEntries/, 'a hidden test shows no output');
  },
);
