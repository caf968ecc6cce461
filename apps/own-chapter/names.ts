// Checks the names in the definition of an own chapter: each must refer to something that exists,
// and no two things may share one. A rule is "assigned" if it has hints, and students write it.

import { basename } from 'node:path';
import type { ChapterDefinition } from '../../lib/chapter/extend.ts';
import { listChangedRules } from '../../lib/chapter/extend.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import type { ExerciseTask } from '../../lib/chapter/task.ts';
import { listOwnConditions, mapConditionsToWrite } from '../../lib/chapter/task.ts';
import type { RuleInfo } from '../../lib/rules/rule.ts';
import { findNearestName } from '../../lib/terminal/flags.ts';
import type { FieldPath } from './mistakes.ts';
import { DefinitionMistake } from './mistakes.ts';
import type { Exports } from './modules.ts';

interface Solution {
  readonly file: string;
  readonly exports: Exports;
}

/** Throws DefinitionMistake. The definition must have passed `assertShape`. */
export function assertNames(definition: ChapterDefinition, base: Chapter, solution: Solution) {
  const { node, scenarios, goals = [], attacks = [], checks = [] } = definition;
  if (scenarios.length === 0) {
    throw new DefinitionMistake(['scenarios'], 'A chapter needs at least one scenario.');
  }

  assertDistinct('node', 'rules', node.rules);
  assertDistinct('scenarios', 'scenarios', scenarios);
  assertDistinct('goals', 'goals', goals);
  assertDistinct('attacks', 'attacks', attacks);
  assertDistinct(
    'checks',
    'checks',
    checks.map(({ property }) => property),
  );

  assertAssignedOrGiven(definition, base);
  assertExported(definition, solution);
  assertTasks(definition);
  assertAttacks(definition);
  assertInheritance(definition, base);
}

/** Names that differ only in case or punctuation would share a file. */
function assertDistinct(field: string, what: string, items: readonly { name: string }[]): void {
  const keys = items.map(({ name }) => name.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-'));
  const repeat = keys.findIndex((key, position) => keys.indexOf(key) < position);
  if (repeat < 0) return;

  const problem = `Two ${what} are named '${items[repeat]?.name}'. Rename one of them.`;
  throw new DefinitionMistake([field, repeat, 'name'], problem);
}

function assertAmong(name: string, known: readonly string[], path: FieldPath, problem: string) {
  if (known.includes(name)) return;

  const advice = known.length > 0 ? ` Did you mean '${findNearestName(name, known)}'?` : '';
  throw new DefinitionMistake(path, `${problem} '${name}'.${advice}`);
}

/** Nothing of the solution may reach students unless its author has said so. */
function assertAssignedOrGiven({ node, hints, given = [] }: ChapterDefinition, base: Chapter) {
  const all = node.rules.map(({ name }) => name);
  const changed = listChangedRules(node, base).map(({ name }) => name);
  const assigned = Object.keys(hints);

  const mentions = [
    ...assigned.map((name) => ({ name, path: ['hints', name] })),
    ...given.map((name, position) => ({ name, path: ['given', position] })),
  ];
  for (const { name, path } of mentions) {
    assertAmong(name, all, path, 'The node has no rule named');
    if (changed.includes(name)) continue;

    const problem = `The node's rule '${name}' is the same as in ${base.name}. Put your version of it into the node, or remove it from \`${path[0]}\`.`;
    throw new DefinitionMistake(path, problem);
  }

  const both = given.find((name) => assigned.includes(name));
  if (both !== undefined) {
    const problem = `The rule '${both}' has hints, so students write it, but it is also in \`given\`. Remove it from one of the two.`;
    throw new DefinitionMistake(['given', given.indexOf(both)], problem);
  }

  const neither = changed.find((name) => !assigned.includes(name) && !given.includes(name));
  if (neither !== undefined) {
    const problem = `The rule '${neither}' is new or changed, but it is neither assigned nor given. To have students write it, add it to \`hints\`. To hand out its code, list it in \`given\`.`;
    throw new DefinitionMistake(['hints'], problem);
  }

  if (assigned.length === 0) {
    const problem = 'Students have nothing to write. Add hints for at least one rule.';
    throw new DefinitionMistake(['hints'], problem);
  }
}

/** chapter.ts goes into the handout, so the node must be built in the other file. */
function assertExported({ node, hints }: ChapterDefinition, { file, exports }: Solution): void {
  const exported = Object.values(exports);
  if (!exported.includes(node)) {
    const problem = `\`node\` must be a node that ${basename(file)} exports. Build it there, and import it here.`;
    throw new DefinitionMistake(['node'], problem);
  }

  const hidden = node.rules.find(
    (rule) => Object.hasOwn(hints, rule.name) && !exported.includes(rule),
  );
  if (hidden) {
    const problem = `The rule '${hidden.name}' is assigned, but ${basename(file)} does not export it. Declare it there with \`export const\`.`;
    throw new DefinitionMistake(['hints', hidden.name], problem);
  }
}

/** The names in `writes` and `given` are in the solution's source, so the generator checks them. */
function assertTasks({ node, hints, tasks = {} }: ChapterDefinition): void {
  for (const [name, task] of Object.entries(tasks)) {
    const path = ['tasks', name];
    assertAmong(
      name,
      Object.keys(hints),
      path,
      'A task needs a rule with hints, but none is named',
    );

    const { when = {}, writes = [] } = task;
    if (Object.keys(when).length + writes.length === 0) {
      const problem = `The task for '${name}' leaves students nothing to write. Add \`when\` or \`writes\`.`;
      throw new DefinitionMistake(path, problem);
    }

    const rule = node.rules.find((each) => each.name === name);
    if (rule) assertTaskConditions(rule, task, [...path, 'when']);
  }
}

function assertTaskConditions(rule: RuleInfo, task: ExerciseTask, path: FieldPath): void {
  const own = listOwnConditions(rule);
  const todosByCondition = mapConditionsToWrite(rule, task);
  const todos = [...todosByCondition.values()].flat();

  for (const [todo, listed] of Object.entries(task.when ?? {})) {
    for (const [position, name] of listed.entries()) {
      const problem = `The rule '${rule.name}' has no condition of its own named`;
      assertAmong(name, own, [...path, todo, position], problem);
    }

    if (!todos.includes(todo)) {
      const problem = `The empty list of '${todo}' stands for the conditions of '${rule.name}' that are neither inherited nor in another list, but there are none. Remove '${todo}'.`;
      throw new DefinitionMistake([...path, todo], problem);
    }

    if (rule.conditions.some(({ name }) => name === todo && !todosByCondition.has(name))) {
      const problem = `Students get the condition '${todo}' of '${rule.name}' finished, so theirs needs another name. Rename it in the task.`;
      throw new DefinitionMistake([...path, todo], problem);
    }
  }
}

function assertAttacks({ node, hints, attacks = [] }: ChapterDefinition): void {
  const all = node.rules.map(({ name }) => name);
  for (const [position, { rule, nodes, targets }] of attacks.entries()) {
    const path = ['attacks', position, 'rule'];
    assertAmong(rule, all, path, 'The node has no rule named');
    if (!Object.hasOwn(hints, rule)) {
      const problem = `An attack tests a rule that students write, but '${rule}' has no hints. Attack one of the rules in \`hints\`.`;
      throw new DefinitionMistake(path, problem);
    }

    for (const id of targets) {
      assertAmong(id, nodes, ['attacks', position, 'targets'], 'The attack has no node named');
    }
  }
}

/** The tests that every chapter has, besides its goals and attacks. */
const fixedTestNames = ['safety', 'paper'];

function assertInheritance({ goals = [], without = [] }: ChapterDefinition, base: Chapter): void {
  const { checks, runs, idea } = base.rubric;
  const baseGoals = base.rubric.goals.map(({ name }) => name);
  const properties = [...base.properties, ...checks.map(({ property }) => property)];
  const inherited = [...properties.map(({ name }) => name), ...baseGoals];
  for (const [position, name] of without.entries()) {
    assertAmong(name, inherited, ['without', position], `${base.name} has no check or goal named`);
  }

  // A goal may share its name with a safety run, as it does with the goal that it replaces.
  const namedRuns = runs.filter(({ kind }) => kind !== 'safety');
  const taken = [...fixedTestNames, ...namedRuns.map(({ script }) => script.name)];
  for (const [position, { name }] of goals.entries()) {
    if (baseGoals.includes(name) || !taken.includes(name)) continue;

    const problem = `The grader already has a test or a run named '${name}'. Rename this goal.`;
    throw new DefinitionMistake(['goals', position, 'name'], problem);
  }

  if (goals.length === 0 && idea.every(({ name }) => without.includes(name))) {
    const problem = `\`without\` drops the main goal of ${base.name}, so a node that does nothing would count as safe. Add a goal of your own.`;
    throw new DefinitionMistake(['without'], problem);
  }
}
