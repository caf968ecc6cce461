// Generates the blank of an instructor's own chapter: its solution, with a todo for each function
// of an assigned rule. Unlike the book's solutions, this one is secret, so the blank is built from
// an allow-list. It has no comment of the solution, and only the code that the node still needs.
// The steps are in own-chapter/: solution.ts, blank-rule.ts, and reached-code.ts.

import { posix } from 'node:path';
import ts from 'typescript';
import { parseChapterNumber, chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listImports, printImports } from '../../../lib/exercise/merge-sources.ts';
import { isExported, listDeclaredNames } from '../../../lib/exercise/typescript-ast.ts';
import { wrapAsComment } from './exercise-comments.ts';
import type { BlankRule } from './own-chapter/blank-rule.ts';
import { blankRule } from './own-chapter/blank-rule.ts';
import type { ParsedFile } from './own-chapter/parsed-file.ts';
import { printWithoutComments, refusalAt } from './own-chapter/parsed-file.ts';
import { findReachedCode } from './own-chapter/reached-code.ts';
import { ownInfoOf, readOwnSolution } from './own-chapter/solution.ts';

export interface OwnBlank {
  readonly text: string;
  /** The exports that keep their code, which leaves out the assigned rules. */
  readonly exportedNames: readonly string[];
  /** The functions and constants that an assigned rule uses, but that the given code needs too. */
  readonly sharedHelpers: readonly string[];
}

/**
 * Throws UsageError, with the place, if the solution can't be blanked safely. The handout's
 * exercise.ts has the blank's text, and a comment on the API after it.
 */
export function buildOwnBlank(chapter: Chapter): OwnBlank {
  const { file, node, assigned, given } = readOwnSolution(chapter);
  const blanks = new Map<ts.Statement, BlankRule>(
    assigned.map(({ rule, constant }) => [constant.statement, blankRule(file, rule, constant)]),
  );
  const { statements, importedNames, typeQueries } = findReachedCode(
    file,
    [node.statement, ...blanks.keys()],
    (statement) => blanks.get(statement)?.copied ?? [statement],
  );

  // `ReturnType<typeof helper>` needs the helper's code, although nothing in the blank runs it.
  for (const [name, statement] of typeQueries) {
    if (statements.has(statement)) continue;
    throw refusalAt(
      file,
      name,
      `Students get this type, and its \`typeof\` would give them the code of \`${name.text}\`, too. Write the type out.`,
    );
  }

  const kept = file.source.statements.filter((statement) => statements.has(statement));
  const printCopy = (statement: ts.Statement) => {
    const note = given.includes(statement) ? "// Given: you don't have to change this rule.\n" : '';
    return note + printWithoutComments(statement);
  };
  const paragraphs = [
    formatHeader(chapter),
    formatImports(file, importedNames),
    ...kept.map((statement) => blanks.get(statement)?.text ?? printCopy(statement)),
  ];
  return {
    text: `${paragraphs.join('\n\n')}\n`,
    exportedNames: kept
      .filter((each) => isExported(each) && !blanks.has(each))
      .flatMap(listDeclaredNames),
    sharedHelpers: listSharedHelpers(file, kept, [...blanks.keys()]),
  };
}

function formatHeader(chapter: Chapter): string {
  const number = parseChapterNumber(chapter.name);
  const baseNumber = parseChapterNumber(ownInfoOf(chapter).base.name);
  const copy = posix.basename(chapterRulesFile(chapter.name));
  const title = chapter.title.replace(/\s+/g, ' ');

  return [
    wrapAsComment(
      `Chapter ${number}, ${title}. It builds on chapter ${baseNumber}. In exercise.ts, replace each todo with your code, and save.`,
    ),
    '//',
    `//   npx raft-notebook watch ${number}    checks each save`,
    `//   npx raft-notebook hint ${number}     gives hints`,
    '//',
    wrapAsComment(
      `Leave ${copy} as it is. It is a second copy of the blank exercise, which these commands need. To start over, copy its code into exercise.ts.`,
    ),
    wrapAsComment(
      `You may import from raft-notebook, and from its chapters up to chapter ${baseNumber}.`,
    ),
  ].join('\n');
}

function formatImports(file: ParsedFile, names: ReadonlySet<string>): string {
  const imports = file.source.statements
    .flatMap(listImports)
    .filter(({ localName }) => names.has(localName));

  // A specifier such as `a /* … */ as b` may have a comment.
  const source = ts.createSourceFile('', printImports(imports), ts.ScriptTarget.Latest, true);
  const lines = source.statements.map(printWithoutComments);
  return [...lines, "import { todo } from 'raft-notebook/lib/exercise/todo.ts';"].join('\n');
}

function listSharedHelpers(
  file: ParsedFile,
  kept: readonly ts.Statement[],
  assigned: readonly ts.Statement[],
): string[] {
  const { statements: used } = findReachedCode(file, assigned, (statement) => [statement]);
  return kept
    .filter((statement) => used.has(statement) && !assigned.includes(statement))
    .filter((each) => !ts.isInterfaceDeclaration(each) && !ts.isTypeAliasDeclaration(each))
    .flatMap(listDeclaredNames)
    .filter((name) => name !== 'rule' && name !== 'refine');
}
