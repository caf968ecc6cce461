// Collects what the workshop needs for an exercise: the lesson's words for each rule, every file that the exercise imports, and
// the library of the language.

import { posix } from 'node:path';
import ts from 'typescript';
import { findRuleNote } from '../../grader/exercises/exercise-comments.ts';
import { buildReferenceRuleSource } from '../../grader/exercises/exercises.ts';
import { collectInheritedCode } from '../../grader/exercises/inherited.ts';
import { listExerciseApiEntries } from '../../grader/exercises/exercise-api.ts';
import { listRulesWithHints } from '../../../lib/exercise/gaps.ts';
import type { SourceText, TextsByPath } from '../../../lib/exercise/merge-sources.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { capstoneStarter, lessonFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { ExerciseData, RuleLesson } from '../browser/workshop/exercise-data.ts';
import { createMarkdownParser } from './markdown.ts';

/** What runs inside the sandbox next to an exercise. */
const host = 'lib/grader/sandbox/guest-runtime.ts';

/** The content of a chapter's `exercise.json`. */
export function buildExerciseData(chapter: Chapter): ExerciseData {
  const filling = buildReferenceRuleSource(chapter);
  const lesson = readPackageFile(lessonFile(chapter.name));
  const inherited = collectInheritedCode(chapter);
  // Work that was saved with an earlier release also has gaps in the rules that now come finished.
  const lessons = listRulesWithHints(chapter).map(({ rule: { name } }): [string, RuleLesson] => [
    name,
    {
      ...wordsFor(name, lesson),
      // The lesson teaches the decisions, also in the paragraphs about the rules next to them.
      ...(chapter.tasks && { html: '' }),
      note: findRuleNote(chapter, name),
      inherited: inherited[name],
    },
  ]);
  return {
    files: importedBy(filling),
    filling,
    lessons: Object.fromEntries(lessons),
    needs: listExerciseApiEntries(chapter).map(({ signature, says }) => ({ signature, says })),
  };
}

/** The same for the capstone, where nothing of ours stands in. */
export function buildCapstoneData(): ExerciseData {
  const filling = { file: capstoneStarter, text: readPackageFile(capstoneStarter) };
  return { files: importedBy(filling), filling, lessons: {}, needs: [] };
}

const markdown = createMarkdownParser();
// One link leads to the lesson, which has all the others.
markdown.renderer.rules.link_open = markdown.renderer.rules.link_close = () => '';

/** What a marker generates, folded answers, the tags around a folded rule, and code. */
const notProse =
  /^<!-- (\w+)\b[^\n]*-->$.*?^<!-- \/\1 -->$|^<details>(?:(?!<details>).)*?<\/details>|^<\/?(?:details|summary)>[^\n]*|^```.*?^```/gms;

/** The paragraphs before the fold that has a rule in its lesson. Folds that follow each other without a word share them. */
function wordsFor(rule: string, lesson: string): Pick<RuleLesson, 'anchor' | 'html'> {
  const at = lesson.search(new RegExp(`^<!-- rules: (.*, )?${rule}[ ,]`, 'm'));
  if (at < 0) throw new Error(`the lesson has no marker for the rule ${rule}`);
  const before = lesson.slice(0, at);
  const heading = markdown.parse(before, {}).findLast(({ type }) => type === 'heading_open');
  const words = before
    .split(/^<!-- rules: .*?^<!-- \/rules -->$|^#+ [^\n]*/ms)
    .map((part) => part.replace(notProse, '').trim())
    .findLast((part) => part !== '');
  return {
    anchor: String(heading?.attrGet('id')),
    html: markdown.render(words ?? ''),
  };
}

/** An exercise, what it or our rules for its gaps import, and what steps it in the sandbox. */
function importedBy({ file, text }: SourceText): TextsByPath {
  const found = new Set([file, host]);
  for (const each of found) {
    for (const { fileName } of ts.preProcessFile(
      readPackageFile(each) + (each === file ? text : ''),
    ).importedFiles) {
      if (fileName.startsWith('.')) found.add(posix.join(posix.dirname(each), fileName));
    }
  }
  return Object.fromEntries([...found].map((each) => [each, readPackageFile(each)]));
}

/** The declarations of the language itself and of what the sandbox adds, without those of a browser or of Node. */
export function readTypeScriptLibFiles(): TextsByPath {
  const found = new Set(['lib.es2023.d.ts']);
  const texts: Record<string, string> = {
    'globals.d.ts': readPackageFile('lib/grader/sandbox/submission-globals.d.ts'),
  };
  for (const file of found) {
    const text = readPackageFile(`node_modules/typescript/lib/${file}`);
    texts[file] = text;
    for (const { fileName } of ts.preProcessFile(text).libReferenceDirectives) {
      found.add(`lib.${fileName}.d.ts`);
    }
  }
  return texts;
}
