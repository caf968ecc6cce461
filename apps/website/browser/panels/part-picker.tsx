// Lets a reader switch off any rule or condition, and switch it on again.

import type { Part, RuleNode } from '../../../../lib/rules/node.ts';
import { partName, partsOf } from '../../../../lib/rules/node.ts';

export const isSamePart = (one: Part, other: Part): boolean => partName(one) === partName(other);

export const togglePart = (parts: readonly Part[], part: Part): readonly Part[] =>
  parts.some((each) => isSamePart(each, part))
    ? parts.filter((each) => !isSamePart(each, part))
    : [...parts, part];

export const formatRulePart = ({ rule, condition, asBefore }: Part): string =>
  condition ? `“${condition}” in ${rule}` : asBefore ? `what is new in ${rule}` : rule;

interface Props {
  readonly node: RuleNode;
  readonly without: readonly Part[];
  readonly toggle: (part: Part) => void;
}

export function PartPicker({ node, without, toggle }: Props) {
  const parts = partsOf(node).filter((part) => !without.some((each) => isSamePart(each, part)));
  return (
    <div class="parts">
      <select
        aria-label="Switch off a rule or a condition"
        value=""
        onChange={({ currentTarget: { value } }) => {
          const part = parts.find((each) => partName(each) === value);
          if (part) toggle(part);
        }}
      >
        <option value="">Switch off a rule or a condition…</option>
        {parts.map((part) => (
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
