// Names the functions that an exercise asks for, such as `majority`, if a blamed rule uses them. We swap whole rules, so either may be at fault.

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
import { JsonNode } from '../sandbox/json-node.ts';
import type { DiagnosticNote } from './diagnostic.ts';
import { makeNotes } from './diagnostic.ts';
import { truncateFact } from './sentences.ts';
import type { GradedSource } from './source.ts';
import { hasEarlierExercises, formatSourceLocation, findPartsAtFault } from './source.ts';

export interface AssignedFunction extends TopLevelDeclaration {
  /** The student's earlier exercise that it comes from. Undefined for the exercise at hand. */
  readonly chapter: string | undefined;
}

/** A rule's use of one or more functions that the student was asked for. */
export interface FunctionUse {
  readonly rule: RuleSource;
  /** The conditions and actions that lead to the functions, as far as they are in the student's files. */
  readonly callers: readonly Excerpt[];
  readonly functions: readonly AssignedFunction[];
}

/** The functions behind the condition or the action that a cause blames. */
export const findFunctionUseByCause = (
  chapter: Chapter,
  cause: Cause,
  source: GradedSource | undefined,
) =>
  source && cause.isInSubmission
    ? findUse(chapter, cause.rule, source, (rule) => findPartsAtFault(cause, rule))
    : undefined;

/** The functions behind all that this exercise has of a rule. An attack doesn't tell which part is at fault. */
export const findFunctionUseByRule = (
  chapter: Chapter,
  name: string,
  source: GradedSource | undefined,
) =>
  source &&
  findUse(chapter, name, source, (rule) =>
    conditionsAndActionsOf(rule).filter(({ file }) => file === source.file),
  );

function findUse(
  { tasks = {} }: Chapter,
  name: string,
  source: GradedSource,
  pickParts: (rule: RuleSource) => Excerpt[],
): FunctionUse | undefined {
  const earlier = hasEarlierExercises(source) ? source.earlier : [];
  const names = Object.values(tasks).flatMap(({ writes = [] }) => writes);
  const rule = hasEarlierExercises(source)
    ? findRuleSource(name, source)
    : findPartialRule(name, createIsolatedModule(source));
  if (!rule) return undefined;
  const askedBehind = (part: Excerpt): AssignedFunction[] => {
    const module = rule.modules.find(({ file }) => file === part.file);
    return (module ? findCallees(part, module) : []).flatMap((callee) => {
      const chapter = earlier.find(({ file }) => file === callee.file)?.chapter;
      // The tasks of an earlier chapter are not at hand, but its exercise exports what they ask for.
      const isAsked =
        chapter === undefined
          ? callee.file === source.file && names.includes(callee.name)
          : callee.isExported;
      return isAsked ? { ...callee, chapter } : [];
    });
  };
  const uses = pickParts(rule).flatMap((part) =>
    askedBehind(part).map((asked) => ({ part, asked })),
  );
  if (uses.length === 0) return undefined;
  const isOwn = (part: Excerpt) => [source, ...earlier].some(({ file }) => file === part.file);
  return {
    rule,
    callers: [...new Set(uses.map(({ part }) => part))].filter(isOwn),
    functions: [
      ...new Map(uses.map(({ asked }) => [`${asked.file} ${asked.name}`, asked])).values(),
    ],
  };
}

/** The functions behind a cause, and behind the other rule that may be at fault. */
export function describeSuspectFunctions(
  chapter: Chapter,
  cause: Cause,
  source: GradedSource | undefined,
  node: RaftNode | undefined,
): DiagnosticNote[] {
  const [use, other] = [cause, cause.alternative].map(
    (each) => each && findFunctionUseByCause(chapter, each, source),
  );
  const results =
    use && cause.foundBy === 'swapping' && cause.wholeState
      ? describeFunctionResults(use, node, cause.wholeState, cause.conditions ?? [])
      : [];
  return [
    // The full text has this in the sentences about the blamed rule, from `describeFunctionUseBriefly`.
    ...makeNotes('function', 'none', use && describeFunctionUse(use, source)),
    ...makeNotes('function', 'required', other && describeFunctionUse(other, source)),
    ...makeNotes('function', 'high', ...results.map((each) => `In step ${cause.step}, ${each}.`)),
  ];
}

const nameFunctions = ({ functions }: FunctionUse, source: GradedSource | undefined): string[] =>
  functions.map((each) => {
    const from =
      each.chapter === undefined ? '' : ` from your chapter ${parseChapterNumber(each.chapter)}`;
    return `${each.name}${from} (${formatSourceLocation(each, source)})`;
  });

/** Continues a note that has just named the rule. Rows of its own would push other notes off a small screen. */
export const describeFunctionUseBriefly = (
  use: FunctionUse,
  source: GradedSource | undefined,
): string => `It uses ${list(nameFunctions(use, source))}, which may be wrong.`;

export function describeFunctionUse(use: FunctionUse, source?: GradedSource): string {
  const { rule, callers, functions } = use;
  const [caller] = callers;
  const named = nameFunctions(use, source);
  if (!caller) return `The rule ${rule.name} uses ${list(named)}, so the mistake may be there.`;
  const which = functions.length > 1 ? 'any of them' : 'either';
  return `The rule ${rule.name} (${formatSourceLocation(caller, source)}) uses ${list(named)}; the mistake may be in ${which}.`;
}

/**
 * What the functions have returned to these conditions. We call them again, so that is known only for a call such as `majority(me)`
 * in a condition: an action may have changed `me` by then, and other arguments are computed by the student's code.
 */
export function describeFunctionResults(
  { rule, functions }: FunctionUse,
  node: RaftNode | undefined,
  state: NodeState,
  conditions: readonly ConditionExplanation[],
): string[] {
  if (!(node instanceof JsonNode)) return [];
  // A condition that has thrown or run into a limit would do so again.
  const callers = conditions.flatMap(({ name, held }) =>
    held === undefined ? [] : (rule.conditions.get(name) ?? []),
  );
  return functions
    .filter(({ name, chapter }) => !chapter && callers.some((each) => callsWithState(each, name)))
    .flatMap(({ name }) => {
      try {
        const returned = node.callExport(name, state);
        return returned === undefined ? [] : truncateFact(`${name}(me) returns ${returned}`);
      } catch {
        // The condition may have skipped this call, or the node may have used up its limits.
        return [];
      }
    });
}
