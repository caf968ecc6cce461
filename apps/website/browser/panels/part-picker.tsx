// Lets a reader switch off a part of Raft, and switch it on again. A node is a list of named rules,
// and a part is a rule, one of its conditions, or the latest change to it. Switching off such a
// change (`asBefore`) puts back the rule as an earlier chapter had it.

import type { Part, RuleNode } from '../../../../lib/rules/node.ts';
import { partName, partsOf } from '../../../../lib/rules/node.ts';

export const isSamePart = (one: Part, other: Part): boolean => partName(one) === partName(other);

export const togglePart = (parts: readonly Part[], part: Part): readonly Part[] =>
  parts.some((each) => isSamePart(each, part))
    ? parts.filter((each) => !isSamePart(each, part))
    : [...parts, part];

export function formatRulePart({ rule, condition, asBefore }: Part): string {
  if (condition) return `“${condition}” in ${rule}`;
  if (asBefore) return `what is new in ${rule}`;
  return rule;
}

interface Props {
  readonly node: RuleNode;
  /** The parts that are switched off. */
  readonly without: readonly Part[];
  readonly toggle: (part: Part) => void;
}

export function PartPicker({ node, without, toggle }: Props) {
  const activeParts = partsOf(node).filter(
    (part) => !without.some((each) => isSamePart(each, part)),
  );
  return (
    <div class="parts">
      <select
        aria-label="Switch off a rule or a condition"
        value=""
        onChange={({ currentTarget: { value } }) => {
          const part = activeParts.find((each) => partName(each) === value);
          if (part) toggle(part);
        }}
      >
        <option value="">Switch off a rule or a condition…</option>
        {activeParts.map((part) => (
          <option key={partName(part)}>{partName(part)}</option>
        ))}
      </select>
      {without.map((part) => (
        <button
          type="button"
          key={partName(part)}
          title="Switch it on again"
          onClick={() => toggle(part)}
        >
          Without {formatRulePart(part)} ✕
        </button>
      ))}
    </div>
  );
}
