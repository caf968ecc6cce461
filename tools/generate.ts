// `npm run generate`: writes the generated files again, all of them or only some kinds.

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Argument } from 'commander';
import { writeWhole } from '../lib/trace/files.ts';
import { command, main } from '../lib/stepper/flags.ts';
import type * as Exercises from './exercises.ts';
import type * as Harm from './harm.ts';
import type * as Myths from './myths.ts';
import type * as Points from './points.ts';
import { load, root } from './root.ts';
import type * as Types from './types.ts';
import type * as Walkthroughs from './walkthroughs.ts';
import type * as WhatBreaks from './what-breaks.ts';

/** The text of each file by its path from the root of the project. A file without a text is deleted. */
export type Files = ReadonlyMap<string, string | undefined>;

/** In this order, because each kind is made from those before it. Each is loaded only after those are written. */
export const kinds = {
  types: () => (load('tools/types.ts') as typeof Types).typeFiles(),
  exercises: () => (load('tools/exercises.ts') as typeof Exercises).exerciseFiles(),
  myths: () => (load('tools/myths.ts') as typeof Myths).mythTraceFiles(),
  harm: () => (load('tools/harm.ts') as typeof Harm).harmFiles(),
  points: () => (load('tools/points.ts') as typeof Points).pointsFiles(),
  'what-breaks': () => (load('tools/what-breaks.ts') as typeof WhatBreaks).whatBreaksFiles(),
  pages: () => (load('tools/walkthroughs.ts') as typeof Walkthroughs).walkthroughFiles(),
} satisfies Record<string, () => Files | Promise<Files>>;

export const generate = command('npm run generate --', 'Writes the generated files again.')
  .addArgument(
    new Argument('[kinds...]', 'the kinds of files; all kinds if you name none').choices(
      Object.keys(kinds),
    ),
  )
  .action(async (asked: readonly string[]) => {
    for (const [kind, make] of Object.entries(kinds)) {
      if (asked.length > 0 && !asked.includes(kind)) continue;
      const files = await make();
      const changed = [...files].filter(([file, text]) => text !== currentText(file));
      await writeAll(changed);
      console.log(`${kind}: ${changed.length} of ${files.size} files changed`);
    }
  });

/** What a file contains now; undefined if there is none. */
export function currentText(file: string): string | undefined {
  const path = join(root, file);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

/** Writes and deletes all of these files. Ctrl-C has to wait, so that it leaves nothing half done. */
async function writeAll(files: readonly (readonly [string, string | undefined])[]): Promise<void> {
  const end = () => process.exit(130);
  process.on('SIGINT', end);
  for (const [file, text] of files) {
    const path = join(root, file);
    mkdirSync(dirname(path), { recursive: true });
    if (text === undefined) rmSync(path);
    else writeWhole(path, text);
  }
  await setImmediate();
  process.off('SIGINT', end);
}

if (require.main === module) void main(generate);
