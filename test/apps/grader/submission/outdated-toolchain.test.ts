// A failure for which our Go or Python may be too old names its version, and is listed for the instructor.

import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { judgeJob } from '../../../../apps/grader/jobs/judge-job.ts';
import { describeOutdatedToolchain } from '../../../../apps/grader/submission/outdated-toolchain.ts';
import { parseProgramCommands } from '../../../../apps/grader/submission/programs.ts';
import { buildGradebookRow } from '../../../../apps/grader/gradebook/summary.ts';
import { quoteForShell } from '../../../../lib/terminal/format-command.ts';
import { createFolderWith } from '../handed-in.ts';
import { longTest } from '../../../tiers.ts';

const skip = process.platform === 'win32';
const chapter = assignmentNamed('01-roles');

/** What is under "Please check". A script stands in for the tool: it tells its version, and fails at anything else. */
async function notesWith(tool: string, version: string, error: string) {
  const script = `#!/bin/sh\ncase $1 in *version) echo '${version}';; *) echo '${error}' >&2; exit 1;; esac`;
  const folder = createFolderWith({ [tool]: script });
  chmodSync(join(folder, tool), 0o755);
  const command = `${quoteForShell(join(folder, tool))} raft`;
  const flags = tool === 'go' ? { build: command, exec: './raft' } : { exec: command };
  const submitted = { ...parseProgramCommands(flags, { chapters: [chapter] }), folder };
  const { results } = await judgeJob({
    kind: 'runs',
    chapter: chapter.name,
    submitted,
    seed: 1,
    waived: [],
  });
  const tests = results.map((result) => ({ ...result, points: 0, maxPoints: 5 }));
  return buildGradebookRow('ada', 1, { submission: 'ada', seed: 1, tests }, []).notes.join('\n');
}

test('a build that fails in a line of code may be the fault of any Go', { skip }, async (t) => {
  const go = (version, error) => notesWith('go', `go version go${version} linux/amd64`, error);
  for (const [version, error] of [
    ['1.19.8', './raft.go:87:9: undefined: min'],
    ['1.26.3', './raft.go:9:20: syntax error: method must have no type parameters'],
    ['1.99.0', './raft.go:87:9: undefined: slices.Newest'],
    ['1.26.3', 'go: go.mod requires go >= 1.27'],
  ])
    t.equal(
      await go(version, error),
      `The submission cannot be loaded: ${error}. The program was graded with Go ${version}. If the program works on another computer, Go ${version} might be too old for it.`,
    );
  t.equal(
    await go('1.19.8', 'compile: signal: killed'),
    'The submission cannot be loaded: compile: signal: killed.',
  );
});

longTest('a program that does not start may be the fault of any Python', { skip }, async (t) => {
  const python = (version, error) => notesWith('python3', `Python ${version}`, error);
  t.match(await python('3.8.20', 'SyntaxError: invalid syntax'), /Python 3\.8\.20/);
  t.match(await python('3.99.0', 'SyntaxError: invalid syntax'), /Python 3\.99\.0/);
  t.equal(
    await python('3.8.20', 'IndentationError: unexpected indent'),
    'The submission cannot be loaded: IndentationError: unexpected indent.',
  );
});

test('a crash is a doubt only if Python may lack something', (t) => {
  const lacking = [
    "NameError: name 'frozendict' is not defined",
    "AttributeError: module 'itertools' has no attribute 'batched'",
    "AttributeError: 'str' object has no attribute 'removeprefix'",
    'TypeError: zip() takes no keyword arguments',
  ];
  const ordinary = [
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
  for (const during of ['start', 'step']) {
    const isDoubt = (says) =>
      describeOutdatedToolchain('Python 3.99.0', { during, says }) !== undefined;
    t.deepEqual([...lacking, ...ordinary].filter(isDoubt), lacking);
  }
  t.end();
});
