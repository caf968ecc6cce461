// Measures how long a student waits for feedback after saving a file, through the real `watch`
// command. It covers an exercise that loses an attack, a chapter's bug.ts (a node with a planted
// bug), a correct exercise, and a capstone in Python with a mistake in its last milestone.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseChapterArgument } from '../../apps/cli/common/choose-chapter.ts';
import { readMergedSolution } from '../../apps/generate/exercises/exercises.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { bugFile, exerciseFile } from '../../lib/chapter/files.ts';
import { withEdits } from '../../test/bugs/edited.ts';
import { writeExercise } from '../../test/chapters/attacks/student.ts';
import { studentOf } from '../../test/chapters/attacks/student-of.ts';
import type { Checkout } from './checkout.ts';
import { readCheckout } from './checkout.ts';
import { createProject, readCapstone } from './inputs.ts';
import { userEnv } from './process.ts';
import { createScratchFolder, median } from './support.ts';

/**
 * What `watch` prints while it checks a saved file. `end` marks the end of that check. A failure
 * that the shortest simulated runs do not expose is printed only at the end, with the points.
 */
const outputPatterns = {
  attack: /^✗ Attack \d/m,
  failure: /^✗ /m,
  nothingWrong: /No problems so far/,
  /** The verdict on the capstone that `measureCapstone` watches. */
  unsavedVote: /^✗ .*votedFor/m,
  end: /Graded with --seed/,
};

interface WatchOptions {
  /** Measures one save in one chapter, just to show that measuring works. */
  readonly isShort?: boolean;
  /** The checkout to compare with. Only the capstone is measured then. */
  readonly other?: Checkout | undefined;
  readonly rounds?: number | undefined;
}

export async function benchWatch({ isShort = false, other, rounds }: WatchOptions = {}) {
  const saves = rounds ?? (isShort ? 1 : 3);
  if (!other) await benchChapters(saves, isShort);
  if (other || !isShort) await benchCapstone(saves, other);
}

const formatRow = (label: string, seconds: number) =>
  `  ${label.padEnd(24)} ${seconds.toFixed(2)} s`;

/** The seconds from a save until each of two things is printed. */
type CapstoneWait = Readonly<Record<'failure' | 'end', number>>;

/** Alternates between the checkouts, so that a noisy machine affects both alike. */
async function benchCapstone(saves: number, other: Checkout | undefined): Promise<void> {
  console.log(
    `\nFrom a save of a Python capstone with a mistake in Restart, warm, median of ${saves} saves:`,
  );
  const ours: CapstoneWait[] = [];
  const theirs: CapstoneWait[] = [];
  while (ours.length < saves) {
    ours.push(await measureCapstone(readCheckout(packageRoot)));
    if (other) theirs.push(await measureCapstone(other));
  }

  for (const [label, event] of [
    ['the mistake is shown', 'failure'],
    ['the full check ends', 'end'],
  ] as const) {
    const seconds = median(ours.map((wait) => wait[event]));
    const otherSeconds = median(theirs.map((wait) => wait[event]));
    const ratio = (seconds / otherSeconds).toFixed(2);
    const comparison = other && `; ${other.version}: ${otherSeconds.toFixed(2)} s; ratio ${ratio}`;
    console.log(formatRow(label, seconds) + (comparison ?? ''));
  }
}

/** The node doesn't write the vote that it grants to its disk, which only Restart notices. */
async function measureCapstone(checkout: Checkout): Promise<CapstoneWait> {
  using scratch = createScratchFolder();
  const project = join(scratch.path, 'project');
  const file = 'capstone/raft.py';
  const vote = 'self.votedFor = msg["from"]\n';
  const edit = [`${vote}            self.save_term_and_vote()\n`, vote] as const;
  await createProject(project, checkout, { solved: 0 });
  writeFileSync(join(project, file), withEdits(readCapstone('py'), [edit]));

  await using watch = startWatch(checkout, project, ['capstone']);
  await watch.waitForOutput(outputPatterns.end);

  const readSeconds = watch.save(file);
  await watch.waitForOutput(outputPatterns.unsavedVote);
  const failure = readSeconds();
  await watch.waitForOutput(outputPatterns.end);
  return { failure, end: readSeconds() };
}

async function benchChapters(saves: number, isShort: boolean): Promise<void> {
  const bugChapters = isShort ? [3] : [3, 4, 5, 6, 7, 8, 9, 10, 11];
  const correctChapter = isShort ? 3 : 11;
  const printRow = (label: string, seconds: number) => console.log(formatRow(label, seconds));

  using scratch = createScratchFolder();
  const project = join(scratch.path, 'project');
  await createProject(project, readCheckout(packageRoot), { solved: 0 });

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

/** Follows a running `watch`. With `await using`, the command ends with the block. */
function startWatch({ bin }: Checkout, project: string, args: readonly string[]) {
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

  /** Waits until the output since the last save matches. Throws if the check ends first. */
  async function waitForOutput(pattern: RegExp): Promise<void> {
    while (!pattern.test(output)) {
      if (outputPatterns.end.test(output)) {
        throw new Error(`The output of \`watch\` never matched ${pattern.source}:\n${output}`);
      }
      await once(child.stdout, 'data', { signal: ended.signal });
    }
  }

  /** Appends a comment to the file. Returns a function that tells the seconds since then. */
  function save(file: string): () => number {
    output = '';
    const startMs = performance.now();
    appendFileSync(join(project, file), file.endsWith('.py') ? '# Saved.\n' : '// Saved.\n');
    return () => (performance.now() - startMs) / 1000;
  }

  async function stop(): Promise<void> {
    child.kill();
    if (!ended.signal.aborted) await once(child, 'close');
  }
  return { waitForOutput, save, [Symbol.asyncDispose]: stop };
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
  await using watch = startWatch(readCheckout(packageRoot), project, args);

  const durations: number[] = [];
  while (durations.length < saves) {
    await watch.waitForOutput(outputPatterns.end);
    const readSeconds = watch.save(file);
    await watch.waitForOutput(feedback);
    durations.push(readSeconds());
  }
  return median(durations);
}
