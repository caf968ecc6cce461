// `npm run generate`: writes the generated files again, all of them or only some kinds.

import { mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Argument } from 'commander';
import { writeAtomically } from '../lib/trace/files.ts';
import { createCommand, runAsMain } from '../lib/terminal/flags.ts';
import { listEditedRuleFiles } from '../lib/edited-rules.ts';
import { packageRoot } from '../lib/root.ts';
import type { GeneratedFiles } from '../apps/website/markdown/files.ts';
import { readProjectFileIfExists } from '../apps/website/markdown/files.ts';

/** In this order, because each kind is made from those before it. Each is loaded only after those are written. */
export const kinds = {
  types: async () => (await import('./types.ts')).typeFiles(),
  exercises: async () => (await import('./exercises.ts')).exerciseFiles(),
  myths: async () =>
    (await import('../apps/website/markdown/myth-traces.ts')).generateMythTraceFiles(),
  harm: async () => (await import('./harm.ts')).harmFiles(),
  points: async () => (await import('../apps/grader/course/points.ts')).generatePointsFiles(),
  zoo: async () => (await import('./zoo-results.ts')).zooPageFiles(),
  suites: async () => (await import('./suites.ts')).suiteFiles(),
  'what-breaks': async () =>
    (await import('../apps/website/markdown/known-findings.ts')).generateWhatBreaksData(),
  programs: async () =>
    (await import('../apps/website/markdown/one-file.ts')).generateSingleFileRafts(),
  pages: async () =>
    (await import('../apps/website/markdown/walkthroughs.ts')).generateWalkthroughFiles(),
  samples: async () => (await import('./samples.ts')).sampleFiles(),
} satisfies Record<string, () => Promise<GeneratedFiles>>;

export const generate = createCommand('npm run generate --', 'Writes the generated files again.')
  .addArgument(
    new Argument('[kinds...]', 'the kinds of files; all kinds if you name none').choices(
      Object.keys(kinds),
    ),
  )
  .action(async (asked: readonly string[]) => {
    await expectTrueStories();
    for (const [kind, make] of Object.entries(kinds)) {
      if (asked.length > 0 && !asked.includes(kind)) continue;
      const files = await make();
      const changed = [...files].filter(([file, text]) => text !== readProjectFileIfExists(file));
      await writeAll(changed);
      console.log(`${kind}: ${changed.length} of ${files.size} files changed`);
    }
  });

/** An edit that breaks a story must not get into the exercises, which are written long before the pages would fail. */
async function expectTrueStories(): Promise<void> {
  const edited = listEditedRuleFiles();
  if (edited.length === 0) return;
  const { chapters } = await import('../chapters/chapters.ts');
  const { assertStoryStillHolds: expectTrueStory } =
    await import('../lib/stepper/edits/edited-chapter.ts');
  const { guardChapter } = await import('../lib/stepper/edits/guarded-node.ts');
  for (const chapter of chapters.map((each) => guardChapter(each, edited))) {
    for (const scenario of chapter.scenarios) expectTrueStory(chapter, scenario, edited);
  }
}

/** Writes and deletes all of these files. Ctrl-C has to wait, so that it leaves nothing half done. */
async function writeAll(files: readonly (readonly [string, string | undefined])[]): Promise<void> {
  const end = () => process.exit(130);
  process.on('SIGINT', end);
  for (const [file, text] of files) {
    const path = join(packageRoot, file);
    mkdirSync(dirname(path), { recursive: true });
    if (text === undefined) rmSync(path);
    else writeAtomically(path, text);
  }
  await setImmediate();
  process.off('SIGINT', end);
}

if (require.main === module) void runAsMain(generate);
