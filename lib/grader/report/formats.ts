// Lists the formats in which a grading report can be written, by the name that a user chooses.
// A course may hide some tests from its students. Gradescope can hide them itself, so its writer
// gets the full report. Every other writer gets a report in which they are redacted.

import type { Report } from './report.ts';
import { addNotFinalTest, redactHiddenTests } from './report.ts';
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

/** Whether a platform records a result in this format as a grade. People read the other formats. */
export const isPlatformFormat = (name: ReportFormatName): boolean =>
  !['text', 'html', 'tap'].includes(name);

const withRedaction = (write: ReportFormat['write']) => (report: Report) =>
  write(redactHiddenTests(report));

/** Some formats have no place for a notice above the tests. */
const withNoticeAsTest = (write: ReportFormat['write']) =>
  withRedaction((report) => write(addNotFinalTest(report)));

export const reportFormats: Readonly<Record<ReportFormatName, ReportFormat>> = {
  text: { extension: 'txt', write: withRedaction(formatTextReport) },
  html: { extension: 'html', write: withRedaction(formatHtmlReport) },
  tap: { extension: 'tap', write: withRedaction(formatTapReport) },
  gradescope: { extension: 'json', write: formatGradescopeReport },
  classroom: { extension: 'json', write: withNoticeAsTest(formatClassroomReport) },
  classroom50: { extension: 'json', write: withNoticeAsTest(formatClassroom50Report) },
  junit: { extension: 'xml', write: withNoticeAsTest(formatJUnitReport) },
  exercism: { extension: 'json', write: withNoticeAsTest(formatExercismReport) },
};
