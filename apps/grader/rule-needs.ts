// What a student needs for each rule of a chapter. This starts the compiler, so grading does without it.

import { join } from 'node:path';
import ts from 'typescript';
import { exercisePlans } from '../../chapters/exercise-plans.ts';
import type { Need } from '../../lib/exercise/needs.ts';
import { needsOf } from '../../lib/exercise/needs.ts';
import { namesOf } from '../../lib/exercise/syntax.ts';
import { root } from '../../lib/root.ts';
import { topicFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { partsOf, rulesOf } from './exercises.ts';

let program: ts.Program | undefined;

/** By the name of the rule, including the rules that come finished. */
export function needsIn(chapter: Chapter): Record<string, readonly Need[]> {
  program ??= ts.createProgram(
    chapters.map(({ name }) => join(root, topicFile(name))),
    {
      strict: true,
      target: ts.ScriptTarget.ES2023,
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.es2023.d.ts'],
      types: [],
    },
  );
  const checker = program.getTypeChecker();
  const statements = rulesOf(chapter).flatMap(({ file }) => [
    ...(program?.getSourceFile(join(root, file))?.statements ?? []),
  ]);
  const { withheld = {} } = exercisePlans[chapter.name] ?? {};
  const written = new Set<ts.Statement>();
  return Object.fromEntries(
    partsOf(chapter, statements).map(({ rule, declaration, helpers, hidden }) => {
      // A function that an earlier rule has asked for is there by now.
      const own = helpers.filter((each) => hidden.includes(each) || !written.has(each));
      for (const each of helpers) written.add(each);
      const isGiven = (name: string) => !hidden.flatMap(namesOf).includes(name);
      const toWrite = own.flatMap(namesOf).map((name) => `${name}(`);
      const needs = needsOf(checker, [...own, declaration], isGiven, withheld[rule.name]).map(
        ({ signature, says }) => ({
          signature,
          says: toWrite.some((start) => signature.startsWith(start))
            ? `${says} You write this function, too.`
            : says,
        }),
      );
      return [rule.name, needs];
    }),
  );
}
