// Measures how long a student waits after a save, through the real `watch` command.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import { readMergedSolution } from '../../apps/grader/exercises/exercises.ts';
import { packageRoot } from '../../lib/root.ts';
import { bugFile, exerciseFile } from '../../lib/chapter/files.ts';
import { writeExercise } from '../../test/chapters/attacks/student.ts';
import { studentOf } from '../../test/chapters/attacks/student-of.ts';
import { inScratchFolder, median } from './support.ts';

const bin = join(packageRoot, 'bin/raft-notebook.js');

/** With npm's variables, the command would take itself for a script of this checkout, and watch the files here. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$/.test(name)),
);

/** What `watch` prints. A failure that the shortest runs do not show comes only with the points. */
const sign = {
  attack: /^✗ Attack \d/m,
  failure: /^✗ /m,
  nothingWrong: /Nothing wrong so far/,
  end: /Graded with --seed/,
};

/** The short form only shows that it works. */
export async function benchWatch({ isShort = false } = {}): Promise<void> {
  const saves = isShort ? 1 : 3;
  const withBugs = isShort ? [3] : [3, 4, 5, 6, 7, 8, 9, 10, 11];
  const correct = isShort ? 3 : 11;
  const row = (what: string, seconds: number) =>
    console.log(`  ${what.padEnd(24)} ${seconds.toFixed(2)} s`);
  await inScratchFolder(async (folder) => {
    const project = join(folder, 'project');
    // The project is never installed, so it needs no tarball.
    execFileSync(process.execPath, [bin, 'init', project, '--from', '0.0.0'], { env });
    console.log(`\nFrom a save to a lost attack, warm, median of ${saves} saves:`);
    for (const number of isShort ? [3] : [...withBugs, 12, 13]) {
      const chapter = parseChapterArgument(String(number));
      const file = exerciseFile(chapter);
      const student = await studentOf(chapter);
      writeFileSync(
        join(project, file),
        writeExercise(
          chapter,
          student(() => false),
        ),
      );
      row(
        chapter.name,
        await secondsAfterSave(project, [String(number)], file, sign.attack, saves),
      );
    }
    console.log(`\nFrom a save to the verdict on bug.ts, warm, median of ${saves} saves:`);
    const all: number[] = [];
    for (const number of withBugs) {
      const chapter = parseChapterArgument(String(number));
      const args = [String(number), '--bug'];
      const seconds = await secondsAfterSave(project, args, bugFile(chapter), sign.failure, saves);
      row(chapter.name, seconds);
      all.push(seconds);
    }
    row('median', median(all));
    console.log('\nFrom a save to "nothing wrong so far" for a correct exercise:');
    const chapter = parseChapterArgument(String(correct));
    const file = exerciseFile(chapter);
    writeFileSync(join(project, file), readMergedSolution(chapter));
    row(
      chapter.name,
      await secondsAfterSave(project, [String(correct)], file, sign.nothingWrong, saves),
    );
  });
}

/** The first check warms it up. Each save comes when the check before it has ended, as after reading a verdict. */
async function secondsAfterSave(
  project: string,
  args: readonly string[],
  file: string,
  awaited: RegExp,
  saves: number,
): Promise<number> {
  const child = spawn(process.execPath, [bin, 'watch', ...args], {
    cwd: project,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new AbortController();
  child.on('close', () => ended.abort());
  let said = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (said += chunk));
  const until = async (words: RegExp) => {
    while (!words.test(said)) {
      if (sign.end.test(said)) throw new Error(`watch never said ${words.source}:\n${said}`);
      await once(child.stdout, 'data', { signal: ended.signal });
    }
  };
  try {
    const path = join(project, file);
    const times: number[] = [];
    for (let save = 0; save < saves; save++) {
      await until(sign.end);
      said = '';
      const begun = performance.now();
      writeFileSync(path, `${readFileSync(path, 'utf8')}// Save ${save}.\n`);
      await until(awaited);
      times.push((performance.now() - begun) / 1000);
    }
    return median(times);
  } finally {
    child.kill();
    if (!ended.signal.aborted) await once(child, 'close');
  }
}
