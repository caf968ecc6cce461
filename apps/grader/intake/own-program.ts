// Chooses the Raft that a student has written from a blank file, in any of our languages, among all that they have handed in.

import { formerStarters } from '../../../compat/former-starters.ts';
import { textOf } from '../../../lib/root.ts';
import { inSideFolder } from '../../../lib/side-folders.ts';
import type { Candidate, ChosenFile } from './choose.ts';
import { todoCount } from '../../../lib/exercise/gaps.ts';
import { importedPaths, looksLikeNode } from '../../../lib/exercise/outline.ts';
import {
  filesOf,
  isBackupOf,
  isCalledExercise,
  maxCandidates,
  namedBy,
  sayFiles,
} from './choose.ts';
import type { Found } from './contents.ts';
import { filesToBuildWith } from './go-parts.ts';
import { byLatestUpload } from './items.ts';
import { isSource, originalStemOf, readSource, stemOf } from './sources.ts';

export type Language = 'TypeScript' | 'Python' | 'Go';

/** JavaScript counts as TypeScript. */
export function languageOf(name: string): Language | undefined {
  if (/\.py(\.txt)?$/i.test(name)) return 'Python';
  if (/\.go(\.txt)?$/i.test(name)) return 'Go';
  return isSource(name) ? 'TypeScript' : undefined;
}

/** The nearly blank files by name, as a student's project has them. */
export const blankFiles = (): [name: string, text: string][] =>
  ['raft.ts', 'raft.py', 'raft.go'].map((name) => [
    name,
    textOf(`starters/capstone/${name}`).replaceAll("from '../../", "from 'raft-notebook/"),
  ]);

/** Their texts, in this release and in earlier ones. */
export const blankTexts = (): string[] => [
  ...blankFiles().map(([, text]) => text),
  ...formerStarters,
];

/** Without what differs between releases, editors, and formatters: comments, the start of import paths, spaces, and punctuation. */
const codeOf = (text: string) =>
  text
    .replace(/\/\*[^]*?(\*\/|$)|"""[^]*?("""|$)|(\/\/|#).*/g, '')
    .replace(/raft-notebook\/|\.\.\/|[\s'";,]/g, '');

export const isBlank = (text: string): boolean =>
  codeOf(text) === '' || blankTexts().some((blank) => codeOf(blank) === codeOf(text));

/** Whether a file with any name could be a whole program. */
export const looksLikeProgram: Readonly<Record<Language, (text: string) => boolean>> = {
  // An exercise may have been renamed.
  TypeScript: (text) => looksLikeNode(text) && todoCount(text) === 0,
  Python: (text) => /\bstdin\b|\binput\(/.test(text) && /\bstep\b/.test(text),
  Go: (text) => /\bfunc main\(/.test(text) && /\bstep\b/i.test(text),
};

/** The name without its ending, so that the rules for TypeScript's names apply. */
const bare = ({ file }: Found) => file.name.replace(/\.(py|go)(\.txt)?$/i, '');

export const isCalledRaft = (found: Found): boolean => originalStemOf(bare(found)) === 'raft';

/** The files that are neither an exercise, nor a test, nor compiled, nor ours. */
function candidatesIn(all: readonly Found[]): Found[] {
  // A copy of our repository has many whole Rafts.
  const isCheckout = all.some(({ path }) => path.join('/').endsWith('chapters/chapters.ts'));
  const paths = new Set(all.map(({ path }) => path.join('/')));
  const isAside = inSideFolder(
    all.map(({ path }) => path),
    /^(dist|suites|tests?)$/,
  );
  return all.filter((found) => {
    const folders = found.path.slice(0, -1);
    const isCompiled = /\.js$/.test(found.file.name) && paths.has(asTypeScript(found.path));
    if (!languageOf(found.file.name) || isCompiled) return false;
    if (isAside(found.path) || folders.some((name) => /^(vendor|site-packages)$/.test(name)))
      return false;
    if (isCalledRaft(found)) return !isCheckout || folders.at(-1) === 'capstone';
    return !isCheckout && !isCalledExercise(found) && !namedBy(found.path);
  });
}

const asTypeScript = (path: Found['path']) => path.join('/').replace(/\.js$/, '.ts');

/** The name that `grade capstone` looks for, then a copy of it, then any other. */
const rankOf = (found: Found) =>
  Number(!isCalledRaft(found)) + Number(stemOf(bare(found)) !== 'raft');

/**
 * Undefined if none is begun. A zip file has no times that can be trusted, so among equal names, the longest program is taken.
 * `alsoMeant` are other files for the note.
 */
export async function ownProgramIn(
  all: readonly Found[],
  alsoMeant: readonly Found[] = [],
): Promise<ChosenFile | undefined> {
  const begun: Candidate[] = [];
  const candidates = candidatesIn(all).sort((one, other) => rankOf(one) - rankOf(other));
  for (const found of candidates.slice(0, maxCandidates)) {
    const { text, problem } = await readSource(found.file, '');
    const isMeant =
      isCalledRaft(found) || looksLikeProgram[languageOf(found.file.name) ?? 'TypeScript'](text);
    if (isMeant && (problem !== undefined || !isBlank(text))) begun.push({ found, text });
  }
  const imported = ({ found }: { found: Found }) =>
    begun.some(
      (other) =>
        other.found !== found &&
        importedPaths(other.text).some((path) =>
          stemOf(path).endsWith(`/${stemOf(found.file.name)}`),
        ),
    );
  const programs = begun.filter((each) => isCalledRaft(each.found) || !imported(each));
  // Files of one hand-in have different IDs, too. So only one of the same kind replaces another.
  const isReplaced = ({ found: old }: Candidate) =>
    programs.some(
      ({ found }) =>
        byLatestUpload(found.file, old.file) < 0 &&
        languageOf(found.file.name) === languageOf(old.file.name) &&
        isCalledRaft(found) >= isCalledRaft(old),
    );
  const isBackup = ({ found }: Candidate) =>
    isBackupOf(`capstone/${found.file.name}`, found, filesOf(programs));
  const byPreference = (one: Candidate, other: Candidate) =>
    Number(isReplaced(one)) - Number(isReplaced(other)) ||
    rankOf(one.found) - rankOf(other.found) ||
    codeOf(other.text).length - codeOf(one.text).length ||
    Number(isBackup(one)) - Number(isBackup(other));
  const [best, ...others] = programs.toSorted(byPreference);
  if (!best) return undefined;
  const asSource = ({ found: { file }, text }: Candidate) => ({ ...file, text });
  const isPart = (each: Candidate) =>
    [each, best].every(({ found }) => languageOf(found.file.name) === 'Go') &&
    each.found.around.at(-1) === best.found.around.at(-1) &&
    filesToBuildWith(asSource(best), [asSource(each)]).length > 0;
  const different = others.filter((each) => each.text !== best.text && !isPart(each));
  const rivals = [...filesOf(different), ...alsoMeant];
  if (rivals.length === 0) return { found: best.found };
  const note = `Several programs are begun. ${sayFiles([best.found])} was taken, and not ${sayFiles(rivals)}. If another is meant, grade that file by itself.`;
  return {
    found: best.found,
    note,
    rivals,
    tied: filesOf(different.filter((each) => byPreference(best, each) === 0)),
  };
}
