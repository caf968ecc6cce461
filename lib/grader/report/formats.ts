// Every format a grader writes, by name.

import type { Report } from './report.ts';
import { redactHiddenTests } from './report.ts';
import { writeClassroom } from './classroom.ts';
import { writeClassroom50 } from './classroom50.ts';
import { writeExercism } from './exercism.ts';
import { writeGradescope } from './gradescope.ts';
import { writeHtml } from './html.ts';
import { writeJUnit } from './junit.ts';
import { writeTap } from './tap.ts';
import { writeText } from './text.ts';

export interface Format {
  /** Of a file in this format, without the dot. */
  readonly extension: string;
  /** The whole report. A partial one is as good: what has not run is `missing`. */
  readonly write: (report: Report) => string;
}

export const formatNames = [
  'text',
  'html',
  'tap',
  'gradescope',
  'classroom',
  'classroom50',
  'junit',
  'exercism',
] as const;

export type FormatName = (typeof formatNames)[number];

const hiding = (write: Format['write']) => (report: Report) => write(redactHiddenTests(report));

export const formats: Readonly<Record<FormatName, Format>> = {
  text: { extension: 'txt', write: hiding(writeText) },
  html: { extension: 'html', write: hiding(writeHtml) },
  tap: { extension: 'tap', write: hiding(writeTap) },
  gradescope: { extension: 'json', write: writeGradescope },
  classroom: { extension: 'json', write: hiding(writeClassroom) },
  classroom50: { extension: 'json', write: hiding(writeClassroom50) },
  junit: { extension: 'xml', write: hiding(writeJUnit) },
  exercism: { extension: 'json', write: hiding(writeExercism) },
};
