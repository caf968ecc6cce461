// Chooses the Raft that a student has written from a blank file, in any of our languages, among all that they have handed in.

import { formerStarters } from '../../../compat/former-starters.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { createSideFolderMatcher } from '../../../lib/side-folders.ts';
import type { CandidateFile, ChosenFile } from './choose-exercise.ts';
import { countTodos } from '../../../lib/exercise/gaps.ts';
import { listImportedPaths, looksLikeNode } from '../../../lib/exercise/module-outline.ts';
import {
  filesOfCandidates,
  isBackupOf,
  isCalledExercise,
  maxCandidateFiles,
  findChapterInPath,
  formatFileList,
} from './choose-exercise.ts';
import type { LocatedFile } from './contents.ts';
import { selectGoCompanionFiles } from './go-companion-files.ts';
import { byLatestUpload } from './items.ts';
import { isScriptFileName, originalStemOf, readSubmittedFile, stemOf } from './sources.ts';

export type ProgramLanguage = 'TypeScript' | 'Python' | 'Go';

/** JavaScript counts as TypeScript. */
export function languageOf(name: string): ProgramLanguage | undefined {
  if (/\.py(\.txt)?$/i.test(name)) return 'Python';
  if (/\.go(\.txt)?$/i.test(name)) return 'Go';
  return isScriptFileName(name) ? 'TypeScript' : undefined;
}

/** The nearly blank files by name, as a student's project has them. */
export const readCapstoneStarters = (): [name: string, text: string][] =>
  ['raft.ts', 'raft.py', 'raft.go'].map((name) => [
    name,
    readPackageFile(`starters/capstone/${name}`).replaceAll("from '../../", "from 'raft-notebook/"),
  ]);

/** Their texts, in this release and in earlier ones. */
export const listAllStarterTexts = (): string[] => [
  ...readCapstoneStarters().map(([, text]) => text),
  ...formerStarters,
];

/** Without what differs between releases, editors, and formatters: comments, the start of import paths, spaces, and punctuation. */
const codeOf = (text: string) =>
  text
    .replace(/\/\*[^]*?(\*\/|$)|"""[^]*?("""|$)|(\/\/|#).*/g, '')
    .replace(/raft-notebook\/|\.\.\/|[\s'";,]/g, '');

export const isBlankStarter = (text: string): boolean =>
  codeOf(text) === '' || listAllStarterTexts().some((blank) => codeOf(blank) === codeOf(text));

/** Whether a file with any name could be a whole program. */
export const looksLikeProgram: Readonly<Record<ProgramLanguage, (text: string) => boolean>> = {
  // An exercise may have been renamed.
  TypeScript: (text) => looksLikeNode(text) && countTodos(text) === 0,
  Python: (text) => /\bstdin\b|\binput\(/.test(text) && /\bstep\b/.test(text),
  Go: (text) => /\bfunc main\(/.test(text) && /\bstep\b/i.test(text),
};

/** The name without its ending, so that the rules for TypeScript's names apply. */
const bare = ({ file }: LocatedFile) => file.name.replace(/\.(py|go)(\.txt)?$/i, '');

export const isCalledRaft = (found: LocatedFile): boolean => originalStemOf(bare(found)) === 'raft';

/** The files that are neither an exercise, nor a test, nor compiled, nor ours. */
function candidatesIn(all: readonly LocatedFile[]): LocatedFile[] {
  // A copy of our repository has many whole Rafts.
  const isCheckout = all.some(({ path }) => path.join('/').endsWith('chapters/chapters.ts'));
  const paths = new Set(all.map(({ path }) => path.join('/')));
  const isAside = createSideFolderMatcher(
    all.map(({ path }) => path),
    /^(dist|suites|tests?)$/,
  );
  return all.filter((found) => {
    const folders = found.path.slice(0, -1);
    const isCompiled = /\.js$/.test(found.file.name) && paths.has(asTypeScript(found.path));
    if (!languageOf(found.file.name) || isCompiled) return false;
    if (isAside(found.path) || folders.some((name) => /^(vendor|site-packages)$/.test(name))) {
      return false;
    }
    if (isCalledRaft(found)) return !isCheckout || folders.at(-1) === 'capstone';
    return !isCheckout && !isCalledExercise(found) && !findChapterInPath(found.path);
  });
}

const asTypeScript = (path: LocatedFile['path']) => path.join('/').replace(/\.js$/, '.ts');

/** The name that `grade capstone` looks for, then a copy of it, then any other. */
const rankOf = (found: LocatedFile) =>
  Number(!isCalledRaft(found)) + Number(stemOf(bare(found)) !== 'raft');

/**
 * Undefined if none is begun. A zip file has no times that can be trusted, so among equal names, the longest program is taken.
 * `alsoMeant` are other files for the note.
 */
export async function chooseFullRaftFile(
  all: readonly LocatedFile[],
  alsoMeant: readonly LocatedFile[] = [],
): Promise<ChosenFile | undefined> {
  const begun: CandidateFile[] = [];
  const candidates = candidatesIn(all).sort((one, other) => rankOf(one) - rankOf(other));
  for (const found of candidates.slice(0, maxCandidateFiles)) {
    const { text, problem } = await readSubmittedFile(found.file, '');
    const isMeant =
      isCalledRaft(found) || looksLikeProgram[languageOf(found.file.name) ?? 'TypeScript'](text);
    if (isMeant && (problem !== undefined || !isBlankStarter(text))) begun.push({ found, text });
  }
  const imported = ({ found }: { found: LocatedFile }) =>
    begun.some(
      (other) =>
        other.found !== found &&
        listImportedPaths(other.text).some((path) =>
          stemOf(path).endsWith(`/${stemOf(found.file.name)}`),
        ),
    );
  const programs = begun.filter((each) => isCalledRaft(each.found) || !imported(each));
  // Files of one hand-in have different IDs, too. So only one of the same kind replaces another.
  const isReplaced = ({ found: old }: CandidateFile) =>
    programs.some(
      ({ found }) =>
        byLatestUpload(found.file, old.file) < 0 &&
        languageOf(found.file.name) === languageOf(old.file.name) &&
        isCalledRaft(found) >= isCalledRaft(old),
    );
  const isBackup = ({ found }: CandidateFile) =>
    isBackupOf(`capstone/${found.file.name}`, found, filesOfCandidates(programs));
  const byPreference = (one: CandidateFile, other: CandidateFile) =>
    Number(isReplaced(one)) - Number(isReplaced(other)) ||
    rankOf(one.found) - rankOf(other.found) ||
    codeOf(other.text).length - codeOf(one.text).length ||
    Number(isBackup(one)) - Number(isBackup(other));
  const [best, ...others] = programs.toSorted(byPreference);
  if (!best) return undefined;
  const asSource = ({ found: { file }, text }: CandidateFile) => ({ ...file, text });
  const isPart = (each: CandidateFile) =>
    [each, best].every(({ found }) => languageOf(found.file.name) === 'Go') &&
    each.found.enclosingFolders.at(-1) === best.found.enclosingFolders.at(-1) &&
    selectGoCompanionFiles(asSource(best), [asSource(each)]).length > 0;
  const different = others.filter((each) => each.text !== best.text && !isPart(each));
  const rivals = [...filesOfCandidates(different), ...alsoMeant];
  if (rivals.length === 0) return { found: best.found };
  const note = `Several programs are begun. ${formatFileList([best.found])} was taken, and not ${formatFileList(rivals)}. If another is meant, grade that file by itself.`;
  return {
    found: best.found,
    note,
    rivals,
    tied: filesOfCandidates(different.filter((each) => byPreference(best, each) === 0)),
  };
}
