// Prepares the files with which a teacher returns grades to Canvas or Moodle: a CSV file for the
// platform's gradebook, and a zip file with each student's HTML report as feedback. Both platforms
// match these files to students by the IDs that were in the names of the submitted files.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { toSafeFileName } from '../intake/class-download.ts';
import type { Student } from '../intake/origin.ts';
import type { GradebookEntry, GradebookRow } from './summary.ts';
import { formatCsv } from './summary.ts';

type StudentResult = readonly [Student, GradebookRow];

interface Platform {
  readonly name: Student['platform'];
  /** Formats the CSV file. `column` is the title of the column with the points. */
  readonly formatGradebook: (results: readonly StudentResult[], column: string) => string;
  /** Names a student's report in the zip file. Undefined if the platform could not assign it. */
  readonly feedbackName: (student: Student) => string | undefined;
  /** Text to put before the HTML of each report. */
  readonly feedbackPrefix: string;
  readonly describeUpload: (column: string) => string;
  /** Where a teacher enters points by hand. */
  readonly whereToEnterPoints: string;
  /** True if the ID is not a student's, because the assignment is anonymous or for groups. */
  readonly lacksStudentId: (student: Student) => boolean;
}

/**
 * The formats follow lib/gradebook_importer.rb and Assignment#infer_comment_context_from_filename
 * in canvas-lms.
 */
const canvas: Platform = {
  name: 'canvas',
  // There is no BOM, because the importer keeps it, and then finds the first quote malformed.
  // The ID is a BigInt so that it is written as a number, without rounding.
  formatGradebook(results, column) {
    const [maxPoints] = results.map(([, row]) => row.maxPoints);
    return formatCsv([
      ['Student', 'ID', 'Section', column],
      ['Points Possible', '', '', maxPoints],
      ...results.map(([{ name, id }, { points }]) => [name, BigInt(id), '', points]),
    ]);
  },
  // Canvas reads the first two numbers between underscores as the student and the attachment.
  feedbackName: ({ name, id, attachment }) =>
    attachment && `${toNameSegment(name)}_${id}_${attachment}_feedback.html`,
  // Canvas shows the feedback under the name of the file that the student handed in.
  feedbackPrefix:
    '<!-- This is your feedback. Rename this file to feedback.html, and open it in a browser. -->\n',
  describeUpload: (column) =>
    `Canvas will put the points in the assignment named "${column}". If there is no such assignment, Canvas will ask you what to do.`,
  whereToEnterPoints: 'in Canvas, under Grades',
  lacksStudentId: ({ id }) => id.startsWith('anon'),
};

/**
 * The formats follow mod/assign/feedback/offline/importgradeslib.php and file/importziplib.php in
 * Moodle.
 */
const moodle: Platform = {
  name: 'moodle',
  formatGradebook: (results) =>
    formatCsv([
      ['Identifier', 'Full name', 'Grade', 'Maximum Grade', 'Last modified (grade)'],
      ...results.map(([{ name, id }, row]) => [
        `Participant ${id}`,
        name,
        row.points,
        row.maxPoints,
        // Moodle skips a student whose grade record is newer than this time. With an empty cell, it
        // skips everyone who has a record, and uploading feedback creates a record. PHP's strtotime
        // reads the time, so the final Z keeps it independent of time zones.
        new Date().toISOString().replace(/\.\d+/, ''),
      ]),
    ]),
  feedbackName: ({ name, id }) =>
    `${toNameSegment(name)}_${id}_assignsubmission_file_feedback.html`,
  feedbackPrefix: '',
  whereToEnterPoints: "on the assignment's page in Moodle",
  describeUpload: () =>
    'If this is a group assignment, do not upload either file, because Moodle would mistake group IDs for student IDs. Otherwise, upload the CSV file first, as the grading worksheet.',
  // A name such as `Group A` or `Team 3` comes with a group's ID. But older versions of Moodle
  // write `Group A-Jane Doe`, with the student's ID, so a name with a hyphen passes.
  lacksStudentId: ({ name, id }) => id === '' || /^(group|team)(?!\p{L})[^-]*$/iu.test(name),
};

/**
 * Makes a student's name safe as the first segment of a feedback file's name. Both platforms split
 * that name at underscores and look for numbers, so `7_up` becomes `student 7 up`.
 */
const toNameSegment = (name: string) =>
  toSafeFileName(name)
    .replaceAll('_', ' ')
    .trim()
    .replace(/^(?!\p{L})/u, 'student ')
    .trim();

const platforms = [canvas, moodle];

const exportPathsOf = (resultsPath: string, { name }: Platform) => ({
  gradebook: join(resultsPath, `${name}.csv`),
  feedback: join(resultsPath, `${name}-feedback.zip`),
});

export const listPlatformExportPaths = (resultsPath: string): string[] =>
  platforms.flatMap((platform) => Object.values(exportPathsOf(resultsPath, platform)));

/**
 * Returns the content of each file by its path, and advice for the teacher. It writes nothing. The
 * students' HTML reports must already be in `resultsPath`.
 */
export async function preparePlatformExports(
  entries: readonly GradebookEntry[],
  resultsPath: string,
  column: string,
) {
  const files = new Map<string, string | Buffer>();
  const adviceLines: string[] = [];

  for (const platform of platforms) {
    const results = listResultsOnPlatform(entries, platform);
    if (results.length === 0) continue;

    const { gradebook, feedback } = exportPathsOf(resultsPath, platform);
    const resultWithoutId = results.find(([student]) => platform.lacksStudentId(student));
    if (resultWithoutId) {
      const [, row] = resultWithoutId;
      adviceLines.push(
        `The submission ${row.name} has no student ID, which indicates an anonymous or group assignment, so ${gradebook} was not written. Enter the points from summary.csv by hand ${platform.whereToEnterPoints}.`,
      );
      continue;
    }

    const exported = results.filter((result) => isExportable(result, results));
    if (exported.length === 0) {
      adviceLines.push(
        `The file ${gradebook} was not written, because none of the grades could be exported. See "Please check" above.`,
      );
      continue;
    }

    files.set(gradebook, platform.formatGradebook(exported, column));
    files.set(feedback, await zipFeedback(exported, platform, resultsPath));
    adviceLines.push(
      `Files to upload: ${gradebook} and ${feedback}. ${platform.describeUpload(column)}`,
    );

    const exportedRows = new Set(exported.map(([, row]) => row));
    const missingNames = entries
      .filter(([, row]) => !exportedRows.has(row))
      .map(([, row]) => row.name);
    if (missingNames.length > 0) {
      adviceLines.push(
        `These submissions are not included in the files to upload: ${missingNames.join(', ')}. See "Please check" above. If you don't grade them again, enter their points by hand ${platform.whereToEnterPoints}.`,
      );
    }
  }

  const advice = adviceLines.map((line) => `${sanitizeLine(line, Infinity)}\n`).join('');
  return { files, advice: advice === '' ? '' : `\n${advice}` };
}

function listResultsOnPlatform(
  entries: readonly GradebookEntry[],
  platform: Platform,
): StudentResult[] {
  const results: StudentResult[] = [];
  for (const [{ student }, row] of entries) {
    if (student && student.platform === platform.name) results.push([student, row]);
  }
  return results;
}

function isExportable(
  [{ id }, { points }]: StudentResult,
  results: readonly StudentResult[],
): boolean {
  // An empty cell would remove a grade that the teacher has entered in the meantime.
  if (points === null) return false;
  // The ID is empty if the name of the submitted file allows several `possibleIds`.
  if (id === '') return false;

  // If another result may belong to the same student, the teacher must decide which counts.
  const resultsForId = results.filter(([other]) => (other.possibleIds ?? [other.id]).includes(id));
  return resultsForId.length === 1;
}

async function zipFeedback(
  results: readonly StudentResult[],
  platform: Platform,
  resultsPath: string,
): Promise<Buffer> {
  const { TextReader, Uint8ArrayWriter, ZipWriter } = await import('@zip.js/zip.js');
  // Without data descriptors, each file's size precedes its data, where any unzipper finds it.
  const zip = new ZipWriter(new Uint8ArrayWriter(), {
    useWebWorkers: false,
    dataDescriptor: false,
  });

  for (const [student, { name }] of results) {
    const reportFile = join(resultsPath, `${name}.html`);
    const nameInZip = platform.feedbackName(student);
    if (nameInZip === undefined || !existsSync(reportFile)) continue;

    const html = platform.feedbackPrefix + readFileSync(reportFile, 'utf8');
    await zip.add(nameInZip, new TextReader(html));
  }
  return Buffer.from(await zip.close());
}
