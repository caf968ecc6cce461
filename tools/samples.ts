// Keeps the sample output in README.md, docs/grading.md, and docs/student-guide.md true, by running
// the commands that those pages show on faulty solutions of chapter 3. The sample student, Ada,
// hands hers in as ada.ts. Excerpts are chosen by position or by the syntax of TAP (the test output
// format), never by our wording, so that they survive a rewording.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { GeneratedFiles } from '../apps/generate/walkthroughs/files.ts';
import { loadChapterByName, parseChapterName } from '../apps/cli/common/chapter-names.ts';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';
import { createStepperView } from '../lib/stepper/keys.ts';
import { findStopOfStep, buildLoadedRun } from '../lib/stepper/loaded-run.ts';
import { drawStepperScreen } from '../lib/stepper/screen.ts';
import { stripStyles } from '../lib/terminal/text.ts';
import { parseTrace } from '../lib/trace/format.ts';
import { forgetfulVoterSource } from '../test/grading-guide.ts';

/** The exit code of `grade`, `test`, and `watch --once` for a submission that fails. */
const failureExitCode = 1;

const studentGuideFile = 'docs/student-guide.md';

export async function generateSampleFiles(): Promise<GeneratedFiles> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'raft-samples-'));
  return new Map([
    ['README.md', await rewriteReadme(readPackageFile('README.md'), folder.path)],
    ['docs/grading.md', rewriteGuide(readPackageFile('docs/grading.md'), folder.path)],
    [studentGuideFile, rewriteStudentGuide(readPackageFile(studentGuideFile), folder.path)],
  ]);
}

async function rewriteReadme(page: string, folder: string): Promise<string> {
  // The README shows two commands, each on a line that starts with "$ ".
  const [stepCommand = '', testCommand = ''] = page.match(/(?<=^\$ ).*/gm) ?? [];

  // The command runs in the checkout, but the submission must not be written there.
  writeFileSync(join(folder, 'ada.ts'), forgetfulVoterSource);
  const tap = runInShell(
    testCommand.replace('ada.ts', `"${join(folder, 'ada.ts')}"`),
    packageRoot,
    failureExitCode,
  );
  return fillSamples(page, [
    [`$ ${stepCommand}`, await drawStep(stepCommand)],
    [`$ ${testCommand}`, buildExcerpt(tap, /^not ok .*/m, startOfVerdict)],
  ]);
}

function rewriteGuide(page: string, folder: string): string {
  // The guide shows three commands: grade, export the failing run as Markdown, and test.
  const [gradeCommand = '', exportCommand = '', testCommand = ''] =
    page.match(/(?<=^npx raft-notebook ).*/gm) ?? [];

  // `grade` prints the file's name, the list of tests, and then the verdict. Each begins with an
  // unindented line after an empty one.
  // The export must come second, because it reads a trace that `grade` has written.
  writeFileSync(join(folder, 'ada.ts'), forgetfulVoterSource);
  const gradeOutput = runCli(gradeCommand, folder, failureExitCode);
  const [, testList = '', ...verdict] = gradeOutput.split(/\n\n(?=\S)/);
  const exportOutput = runCli(exportCommand, folder);
  const tap = buildExcerpt(
    runCli(testCommand, folder, failureExitCode),
    firstTwoLines,
    firstFailureUpToStack,
    startOfVerdict,
    skippedTestAfterFailure,
    closingComments,
    totals,
  );

  // The last sample is the final paragraph of the output after Ada has fixed her mistake.
  writeFileSync(join(folder, 'ada.ts'), readPackageFile('chapters/03-voting/voting.ts'));
  const fixedSummary = runCli(gradeCommand, folder).split('\n\n').slice(-1);
  return fillSamples(page, [
    ['…', testList, '…'],
    [verdict.join('\n\n')],
    [exportOutput],
    [tap],
    ['…', ...fixedSummary],
  ]);
}

function rewriteStudentGuide(page: string, folder: string): string {
  const [commandLine, args = ''] = matchOrThrow(/^\$ npx raft-notebook (.*)/m, page);

  // A verdict quotes the faulty rule. So that it gives away no answer, the mistake is in one that
  // the exercise supplies: refuse-stale-candidate also restarts the election timer.
  const source = readPackageFile('chapters/03-voting/voting.ts').replace(
    /name: 'refuse-stale-candidate'[^]*?then\(.*\n/,
    '$&    act.restartElectionTimer();\n',
  );
  mkdirSync(join(folder, 'chapters/03-voting'), { recursive: true });
  writeFileSync(join(folder, 'chapters/03-voting/exercise.ts'), source);

  // The crosses in the list of tests are indented, and the one that begins the verdict is not.
  const verdict = buildExcerpt(runCli(args, folder, failureExitCode), /^✗[^]*/m);
  return fillSamples(page, [[commandLine, verdict]]);
}

const firstTwoLines = /^.*\n.*/;

/** From the first "not ok" to the line "stack: …" in its details. */
const firstFailureUpToStack = /^not ok [^]*?stack: .*/m;

/** An "ok … # SKIP …" that follows the end of a failure's details ("  ...") and one comment. */
const skippedTestAfterFailure = /(?<=^ +\.\.\.\n#.*\n)ok .* # SKIP .*/m;

/** From "# pass" to the end. */
const totals = /^# pass[^]*/m;

/** The first four lines of the grader's explanation, which follows "stack:" in a failure. */
const startOfVerdict = /(?<=stack: .*\n).*(\n {6}.*){0,3}/;

/** The last four comments above TAP's plan, which is a line such as "1..12". */
const closingComments = /^(#.*\n){3}#.*(?=\n+1\.\.)/m;

/**
 * Returns the screen that a command such as `npx tsx chapters/06-partitions/run.ts --scenario
 * healed --step 9` shows in a terminal, without the heading at the top and the keys at the bottom.
 */
async function drawStep(command: string): Promise<string> {
  const [, name = '', scenario, step] = matchOrThrow(
    /(\d[\w-]+)\/run\.ts --scenario (\S+) --step (\d+)/,
    command,
  );
  const file = `traces/${name}/${scenario}.trace.jsonl`;
  const loaded = buildLoadedRun(
    await loadChapterByName(parseChapterName(name)),
    parseTrace(readPackageFile(file), file),
  );

  const view = createStepperView(0, findStopOfStep(loaded.stops, Number(step)));
  const runCount = 1;
  const { lines } = drawStepperScreen(loaded, view, runCount, { columns: 80, rows: 24 });
  return lines
    .slice(2, -2)
    .map((line) => stripStyles(line).trimEnd())
    .join('\n');
}

function runCli(args: string, cwd: string, expectedExitCode = 0): string {
  const program = join(packageRoot, 'bin/raft-notebook.js');
  return runInShell(`"${process.execPath}" "${program}" ${args}`, cwd, expectedExitCode);
}

function runInShell(command: string, cwd: string, expectedExitCode: number): string {
  // If the command saw the variable of an npm script, it would work in the checkout, not in `cwd`.
  const env = { ...process.env, npm_package_name: '', FORCE_COLOR: '0' };
  const { status, stdout, stderr } = spawnSync(command, {
    cwd,
    env,
    shell: true,
    encoding: 'utf8',
  });
  if (status !== expectedExitCode) {
    throw new Error(
      `Expected \`${command}\` to exit with code ${expectedExitCode}, but got ${status}:\n${stdout}${stderr}`,
    );
  }
  return stdout.trimEnd();
}

function matchOrThrow(pattern: RegExp, text: string): RegExpExecArray {
  const match = pattern.exec(text);
  if (!match) {
    throw new Error(`A sample needs a match for ${pattern}, but this text has none:\n${text}`);
  }
  return match;
}

/**
 * Keeps the first match of each pattern, and puts `…` in place of all other lines. The patterns
 * must match whole lines, and be in the order of their matches.
 */
function buildExcerpt(output: string, ...patterns: RegExp[]): string {
  const parts: string[] = [];
  let nextOffset = 0;
  for (const pattern of patterns) {
    const match = matchOrThrow(pattern, output);
    const [lines] = match;
    if (match.index > nextOffset) parts.push('…');
    parts.push(lines);
    nextOffset = match.index + lines.length + 1;
  }
  if (nextOffset < output.length) parts.push('…');
  return parts.join('\n');
}

/**
 * Replaces the contents of the page's `text` and `console` code blocks with the samples, in order.
 */
function fillSamples(page: string, samples: readonly (readonly string[])[]): string {
  const blocks = /(?<=^```(?:text|console)\n)[^]*?(?=^```)/gm;
  if (page.match(blocks)?.length !== samples.length) {
    throw new Error(
      `The page "${page.split('\n')[0]}" must have exactly ${samples.length} text or console code blocks, one for each sample in tools/samples.ts.`,
    );
  }

  const texts = samples.map((lines) =>
    lines
      .join('\n')
      .replace(/\n{3,}/g, '\n\n')
      .trimEnd(),
  );
  return page.replace(blocks, () => `${texts.shift()}\n`);
}
