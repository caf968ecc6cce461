// What our rules have gained since the first release. A share link and the record of a real cluster name their revision, and are
// replayed without what came later.

import type { Part, RuleNode } from '../lib/rules/node.ts';
import { partName, partsOf } from '../lib/rules/node.ts';

/** A link that names none has revision 1. */
export const latestRevision = 4;

/** By the name of a rule, or `rule / condition`, the revision that added it to every chapter that has it. */
const additions: Readonly<Record<string, number>> = {
  'skip-old-acknowledgment': 3,
  'read-alone': 3,
  'postpone-compaction': 3,
  'catch-up / it would not repeat a rejected attempt': 4,
};

const revisionOf = (part: Part): number => additions[partName(part)] ?? 1;

/** The rules and conditions of a node that are newer than a revision. */
export const partsAddedTo = (node: RuleNode, revision: number): Part[] =>
  partsOf(node).filter((part) => revisionOf(part) > revision);

/** The `added` of a chapter with this node. */
export const addedTo = (node: RuleNode, firstRevision = 1): Record<string, number> =>
  Object.fromEntries(
    partsAddedTo(node, firstRevision).map((part) => [partName(part), revisionOf(part)]),
  );
