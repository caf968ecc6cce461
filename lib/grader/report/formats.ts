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
  /** The file extension, without the dot. */
  readonly extension: string;
  /** Serializes a report. It may be partial, with `missing` for the tests that haven't run. */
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

const redacted = (write: Format['write']) => (report: Report) => write(redactHiddenTests(report));

export const formats: Readonly<Record<FormatName, Format>> = {
  text: { extension: 'txt', write: redacted(writeText) },
  html: { extension: 'html', write: redacted(writeHtml) },
  tap: { extension: 'tap', write: redacted(writeTap) },
  gradescope: { extension: 'json', write: writeGradescope },
  classroom: { extension: 'json', write: redacted(writeClassroom) },
  classroom50: { extension: 'json', write: redacted(writeClassroom50) },
  junit: { extension: 'xml', write: redacted(writeJUnit) },
  exercism: { extension: 'json', write: redacted(writeExercism) },
};
