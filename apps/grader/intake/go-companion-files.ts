// A student's Go program may span several files of a folder. We call the other files its
// "companions". The folder may also hold tests, backups, and earlier uploads, which would break the
// build by declaring the same names again. We tell them apart by their names and declarations.

import { parser } from '@lezer/go';
import { isNameOfCopy, originalStemOf } from './sources.ts';

export interface GoSource {
  readonly name: string;
  readonly text: string;
  /** The ID of its upload to Canvas, a course platform. A later upload has a higher ID. */
  readonly attachment?: number | undefined;
}

interface Outline<Source extends GoSource = GoSource> {
  readonly source: Source;
  /** The name without its extension or the mark of a copy: `log` for `log (1).go`. */
  readonly stem: string;
  readonly isCopy: boolean;
  readonly attachment: number;
  readonly declared: ReadonlySet<string>;
}

/** Selects the files of `folder` to build with `program`, in case it doesn't build alone. */
export function selectGoCompanionFiles<Source extends GoSource>(
  program: Source,
  folder: readonly Source[],
): Source[] {
  if (folder.every(({ name }) => name === program.name)) return [];

  // Of several versions of one file, the first in this order is taken.
  const taken = [parseOutline(program)];
  for (const outline of folder.map(parseOutline).sort(byPreference)) {
    if (isIgnored(outline)) continue;
    if (!taken.some((other) => areVersionsOfOneFile(outline, other))) taken.push(outline);
  }

  const [, ...takenBesideProgram] = taken;
  const companions = new Set(takenBesideProgram.map(({ source }) => source));
  return folder.filter((source) => companions.has(source));
}

function parseOutline<Source extends GoSource>(source: Source): Outline<Source> {
  const bareName = source.name.replace(/\.go(\.txt)?$/i, '');
  return {
    source,
    stem: originalStemOf(bareName),
    isCopy: isNameOfCopy(bareName),
    attachment: source.attachment ?? 0,
    declared: parseDeclaredNames(source.text),
  };
}

/**
 * Prefers `main.go`, then the later upload, then an original name, and then the shorter text,
 * because a backup of the whole program is longer than a file that only starts it.
 */
const byPreference = (one: Outline, other: Outline) =>
  Number(other.stem === 'main') - Number(one.stem === 'main') ||
  other.attachment - one.attachment ||
  Number(one.isCopy) - Number(other.isCopy) ||
  one.source.text.length - other.source.text.length;

/**
 * Whether a file is hidden, a test, marked as ignored, or not Go. We must skip such files
 * ourselves, because `go build` ignores build constraints in files named on its command line.
 */
function isIgnored({ source: { name, text }, stem, declared }: Outline): boolean {
  if (/^[._]/.test(name) || stem.endsWith('_test')) return true;
  if (/^\/\/go:build ignore\b/m.test(text)) return true;

  // A file with neither a declaration nor a `package` line holds no Go at all.
  return declared.size === 0 && !parser.parse(text).topNode.getChild('PackageClause');
}

function areVersionsOfOneFile(one: Outline, other: Outline): boolean {
  if (one.source.name === other.source.name) return true;
  if (one.declared.has('main') && other.declared.has('main')) return true;

  const hasClash = [...one.declared].some((name) => other.declared.has(name));
  if (one.stem === other.stem) {
    // The file names alone don't tell: `log-2.go` may replace `log-1.go`, or continue it.
    const areBothEmpty = one.declared.size + other.declared.size === 0;
    return hasClash || areBothEmpty;
  }
  // Files with different names that declare the same thing are versions only if they are separate
  // uploads, since the later one may be renamed. Otherwise, the compiler should report the clash.
  return hasClash && one.attachment !== other.attachment;
}

/** Whether a program needs something that only another file declares. */
export function dependsOnGoFile(programText: string, otherText: string): boolean {
  const declaredInProgram = parseDeclaredNames(programText);
  // Every program needs `main`, although no code calls it.
  const usedNames = new Set(['main']);
  parser.parse(programText).iterate({
    enter({ name, from, to }) {
      if (/^(Variable|Type|Field)Name$/.test(name)) usedNames.add(programText.slice(from, to));
    },
  });

  const declaredInOther = [...parseDeclaredNames(otherText), ...recoverDeclaredNames(otherText)];
  const added = declaredInOther.filter((name) => !declaredInProgram.has(name));
  const repeatsProgram = added.length < declaredInOther.length;

  return added.some((name) => {
    // This finds `Append` in `func (l *Log) Append`.
    const method = /\)\s*(\S+)$/.exec(name)?.[1];
    if (method === undefined) return usedNames.has(name);
    // An interface may need a method that the program never names. But a file that repeats the
    // program's declarations is a draft, whose extra methods don't count.
    return usedNames.has(method) || !repeatsProgram;
  });
}

/**
 * Lists a file's top-level names, except `init` and `_`, which may be declared twice. A method is
 * listed with its receiver, as `func (l *Log) Append`. Comments and strings may look like
 * declarations, so this takes a parser.
 */
function parseDeclaredNames(text: string): Set<string> {
  const names = new Set<string>();
  parser.parse(text).iterate({
    enter({ name: nodeType, node }) {
      if (nodeType === 'MethodDecl') {
        const methodName = node.getChild('FieldName');
        if (methodName) names.add(text.slice(node.from, methodName.to));
      } else if (nodeType === 'DefName') {
        const name = text.slice(node.from, node.to);
        if (name !== 'init' && name !== '_') names.add(name);
      }

      // Returning false skips a node's children, such as the body of a function.
      return /^(SourceFile|SpecList|(Function|Type|Var|Const)(Decl|Spec))$/.test(nodeType);
    },
  });
  return names;
}

/**
 * After a missing brace or a mistyped keyword, the parser misses declarations. They still begin at
 * the left margin, so we parse each one alone, and try a word such as `fucn` as `func` and `var`.
 */
function recoverDeclaredNames(text: string): string[] {
  const repairKeyword = (code: string) => {
    if (/^(package|import|func|type|var|const)\b/.test(code)) return [code];
    return ['func', 'var'].map((keyword) => code.replace(/^\w+/, keyword));
  };
  const declarations = text.split(/^(?=\w)/m).flatMap(repairKeyword);
  return declarations.flatMap((code) => [...parseDeclaredNames(code)]);
}
