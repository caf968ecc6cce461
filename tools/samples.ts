// Rewrites the sample output in the README and in docs/grading.md, by running the commands that they show.
// An excerpt is chosen by its position or by TAP's syntax, never by our words, so that it survives a rewording.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { GeneratedFiles } from '../apps/website/markdown/files.ts';
import { loadChapterByName, parseChapterName } from '../apps/cli/common/chapter-names.ts';
import { packageRoot, readPackageFile } from '../lib/root.ts';
import { createStepperView } from '../lib/stepper/keys.ts';
import { findStopOfStep, buildLoadedRun } from '../lib/stepper/loaded-run.ts';
import { drawStepperScreen } from '../lib/stepper/screen.ts';
import { stripStyles } from '../lib/terminal/text.ts';
import { parseTrace } from '../lib/trace/format.ts';
import { forgetful } from '../test/grading-guide.ts';

export async function sampleFiles(): Promise<GeneratedFiles> {
  const folder = mkdtempSync(join(tmpdir(), 'raft-samples-'));
  try {
    return new Map([
      ['README.md', await rewriteReadme(readPackageFile('README.md'), folder)],
      ['docs/grading.md', rewriteGuide(readPackageFile('docs/grading.md'), folder)],
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function rewriteReadme(page: string, folder: string): Promise<string> {
  const [step = '', suite = ''] = page.match(/(?<=^\$ ).*/gm) ?? [];
  // The submission must not be written into the checkout.
  writeFileSync(join(folder, 'ada.ts'), forgetful);
  const tap = run(suite.replace('ada.ts', `"${join(folder, 'ada.ts')}"`), packageRoot, 1);
  return fillSamples(page, [
    [`$ ${step}`, await drawStep(step)],
    [`$ ${suite}`, excerpt(tap, /^not ok .*/m, startOfVerdict)],
  ]);
}

function rewriteGuide(page: string, folder: string): string {
  const [grade = '', story = '', suite = ''] = page.match(/(?<=^npx raft-notebook ).*/gm) ?? [];
  const type = (args: string, exitCode = 0) =>
    run(
      `"${process.execPath}" "${join(packageRoot, 'bin/raft-notebook.js')}" ${args}`,
      folder,
      exitCode,
    );
  writeFileSync(join(folder, 'ada.ts'), forgetful);
  const [, list = '', ...verdict] = type(grade, 1).split('\n\n');
  const written = type(story);
  const tap = excerpt(
    type(suite, 1),
    /^.*\n.*/,
    /^not ok [^]*?stack: .*/m,
    startOfVerdict,
    /(?<=^ +\.\.\.\n#.*\n)ok .* # SKIP .*/m,
    closingComments,
    /^# pass[^]*/m,
  );
  writeFileSync(join(folder, 'ada.ts'), readPackageFile('chapters/03-voting/voting.ts'));
  const fixed = type(grade).split('\n\n').slice(-1);
  return fillSamples(page, [
    ['…', list, '…'],
    [verdict.join('\n\n')],
    [written],
    [tap],
    ['…', ...fixed],
  ]);
}

/** The first four lines of the first failure in TAP. */
const startOfVerdict = /(?<=stack: .*\n).*(\n {6}.*){0,3}/;

/** The last four comments above TAP's plan. */
const closingComments = /^(#.*\n){3}#.*(?=\n+1\.\.)/m;

/** What this command shows in a terminal, without the heading and the keys. */
async function drawStep(command: string): Promise<string> {
  const [, name = '', scenario, step] = find(
    /(\d[\w-]+)\/run\.ts --scenario (\S+) --step (\d+)/,
    command,
  );
  const file = `traces/${name}/${scenario}.trace.jsonl`;
  const loaded = buildLoadedRun(
    await loadChapterByName(parseChapterName(name)),
    parseTrace(readPackageFile(file), file),
  );
  const view = createStepperView(0, findStopOfStep(loaded.stops, Number(step)));
  const { lines } = drawStepperScreen(loaded, view, 1, { columns: 80, rows: 24 });
  return lines
    .slice(2, -2)
    .map((line) => stripStyles(line).trimEnd())
    .join('\n');
}

function run(command: string, cwd: string, exitCode: number): string {
  // After an npm script, our command would work in the checkout.
  const env = { ...process.env, npm_package_name: '', FORCE_COLOR: '0' };
  const { status, stdout, stderr } = spawnSync(command, {
    cwd,
    env,
    shell: true,
    encoding: 'utf8',
  });
  if (status !== exitCode) {
    throw new Error(`${command} ended with ${status}, not ${exitCode}:\n${stdout}${stderr}`);
  }
  return stdout.trimEnd();
}

function find(pattern: RegExp, text: string): RegExpExecArray {
  const found = pattern.exec(text);
  if (!found) throw new Error(`A sample needs ${pattern}, which is not in:\n${text}`);
  return found;
}

/** The lines that each pattern matches first, with `…` in place of all others. */
function excerpt(output: string, ...patterns: RegExp[]): string {
  const parts: string[] = [];
  let next = 0;
  for (const pattern of patterns) {
    const { 0: lines, index } = find(pattern, output);
    if (index > next) parts.push('…');
    parts.push(lines);
    next = index + lines.length + 1;
  }
  if (next < output.length) parts.push('…');
  return parts.join('\n');
}

/** Replaces the page's blocks of `text` and `console`, in order. */
function fillSamples(page: string, samples: readonly (readonly string[])[]): string {
  const blocks = /(?<=^```(?:text|console)\n)[^]*?(?=^```)/gm;
  if (page.match(blocks)?.length !== samples.length) {
    throw new Error(
      `tools/samples.ts expects ${samples.length} samples in "${page.split('\n')[0]}".`,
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
