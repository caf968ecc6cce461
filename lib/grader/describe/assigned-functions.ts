// Besides rules, an exercise may ask the student for plain functions, such as `majority`. We call
// those "assigned functions". The grader finds a cause by swapping whole rules for the reference
// solution's, so it can't tell whether a rule is wrong or a function that the rule calls. This file
// finds the assigned functions that a blamed rule uses, so that a verdict can name them, too.

import { parseChapterNumber } from '../../chapter/files.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import { callsWithState, findCallees } from '../../exercise/callees.ts';
import { findRuleSource } from '../../exercise/earlier-exercises.ts';
import type { TopLevelDeclaration, Excerpt, RuleSource } from '../../exercise/rule-source.ts';
import {
  conditionsAndActionsOf,
  findPartialRule,
  createIsolatedModule,
} from '../../exercise/rule-source.ts';
import type { NodeState, RaftNode } from '../../node/contract.ts';
import type { ConditionExplanation } from '../../rules/step.ts';
import { list } from '../../trace/format-values.ts';
import type { Cause } from '../diagnose/evidence.ts';
import { JsonNode } from '../../student-code/json-node.ts';
import type { ExplanationNote } from './explanation.ts';
import { makeNotes } from './explanation.ts';
import { truncateFact } from './sentences.ts';
import type { GradedSource } from './source.ts';
import {
  hasEarlierExercises,
  formatSourceLocation,
  listStudentFiles,
  findPartsAtFault,
} from './source.ts';

export interface AssignedFunction extends TopLevelDeclaration {
  /** The chapter of the earlier exercise that declares it. Undefined for the graded exercise. */
  readonly chapter: string | undefined;
}

/** A rule's use of one or more assigned functions. */
export interface FunctionUse {
  readonly rule: RuleSource;
  /** The conditions and actions in the student's files that lead to the functions. */
  readonly callers: readonly Excerpt[];
  readonly functions: readonly AssignedFunction[];
}

/** Finds the assigned functions that the blamed conditions or actions call. */
export function findFunctionUseByCause(
  chapter: Chapter,
  cause: Cause,
  source: GradedSource | undefined,
): FunctionUse | undefined {
  // A blamed rule that is not in the submission is a reference rule, with no student's code.
  if (!source || !cause.isInSubmission) return undefined;
  return findUse(chapter, cause.rule, source, (rule) => findPartsAtFault(cause, rule));
}

/**
 * Finds the assigned functions that any of a rule's conditions and actions in the graded file call.
 * This suits a lost attack, which doesn't tell which part is wrong.
 */
export function findFunctionUseByRule(
  chapter: Chapter,
  ruleName: string,
  source: GradedSource | undefined,
): FunctionUse | undefined {
  if (!source) return undefined;
  return findUse(chapter, ruleName, source, (rule) =>
    conditionsAndActionsOf(rule).filter(({ file }) => file === source.file),
  );
}

function findUse(
  chapter: Chapter,
  ruleName: string,
  source: GradedSource,
  pickParts: (rule: RuleSource) => Excerpt[],
): FunctionUse | undefined {
  // With earlier exercises, a rule may be spread over several files. Otherwise, we read just one.
  const rule = hasEarlierExercises(source)
    ? findRuleSource(ruleName, source)
    : findPartialRule(ruleName, createIsolatedModule(source));
  if (!rule) return undefined;

  const studentFiles = listStudentFiles(source);
  const callers = new Set<Excerpt>();
  const functions = new Map<string, AssignedFunction>();
  for (const part of pickParts(rule)) {
    const module = rule.modules.find(({ file }) => file === part.file);
    if (!module) continue;

    for (const callee of findCallees(part, module)) {
      const assigned = toAssignedFunction(callee, chapter, source);
      if (!assigned) continue;
      functions.set(`${assigned.file} ${assigned.name}`, assigned);
      if (studentFiles.some(({ file }) => file === part.file)) callers.add(part);
    }
  }

  if (functions.size === 0) return undefined;
  return { rule, callers: [...callers], functions: [...functions.values()] };
}

/** Returns undefined if no exercise has asked the student for this function. */
function toAssignedFunction(
  callee: TopLevelDeclaration,
  { tasks = {} }: Chapter,
  source: GradedSource,
): AssignedFunction | undefined {
  const earlierExercises = hasEarlierExercises(source) ? source.earlier : [];
  const chapter = earlierExercises.find(({ file }) => file === callee.file)?.chapter;

  // We don't have an earlier chapter's tasks here, but its exercise exports what they ask for.
  if (chapter !== undefined) return callee.isExported ? { ...callee, chapter } : undefined;

  if (callee.file !== source.file) return undefined;

  // A task's `writes` has the names of what it asks the student to write.
  const isAssigned = Object.values(tasks).some(({ writes }) => writes?.includes(callee.name));
  return isAssigned ? { ...callee, chapter } : undefined;
}

/** Makes notes on the assigned functions that the blamed rule, or a second suspect rule, uses. */
export function describeSuspectFunctions(
  chapter: Chapter,
  cause: Cause,
  source: GradedSource | undefined,
  node: RaftNode | undefined,
): ExplanationNote[] {
  const use = findFunctionUseByCause(chapter, cause, source);
  const secondUse = cause.alternative && findFunctionUseByCause(chapter, cause.alternative, source);

  // Calling the functions again takes the node's state, which is recorded only by swapping rules.
  const results =
    use && cause.foundBy === 'swapping' && cause.wholeState
      ? describeFunctionResults(use, node, cause.wholeState, cause.conditions ?? [])
      : [];

  // A note's priority decides whether it gets space in the full text that `grade` prints.
  return [
    // For the blamed rule, the full text has the sentence of `describeFunctionUseBriefly` instead.
    ...makeNotes(
      { kind: 'function', priority: 'notInFullText' },
      use && describeFunctionUse(use, source),
    ),
    ...makeNotes(
      { kind: 'function', priority: 'required' },
      secondUse && describeFunctionUse(secondUse, source),
    ),
    ...makeNotes(
      { kind: 'function', priority: 'high' },
      ...results.map((text) => `In step ${cause.step}, ${text}.`),
    ),
  ];
}

/**
 * Returns a sentence to append to a note that has just named the rule. A separate note would take
 * more rows, and push other notes off a small screen.
 */
export const describeFunctionUseBriefly = (
  use: FunctionUse,
  source: GradedSource | undefined,
): string => `It uses ${formatFunctions(use, source)}, which might be wrong.`;

export function describeFunctionUse(use: FunctionUse, source?: GradedSource): string {
  const { rule, callers, functions } = use;
  const [caller] = callers;
  const names = formatFunctions(use, source);
  if (!caller) return `The rule ${rule.name} uses ${names}, so the mistake might be there.`;

  const location = formatSourceLocation(caller, source);
  const suspects = functions.length > 1 ? 'any of them' : 'either one';
  return `The rule ${rule.name} (${location}) uses ${names}; the mistake might be in ${suspects}.`;
}

/** Lists the functions with their locations, as in `majority (line 12)`. */
function formatFunctions({ functions }: FunctionUse, source: GradedSource | undefined): string {
  const names = functions.map((assigned) => {
    const { name, chapter } = assigned;
    const origin = chapter === undefined ? '' : ` from your chapter ${parseChapterNumber(chapter)}`;
    return `${name}${origin} (${formatSourceLocation(assigned, source)})`;
  });
  return list(names);
}

/**
 * Describes what the functions returned to these conditions, as in `majority(me) returns 1`.
 *
 * We find out by calling them again. That works only for a call in a condition whose sole argument
 * is `me`, the node's state: an action may have changed `me` before its call, and any other
 * argument is computed by the student's code.
 */
export function describeFunctionResults(
  { rule, functions }: FunctionUse,
  node: RaftNode | undefined,
  state: NodeState,
  conditions: readonly ConditionExplanation[],
): string[] {
  // Calling an export by its name takes a node that is loaded in the sandbox.
  if (!(node instanceof JsonNode)) return [];

  // `held` is undefined if the condition threw or ran into a limit, which it would do again.
  const callers = conditions
    .filter(({ held }) => held !== undefined)
    .flatMap(({ name }) => rule.conditions.get(name) ?? []);

  const results: string[] = [];
  for (const { name, chapter } of functions) {
    // An earlier exercise's function is not an export of the graded file.
    if (chapter) continue;
    if (!callers.some((caller) => callsWithState(caller, name))) continue;

    try {
      const returned = node.callExport(name, state);
      if (returned !== undefined) results.push(truncateFact(`${name}(me) returns ${returned}`));
    } catch {
      // The condition may have skipped this call, or the node may have used up its limits.
    }
  }
  return results;
}
