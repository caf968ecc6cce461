// Finds source code: files of the project, the files of a chapter, and the exports in them.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type ts from 'typescript';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { listProjectFilesIn } from './files.ts';
import type { SourceDeclaration } from './declarations.ts';
import { resolveDeclaration } from './declarations.ts';
import { packageRoot } from '../../../lib/root.ts';
import { stateFile, chapterRulesFile } from '../../../lib/chapter/files.ts';

/** The exports of a source file, by its path from the root. */
const load = (file: string): unknown => createRequire(__filename)(join(packageRoot, file));

/** A statement as it is written, with its comment. */
export const statementText = (statement: ts.Statement): string =>
  statement.getSourceFile().text.slice(statement.getStart(undefined, true), statement.end);

/** The files that declare the state of each of these chapters, after the fields that all nodes have. */
export const listStateFiles = (chapters: readonly { readonly name: string }[]): string[] => [
  'lib/node/contract.ts',
  ...chapters
    .flatMap(({ name }) => [chapterRulesFile(name), stateFile(name)])
    .filter((file) => existsSync(join(packageRoot, file))),
];

/** The file with the script of a scenario. One that no other file exports is written in the chapter's list of them. */
export function findScenarioScriptFile(chapter: Chapter, scenario: Scenario): string {
  const folder = `chapters/${chapter.name}/scenarios`;
  const index = `${folder}/index.ts`;
  const sources = listProjectFilesIn(folder).filter(
    (file) => file.endsWith('.ts') && file !== index,
  );
  // The list may hold an altered copy of the scenario, so the name identifies it.
  const isScenario = (value: unknown) =>
    value instanceof Object && 'script' in value && 'name' in value && value.name === scenario.name;
  const exportsOf = (file: string): unknown[] => Object.values(load(file) ?? {});
  // An exported list counts only second, because it may borrow from other files.
  return (
    sources.find((file) => exportsOf(file).some(isScenario)) ??
    sources.find((file) => exportsOf(file).flat().some(isScenario)) ??
    index
  );
}

/** Finds the declaration of any rule that one of these files exports. The function throws when none does. */
export function createRuleDeclarationFinder(
  files: readonly string[],
): (rule: RuleInfo) => SourceDeclaration {
  const exports = new Map<unknown, readonly [file: string, name: string]>();
  for (const file of files) {
    for (const [name, value] of Object.entries(load(file) ?? {})) {
      if (!exports.has(value)) exports.set(value, [file, name]);
    }
  }
  return (rule) => {
    const found = exports.get(rule);
    const declaration = found && resolveDeclaration(...found);
    if (!declaration) throw new Error(`the rule ${rule.name} is not exported`);
    return declaration;
  };
}
