// Finds the mistakes in a student's file, and explains them for `watch`, `grade`, and the editor in
// the browser. TypeScript's own messages are full of our internal types, so we replace them.
// A line gets one message. If a fixer (see fix.ts) recognizes the mistake, the message has the line
// to write instead. Otherwise, it is the compiler's error in plain words.

import ts from 'typescript';
import { callFixers } from './calls.ts';
import { collectionFixers } from './collections.ts';
import { conditionFixers } from './conditions.ts';
import { describeUnprovenError } from './unproven-errors.ts';
import { errorCode } from './error-codes.ts';
import type { CheckedFile, Fix, Fixer } from './fix.ts';
import { logFixers } from './log.ts';
import { fixMessage } from './messages.ts';
import { misleadingCodeFixers } from './misleading.ts';
import { guessIntendedField, nameFixers } from './names.ts';
import { findUnclosedBrace } from './open-brace.ts';
import { describeCompilerDiagnostic } from './describe-diagnostic.ts';
import { suspiciousLinePatterns } from './suspicious-lines.ts';
import type { StrayField, UnknownFields } from './unknown-fields.ts';

/** The most serious kind comes first. */
const kindsBySeverity = [
  'syntax',
  'misspelling', // a wrong name for which we know the right one
  'strayField', // an unknown field that is only written or only read (unknown-fields.ts)
  'slip', // any mistake that is of no other kind
  'doubt', // something the compiler can't prove, such as that a value is never undefined
] as const;

export type CompilerErrorKind = (typeof kindsBySeverity)[number];

export interface ExplainedCompilerError {
  readonly kind: CompilerErrorKind;
  /** The offsets of the characters to underline. */
  readonly from: number;
  readonly to: number;
  /** Counted from 1. */
  readonly line: number;
  /** The explanation, with code between backticks. */
  readonly message: string;
  /** The pieces of code in the message that are complete lines to write. */
  readonly linesToWrite?: readonly string[];
}

/** The fixes by the node that they replace: in source order, and a node before those inside it. */
type Fixes = ReadonlyMap<ts.Node, Fix>;

const misspellingCodes = [
  errorCode.misspelledName,
  errorCode.misspelledProperty,
  errorCode.misspelledExcessProperty,
  errorCode.misspelledValue,
];

/** The fixers for lines with a compiler error. The first one that recognizes a node fixes it. */
const errorFixers = [
  ...conditionFixers,
  ...logFixers,
  ...collectionFixers,
  fixMessage,
  ...nameFixers,
  ...callFixers,
];

export function explainCompilerErrors(
  program: ts.Program,
  file: ts.SourceFile,
  unknownFields: UnknownFields,
): ExplainedCompilerError[] {
  // After the first syntax error, the compiler only guesses what was meant.
  const [syntaxError] = program.getSyntacticDiagnostics(file);
  if (syntaxError) return [explainSyntaxError(syntaxError, program, file)];

  const errors = program.getSemanticDiagnostics(file);
  const code = buildCheckedFile(program, file, errors);
  const fixes = findFixes(code, errors);

  // A field that the student has defined is no misspelling, however much it looks like one of ours,
  // so its fixes and errors are only slips. A fix may cover `me.seen` while an error covers just
  // `seen`, but both end where the name ends, so we identify a use by that offset.
  const studentFields = unknownFields.studentDefined.filter(
    (node) => node.getSourceFile() === file,
  );
  const studentFieldEnds = new Set(studentFields.map((node) => node.end));
  for (const [node, fix] of fixes) {
    if (fix.kind === 'misspelling' && studentFieldEnds.has(node.end)) {
      fixes.set(node, { ...fix, kind: 'slip' });
    }
  }

  const explainedErrors = errors.map((error) => explainTypeError(error, code, studentFieldEnds));
  const mistakes = chooseMessagePerLine(explainedErrors, fixes, file);
  const strayFields = unknownFields.stray.filter(({ node }) => node.getSourceFile() === file);
  return addStrayFields(mistakes, strayFields, file).sort((one, other) => one.line - other.line);
}

function explainSyntaxError(
  error: ts.DiagnosticWithLocation,
  program: ts.Program,
  file: ts.SourceFile,
): ExplainedCompilerError {
  const brace = findUnclosedBrace(file.text, lineAt(error.start, file));
  if (brace) {
    const { at, line, message } = brace;
    return { kind: 'syntax', from: at, to: at + 1, line, message };
  }

  const message = describeCompilerDiagnostic(error, buildCheckedFile(program, file, [error]));
  return { ...locationOf(error, file), kind: 'syntax', message };
}

function explainTypeError(
  error: ts.Diagnostic,
  code: CheckedFile,
  studentFieldEnds: ReadonlySet<number>,
): ExplainedCompilerError {
  const location = locationOf(error, code.file);
  const unproven = describeUnprovenError(error, code);
  if (unproven) return { ...location, ...unproven, kind: 'doubt' };

  const message = describeCompilerDiagnostic(error, code);
  const isMisspelled = misspellingCodes.includes(error.code) && !studentFieldEnds.has(location.to);
  return { ...location, kind: isMisspelled ? 'misspelling' : 'slip', message };
}

function locationOf(error: ts.Diagnostic, file: ts.SourceFile) {
  const from = error.start ?? 0;
  return { from, to: from + (error.length ?? 1), line: lineAt(from, file) };
}

const lineAt = (offset: number, file: ts.SourceFile) =>
  file.getLineAndCharacterOfPosition(offset).line + 1;

function buildCheckedFile(
  program: ts.Program,
  file: ts.SourceFile,
  errors: readonly ts.Diagnostic[],
): CheckedFile {
  const checker = program.getTypeChecker();
  const errorsByRange = new Map(errors.map((error) => [`${error.start} ${error.length}`, error]));
  const code: CheckedFile = {
    file,
    program,
    checker,
    typeOf: (node) => guessIntendedField(node, code)?.type ?? checker.getTypeAtLocation(node),
    errorAt: (node) => errorsByRange.get(`${node.getStart()} ${node.getWidth()}`),
  };
  return code;
}

/** Offers each expression to the fixers of its lines. The walk gives `Fixes` its order. */
function findFixes(code: CheckedFile, errors: readonly ts.Diagnostic[]): Map<ts.Node, Fix> {
  const { file } = code;
  const fixersByLine = listFixersByLine(file, errors);
  const fixes = new Map<ts.Node, Fix>();

  const visit = (node: ts.Node): void => {
    const firstLine = lineAt(node.getStart(), file);
    const fixers = new Set(fixersByLine.slice(firstLine - 1, lineAt(node.end, file)).flat());
    if (fixers.size === 0 || ts.isJSDoc(node)) return;

    // The `in` of a loop is no expression, but a fix may change it to `of`.
    if (ts.isExpression(node) || node.kind === ts.SyntaxKind.InKeyword) {
      const fix = findFirstFix(node, fixers, code);
      if (fix) fixes.set(node, fix);
    }
    node.getChildren().forEach(visit);
  };
  visit(file);
  return fixes;
}

/** A line gets `errorFixers` if it has an error, and the fixer of each pattern that it matches. */
function listFixersByLine(file: ts.SourceFile, errors: readonly ts.Diagnostic[]): Fixer[][] {
  const errorLines = new Set(errors.map((error) => lineAt(error.start ?? 0, file)));
  const fixersByPattern = new Map<string, Fixer>(Object.entries(misleadingCodeFixers));
  const lineStarts = file.getLineStarts();

  return lineStarts.map((start, position) => {
    const text = file.text.slice(start, lineStarts[position + 1]);
    const fixers = errorLines.has(position + 1) ? [...errorFixers] : [];
    for (const [name, pattern] of Object.entries(suspiciousLinePatterns)) {
      const fixer = fixersByPattern.get(name);
      if (fixer && pattern.test(text)) fixers.push(fixer);
    }
    return fixers;
  });
}

function findFirstFix(node: ts.Node, fixers: Iterable<Fixer>, code: CheckedFile): Fix | undefined {
  for (const fixer of fixers) {
    const fix = fixer(node, code);
    if (!fix) continue;

    // Misleading code is a real mistake, even if the compiler only has a doubt about its line.
    const isMisleading = Object.values(misleadingCodeFixers).includes(fixer);
    return isMisleading ? { ...fix, kind: 'slip' } : fix;
  }
  return undefined;
}

/** A line with fixes gets the corrected line. Any other line gets its most serious error. */
function chooseMessagePerLine(
  errors: readonly ExplainedCompilerError[],
  fixes: Fixes,
  file: ts.SourceFile,
): ExplainedCompilerError[] {
  const mistakes: ExplainedCompilerError[] = [];
  const explainedLines = new Set<number>();

  for (const { from, to } of listFixedRanges(fixes, file)) {
    const firstLine = lineAt(from, file);
    const lastLine = lineAt(to, file);
    for (let line = firstLine; line <= lastLine; line++) explainedLines.add(line);

    const errorKinds = errors
      .filter(({ line }) => line >= firstLine && line <= lastLine)
      .map((error) => error.kind);
    const fixKinds = [...fixes]
      .filter(([node]) => node.getStart() >= from && node.end <= to)
      .map(([, fix]) => fix.kind);
    const kinds = new Set([...errorKinds, ...fixKinds]);
    const kind = kindsBySeverity.find((candidate) => kinds.has(candidate)) ?? 'slip';

    const { text, appliedFixes } = applyFixes(firstLine, lastLine, fixes, file);
    mistakes.push({ kind, from, to, line: firstLine, ...describeFixes(text, appliedFixes) });
  }

  const rankOf = ({ kind }: ExplainedCompilerError) => kindsBySeverity.indexOf(kind);
  for (const error of errors.toSorted((one, other) => rankOf(one) - rankOf(other))) {
    if (!explainedLines.has(error.line)) mistakes.push(error);
    explainedLines.add(error.line);
  }
  return mistakes;
}

/** Lists the ranges of the outermost fixed nodes. Ranges that share a line are merged. */
function listFixedRanges(fixes: Fixes, file: ts.SourceFile) {
  const ranges: { from: number; to: number }[] = [];
  for (const node of fixes.keys()) {
    // An outer node comes first in `fixes`, so its range is already listed.
    const from = node.getStart();
    const previous = ranges.at(-1);
    const isNested = previous !== undefined && from < previous.to;
    if (isNested) continue;

    if (previous && lineAt(from, file) === lineAt(previous.to, file)) previous.to = node.end;
    else ranges.push({ from, to: node.end });
  }
  return ranges;
}

/**
 * Returns the corrected text of some lines, and the fixes that went into it. A fix rewrites its
 * whole node, and calls `print` for the inner nodes that it keeps. So a fix inside a part that an
 * outer fix discards is never applied.
 */
function applyFixes(firstLine: number, lastLine: number, fixes: Fixes, file: ts.SourceFile) {
  const applied = new Set<Fix>();

  /** Copies source text, and replaces the outermost fixed nodes in it. */
  const printRange = (start: number, end: number): string => {
    let text = '';
    let offset = start;
    for (const node of listOutermostFixedNodes(fixes, start, end)) {
      text += file.text.slice(offset, node.getStart()) + print(node);
      offset = node.end;
    }
    return text + file.text.slice(offset, end);
  };

  /** Applies a node's fix, and records it. A node without a fix may still have fixes inside. */
  const print = (node: ts.Node): string => {
    const fix = fixes.get(node);
    if (!fix) return printRange(node.getStart(), node.end);
    applied.add(fix);
    return fix.write(print);
  };

  const lineStarts = file.getLineStarts();
  const text = printRange(lineStarts[firstLine - 1] ?? 0, lineStarts[lastLine] ?? file.end);
  return { text, appliedFixes: [...applied] };
}

/** Lists the fixed nodes between two offsets, without those inside another listed node. */
function listOutermostFixedNodes(fixes: Fixes, start: number, end: number): ts.Node[] {
  const outermost: ts.Node[] = [];
  for (const node of fixes.keys()) {
    if (node.getStart() < start || node.end > end) continue;

    // An outer node comes first in `fixes`, so it is already listed.
    const previous = outermost.at(-1);
    const isNested = previous !== undefined && node.getStart() < previous.end;
    if (!isNested) outermost.push(node);
  }
  return outermost;
}

/** Writes the message for corrected code: the reasons, the code on one line, and any imports. */
function describeFixes(correctedText: string, fixes: readonly Fix[]) {
  const withoutComments = correctedText.replace(/(^|\s)\/\/.*/g, '');
  const line = withoutComments.replace(/\s+/g, ' ').trim();
  const reasons = new Set(fixes.map((fix) => fix.why).filter((why) => why !== ''));
  const imports = fixes.map((fix) => fix.requiredImport).filter((each) => each !== undefined);
  const importLine = [...new Set(imports)].join(' ');

  // Without a reason, the line is right as it is, and only lacks an import.
  const parts = [...reasons];
  if (reasons.size > 0) parts.push(`Write: \`${line}\``);
  if (importLine !== '') {
    const opening = reasons.size > 0 ? 'and add this' : 'An import is missing. Add this';
    parts.push(`${opening} at the top of the file: \`${importLine}\``);
  }
  return { message: parts.join(' '), linesToWrite: [line, importLine] };
}

/**
 * Adds the stray fields, and keeps to one message for a line. A stray field replaces a lesser
 * mistake on its line, but if that mistake has a fix for the field, the fix becomes the advice.
 */
function addStrayFields(
  mistakes: readonly ExplainedCompilerError[],
  strayFields: readonly StrayField[],
  file: ts.SourceFile,
): ExplainedCompilerError[] {
  const result = new Set(mistakes);

  for (const { node, problem, advice } of strayFields) {
    const location = { from: node.getStart(), to: node.end, line: lineAt(node.getStart(), file) };

    // A mistake with `linesToWrite` has a fix. It may start on an earlier line than the field.
    const fixed = [...result].find(
      ({ linesToWrite, from, to }) => linesToWrite && from <= location.from && location.to <= to,
    );
    const existing = fixed ?? [...result].find(({ line }) => line === location.line);
    const isAtLeastAsSerious = existing?.kind === 'misspelling' || existing?.kind === 'strayField';
    if (isAtLeastAsSerious) continue;

    if (existing) result.delete(existing);
    const message = `${problem} ${fixed?.message ?? advice}`;
    result.add({ ...(fixed ?? location), kind: 'strayField', message });
  }

  return [...result];
}
