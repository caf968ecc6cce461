// Hashes everything that a result depends on, so that `--continue` can tell whether it is out of date.

import { createHash, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { gradedChapters } from '../../../chapters/chapters.ts';
import type { ReportFormatName } from '../../../lib/grader/report/formats.ts';
import { readPackageFile } from '../../../lib/root.ts';
import type { Course } from '../course/course.ts';
import type { StudentUpload } from '../intake/class-download.ts';
import { submissionLimits } from '../intake/contents.ts';
import type { IntakeItem } from '../intake/items.ts';
import { isJunkFile } from '../intake/items.ts';
import { resolveAssignmentPoints } from '../course/points.ts';
import type { ProgramCommands } from '../submission/programs.ts';
import type { GradingScope } from '../submission/submissions.ts';

/** What is graded, and how. It is the same for the whole class. */
export interface GradingSettings {
  readonly asked: GradingScope;
  /** How to start each submission, if they are programs in another language. */
  readonly commands: ProgramCommands | undefined;
  readonly course: Course;
  readonly format: ReportFormatName;
  readonly skipTypes: boolean;
}

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest('hex');

/** Covers only the chapters that count, so a teacher can prepare next week's tests while late work still arrives. */
export async function hashGrading(settings: GradingSettings, seed: number): Promise<string> {
  const { asked, commands, course, format, skipTypes } = settings;
  const assignments = asked.chapters.length > 0 ? asked.chapters : gradedChapters;
  const points = resolveAssignmentPoints(assignments, course.points).chapters;
  const chapters = await Promise.all(
    assignments.map(async ({ name }) => [
      name,
      [...(points.get(name) ?? [])],
      course.hidden.filter((id) => id.startsWith(`${name}/`)),
      await hashSuite(course.suites.get(name)),
    ]),
  );
  const { version } = JSON.parse(readPackageFile('package.json')) as { version: string };
  // The loop follows from the command, and has the path at which this package is installed.
  const started = commands && { ...commands, loop: undefined };
  const how = [asked.importsAs?.name, asked.isCapstone, started, format, skipTypes];
  return sha256(JSON.stringify([version, seed, chapters, course.visibility, how]));
}

async function hashSuite(file: string | undefined): Promise<string[]> {
  if (file === undefined) return [];
  const { listImportedFiles } = await import('../../../lib/grader/sandbox/trusted.ts');
  return (await listImportedFiles(file)).map((each) => sha256(readFileSync(each)));
}

/**
 * Hashes the names and bytes of files, so a zip file and the folder that it unpacks to have the same hash.
 * What is too large or can't be read gets a random hash, so its result is never kept.
 */
export async function hashContent(submissions: readonly StudentUpload[]): Promise<string> {
  const hash = createHash('sha256');
  const left = { files: submissionLimits.files, bytes: submissionLimits.unpackedBytes };
  // An empty folder doesn't count, because zipping may drop it. So a folder waits here for its first file.
  const waiting: string[] = [];
  const add = async (item: IntakeItem, depth: number): Promise<void> => {
    const bytes = item.kind === 'file' ? item.bytes : 0;
    left.bytes -= bytes;
    if (--left.files < 0 || left.bytes < 0 || depth > submissionLimits.folderDepth) {
      throw new RangeError();
    }
    waiting.push(JSON.stringify([depth, item.kind, item.name, bytes]));
    if (item.kind === 'folder') {
      for (const each of item.items()) if (!isJunkFile(each)) await add(each, depth + 1);
      waiting.pop();
      return;
    }
    hash.update(waiting.splice(0).join(''));
    if (item.kind === 'file') hash.update(await item.read());
  };
  try {
    for (const { folder, originals } of submissions) {
      hash.update(JSON.stringify(originals));
      await add(folder, 0);
    }
    const found = hash.digest('hex');
    return submissions[0]?.originalHash?.(found) ?? found;
  } catch {
    // Grading it will say what is wrong.
    return randomUUID();
  }
}
