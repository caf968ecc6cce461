// The source of a submission, and the line in it that a cause points to.

import type { StudentSource } from '../../exercise/carry.ts';
import { findStudentRule } from '../../exercise/carry.ts';
import { findDeclarationLine } from '../../exercise/gaps.ts';
import type { Cause } from '../diagnose/evidence.ts';
import type { SourceLocation } from '../sandbox/errors.ts';

/** The file that was handed in. */
export interface Source {
  readonly file: string;
  readonly text: string;
}

export const buildsOnEarlier = (
  source: (Source & Partial<StudentSource>) | undefined,
): source is StudentSource => (source?.earlier?.length ?? 0) > 0;

export function locateCause(
  { rule, isInSubmission, condition }: Cause,
  source: Source | undefined,
) {
  if (isInSubmission && buildsOnEarlier(source))
    return locateAcrossChapters(source, rule, condition);
  const line =
    source && isInSubmission ? findDeclarationLine(rule, source.text, condition) : undefined;
  return source && line !== undefined ? { file: source.file, line } : undefined;
}

/** Where the student wrote a condition, or else its rule. Undefined if the rule is spread over several chapters' files. */
function locateAcrossChapters(
  source: StudentSource,
  name: string,
  condition = '',
): SourceLocation | undefined {
  const rule = findStudentRule(name, source);
  if (!rule) return undefined;
  const named = rule.conditions.get(condition);
  const [first, ...others] = named ? [named] : [...rule.conditions.values(), ...rule.actions];
  const isInOneFile = first && others.every(({ file }) => file === first.file);
  return isInOneFile ? { file: first.file, line: first.line } : undefined;
}
