// Every format a grader writes, by name.

import type { Report } from './report.ts';
import { redactHiddenTests } from './report.ts';
import { formatClassroomReport } from './classroom.ts';
import { formatClassroom50Report } from './classroom50.ts';
import { formatExercismReport } from './exercism.ts';
import { formatGradescopeReport } from './gradescope.ts';
import { formatHtmlReport } from './html.ts';
import { formatJUnitReport } from './junit.ts';
import { formatTapReport } from './tap.ts';
import { formatTextReport } from './text.ts';

export interface ReportFormat {
  /** The file extension, without the dot. */
  readonly extension: string;
  /** Serializes a report. It may be partial, with `missing` for the tests that haven't run. */
  readonly write: (report: Report) => string;
}

export const reportFormatNames = [
  'text',
  'html',
  'tap',
  'gradescope',
  'classroom',
  'classroom50',
  'junit',
  'exercism',
] as const;

export type ReportFormatName = (typeof reportFormatNames)[number];

const redacted = (write: ReportFormat['write']) => (report: Report) =>
  write(redactHiddenTests(report));

export const reportFormats: Readonly<Record<ReportFormatName, ReportFormat>> = {
  text: { extension: 'txt', write: redacted(formatTextReport) },
  html: { extension: 'html', write: redacted(formatHtmlReport) },
  tap: { extension: 'tap', write: redacted(formatTapReport) },
  gradescope: { extension: 'json', write: formatGradescopeReport },
  classroom: { extension: 'json', write: redacted(formatClassroomReport) },
  classroom50: { extension: 'json', write: redacted(formatClassroom50Report) },
  junit: { extension: 'xml', write: redacted(formatJUnitReport) },
  exercism: { extension: 'json', write: redacted(formatExercismReport) },
};
