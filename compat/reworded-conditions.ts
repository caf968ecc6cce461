// The former sentences of conditions. A sentence is also its condition's name in exercises, traces, links, and flags.

/** Each entry is `['the former sentence', 'the current sentence']`, and applies to every rule. */
export const conditionAliases = new Map<string, string>([
  // docs/recipes.md has the steps, under "Reword a condition".
]);

/** The current sentence for a former one. Any other sentence is returned as it is. */
export const resolveCondition = (sentence: string): string =>
  conditionAliases.get(sentence) ?? sentence;

/** The same part of a node, with the current sentence if the part is a condition. */
export const resolvePart = <Part extends { readonly condition?: string }>(part: Part): Part =>
  part.condition === undefined ? part : { ...part, condition: resolveCondition(part.condition) };

/** Every sentence that a condition has had, the current one first. */
export function listWordings(sentence: string): string[] {
  const current = resolveCondition(sentence);
  const former = [...conditionAliases.keys()].filter((each) => resolveCondition(each) === current);
  return [current, ...former];
}
