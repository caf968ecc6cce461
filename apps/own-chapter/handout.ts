// A handout is the students' copy of an own chapter. Its file of rules is a second blank exercise,
// which starts with `handoutMarker`. This file reads the solution's runs, which come recorded.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Scenario } from '../../lib/chapter/scenario.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { readTrace } from '../../lib/trace/files.ts';
import type { Trace } from '../../lib/trace/trace.ts';

export function readRecordedRun(folder: string, { name }: Scenario): Trace {
  const file = relative('', join(folder, 'traces', `${name}.trace.jsonl`));
  if (existsSync(file)) return readTrace(file);

  throw new UsageError(
    `The recorded run ${file} does not exist. Copy it from the handout that you were given.`,
  );
}
