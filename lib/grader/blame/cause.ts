// Names the rule that causes a failure. A list of rules is mixed with ours (swap.ts). Any other node is compared with small
// edits of our rules (edit.ts). If neither points to a rule, none is named.

import type { RaftNode } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { byEditing } from './edit.ts';
import type { Cause, Evidence } from './evidence.ts';
import { bySwapping } from './swap.ts';

export const causeOf = (
  assignment: Assignment,
  node: RaftNode,
  rules: ByRule | undefined,
  evidence: Evidence,
): Cause | undefined =>
  (rules && bySwapping(assignment.node, node, rules, evidence)) ??
  byEditing(assignment, node, evidence);
