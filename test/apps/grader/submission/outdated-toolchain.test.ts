// A student's program may fail only because the grader's Go or Python is older than the student's.
// If the error looks like that, a note in the gradebook tells the instructor which version was
// used. The grader can't know which release is the newest, so only the error decides.

import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { describeOutdatedToolchain } from '../../../../apps/grader/submission/outdated-toolchain.ts';
import { parseProgramCommands } from '../../../../apps/grader/submission/programs.ts';
import { buildGradebookRow } from '../../../../apps/grader/gradebook/summary.ts';
import { quoteForShell } from '../../../../lib/terminal/format-command.ts';
import { createTools } from '../environment.ts';
import { longTest } from '../../../tiers.ts';
import { needsPosixShell } from '../../../capabilities.ts';

const chapter = assignmentNamed('01-roles');

/**
 * Grades a program with a fake `go` or `python3`, which prints `version` if it is asked for its
 * version, and otherwise fails with `error`. Returns the notes in the student's gradebook row.
 */
async function gradeWithFakeTool(tool: string, version: string, error: string) {
  const script = `case $1 in *version) echo '${version}';; *) echo '${error}' >&2; exit 1;; esac`;
  const folder = createTools({ [tool]: script });

  const command = `${quoteForShell(join(folder, tool))} raft`;
  const flags = tool === 'go' ? { build: command, exec: './raft' } : { exec: command };
  const submitted = {
    kind: 'program',
    ...parseProgramCommands(flags, { chapters: [chapter] }),
    folder,
  };
  const { results } = await judgeJob({
    kind: 'runs',
    chapter: chapter.name,
    submitted,
    seed: 1,
    waived: [],
  });

  const tests = results.map((result) => ({ ...result, points: 0, maxPoints: 5 }));
  const row = buildGradebookRow('ada', 1, { submission: 'ada', seed: 1, tests }, []);
  return row.notes.join('\n');
}

const gradeWithGo = (version, error) =>
  gradeWithFakeTool('go', `go version go${version} linux/amd64`, error);

const gradeWithPython = (version, error) =>
  gradeWithFakeTool('python3', `Python ${version}`, error);

test(
  'a build error in the code or in go.mod gets a note about the Go version',
  needsPosixShell,
  async (t) => {
    const cases = [
      { version: '1.19.8', error: './raft.go:87:9: undefined: min' },
      {
        version: '1.26.3',
        error: './raft.go:9:20: syntax error: method must have no type parameters',
      },
      // No version is so high that it can't be outdated.
      { version: '1.99.0', error: './raft.go:87:9: undefined: slices.Newest' },
      { version: '1.26.3', error: 'go: go.mod requires go >= 1.27' },
    ];

    for (const { version, error } of cases) {
      const notes = await gradeWithGo(version, error);

      t.equal(
        notes,
        `The submission cannot be loaded: ${error}. The program was graded with Go ${version}. If the program works on another computer, Go ${version} might be too old for it.`,
      );
    }
  },
);

test('a compiler that crashes gets no note about the Go version', needsPosixShell, async (t) => {
  const notes = await gradeWithGo('1.19.8', 'compile: signal: aborted');

  t.equal(notes, 'The submission cannot be loaded: compile: signal: aborted.');
});

longTest(
  'a SyntaxError gets a note about the Python version, however new',
  needsPosixShell,
  async (t) => {
    const withOldPython = await gradeWithPython('3.8.20', 'SyntaxError: invalid syntax');
    const withNewPython = await gradeWithPython('3.99.0', 'SyntaxError: invalid syntax');

    t.match(withOldPython, /Python 3\.8\.20 might be too old/);
    t.match(withNewPython, /Python 3\.99\.0 might be too old/);
  },
);

longTest(
  'an IndentationError gets no note about the Python version',
  needsPosixShell,
  async (t) => {
    const notes = await gradeWithPython('3.8.20', 'IndentationError: unexpected indent');

    t.equal(notes, 'The submission cannot be loaded: IndentationError: unexpected indent.');
  },
);

test("a Python exception gets a note if it suggests a missing feature, but not for a student's bug", (t) => {
  // Each of these is about something that was added to Python after 3.8.
  const missingFeatures = [
    "NameError: name 'frozendict' is not defined",
    "AttributeError: module 'itertools' has no attribute 'batched'",
    "AttributeError: 'str' object has no attribute 'removeprefix'",
    'TypeError: zip() takes no keyword arguments',
  ];
  // Typos and other bugs often raise the same types of exception.
  const ordinaryBugs = [
    "KeyError: 'term'",
    "AttributeError: 'list' object has no attribute 'add'",
    "AttributeError: 'Node' object has no attribute 'curentTerm'",
    "AttributeError: module 'node' has no attribute 'stpe'",
    "ModuleNotFoundError: No module named 'nod'",
    "NameError: name 'efects' is not defined",
    "TypeError: send() got an unexpected keyword argument 'trem'",
    "AttributeError: 'NoneType' object has no attribute 'term'",
    "TypeError: '<' not supported between instances of 'int' and 'NoneType'",
  ];

  // A program may crash as it starts, or later, while it handles an event.
  for (const during of ['start', 'step']) {
    const errorsWithNote = [...missingFeatures, ...ordinaryBugs].filter(
      (says) => describeOutdatedToolchain('Python 3.99.0', { during, says }) !== undefined,
    );

    t.deepEqual(errorsWithNote, missingFeatures, `during ${during}`);
  }
  t.end();
});
