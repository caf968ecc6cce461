// Reports a mistake in an own chapter with its place, as in `21-witness/chapter.ts:12: …`.

import { basename, join, relative } from 'node:path';
import { definitionFileName } from '../../lib/chapter/own-chapter.ts';
import type { SyntaxTreeNode } from '../../lib/exercise/lezer-tree.ts';
import {
  argumentsOf,
  calleeNameOf,
  childOf,
  flattenTree,
  itemsOf,
  lineAtOffset,
  parseSyntaxTree,
  propertyKeyOf,
  propertyValueOf,
  unwrapExpression,
} from '../../lib/exercise/lezer-tree.ts';
import { parseModuleOutline } from '../../lib/exercise/module-outline.ts';
import { readSavedText } from '../../lib/files/read-text.ts';
import { UsageError } from '../../lib/terminal/flags.ts';

/** Leads from the definition to a value in it, as in `['scenarios', 0, 'name']`. */
export type FieldPath = readonly (string | number)[];

/** A wrong value in the definition, which is the second argument of `chapterAfter`. */
export class DefinitionMistake extends Error {
  readonly path: FieldPath;

  constructor(path: FieldPath, problem: string) {
    super(problem);
    this.path = path;
  }
}

/** Formats a path as the subject of a sentence: `scenarios[0].name`, in backticks. */
export function formatFieldPath([first, ...rest]: FieldPath): string {
  if (first === undefined) return "The chapter's definition";

  const parts = rest.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`));
  return `\`${first}${parts.join('')}\``;
}

/** Follows the path through the literals and constants of chapter.ts, as far as it can. */
function findLineOf(path: FieldPath, text: string): number | undefined {
  const syntax = flattenTree(parseSyntaxTree(text));
  const { declared } = parseModuleOutline(text);
  let place = syntax.find((each) => calleeNameOf(each) === 'chapterAfter');
  let value: SyntaxTreeNode | undefined = argumentsOf(place)[1];

  for (const key of path) {
    const name = value?.text;
    const literal = unwrapExpression(declared.find((each) => each.name === name)?.value ?? value);
    const item = findItem(literal, key);
    if (!item) break;

    place = item;
    value = item.kind === 'Property' ? propertyValueOf(item) : item;
  }
  return place && lineAtOffset(place.start, text);
}

function findItem(literal: SyntaxTreeNode | undefined, key: string | number) {
  const items = itemsOf(literal);
  if (literal?.kind === 'ObjectExpression') {
    return items.find((each) => propertyKeyOf(each) === key);
  }

  // After a spread, the positions in the text are not those in the array.
  const isPlainArray = literal?.kind === 'ArrayExpression' && !childOf(literal, 'Spread');
  return isPlainArray && typeof key === 'number' ? items[key] : undefined;
}

export function mistakeAt(file: string, line: number | undefined, problem: string): UsageError {
  const place = line === undefined ? relative('', file) : `${relative('', file)}:${line}`;
  return new UsageError(`${place}: ${problem}`);
}

/** The stack can't tell this line, because the compiler moves every import to the top. */
export function mistakeAtImport(file: string, importPath: string, problem: string): UsageError {
  const text = readSavedText(file);
  const literal = flattenTree(parseSyntaxTree(text)).find(
    (each) => each.kind === 'String' && each.text.slice(1, -1) === importPath,
  );
  return mistakeAt(file, literal && lineAtOffset(literal.start, text), problem);
}

/**
 * Calls `action`, which runs the code in an own chapter's folder. If that throws, this throws a
 * UsageError with the innermost place in the folder, or with the place of a DefinitionMistake.
 * `during` names what was running, as in `The scenario 'x'`.
 */
export function blameChapter<T>(folder: string, during: string | undefined, action: () => T): T {
  // The default of 10 frames may end before the stack leaves our simulator.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 100;
  try {
    return action();
  } catch (error) {
    if (error instanceof UsageError) throw error;

    const definitionFile = join(folder, definitionFileName);
    if (error instanceof DefinitionMistake) {
      const line = findLineOf(error.path, readSavedText(definitionFile));
      throw mistakeAt(definitionFile, line, error.message);
    }

    const message = error instanceof Error ? error.message : String(error);
    const problem = during === undefined ? message : `${during} throws: ${message}`;
    const frame = findFrameIn(folder, error);
    throw mistakeAt(frame?.file ?? definitionFile, frame?.line, problem);
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Finds the first line of a stack such as `    at play (/course/21-witness/chapter.ts:12:5)`. */
function findFrameIn(folder: string, error: unknown) {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const frames = stack.matchAll(/^\s+at .*[\\/]([^\\/]+)[\\/]([^\\/]+\.ts):(\d+):\d+\)?$/gm);
  const [, , name, line] = [...frames].find(([, parent]) => parent === basename(folder)) ?? [];
  return name === undefined ? undefined : { file: join(folder, name), line: Number(line) };
}
