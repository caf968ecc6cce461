// Loads a chapter that an instructor has written (lib/chapter/own-chapter.ts) from its folder.
// Loading runs the folder's code without a sandbox. So load only a folder that the user has named,
// and never one that a submission or a trace names or lies in.
//
// modules.ts runs the two files. shape.ts, names.ts, and rehearse.ts look for mistakes in them, and
// mistakes.ts says where those are. handout.ts reads the recorded runs in the students' copy.

import { existsSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { gradedChapters } from '../../chapters/chapters.ts';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import type { Assignment } from '../../lib/chapter/assignment.ts';
import { extendChapter, OwnChapter } from '../../lib/chapter/extend.ts';
import { chapterRulesFile, parseChapterNumber } from '../../lib/chapter/files.ts';
import {
  definitionFileName,
  handoutMarker,
  isOwnChapterFolder,
  isOwnChapterName,
} from '../../lib/chapter/own-chapter.ts';
import type { Chapter, Scenario } from '../../lib/chapter/scenario.ts';
import { readSavedText } from '../../lib/files/read-text.ts';
import { requireSource } from '../../lib/files/require-source.ts';
import { resolvePackageSource } from '../../lib/files/root.ts';
import { withRulesFrom } from '../../lib/rules/node.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import type * as Generator from '../generate/exercises/own-blank.ts';
import { readRecordedRun } from './handout.ts';
import { blameChapter, DefinitionMistake, mistakeAt } from './mistakes.ts';
import { runDefinitionFile, runRulesFile } from './modules.ts';
import { assertNames } from './names.ts';
import { mayHaveOtherQuorums } from './quorums.ts';
import { rehearseScenarios } from './rehearse.ts';
import { readPassedSafetyRuns } from './safety-run-list.ts';
import { assertShape } from './shape.ts';

export { isOwnChapterFolder };

const chaptersByFolder = new Map<string, Assignment>();

/** Runs the folder's code, once per thread. Throws UsageError if the chapter has a mistake. */
export function loadOwnChapter(path: string): Assignment {
  const folder = resolve(path);
  const chapter = chaptersByFolder.get(folder) ?? readChapter(folder);
  chaptersByFolder.set(folder, chapter);
  return chapter;
}

/** Returns the latest chapter of this name or number that this thread has loaded. It loads none. */
export const findLoadedOwnChapter = (name: string): Assignment | undefined =>
  [...chaptersByFolder.values()].findLast(
    (chapter) => chapter.name === name || String(parseChapterNumber(chapter.name)) === name,
  );

function readChapter(folder: string): Assignment {
  const name = basename(folder);
  const file = join(folder, definitionFileName);
  const rulesFile = join(folder, basename(chapterRulesFile(name)));
  assertLayout(folder, rulesFile);

  const exports = blameChapter(folder, undefined, () => runRulesFile(rulesFile));
  const written = blameChapter(folder, undefined, () =>
    runDefinitionFile(file, rulesFile, exports),
  ).default;
  if (!(written instanceof OwnChapter)) {
    const problem = 'This file must end with `export default chapterAfter(NUMBER, { … })`.';
    throw mistakeAt(file, undefined, problem);
  }

  const { definition } = written;
  const base = blameChapter(folder, undefined, () => {
    const found = requireBase(written.base);
    assertShape(definition);
    assertNames(definition, found, { file: rulesFile, exports });
    return found;
  });

  const shows = mayHaveOtherQuorums(definition, base) && { shows: { countsOnly: true } };

  const rulesText = readSavedText(rulesFile);
  if (rulesText.startsWith(handoutMarker)) {
    // A handout has no solution, so each assigned rule acts as it did in the base.
    const node = withRulesFrom(definition.node, base.node, Object.keys(definition.hints));
    const readBlank = () => rulesText.slice(handoutMarker.length).trimStart();
    const recorded = (scenario: Scenario) => readRecordedRun(folder, scenario);
    const passedSafetyRuns = readPassedSafetyRuns(folder);
    const files = { folder, exports, readBlank, recorded, passedSafetyRuns, ...shows };
    return extendChapter(base, name, { ...definition, node }, files);
  }

  let blank: string | undefined;
  function readBlank(): string {
    blank ??= generateBlank(chapter);
    return blank;
  }
  const chapter = extendChapter(base, name, definition, { folder, exports, readBlank, ...shows });
  rehearseScenarios(chapter, folder);
  return chapter;
}

/** The generator loads TypeScript's compiler, for which most commands should not wait. */
function generateBlank(chapter: Chapter): string {
  const file = resolvePackageSource('apps/generate/exercises/own-blank.ts');
  return (requireSource(file) as typeof Generator).buildOwnBlank(chapter).text;
}

function assertLayout(folder: string, rulesFile: string): void {
  const shown = relative('', folder) || folder;
  if (!isOwnChapterFolder(folder)) {
    throw new UsageError(`${shown} is not a chapter's folder, because it has no chapter.ts.`);
  }

  if (!isOwnChapterName(basename(folder))) {
    throw new UsageError(
      `The folder ${shown} needs a name like 21-witness: a number from 20 to 99, and a topic in lowercase letters, digits, and hyphens. Rename the folder.`,
    );
  }

  if (['chapter.ts', 'course.ts', 'exercise.ts'].includes(basename(rulesFile))) {
    throw new UsageError(
      `The solution in ${shown} would be named ${basename(rulesFile)}, but that file has another purpose. Give the folder another topic.`,
    );
  }
  if (!existsSync(rulesFile)) {
    throw new UsageError(
      `The file ${relative('', rulesFile)} does not exist. A chapter's rules must be in the file that is named after the folder's topic.`,
    );
  }
}

/** Accepts `7`, `'prevote'`, or `'07-prevote'`. Paxos is no base, because it is not Raft. */
function requireBase(input: number | string): Assignment {
  const chapter = gradedChapters.find(
    ({ name }) =>
      parseChapterNumber(name) === Number(input) ||
      [name, name.slice('07-'.length)].includes(String(input)),
  );
  const base = chapter && !chapter.beside && assignmentNamed(chapter.name);
  if (base) return base;

  const problem =
    "The first argument of `chapterAfter` must be one of our chapters 1 to 11, or 13. You can't build on Paxos (12), on a chapter without rules (14), or on another chapter of your own.";
  throw new DefinitionMistake([], problem);
}
