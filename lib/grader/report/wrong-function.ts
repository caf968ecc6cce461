// Some exercises ask for a function that later chapters call, such as the size of a quorum. A node
// can pass every run although that function is wrong. This file calls it directly, for clusters of
// each size that the exercise's task lists, and describes the first wrong result.

import type { Chapter } from '../../chapter/scenario.ts';
import type { ExactResults } from '../../chapter/task.ts';
import type { Problem } from '../../exercise/problem.ts';
import { listTopLevelDeclarations, createIsolatedModule } from '../../exercise/rule-source.ts';
import type { RaftNode } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import type { GradedSource } from '../describe/source.ts';
import { JsonNode } from '../../student-code/json-node.ts';

const maxCharactersShown = 150;

/** Returns undefined if each such function is right, or if the exercise doesn't export it. */
export function findWrongFunction(
  { tasks = {} }: Chapter,
  node: RaftNode,
  source: GradedSource | undefined,
): Problem | undefined {
  // Only a loaded submission lets us call its exports.
  if (!(node instanceof JsonNode)) return undefined;

  for (const [rule, { exactResults }] of Object.entries(tasks)) {
    if (!exactResults) continue;
    const description = describeWrongResult(exactResults, node);
    if (!description) continue;

    // The report quotes the function's declaration, if the source is at hand.
    const declarations = source ? listTopLevelDeclarations(createIsolatedModule(source)) : [];
    const code = declarations
      .filter(({ name }) => name === exactResults.function)
      .map(({ file, line, lines }) => ({ file, line, lines }));
    return { ...description, rules: [rule], code };
  }
  return undefined;
}

function describeWrongResult({ function: name, meaning, bySize }: ExactResults, node: JsonNode) {
  // `bySize` lists the expected results for clusters of 1, 2, 3, … nodes.
  const calls = bySize.map((expected, position) => {
    const size = position + 1;
    return { size, expected, outcome: callInCluster(node, name, size) };
  });
  const [first, ...otherWrongCalls] = calls.filter(
    ({ outcome, expected }) => outcome !== undefined && outcome !== `returns ${expected}`,
  );
  if (!first) return undefined;

  const otherSizes = otherWrongCalls.map(({ size }) => String(size));
  const cluster = `a cluster of ${first.size} ${first.size === 1 ? 'node' : 'nodes'}`;
  const says = `In ${cluster}, ${name}(me) ${first.outcome}, but ${meaning} is ${first.expected}.`;

  // Arithmetic on the state gives NaN, so the function probably expects a number, such as a size.
  const aboutParameter =
    first.outcome === 'returns NaN'
      ? " Later chapters pass this function the node's state, not a number."
      : '';
  return {
    says: says + aboutParameter,
    facts:
      otherSizes.length > 0
        ? [`The result is also wrong for clusters of ${list(otherSizes)} nodes.`]
        : [],
    background: [
      `Later chapters call ${name}(me) with the node's state, and they need the exact number.`,
    ],
  };
}

/**
 * Calls the function on the initial state of node A, and returns a phrase such as `returns 2` or
 * `fails with "…"`. Returns undefined if there is no such function.
 */
function callInCluster(node: JsonNode, name: string, size: number): string | undefined {
  const peers = Array.from({ length: size - 1 }, (_, position) =>
    String.fromCharCode('B'.charCodeAt(0) + position),
  );
  try {
    const returned = node.callExport(name, node.init('A', peers));
    // The result arrives as text, so a function that returns 0 gives the truthy '0'.
    return returned && `returns ${returned.slice(0, maxCharactersShown)}`;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return `fails with ${JSON.stringify(message.slice(0, maxCharactersShown))}`;
  }
}
