// A student's prints come with the verdict.

import test from 'tape';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { parseProgramCommands } from '../../../../apps/grader/submission/programs.ts';
import { isCommandInstalled } from '../../../../apps/grader/submission/toolchains.ts';
import { redactHiddenTests } from '../../../../lib/grader/report/report.ts';
import { formatTestFailure } from '../../../../lib/grader/report/text.ts';
import { pythonWith } from '../../../plain/python.ts';
import { chapterNamed } from '../../../support.ts';

const voting = chapterNamed('03-voting');
const vote = 'me.votedFor = request.from;';

async function judged(code: string) {
  const submitted = buildSubmittedFromText(voting, readMergedSolution(voting).replace(vote, code));
  const job = { kind: 'runs', chapter: voting.name, submitted, seed: 1, waived: [] };
  const smokeTests = [];
  const { results } = await judgeJob(
    { ...job, skipsSandbox: true, tellsSmokeTest: true },
    (told) => {
      if (told.smokeTest) smokeTests.push(told.smokeTest.failure);
    },
  );
  return { results, smokeTests, main: results.find(({ isMain }) => isMain) };
}

test('a failure has the prints of its step, but the first answer does not wait for them', async (t) => {
  const { smokeTests, main } = await judged("console.log('votes', new Set([1]));");
  t.equal(smokeTests[0].printed, undefined);
  for (const { steps, printed } of [smokeTests[1], main.problem]) {
    const { step } = steps.find(({ isSuspect }) => isSuspect);
    t.match(printed.join('\n'), new RegExp(`^step ${step}, \\w: votes \\[1\\]$`));
  }
});

test('a correct node that floods the terminal passes, and gets a harmless sample', async (t) => {
  const log = String.raw`console.log('\x1b[31mred\x1b[2J\r\u202e\n' + 'x'.repeat(900));`;
  const { results } = await judged(`for (let i = 0; i < 99; i++) ${log} ${vote}`);
  t.ok(results.every(({ status }) => status === 'passed'));
  const [{ printed }] = results;
  t.match(printed[0], /^\w: red\ufffd\[2J\ufffd\ufffd$/);
  t.equal(printed.length, 50);
  t.ok(printed.every((line) => line.length <= 500));
});

test('what is printed before an error is shown, and `print` is as unknown as in `grade`', async (t) => {
  const { main } = await judged(`console.log('before'); print('x'); ${vote}`);
  t.match(main.verdict + main.details, /print'? is not defined/);
  t.match(main.problem.printed.join('\n'), /^step \d+, \w: before$/);
});

test(
  'the verdict on a program has the standard error of its failing step, short and harmless',
  { skip: !isCommandInstalled('python3') },
  async (t) => {
    const code = String.raw`    print("\x1b[2J" + event["type"], "x" * 900, sep="\n", file=sys.stderr)
    assert event["type"] != "AppendEntries"
    return effects`;
    const { command, folder } = pythonWith('starters/python/node.py', [
      ['    return effects', code],
    ]);
    const roles = chapterNamed('01-roles');
    const submitted = { ...parseProgramCommands({ exec: command }, { chapters: [roles] }), folder };
    const { results } = await judgeJob({
      kind: 'runs',
      chapter: roles.name,
      submitted,
      seed: 1,
      waived: [],
    });
    const main = results.find(({ isMain }) => isMain);
    t.match(
      main.problem.printed.join('\n'),
      /^step 2, \w: \ufffd\[2JAppendEntries\nstep 2, \w: x{500}…$/,
    );
    t.match(formatTestFailure(main, false), /Your code printed:\n {2}│ step 2, .*AppendEntries/);
    const { tests } = redactHiddenTests({ tests: [{ ...main, visibility: 'hidden' }] });
    t.doesNotMatch(
      formatTestFailure(tests[0], false),
      /printed|AppendEntries/,
      'unless it is hidden',
    );
  },
);
