// The files that students get of an instructor's own chapter. They are chosen by a list, and not by
// what to leave out, so course.ts and any other notes in the chapter's folder stay behind.
//
// A handout has none of the book's exercises. A solved one would replace our rules under the
// student's node, and would be one more file for the student and the grader to tell apart.

import { posix, relative } from 'node:path';
import {
  chapterRulesFile,
  exerciseFile,
  parseChapterNumber,
  traceFile,
} from '../../../lib/chapter/files.ts';
import {
  definitionFileName,
  handoutMarker,
  resolveChapterFile,
} from '../../../lib/chapter/own-chapter.ts';
import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { recordScenario } from '../../../lib/chapter/scenario.ts';
import { formatTrace } from '../../../lib/trace/format.ts';
import { buildOwnBlank } from '../../generate/exercises/own-blank.ts';
import { formatFullApiComment } from '../../generate/exercises/exercise-api.ts';
import { readPublicDefinition } from '../../generate/exercises/own-chapter/definition.ts';
import { ownInfoOf } from '../../generate/exercises/own-chapter/solution.ts';
import { blameChapter } from '../../own-chapter/mistakes.ts';
import { buildSafetyRunList } from '../../own-chapter/safety-run-list.ts';
import { vendorFolder } from '../common/manifest.ts';
import type { AssignmentPage } from './assignment-page.ts';
import { readAssignmentPage } from './assignment-page.ts';
import type { ProjectFiles } from './project-files.ts';
import { studentGuideNote } from './project-files.ts';

export interface Handout {
  readonly files: ProjectFiles;
  readonly page: AssignmentPage | undefined;
  /** The helpers of assigned rules that students get, because the given code needs them too. */
  readonly sharedHelpers: readonly string[];
}

/** Writes nothing. Throws UsageError if the chapter can't be handed out. */
export function buildHandout(chapter: Chapter): Handout {
  const folder = posix.dirname(exerciseFile(chapter));
  const rulesFile = chapterRulesFile(chapter.name);
  const { text: blank, exportedNames, sharedHelpers } = buildOwnBlank(chapter);
  const definition = readPublicDefinition(chapter, exportedNames);
  const traces = chapter.scenarios.map((scenario) => recordTraceFile(chapter, scenario));
  const api = formatFullApiComment(blank, relative('', resolveChapterFile(chapter, rulesFile)));

  const page =
    chapter.page === undefined
      ? undefined
      : readAssignmentPage(resolveChapterFile(chapter, folder), chapter.page);
  const pageFiles = [...(page?.files ?? [])];

  const files = {
    ...Object.fromEntries(pageFiles.map(([path, content]) => [`${folder}/${path}`, content])),
    [exerciseFile(chapter)]: `${blank}\n${api}\n`,
    [rulesFile]: `${handoutMarker}\n\n${blank}`,
    [`${folder}/${definitionFileName}`]: definition,
    ...Object.fromEntries(traces.map(({ name, text }) => [`${folder}/traces/${name}`, text])),
    ...buildSafetyRunList(chapter, folder),
    'README.md': formatReadme(chapter),
  };
  return { files, page, sharedHelpers };
}

function recordTraceFile(chapter: Chapter, scenario: Scenario) {
  const { header, steps } = blameChapter(
    ownInfoOf(chapter).folder,
    `The scenario '${scenario.name}'`,
    () => recordScenario(chapter, scenario).trace,
  );

  // With `fired`, the stepper would explain each step by rules that the handout doesn't have.
  const plainSteps = steps.map(({ fired: _fired, ...step }) => step);
  const name = posix.basename(traceFile(header));
  return { name, text: formatTrace({ header, steps: plainSteps }, name) };
}

function formatReadme(chapter: Chapter): string {
  const number = parseChapterNumber(chapter.name);
  const { base } = ownInfoOf(chapter);
  const baseNumber = parseChapterNumber(base.name);
  const blankCopy = posix.basename(chapterRulesFile(chapter.name));
  const page = chapter.page && posix.join(posix.dirname(exerciseFile(chapter)), chapter.page);
  const pageLine = page ? `First, read [the assignment](<${page}>).\n` : '';

  return `# Chapter ${number}: ${chapter.title}

This exercise is a variant of Raft that builds on chapter ${baseNumber} of the Raft notebook.
${pageLine}Open \`${exerciseFile(chapter)}\`, and replace each \`todo\` with your code. The end of that file lists what a rule can use.
Your rules run among those of chapter ${baseNumber}, which \`node_modules/raft-notebook/traces/${base.name}/protocol.md\` lists in order.

${studentGuideNote}

| command | what it does |
|---|---|
| \`npm install\` | installs the notebook; run it once |
| \`npx raft-notebook run ${number}\` | steps through recorded runs of a correct node |
| \`npx raft-notebook watch ${number}\` | checks your exercise each time you save it |
| \`npx raft-notebook hint ${number}\` | lists the rules that are left to write, and gives hints |
| \`npx raft-notebook run ${number} --exercise\` | steps through the same runs with your node |
| \`npx raft-notebook grade --chapter chapters/${chapter.name}\` | grades your exercise in the sandbox, as your instructor will |
| \`npx raft-notebook notebook ${baseNumber}\` | serves the lessons for a browser, and prints the address of chapter ${baseNumber} |

Submit \`exercise.ts\` as is, or submit this folder without \`node_modules\`. Your instructor may grade it with more tests than \`watch\` has.

The commands need the other files next to \`exercise.ts\`, so don't change them. \`${definitionFileName}\` has the hints and the tests.
\`${blankCopy}\` is a second copy of the blank exercise. To start over, copy its code into \`exercise.ts\`.

If there is a folder \`${vendorFolder}\`, it holds the notebook itself. Commit it, so that a clone can be installed. Your instructor doesn't need it.
`;
}
