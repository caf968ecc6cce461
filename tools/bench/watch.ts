// Measures how long a student waits for feedback after saving a file, through the real `watch`
// command. It covers an exercise that loses an attack (a scripted run that tests one rule), a
// chapter's bug.ts (a node with a planted bug), and a correct exercise.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import { readMergedSolution } from '../../apps/generate/exercises/exercises.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { bugFile, exerciseFile } from '../../lib/chapter/files.ts';
import { writeExercise } from '../../test/chapters/attacks/student.ts';
import { studentOf } from '../../test/chapters/attacks/student-of.ts';
import { userEnv } from './process.ts';
import { createScratchFolder, median } from './support.ts';

const bin = join(packageRoot, 'bin/raft-notebook.js');

/**
 * What `watch` prints while it checks a saved file. `end` marks the end of that check. A failure
 * that the shortest simulated runs do not expose is printed only at the end, with the points.
 */
const outputPatterns = {
  attack: /^✗ Attack \d/m,
  failure: /^✗ /m,
  nothingWrong: /No problems so far/,
  end: /Graded with --seed/,
};

/** With `isShort`, it measures one save in one chapter, just to show that measuring works. */
export async function benchWatch({ isShort = false } = {}): Promise<void> {
  const saves = isShort ? 1 : 3;
  const bugChapters = isShort ? [3] : [3, 4, 5, 6, 7, 8, 9, 10, 11];
  const correctChapter = isShort ? 3 : 11;
  const printRow = (label: string, seconds: number) =>
    console.log(`  ${label.padEnd(24)} ${seconds.toFixed(2)} s`);

  using scratch = createScratchFolder();
  const folder = scratch.path;
  const project = join(folder, 'project');
  // The project is never installed, so it needs no tarball.
  execFileSync(process.execPath, [bin, 'init', project, '--from', '0.0.0'], { env: userEnv });

  console.log(`\nFrom a save to a lost attack, warm, median of ${saves} saves:`);
  for (const number of isShort ? [3] : [...bugChapters, 12, 13]) {
    const chapter = parseChapterArgument(String(number));
    const file = exerciseFile(chapter);
    // A test fixture fills the gaps as a student would who has learned from no attack yet.
    const student = await studentOf(chapter);
    const hasLearned = () => false;
    writeFileSync(join(project, file), writeExercise(chapter, student(hasLearned)));
    printRow(
      chapter.name,
      await measureSecondsAfterSave(project, [String(number)], file, outputPatterns.attack, saves),
    );
  }

  console.log(`\nFrom a save to the verdict on bug.ts, warm, median of ${saves} saves:`);
  const bugSeconds: number[] = [];
  for (const number of bugChapters) {
    const chapter = parseChapterArgument(String(number));
    const args = [String(number), '--bug'];
    const seconds = await measureSecondsAfterSave(
      project,
      args,
      bugFile(chapter),
      outputPatterns.failure,
      saves,
    );
    printRow(chapter.name, seconds);
    bugSeconds.push(seconds);
  }
  printRow('median', median(bugSeconds));

  console.log('\nFrom a save to "No problems so far" for a correct exercise:');
  const chapter = parseChapterArgument(String(correctChapter));
  const file = exerciseFile(chapter);
  writeFileSync(join(project, file), readMergedSolution(chapter));
  printRow(
    chapter.name,
    await measureSecondsAfterSave(
      project,
      [String(correctChapter)],
      file,
      outputPatterns.nothingWrong,
      saves,
    ),
  );
}

/**
 * Starts `watch`, saves `file` several times, and returns the median time until the output matches
 * `feedback`. The check at startup serves as a warm-up. Each save waits for the previous check to
 * end, as a student who reads the verdict would.
 */
async function measureSecondsAfterSave(
  project: string,
  args: readonly string[],
  file: string,
  feedback: RegExp,
  saves: number,
): Promise<number> {
  const child = spawn(process.execPath, [bin, 'watch', ...args], {
    cwd: project,
    env: userEnv,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new AbortController();
  child.on('close', () => ended.abort());

  let output = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    output += chunk;
  });
  const waitForOutput = async (pattern: RegExp) => {
    while (!pattern.test(output)) {
      if (outputPatterns.end.test(output)) {
        throw new Error(`The output of \`watch\` never matched ${pattern.source}:\n${output}`);
      }
      await once(child.stdout, 'data', { signal: ended.signal });
    }
  };

  try {
    const path = join(project, file);
    const durations: number[] = [];
    for (let save = 0; save < saves; save++) {
      await waitForOutput(outputPatterns.end);
      output = '';
      const startMs = performance.now();
      writeFileSync(path, `${readFileSync(path, 'utf8')}// Save ${save}.\n`);
      await waitForOutput(feedback);
      durations.push((performance.now() - startMs) / 1000);
    }
    return median(durations);
  } finally {
    child.kill();
    if (!ended.signal.aborted) await once(child, 'close');
  }
}
