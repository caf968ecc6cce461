// Generates the blank of a chapter that is loaded from a folder. blank.ts writes its code, once
// own-chapter/solution.ts has checked that the solution can be blanked safely.

import { posix } from 'node:path';
import ts from 'typescript';
import { chapterRulesFile, parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Blank } from './blank.ts';
import { buildBlank } from './blank.ts';
import { wrapAsComment } from './exercise-comments.ts';
import { listImportsFromSolution } from './own-chapter/definition.ts';
import { ownInfoOf, readOwnSolution } from './own-chapter/solution.ts';
import type { ParsedFile } from './parsed-file.ts';
import { keyOf } from './parsed-file.ts';
import { findContainer, isOptionalPart } from './reached-code.ts';

export interface OwnBlank {
  readonly text: string;
  /** The exports that keep their code, which leaves out the assigned rules. */
  readonly exportedNames: readonly string[];
  /** What both an answer and the given code use, such as `isFollower` or `notices.hasEntry`. */
  readonly sharedHelpers: readonly string[];
}

/**
 * Throws UsageError, with the place, if the solution can't be blanked safely. The handout's
 * exercise.ts has the blank's text, and a comment on the API after it.
 */
export function buildOwnBlank(chapter: Chapter): OwnBlank {
  const solution = readOwnSolution(chapter);
  const blank = buildBlank(chapter, { ...solution, namesInUse: listImportsFromSolution(chapter) });
  const paragraphs = [
    formatHeader(chapter),
    `${blank.imports}\nimport { todo } from 'raft-notebook/lib/exercise/todo.ts';`,
    ...blank.declarations.values(),
  ];

  // The helpers that a task names are handed over on purpose, or have become todos.
  const inTasks = Object.values(chapter.tasks ?? {}).flatMap(({ writes = [], given = [] }) => [
    ...writes,
    ...given,
  ]);
  return {
    text: `${paragraphs.join('\n\n')}\n`,
    exportedNames: blank.exportedNames,
    sharedHelpers: listSharedHelpers(solution.file, blank).filter(
      (name) => !inTasks.includes(name),
    ),
  };
}

function formatHeader(chapter: Chapter): string {
  const number = parseChapterNumber(chapter.name);
  const baseNumber = parseChapterNumber(ownInfoOf(chapter).base.name);
  const copy = posix.basename(chapterRulesFile(chapter.name));
  const aboutTasks = chapter.tasks ? ' You may add conditions under any name.' : '';

  return [
    wrapAsComment(
      `Chapter ${number}, ${chapter.title}. It builds on chapter ${baseNumber}. In exercise.ts, replace each todo with your code, and save.${aboutTasks}`,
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

/** Names each shared value. Of an object or a class, it names the shared members instead. */
function listSharedHelpers(file: ParsedFile, { kept, answers }: Blank): string[] {
  const isShared = (part: ts.Node) => kept.has(part) && answers.has(part);

  const listPaths = (node: ts.Node, path: readonly string[]): string[] => {
    if (ts.isTypeNode(node) || (isOptionalPart(node) && !isShared(node))) return [];

    const name =
      'name' in node && !ts.isExpression(node) ? keyOf(node as ts.NamedDeclaration) : undefined;
    const ownPath = name === undefined ? path : [...path, name];
    const value = 'initializer' in node ? (node.initializer as ts.Node | undefined) : undefined;
    const hasMembers = ts.isClassLike(node) || (value && findContainer(file, value));
    const isLeaf = ts.isFunctionLike(node) || (name !== undefined && !hasMembers);
    if (isLeaf) return [ownPath.join('.')];

    return node.getChildren().flatMap((child) => listPaths(child, ownPath));
  };

  return file.source.statements
    .filter(isShared)
    .filter((each) => !ts.isInterfaceDeclaration(each) && !ts.isTypeAliasDeclaration(each))
    .flatMap((statement) => listPaths(statement, []));
}
