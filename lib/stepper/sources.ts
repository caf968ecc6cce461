// Reads the source of the package's own rules.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, posix, relative } from 'node:path';
import type { SourceModule, RuleSource } from '../exercise/rule-source.ts';
import { findExportedRule } from '../exercise/rule-source.ts';
import { isRecord } from '../node/canonical.ts';
import { packageRoot, readPackageFile } from '../root.ts';
import type { RuleInfo } from '../rules/rule.ts';

const { cache } = createRequire(__filename);
const modules = new Map<string, SourceModule>();

/** A source file of the package, by its path from the root. */
export function readPackageModule(file: string): SourceModule | undefined {
  if (!modules.has(file) && file.endsWith('.ts') && existsSync(join(packageRoot, file))) {
    const imported = (path: string) => readPackageModule(posix.join(file, '..', path));
    modules.set(file, { file, text: readPackageFile(file), findImportedModule: imported });
  }
  return modules.get(file);
}

const sources = new WeakMap<RuleInfo, RuleSource | undefined>();

/** A rule whose action a variant has wrapped or replaced comes without actions. */
export function findPackageRuleSource(rule: RuleInfo): RuleSource | undefined {
  if (!sources.has(rule)) sources.set(rule, searchFor(rule));
  return sources.get(rule);
}

function searchFor(rule: RuleInfo): RuleSource | undefined {
  const exact = exportedSource((value) => isMadeFrom(value, rule));
  if (exact) return exact;
  const original = exportedSource(
    (value) => isRecord(value) && value.conditions === rule.conditions,
  );
  return original && { ...original, actions: [], otherwise: undefined };
}

/** Variants and myths have several rules of one name, so this looks for the loaded module that exports the very rule. */
function exportedSource(isWanted: (value: unknown) => boolean): RuleSource | undefined {
  for (const path of Object.keys(cache)) {
    if (!/[\\/](chapters|myths)[\\/]/.test(path)) continue;
    const exported: unknown = cache[path]?.exports;
    if (!isRecord(exported)) continue;
    const name = Object.keys(exported).find((key) => isWanted(exported[key]));
    if (name === undefined) continue;
    const file = relative(packageRoot, path).replaceAll('\\', '/');
    const module = readPackageModule(file.replace(/^dist\/(.*)\.js$/, '$1.ts'));
    const found = module && findExportedRule(name, module);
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
