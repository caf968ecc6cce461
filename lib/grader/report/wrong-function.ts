// Calls a function that an exercise asks for, and says so if it returns something else than its task demands.

import type { Chapter } from '../../chapter/scenario.ts';
import type { ExactResults } from '../../chapter/task.ts';
import type { Problem } from '../../exercise/problem.ts';
import { listTopLevelDeclarations, createIsolatedModule } from '../../exercise/rule-source.ts';
import type { RaftNode } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import type { GradedSource } from '../describe/source.ts';
import { JsonNode } from '../sandbox/json-node.ts';

const maxCharactersShown = 150;

/** Undefined if each such function is right, or if the exercise doesn't export it. */
export function findWrongFunction(
  { tasks = {} }: Chapter,
  node: RaftNode,
  source: GradedSource | undefined,
): Problem | undefined {
  if (!(node instanceof JsonNode)) return undefined;
  for (const [rule, { exactResults }] of Object.entries(tasks)) {
    const says = exactResults && sayWrongResult(exactResults, node);
    if (!says) continue;
    const declarations = source ? listTopLevelDeclarations(createIsolatedModule(source)) : [];
    const code = declarations
      .filter(({ name }) => name === exactResults.function)
      .map(({ file, line, lines }) => ({ file, line, lines }));
    return { ...says, rules: [rule], code };
  }
  return undefined;
}

function sayWrongResult({ function: name, meaning, bySize }: ExactResults, node: JsonNode) {
  const wrong = bySize
    .map((expected, place) => ({ size: place + 1, expected }))
    .map((each) => ({ ...each, outcome: callInCluster(node, name, each.size) }))
    .filter(({ outcome, expected }) => outcome !== undefined && outcome !== `returns ${expected}`);
  const [first] = wrong;
  if (!first) return undefined;
  const others = wrong.slice(1).map(({ size }) => String(size));
  const cluster = `a cluster of ${first.size} ${first.size === 1 ? 'node' : 'nodes'}`;
  const says = `In ${cluster}, ${name}(me) ${first.outcome}, but ${meaning} is ${first.expected}.`;

  // Arithmetic on the state gives NaN, so the function probably expects a number, such as a size.
  const aboutParameter =
    first.outcome === 'returns NaN'
      ? " Later chapters pass it the node's state, and not a number."
      : '';
  return {
    says: says + aboutParameter,
    facts: others.length > 0 ? [`It is also wrong for ${list(others)} nodes.`] : [],
    background: [
      `Later chapters call it with the node's state, as ${name}(me), and need the exact number.`,
    ],
  };
}

/** `returns 2`, or what the function throws. Undefined if there is no such function. */
function callInCluster(node: JsonNode, name: string, size: number): string | undefined {
  const peers = Array.from({ length: size - 1 }, (_, place) => String.fromCharCode(66 + place));
  try {
    const returned = node.callExport(name, node.init('A', peers));
    return returned && `returns ${returned.slice(0, maxCharactersShown)}`;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return `fails with ${JSON.stringify(message.slice(0, maxCharactersShown))}`;
  }
}
