// Collects, at build time, what the workshop needs. The workshop is the editor in which a student
// solves an exercise in the browser, by writing the rules that it leaves out (its "gaps"). A
// browser can't read the project's files, so it gets them as JSON: the lesson's text about each
// rule, the source files that the exercise imports, and TypeScript's own declarations.

import { posix } from 'node:path';
import ts from 'typescript';
import { findRuleNote } from '../../generate/exercises/exercise-comments.ts';
import {
  buildReferenceRuleSource,
  collectInheritedCode,
  listExerciseApiEntries,
} from '../../generate/exercises/exercises.ts';
import { resolveAssignmentPoints } from '../../grader/course/points.ts';
import { listGradedTests } from '../../../lib/grader/score/score.ts';
import { listRulesWithHints } from '../../../lib/exercise/gaps.ts';
import type { SourceText, TextsByPath } from '../../../lib/exercise/merge-sources.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { capstoneStarter, lessonFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { ExerciseData, RuleLesson } from '../browser/workshop/exercise-data.ts';
import { createMarkdownParser } from './markdown.ts';

/** The code that runs inside the sandbox next to an exercise, and calls it. */
const guestRuntimeFile = 'lib/student-code/guest-runtime.ts';

/** Builds the content of a chapter's `exercise.json`. */
export function buildExerciseData(chapter: Chapter): ExerciseData {
  const referenceSource = buildReferenceRuleSource(chapter);
  const lessonMarkdown = readPackageFile(lessonFile(chapter.name));
  const inheritedCodeByRule = collectInheritedCode(chapter);

  // Every rule with hints gets its text, even if it is no gap in this release: a student's saved
  // work may come from an earlier release, in which it was one.
  const lessons: Record<string, RuleLesson> = {};
  for (const { rule } of listRulesWithHints(chapter)) {
    const { anchor, html } = extractLessonText(rule.name, lessonMarkdown);
    lessons[rule.name] = {
      anchor,
      // A task asks the student to decide how a rule should work. In a chapter with tasks, no rule
      // gets the lesson's text, since even that about a neighboring rule gives decisions away.
      html: chapter.tasks ? '' : html,
      note: findRuleNote(chapter, rule.name),
      inherited: inheritedCodeByRule[rule.name],
    };
  }

  return {
    files: readImportedFiles(referenceSource),
    solution: referenceSource,
    lessons,
    // These are the functions and fields that the student can use.
    needs: listExerciseApiEntries(chapter).map(({ signature, says }) => ({ signature, says })),
    points: readPointsByTest(chapter),
  };
}

function readPointsByTest(chapter: Chapter): Record<string, number> {
  const points = resolveAssignmentPoints([chapter]).chapters.get(chapter.name);
  return Object.fromEntries(
    listGradedTests(chapter).map(({ name }) => [`${chapter.name}/${name}`, points?.get(name) ?? 0]),
  );
}

/** The capstone is a whole Raft from a starter file, which takes the place of a solution. */
export function buildCapstoneData(): ExerciseData {
  const starter = { file: capstoneStarter, text: readPackageFile(capstoneStarter) };
  return { files: readImportedFiles(starter), solution: starter, lessons: {}, needs: [] };
}

// Links become plain text. The workshop links to the lesson, where the reader can follow them.
const markdown = createMarkdownParser();
markdown.renderer.rules.link_open = () => '';
markdown.renderer.rules.link_close = () => '';

const notProse = new RegExp(
  [
    // A generated region, from `<!-- picture: … -->` to `<!-- /picture -->`, for example.
    /^<!-- (\w+)\b[^\n]*-->$.*?^<!-- \/\1 -->$/,
    // A complete `<details>` block, which holds the answer to a question.
    /^<details>(?:(?!<details>).)*?<\/details>/,
    // A leftover line of the `<details>` around a rule's source.
    /^<\/?(?:details|summary)>[^\n]*/,
    // A code block.
    /^```.*?^```/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gms',
);

/** Matches a region with the source of some rules, or a heading. */
const rulesOrHeading = /^<!-- rules: .*?^<!-- \/rules -->$|^#+ [^\n]*/ms;

/**
 * A lesson explains some rules, and then shows their source after a marker such as
 * `<!-- rules: first, second -->`. This returns the prose before the rule's marker, back to the
 * previous rules or heading. Markers with no prose between them share the prose before them.
 */
function extractLessonText(rule: string, lesson: string): Pick<RuleLesson, 'anchor' | 'html'> {
  const markerOffset = lesson.search(new RegExp(`^<!-- rules: (.*, )?${rule}[ ,]`, 'm'));
  if (markerOffset < 0) throw new Error(`the lesson has no marker for the rule ${rule}`);

  const beforeMarker = lesson.slice(0, markerOffset);
  const heading = markdown.parse(beforeMarker, {}).findLast(({ type }) => type === 'heading_open');
  const prose = beforeMarker
    .split(rulesOrHeading)
    .map((part) => part.replace(notProse, '').trim())
    .findLast((part) => part !== '');
  return {
    anchor: String(heading?.attrGet('id')),
    html: markdown.render(prose ?? ''),
  };
}

/**
 * Reads the exercise at `reference.file`, the sandbox's runtime, and all project files that these
 * import. The imports of `reference.text`, our code for the gaps, count as the exercise's.
 */
function readImportedFiles(reference: SourceText): TextsByPath {
  // A loop over a Set also visits the elements that are added during the loop.
  const files = new Set([reference.file, guestRuntimeFile]);
  for (const file of files) {
    const addedText = file === reference.file ? reference.text : '';
    const { importedFiles } = ts.preProcessFile(readPackageFile(file) + addedText);
    for (const { fileName } of importedFiles) {
      if (fileName.startsWith('.')) files.add(posix.join(posix.dirname(file), fileName));
    }
  }
  return Object.fromEntries([...files].map((file) => [file, readPackageFile(file)]));
}

/** Reads the declarations of the language and the sandbox, but not those of a browser or Node. */
export function readTypeScriptLibFiles(): TextsByPath {
  const texts: Record<string, string> = {
    'globals.d.ts': readPackageFile('lib/grader/sandbox/submission-globals.d.ts'),
  };

  const libFiles = new Set(['lib.es2023.d.ts']);
  for (const file of libFiles) {
    const text = readPackageFile(`node_modules/typescript/lib/${file}`);
    texts[file] = text;
    for (const { fileName } of ts.preProcessFile(text).libReferenceDirectives) {
      libFiles.add(`lib.${fileName}.d.ts`);
    }
  }
  return texts;
}
