// Writes a run that went wrong as a trace for the stepper, and draws it.

import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { diagramOf } from '../lib/diagram/diagram.ts';
import type { TestResult } from '../lib/report/report.ts';
import { writeTrace } from '../lib/trace/files.ts';
import type { Trace } from '../lib/trace/trace.ts';
import { quoted, typed } from '../lib/terminal/typed.ts';

/** The picture of a longer run would tell nobody anything. */
const maxStepsInPicture = 150;

/** Writes `03-voting/safety.trace.jsonl` into a folder. Returns the command that opens it at a step, and a picture as SVG. */
export function writeRun(
  trace: Trace,
  folder: string,
  step?: number,
): Pick<TestResult, 'command' | 'picture'> {
  const { chapter, scenario, steps } = trace.header;
  const file = join(folder, chapter, `${scenario}.trace.jsonl`);
  mkdirSync(dirname(file), { recursive: true });
  writeTrace(trace, file);
  const at = step === undefined ? '' : ` --step ${Math.min(step, steps)}`;
  return {
    command: `${typed('run')} ${quoted(file)}${at}`,
    ...(steps <= maxStepsInPicture && { picture: diagramOf(trace) }),
  };
}
