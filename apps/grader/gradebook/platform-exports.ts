// Prepares what takes a grading back to Canvas or Moodle: a file for the gradebook, and a zip file with each student's page.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { toSafeFileName } from '../intake/class-download.ts';
import type { Student } from '../intake/origin.ts';
import type { GradebookEntry, GradebookRow } from './summary.ts';
import { formatCsv } from './summary.ts';

type Graded = readonly [Student, GradebookRow];

interface Platform {
  readonly name: Student['platform'];
  readonly gradebook: (graded: readonly Graded[], column: string) => string;
  /** Undefined if the platform has no place for it. */
  readonly feedbackName: (student: Student) => string | undefined;
  readonly beforePage: string;
  readonly advice: (column: string) => string;
  /** Where a teacher enters points by hand. */
  readonly placeForPoints: string;
  /** Whether it shows that the numbers in the download are not those of students. */
  readonly isNoStudent: (student: Student) => boolean;
}

/** As lib/gradebook_importer.rb and Assignment#infer_comment_context_from_filename of canvas-lms read them. */
const canvas: Platform = {
  name: 'canvas',
  // No BOM: the importer does not remove it, and then the quotes after it are malformed.
  gradebook: (graded, column) =>
    formatCsv([
      ['Student', 'ID', 'Section', column],
      ['Points Possible', '', '', graded[0]?.[1].maxPoints],
      ...graded.map(([{ name, id }, { points }]) => [name, BigInt(id), '', points]),
    ]),
  // The first two numbers between underscores count.
  feedbackName: ({ name, id, attachment }) =>
    attachment && `${wordOf(name)}_${id}_${attachment}_feedback.html`,
  // Canvas shows it under the name of the file that the student has handed in.
  beforePage:
    '<!-- This is your feedback. Rename this file to feedback.html, and open it in a browser. -->\n',
  advice: (column) =>
    `Canvas gives the points to the assignment "${column}", or asks if it has none of that name.`,
  placeForPoints: 'in Canvas, under Grades',
  isNoStudent: ({ id }) => id.startsWith('anon'),
};

/** As mod/assign/feedback/offline/importgradeslib.php and file/importziplib.php of Moodle read them. */
const moodle: Platform = {
  name: 'moodle',
  gradebook: (graded) =>
    formatCsv([
      ['Identifier', 'Full name', 'Grade', 'Maximum Grade', 'Last modified (grade)'],
      ...graded.map(([{ name, id }, row]) => [
        `Participant ${id}`,
        name,
        row.points,
        row.maxPoints,
        // Moodle skips a student whose record is newer than this, or has any while this is empty, and feedback makes such a record.
        // PHP's strtotime reads it, so the Z keeps it independent of time zones.
        new Date().toISOString().replace(/\.\d+/, ''),
      ]),
    ]),
  feedbackName: ({ name, id }) => `${wordOf(name)}_${id}_assignsubmission_file_feedback.html`,
  beforePage: '',
  placeForPoints: 'in Moodle, in the assignment',
  advice: () =>
    'Upload the worksheet first. Do not upload them for a group assignment: Moodle would take the number of a group for that of a student.',
  // Older versions write `Group A-Jane Doe`, with the number of the student.
  isNoStudent: ({ name, id }) => id === '' || /^(group|team)(?!\p{L})[^-]*$/iu.test(name),
};

/** Both platforms split a name at its underscores, and look for numbers. */
const wordOf = (name: string) =>
  toSafeFileName(name)
    .replaceAll('_', ' ')
    .trim()
    .replace(/^(?!\p{L})/u, 'student ')
    .trim();

const platforms = [canvas, moodle];

const filesOf = (out: string, { name }: Platform) =>
  [join(out, `${name}.csv`), join(out, `${name}-feedback.zip`)] as const;

export const listPlatformExportPaths = (out: string): string[] =>
  platforms.flatMap((each) => filesOf(out, each));

/** The pages must be in `out`. Returns the content of each file by its path, and what to tell the instructor. */
export async function preparePlatformExports(
  lines: readonly GradebookEntry[],
  out: string,
  column: string,
) {
  const files = new Map<string, string | Buffer>();
  const said: string[] = [];
  for (const platform of platforms) {
    const all = lines.flatMap(([{ student }, row]): Graded[] =>
      student && student.platform === platform.name ? [[student, row]] : [],
    );
    if (all.length === 0) continue;
    const [gradebook, feedback] = filesOf(out, platform);
    const unnumbered = all.find(([student]) => platform.isNoStudent(student));
    if (unnumbered) {
      said.push(
        `There is no ${gradebook}: ${unnumbered[1].name} has no student's number, so the assignment is anonymous or for groups. Enter the points from summary.csv ${platform.placeForPoints}.`,
      );
      continue;
    }
    // An empty cell would remove a grade that was entered in the meantime, so there is no row.
    const graded = all.filter(
      ([{ id }, { points }]) =>
        points !== null &&
        id !== '' &&
        all.filter(([other]) => (other.possibleIds ?? [other.id]).includes(id)).length === 1,
    );
    if (graded.length === 0) {
      said.push(
        `There is no ${gradebook}, because nobody could be put into it. See "Please check".`,
      );
      continue;
    }
    files.set(gradebook, platform.gradebook(graded, column));
    files.set(feedback, await feedbackOf(graded, platform, out));
    const missing = lines
      .filter(([, row]) => !graded.some(([, each]) => each === row))
      .map(([, { name }]) => name);
    said.push(
      `To upload: ${gradebook} and ${feedback}. ${platform.advice(column)}`,
      ...(missing.length > 0
        ? [
            `Not in these files: ${missing.join(', ')}. Enter their points by hand ${platform.placeForPoints}.`,
          ]
        : []),
    );
  }
  const advice = said.map((each) => `${sanitizeLine(each, Infinity)}\n`).join('');
  return { files, advice: advice && `\n${advice}` };
}

async function feedbackOf(
  graded: readonly Graded[],
  platform: Platform,
  out: string,
): Promise<Buffer> {
  const { TextReader, Uint8ArrayWriter, ZipWriter } = await import('@zip.js/zip.js');
  // Each size goes before its file, where any reader finds it.
  const zip = new ZipWriter(new Uint8ArrayWriter(), {
    useWebWorkers: false,
    dataDescriptor: false,
  });
  for (const [student, { name }] of graded) {
    const page = join(out, `${name}.html`);
    const packed = platform.feedbackName(student);
    if (packed !== undefined && existsSync(page)) {
      await zip.add(packed, new TextReader(platform.beforePage + readFileSync(page, 'utf8')));
    }
  }
  return Buffer.from(await zip.close());
}
