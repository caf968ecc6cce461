// `raft-notebook init FOLDER --chapter PATH` makes the handout of an instructor's own chapter: a
// student's project with the files of handout-files.ts. It is put together and checked in a
// temporary folder, so that a refusal leaves nothing behind.

import { cpSync, existsSync, mkdtempDisposableSync, readdirSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { listSync } from 'tar';
import { exerciseFile, parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { list } from '../../../lib/trace/format-values.ts';
import { assertChapterIsSound } from '../../grader/self-check/self-check.ts';
import { loadOwnChapter } from '../../own-chapter/load.ts';
import { vendorFolder } from '../common/manifest.ts';
import type { Handout } from './handout-files.ts';
import { buildHandout } from './handout-files.ts';
import {
  buildNpmrcFiles,
  findExternalPackagePath,
  pnpmSettingsFiles,
  preparePackageSource,
} from './package-source.ts';
import { buildSupportFiles, writeMissingFiles } from './project-files.ts';
import { exampleFolder, listRulesOfExample } from './public-example.ts';

/** Any seed will do for checking the chapter. A fixed one gives the same answer every time. */
const checkSeed = 1;

export function initHandout(folder: string, chapterFolder: string, from = packageRoot): void {
  requireSeparateEmptyFolder(folder, chapterFolder);
  const chapter = loadOwnChapter(chapterFolder);
  if (chapter.recorded) {
    throw new UsageError(
      `The chapter in ${chapterFolder} is already a handout. Give \`--chapter\` the folder that has your solution.`,
    );
  }
  const handout = buildHandout(chapter);
  // Otherwise `watch` could reject a correct exercise, or call an unfinished one solved.
  assertChapterIsSound(chapter, checkSeed);

  using draftFolder = mkdtempDisposableSync(join(tmpdir(), 'raft-handout-'));
  const draft = draftFolder.path;
  writeMissingFiles(draft, handout.files);
  requireLoadable(draft, chapter);

  const source = preparePackageSource(draft, from);
  refusePackedChapters(draft, from);
  const test = `raft-notebook watch ${parseChapterNumber(chapter.name)} --once`;
  writeMissingFiles(draft, {
    ...buildSupportFiles(source, test),
    ...buildNpmrcFiles(source),
    ...pnpmSettingsFiles,
  });

  // A path that exists has been packed into the handout, so any other path is missing.
  if (findExternalPackagePath(draft) !== undefined) {
    throw new UsageError(
      `The path ${from} does not exist, so students could not install the handout. Correct \`--from\`, or leave it out.`,
    );
  }

  // Copying the draft as a whole would also copy its permissions, which admit only its owner.
  for (const name of readdirSync(draft)) {
    cpSync(join(draft, name), join(folder, name), { recursive: true, force: false });
  }

  printContents(folder, chapter, handout);
  printNextSteps(folder, chapter);
}

function requireSeparateEmptyFolder(folder: string, chapterFolder: string): void {
  if ((resolveLinks(folder) + sep).startsWith(resolveLinks(chapterFolder) + sep)) {
    throw new UsageError(
      `The handout can't be in ${chapterFolder}, because that folder has your solution and must stay private. Name a folder outside it.`,
    );
  }

  // Adding only the missing files could mix two versions of the chapter, or hand out an exercise.ts
  // that the instructor has solved. A new Git repository is fine.
  const names = existsSync(folder) ? readdirSync(folder) : [];
  if (names.some((name) => name !== '.git')) {
    throw new UsageError(
      `The folder ${folder} is not empty, so nothing was written. If it has an earlier handout, that does not have your later changes to the chapter. Name a new folder, or empty this one first.`,
    );
  }
}

/** Like `realpathSync`, but the end of the path need not exist. */
function resolveLinks(path: string): string {
  const absolute = resolve(path);
  if (existsSync(absolute) || dirname(absolute) === absolute) return realpathSync(absolute);
  return join(resolveLinks(dirname(absolute)), basename(absolute));
}

/** chapter.ts may, for example, run the node as it loads, and would then reach a todo. */
function requireLoadable(draft: string, chapter: Chapter): void {
  const folder = join(draft, dirname(exerciseFile(chapter)));
  try {
    loadOwnChapter(folder);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    // The message names a file by its path from the working directory.
    const reason = error.message.replaceAll(relative('', folder) + sep, '');
    throw new UsageError(
      `The handout would not load, so nothing was written. With the blank in place of the solution, this goes wrong (lines are counted in the blank):\n${reason}`,
    );
  }
}

/** npm packs whole folders, such as chapters/, including any own chapter that was put there. */
function refusePackedChapters(draft: string, from: string): void {
  const vendor = join(draft, vendorFolder);
  const tarballs = existsSync(vendor) ? readdirSync(vendor) : [];
  const paths: string[] = [];
  for (const name of tarballs.filter((each) => each !== '.gitignore')) {
    listSync({ file: join(vendor, name), onEntry: ({ path }) => void paths.push(path) });
  }

  // Finds `chapters/21-witness` in `package/chapters/21-witness/witness.ts`.
  const pattern = /^[^/]+\/((?:.+\/)?[2-9]\d(?:-[a-z0-9]+)+)\//;
  const folders = [...new Set(paths.flatMap((path) => pattern.exec(path)?.[1] ?? []))];
  if (folders.length === 0) return;
  throw new UsageError(
    `The handout includes a copy of raft-notebook, and ${from} has ${list(folders)} in it, which would give your solution away. Nothing was written. Keep your own chapters outside that copy.`,
  );
}

function printContents(folder: string, chapter: Chapter, { page, sharedHelpers }: Handout): void {
  const publicRules = listRulesOfExample(chapter);
  const secrecy =
    publicRules.length === 0
      ? 'It has neither your solution nor course.ts.'
      : `Don't grade it as it is: our example chapter solves ${list(publicRules)}. Students get that solution, and the example's course.ts, in node_modules/raft-notebook/${exampleFolder}.`;
  console.log(`The handout for ${chapter.name} is in ${folder}. ${secrecy}`);

  if (page) console.log(`The assignment is in ${list([...page.files.keys()])}.`);
  if (page?.otherLinks.length) {
    console.log(
      `It also links to ${list(page.otherLinks)}, but a link brings along only a picture in the chapter's folder.`,
    );
  }

  console.log('Students can read chapter.ts, and the names of the conditions that no task hides.');
  if (sharedHelpers.length > 0) {
    const names = list(sharedHelpers.map((name) => `\`${name}\``));
    console.log(`They also get ${names}, which both an assigned rule and the given code use.`);
  }
}

function printNextSteps(folder: string, chapter: Chapter): void {
  console.log(`
Next, read ${join(folder, exerciseFile(chapter))}, and give students the whole folder, with its hidden files. They run:

  cd ${quoteForShell(basename(resolve(folder)))}
  npm install
  npx raft-notebook watch ${parseChapterNumber(chapter.name)}

To try the exercise yourself, work in a copy. If you change the chapter, make a new handout.`);
}
