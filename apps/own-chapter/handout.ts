// A handout is the students' copy of an own chapter. Its file of rules is a second blank exercise,
// which starts with `handoutMarker`. This file supplies what stands in for the solution there.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { ChapterDefinition } from '../../lib/chapter/extend.ts';
import type { Chapter, Scenario } from '../../lib/chapter/scenario.ts';
import type { RuleNode } from '../../lib/rules/node.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { readTrace } from '../../lib/trace/files.ts';
import type { Trace } from '../../lib/trace/trace.ts';

const neverHolds = [{ name: 'is written', holds: () => false }];

/** Makes each assigned rule act as it did in the base. A new rule never fires. */
export function withStandInRules({ node, hints }: ChapterDefinition, base: Chapter): RuleNode {
  let result = node;
  for (const name of Object.keys(hints)) {
    const before = base.node.rules.find((rule) => rule.name === name);
    result = result.edited(name, (blank) => {
      const { otherwise: _otherwise, ...withoutOtherwise } = blank;
      if (!before) return { ...withoutOtherwise, conditions: neverHolds };

      // `rules` hides the types of a rule's functions, but the base's rules fit the later node.
      return { ...(before as typeof blank), says: blank.says, paper: blank.paper };
    });
  }
  return result;
}

export function readRecordedRun(folder: string, { name }: Scenario): Trace {
  const file = relative('', join(folder, 'traces', `${name}.trace.jsonl`));
  if (existsSync(file)) return readTrace(file);

  throw new UsageError(
    `The recorded run ${file} does not exist. Copy it from the handout that you were given.`,
  );
}
