// `npm run generate` rewrites the committed files that are derived from others, such as the
// exercises, the traces, and parts of the manual. Each kind of file has a generator that returns
// texts by path, and this command writes the texts that differ from what is on disk.

import { mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Argument } from 'commander';
import { writeAtomically } from '../lib/trace/files.ts';
import { createCommand, runAsMain } from '../lib/terminal/flags.ts';
import { listEditedRuleFiles } from '../lib/chapter/edited-rules.ts';
import { packageRoot } from '../lib/files/root.ts';
import type { GeneratedFiles } from '../apps/generate/walkthroughs/files.ts';
import { readProjectFileIfExists } from '../apps/generate/walkthroughs/files.ts';

/**
 * The generators run in this order, because a kind may be made from the files of earlier kinds. For
 * the same reason, each generator is imported only after those files are written.
 */
export const kinds = {
  types: async () => (await import('./types.ts')).generateTypeFiles(),
  exercises: async () => (await import('./exercises.ts')).generateExerciseFiles(),
  myths: async () =>
    (await import('../apps/generate/walkthroughs/myth-traces.ts')).generateMythTraceFiles(),
  harm: async () => (await import('./harm.ts')).generateHarmFiles(),
  points: async () => (await import('../apps/grader/course/points.ts')).generatePointsFiles(),
  zoo: async () => (await import('./zoo-results.ts')).generateZooPage(),
  suites: async () => (await import('./suites.ts')).generateSuiteFiles(),
  'what-breaks': async () =>
    (await import('../apps/generate/walkthroughs/known-findings.ts')).generateWhatBreaksData(),
  programs: async () =>
    (await import('../apps/generate/walkthroughs/one-file.ts')).generateSingleFileRafts(),
  pages: async () =>
    (await import('../apps/generate/walkthroughs/walkthroughs.ts')).generateWalkthroughFiles(),
  samples: async () => (await import('./samples.ts')).generateSampleFiles(),
} satisfies Record<string, () => Promise<GeneratedFiles>>;

export const generate = createCommand('npm run generate --', 'Rebuilds the generated files.')
  .addArgument(
    new Argument('[kinds...]', 'which kinds of files to rebuild; all kinds if omitted').choices(
      Object.keys(kinds),
    ),
  )
  .action(async (requestedKinds: readonly string[]) => {
    await assertScenariosSurviveEdits();
    for (const [kind, generateKind] of Object.entries(kinds)) {
      if (requestedKinds.length > 0 && !requestedKinds.includes(kind)) continue;

      const files = await generateKind();
      const changed = [...files].filter(([file, text]) => text !== readProjectFileIfExists(file));
      await writeOrDeleteFiles(changed);
      console.log(`${kind}: ${changed.length} of ${files.size} files changed`);
    }
  });

/**
 * If somebody has edited the chapters' rules, throws unless each scenario (a scripted run in a
 * lesson) still goes as its lesson says. Generating the pages would fail too, but by then the
 * broken rules would have been copied into the exercises.
 */
async function assertScenariosSurviveEdits(): Promise<void> {
  const editedFiles = listEditedRuleFiles();
  if (editedFiles.length === 0) return;

  const { chapters } = await import('../chapters/chapters.ts');
  const { assertStoryStillHolds } = await import('../lib/stepper/edits/edited-chapter.ts');
  const { guardChapter } = await import('../lib/stepper/edits/guarded-node.ts');

  for (const chapter of chapters.map((original) => guardChapter(original, editedFiles))) {
    for (const scenario of chapter.scenarios) assertStoryStillHolds(chapter, scenario, editedFiles);
  }
}

/**
 * A file whose text is undefined is deleted. Ctrl-C takes effect only after the last file, so that
 * it leaves no kind half written.
 */
async function writeOrDeleteFiles(
  files: readonly (readonly [string, string | undefined])[],
): Promise<void> {
  // A listener stops SIGINT from killing the process at once, and it can't run during the
  // synchronous loop. 130 is the conventional exit code after SIGINT.
  const exitAsInterrupted = () => process.exit(130);
  process.on('SIGINT', exitAsInterrupted);

  for (const [file, text] of files) {
    const path = join(packageRoot, file);
    mkdirSync(dirname(path), { recursive: true });
    if (text === undefined) rmSync(path);
    else writeAtomically(path, text);
  }

  // Give a pending SIGINT its turn before the listener is removed.
  await setImmediate();
  process.off('SIGINT', exitAsInterrupted);
}

if (require.main === module) void runAsMain(generate);
