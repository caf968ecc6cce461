// Reads the source of the package's own rules.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, posix, relative } from 'node:path';
import type { Module, RuleSource } from '../exercise/rule-source.ts';
import { ruleMeant } from '../exercise/rule-source.ts';
import { isRecord } from '../node/canonical.ts';
import { root, textOf } from '../root.ts';
import type { RuleInfo } from '../rules/rule.ts';

const modules = new Map<string, Module>();

/** A source file of the package, by its path from the root. */
export function ourModule(file: string): Module | undefined {
  if (!modules.has(file) && file.endsWith('.ts') && existsSync(join(root, file))) {
    const imported = (path: string) => ourModule(posix.join(file, '..', path));
    modules.set(file, { file, text: textOf(file), imported });
  }
  return modules.get(file);
}

/** Variants and myths have other rules of the same name, so this looks for the loaded module that exports this very rule. */
export function ourSource(rule: RuleInfo): RuleSource | undefined {
  for (const [path, loaded] of Object.entries(createRequire(__filename).cache)) {
    if (!/[\\/](chapters|myths)[\\/]/.test(path)) continue;
    const exported: unknown = loaded?.exports;
    if (!isRecord(exported)) continue;
    const name = Object.keys(exported).find((key) => isMadeFrom(exported[key], rule));
    if (name === undefined) continue;
    const file = relative(root, path).replaceAll('\\', '/');
    const module = ourModule(file.replace(/^dist\/(.*)\.js$/, '$1.ts'));
    const found = module && ruleMeant(name, module);
    if (found) return found;
  }
  return undefined;
}

/** True if the rule is this value, or a copy of it with fewer conditions. */
function isMadeFrom(value: unknown, rule: RuleInfo): boolean {
  if (!isRecord(value) || value.name !== rule.name) return false;
  const { conditions } = value;
  return (
    ['then', 'otherwise', 'refines'].every((key) => value[key] === Reflect.get(rule, key)) &&
    Array.isArray(conditions) &&
    rule.conditions.every((each) => conditions.includes(each))
  );
}
