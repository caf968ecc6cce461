// `grade --all --continue` keeps a stored result unless it is out of date. To tell, it compares two
// hashes that this file computes: one of the grading's settings, and one of the student's files.
// The files that a course's tests read can differ by student, so course/files-read.ts hashes those.

import { createHash, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { ReportFormatName } from '../../../lib/grader/report/formats.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import type { Course } from '../course/course.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { submissionLimits } from '../intake/contents.ts';
import type { IntakeItem } from '../intake/items.ts';
import { isJunkFile } from '../intake/items.ts';
import { resolveAssignmentPoints } from '../course/points.ts';
import type { ProgramCommands } from '../submission/programs.ts';
import type { GradingScope } from '../submission/submissions.ts';

/** Says what is graded, and how. The settings are the same for the whole class. */
export interface GradingSettings {
  /** The chapters, or the milestones of the capstone, that the teacher asked to grade. */
  readonly asked: GradingScope;
  /** How to start each submission, if they are programs in another language. */
  readonly commands: ProgramCommands | undefined;
  readonly course: Course;
  readonly format: ReportFormatName;
  readonly skipTypes: boolean;
}

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest('hex');

/**
 * Hashes the settings. Of the course, this covers only the chapters that are graded, so a teacher
 * can prepare next week's tests while late work still arrives.
 */
export async function hashGrading(settings: GradingSettings, seed: number): Promise<string> {
  const { asked, commands, course, format, skipTypes } = settings;
  // If the teacher has named no chapter, any chapter may be graded.
  const assignments = asked.chapters.length > 0 ? asked.chapters : gradedChapters;
  const pointsByChapter = resolveAssignmentPoints(assignments, course.points).chapters;
  const chapterSettings = await Promise.all(
    assignments.map(async ({ name, folder }) => [
      name,
      [...(pointsByChapter.get(name) ?? [])],
      course.hidden.filter((id) => id.startsWith(`${name}/`)),
      await hashWithImports(course.suites.get(name)),
      // The version stands for our chapters. An own chapter's chapter.ts imports its solution.
      ...(folder ? [await hashWithImports(join(folder, 'chapter.ts'))] : []),
    ]),
  );
  const { version } = JSON.parse(readPackageFile('package.json')) as { version: string };

  // The field `loop` is not hashed, because it has this package's install path, which may change.
  // Nothing is lost, because it follows from the command, as `isLoopInterruptible` does.
  const portableCommands = commands && {
    ...commands,
    loop: undefined,
    isLoopInterruptible: undefined,
  };
  const options = [asked.importsAs?.name, asked.isCapstone, portableCommands, format, skipTypes];
  return sha256(JSON.stringify([version, seed, chapterSettings, course.visibility, options]));
}

/** Hashes a file of the teacher's, such as a suite of tests, and the files that it imports. */
async function hashWithImports(file: string | undefined): Promise<string[]> {
  if (file === undefined) return [];
  const { listImportedFiles } = await import('../../../lib/grader/in-process/trusted.ts');
  return (await listImportedFiles(file)).map((each) => sha256(readFileSync(each)));
}

/**
 * Hashes the names and bytes of one student's files, so a zip file and the folder that it unpacks
 * to have the same hash. Work that is too large or can't be read gets a random hash, so its result
 * is never kept.
 */
export async function hashContent(submissions: readonly StudentUpload[]): Promise<string> {
  const hash = createHash('sha256');
  let remainingItems = submissionLimits.files;
  let remainingBytes = submissionLimits.unpackedBytes;

  // An empty folder must not count, because zipping may drop it. So a folder's header waits here,
  // and is hashed only when something other than a folder turns up below it.
  const pendingHeaders: string[] = [];

  const addItem = async (item: IntakeItem, depth: number): Promise<void> => {
    const bytes = item.kind === 'file' ? item.bytes : 0;
    remainingItems--;
    remainingBytes -= bytes;
    if (remainingItems < 0 || remainingBytes < 0 || depth > submissionLimits.folderDepth) {
      throw new RangeError();
    }

    pendingHeaders.push(JSON.stringify([depth, item.kind, item.name, bytes]));
    if (item.kind === 'folder') {
      for (const child of item.items()) {
        if (!isJunkFile(child)) await addItem(child, depth + 1);
      }
      // If only folders were below this one, its header is still last in the list, and is dropped.
      // Otherwise the header has been hashed, and the list is empty.
      pendingHeaders.pop();
      return;
    }

    hash.update(pendingHeaders.join(''));
    pendingHeaders.length = 0;
    if (item.kind === 'file') hash.update(await item.read());
  };

  try {
    for (const { folder, originals } of submissions) {
      hash.update(JSON.stringify(originals));
      await addItem(folder, 0);
    }
    const currentHash = hash.digest('hex');
    // Files that the student's program wrote during an earlier grading don't make it new work (see
    // program-writes.ts).
    return submissions[0]?.originalHash?.(currentHash) ?? currentHash;
  } catch {
    // Grading the submission will report what is wrong with it.
    return randomUUID();
  }
}
