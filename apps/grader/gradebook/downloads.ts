// Opens the downloads that a teacher passes to `grade --all`, oldest first, and refuses paths that
// would be misread. A "download" is a folder or zip file with a file or folder for each student, as
// a course platform exports it. The "original names" are the names of those files and folders.

import { readdirSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import type { ClassDownload } from '../intake/class-download.ts';
import { openClassDownload } from '../intake/class-download.ts';
import { ignoreProgramWrites } from './program-writes.ts';
import { listOriginalNames } from './work-history.ts';

export interface Download extends ClassDownload {
  readonly path: string;
}

/**
 * Opens the downloads, calls `use`, and closes them. `earlierNames` are the original names in the
 * grading that is being continued, if there is one.
 */
export async function withDownloads<Result>(
  paths: readonly string[],
  resultsPath: string,
  earlierNames: readonly string[],
  use: (downloads: readonly Download[]) => Promise<Result>,
): Promise<Result> {
  refuseNested(paths);

  // Telling whose a file is often takes the names of the classmates' files, and a late download may
  // have just one file. So if there are several downloads, a first pass collects all names.
  const namesInClass = new Set(earlierNames);
  if (paths.length > 1) {
    for (const path of paths) {
      const download = await openClassDownload(path, resultsPath);
      download.close();
      for (const name of listOriginalNames(download.handedIn)) namesInClass.add(name);
    }
  }

  const downloads: Download[] = [];
  try {
    for (const path of paths) {
      const download = await openClassDownload(path, resultsPath, [...namesInClass]);
      downloads.push({ ...ignoreProgramWrites(download, resultsPath), path });
    }
    refuseProjects(downloads, earlierNames);
    return await use(downloads);
  } finally {
    for (const download of downloads) download.close();
  }
}

/**
 * Throws if a download is really one student's project, whose parts would be taken for students.
 * `projectWork` is set if a download looks like that: it is the telltale item, such as `src` or
 * `exercise.ts`.
 */
function refuseProjects(downloads: readonly Download[], earlierNames: readonly string[]): void {
  // There is one exception. If the class already has a submission called `exercise.ts`, a download
  // with that file is a resubmission, and no project. So collect the names that the class has.
  // A single earlier name does not make a class.
  const wasClassGraded = earlierNames.length > 1;
  const namesInClass = new Set(wasClassGraded ? earlierNames : []);
  for (const { projectWork, handedIn } of downloads) {
    if (projectWork) continue;
    for (const name of listOriginalNames(handedIn)) namesInClass.add(name);
  }

  const projects = downloads.filter(({ projectWork }) => {
    if (!projectWork) return false;
    const isResubmission = projectWork.kind === 'file' && namesInClass.has(projectWork.name);
    return !isResubmission;
  });
  const [first] = projects;
  if (!first) return;

  const advice = describeRemedy(dirname(first.path), projects, downloads);
  throw new UsageError(
    `The download ${first.path} looks like a single student's project, so \`--all\` would mistake the ${first.projectWork?.name} inside it for a student. ${advice}`,
  );
}

/**
 * If the projects are all that `parent` holds, as after `grade class/ada class/bob --all`, this
 * suggests the same command with `parent` in their place.
 */
function describeRemedy(
  parent: string,
  projects: readonly Download[],
  downloads: readonly Download[],
): string {
  const projectPaths = new Set(projects.map(({ path }) => resolve(path)));
  const hasOnlyProjects = readdirSync(parent).every(
    (name) => name.startsWith('.') || projectPaths.has(resolve(parent, name)),
  );
  if (!hasOnlyProjects) {
    return 'Move the project into a folder that contains only submissions, each named after its student, and pass that folder instead. To grade just this project, leave out `--all`.';
  }

  const paths = new Set(downloads.map(({ path }) => (dirname(path) === parent ? parent : path)));
  const args = [...paths].map(quoteForShell).join(' ');
  return `Pass the parent folder instead, along with any other flags that you used:\n  ${formatCommand('grade')} ${args} --all`;
}

function refuseNested(paths: readonly string[]): void {
  for (const outer of paths) {
    const inner = paths.find((path) => resolve(path).startsWith(join(resolve(outer), sep)));
    if (inner !== undefined) {
      throw new UsageError(
        `The download ${inner} is inside the download ${outer}, so it would be graded as a single student's work. Move it out of ${outer}.`,
      );
    }
  }
}
