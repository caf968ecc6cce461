// Loads a file for the debugger, without a sandbox: the node that the grader makes of it, and its author's functions to stop in.

import { relative, resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { findTodoLines } from '../../../lib/exercise/gaps.ts';
import { resolveImportPath } from '../../../lib/exercise/imports.ts';
import { restoreLineNumbers } from '../../../lib/grader/sandbox/restore-line-numbers.ts';
import type { SubmittedProgram } from '../../../lib/grader/sandbox/submitted.ts';
import {
  requireSubmissionFile,
  resolveSubmissionImport,
  withExerciseText,
} from '../../../lib/grader/sandbox/submitted.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { nodeIn } from '../../../lib/node/exports.ts';
import { packageRoot, resolveRuntimeFile } from '../../../lib/root.ts';
import type { ProtocolNode } from '../../../lib/rules/node.ts';
import { nodeFromRules } from '../../../lib/rules/node.ts';
import type { Protocol } from '../../../lib/rules/rule.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { fillInExercise } from '../exercises/exercises.ts';
import { openSubmissionAtPath, allowReferenceRuleImports } from '../submission/submissions.ts';

type Stops = Record<keyof RaftNode, unknown[]>;

/** Reads the file anew, so that a fix can be tried on the same step. Throws if it cannot be loaded. */
export async function loadForDebugger(path: string, place: string | undefined) {
  const chapter = gradedChapters.find((each) => exerciseFile(each) === `${place}.ts`);
  const found =
    chapter && allowReferenceRuleImports(await openSubmissionAtPath(path, { chapters: [chapter] }));
  const submitted = chapter && found?.exercises.get(chapter)?.submitted;
  if (!submitted || 'command' in submitted) throw new Error('grade it again first');
  const stops: Stops = { init: [], step: [] };
  const node = loaded(submitted, resolve(path), noting(stops));
  const { text: written } = requireSubmissionFile(submitted, submitted.place);
  if (!hasRules(node) || findTodoLines(written).size === 0) return { node, stops };
  // Our rules stand in for the unwritten ones, as in the run. They come from a second copy, so that no stop shows a solution.
  const { text, unwritten } = fillInExercise(chapter, written);
  const filledIn =
    unwritten.length > 0 ? loaded(withExerciseText(submitted, text), 'our rules', {}) : node;
  const ours = hasRules(filledIn)
    ? filledIn.rules.filter(({ name }) => unwritten.includes(name))
    : [];
  const rules = node.rules.map((rule) => ours.find(({ name }) => name === rule.name) ?? rule);
  return { node: nodeFromRules({ ...node, rules }), stops };
}

const hasRules = (node: RaftNode): node is ProtocolNode<Protocol> => 'edited' in node;

/** In a node of rules, `init` and `step` are our code. These stand-ins note the functions that the author passes to us. */
function noting(stops: Stops) {
  const { rule, refine } = rulesFor<Protocol>();
  const noted = <Parts extends { when?: object }>(parts: Parts): Parts => {
    const all: unknown[] = [...Object.values(parts), ...Object.values<unknown>({ ...parts.when })];
    stops.step.push(...all.filter((each) => typeof each === 'function'));
    return parts;
  };
  return {
    rulesFor: (): ReturnType<typeof rulesFor<Protocol>> => ({
      rule: (definition) => rule(noted(definition)),
      refine: (base, changes) => refine(base, noted(changes)),
    }),
    nodeFromRules(list: Parameters<typeof nodeFromRules>[0]) {
      stops.init.push(Reflect.get(list, 'init'));
      return nodeFromRules(list);
    },
  };
}

/** Each file is compiled by itself, so that it keeps its name and its lines. */
function loaded(submitted: SubmittedProgram, mainName: string, standIns: object): RaftNode {
  const modules = new Map<string, { exports: unknown }>();
  const imported = (path: string, importer: string): unknown => {
    const meant = resolveSubmissionImport(submitted, path, importer);
    if ('own' in meant) return exportsAt(meant.own);
    const isBuiltIn = resolveImportPath(path, importer) === undefined;
    if (isBuiltIn) return require(path);
    return { ...require(resolveRuntimeFile(relative(packageRoot, meant.ours))), ...standIns };
  };
  const exportsAt = (place: string): unknown => {
    if (modules.has(place)) return modules.get(place)?.exports;
    const module = { exports: {} };
    modules.set(place, module);
    const { name, text } = requireSubmissionFile(submitted, place);
    const filename = place === submitted.place ? mainName : resolve(name);
    const { code } = transformSync(text, {
      loader: 'ts',
      format: 'cjs',
      sourcemap: 'inline',
      sourcefile: filename,
    });
    const run = compileFunction(
      `'use strict';${restoreLineNumbers(code)}`,
      ['module', 'exports', 'require'],
      { filename },
    );
    Reflect.apply(run, undefined, [
      module,
      module.exports,
      (path: string) => imported(path, place),
    ]);
    return module.exports;
  };
  return nodeIn(exportsAt(submitted.place));
}
