// Finds the parts of an exercise that can't run yet. A declaration is "unfinished" if it has a
// todo, or uses a declaration that is unfinished, as a written rule may call an unwritten helper.

import { findTodoLines, listTodoCalls } from './gaps.ts';
import {
  calleeNameOf,
  flattenTree,
  listVariableReferences,
  argumentsOf,
  itemsOf,
  propertyKeyOf,
  propertyValueOf,
  splitDottedName,
  stringValueOf,
} from './lezer-tree.ts';
import type { TopLevelName } from './module-outline.ts';
import { parseModuleOutline } from './module-outline.ts';

/** Lists the unfinished rules and helpers, and apart from them the nodes that have such a rule. */
export function findUnfinished(text: string): Record<'parts' | 'nodes', TopLevelName[]> {
  if (findTodoLines(text).size === 0) return { parts: [], nodes: [] };

  const { declared } = parseModuleOutline(text);
  const withUsers = (start: readonly TopLevelName[]) => {
    // A loop over a Set also visits what is added on the way, so this finds indirect uses, too.
    const found = new Set(start);
    for (const { name } of found) {
      for (const user of declared.filter((each) => uses(each, name))) found.add(user);
    }
    return [...found];
  };

  const unfinished = withUsers(declared.filter((each) => listTodoCalls(codeOf(each)).length > 0));
  const nodes = withUsers(declared.filter(buildsNode));
  return {
    parts: unfinished.filter((each) => !nodes.includes(each)),
    nodes: unfinished.filter((each) => nodes.includes(each)),
  };
}

/** Lists the rules that a todo names, and then those that only use unfinished code. */
export function listUnwrittenRules(text: string): string[] {
  const constants = findUnfinished(text).parts.filter(({ value }) =>
    ['rule', 'refine'].includes(calleeNameOf(value) ?? ''),
  );
  return [...new Set([...findTodoLines(text).keys(), ...constants.map(ruleNameOf)])];
}

function ruleNameOf({ name, value }: TopLevelName): string {
  const [first] = argumentsOf(value);
  const nameField = itemsOf(first).find((field) => propertyKeyOf(field) === 'name');
  const ownName = stringValueOf(propertyValueOf(nameField));
  if (ownName !== undefined) return ownName;

  // `refine(chapter3.grantVote, …)` inherits the name `grant-vote`.
  const constant = splitDottedName(first).at(-1) || name;
  return constant.replace(/[A-Z]/g, '-$&').toLowerCase();
}

const codeOf = ({ value, statement }: TopLevelName) => value ?? statement;

const uses = (declaration: TopLevelName, name: string): boolean =>
  listVariableReferences(codeOf(declaration)).some(([used]) => used === name);

const buildsNode = (declaration: TopLevelName): boolean =>
  flattenTree(codeOf(declaration)).some((each) =>
    ['nodeFromRules', 'replacing', 'inserting'].includes(calleeNameOf(each) ?? ''),
  );
