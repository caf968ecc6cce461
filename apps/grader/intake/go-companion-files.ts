// Tells the other files of a Go program from the tests, backups, and earlier uploads in its folder.

import { parser } from '@lezer/go';
import { isNameOfCopy, originalStemOf } from './sources.ts';

export interface GoSource {
  readonly name: string;
  readonly text: string;
  /** Canvas's ID of its upload. */
  readonly attachment?: number | undefined;
}

/** Comments and strings may look like declarations, so this takes a parser. Only `init` and `_` may be declared twice. */
function declarationsIn(text: string): Set<string> {
  const names = new Set<string>();
  const textOf = ({ from, to }: { from: number; to: number }) => text.slice(from, to);
  parser.parse(text).iterate({
    enter({ name, node }) {
      // A method goes by its receiver, too.
      const method = name === 'MethodDecl' && node.getChild('FieldName');
      if (method) names.add(text.slice(node.from, method.to));
      if (name === 'DefName' && !['init', '_'].includes(textOf(node))) names.add(textOf(node));
      return /^(SourceFile|SpecList|(Function|Type|Var|Const)(Decl|Spec))$/.test(name);
    },
  });
  return names;
}

function outlineOf<Source extends GoSource>(source: Source) {
  const bare = source.name.replace(/\.go(\.txt)?$/i, '');
  return {
    source,
    stem: originalStemOf(bare),
    isCopy: isNameOfCopy(bare),
    attachment: source.attachment ?? 0,
    declared: declarationsIn(source.text),
  };
}

type Outline = ReturnType<typeof outlineOf<GoSource>>;

/** Go applies no build constraint to a file that its command names. */
const isIgnored = ({ source: { name, text }, stem, declared }: Outline) =>
  /^[._]/.test(name) ||
  stem.endsWith('_test') ||
  /^\/\/go:build ignore\b/m.test(text) ||
  (declared.size === 0 && !parser.parse(text).topNode.getChild('PackageClause'));

/** Names alone don't tell: `log-2.go` may replace `log-1.go`, or continue it. Any other clash is for the compiler to report. */
function areVersions(one: Outline, other: Outline): boolean {
  if (
    one.source.name === other.source.name ||
    [one, other].every(({ declared }) => declared.has('main'))
  ) {
    return true;
  }
  const clash = [...one.declared].some((each) => other.declared.has(each));
  return one.stem === other.stem
    ? clash || one.declared.size + other.declared.size === 0
    : clash && one.attachment !== other.attachment;
}

/** A backup of the whole program is longer than a file that only starts it. */
const byPreference = (one: Outline, other: Outline) =>
  Number(other.stem === 'main') - Number(one.stem === 'main') ||
  other.attachment - one.attachment ||
  Number(one.isCopy) - Number(other.isCopy) ||
  one.source.text.length - other.source.text.length;

/** The files to build with `program`, if it doesn't build alone. */
export function selectGoCompanionFiles<Source extends GoSource>(
  program: Source,
  folder: readonly Source[],
): Source[] {
  if (folder.every(({ name }) => name === program.name)) return [];
  const taken = [outlineOf(program)];
  for (const each of folder.map(outlineOf).sort(byPreference)) {
    if (!isIgnored(each) && !taken.some((other) => areVersions(each, other))) taken.push(each);
  }
  const parts = new Set(taken.slice(1).map(({ source }) => source));
  return folder.filter((each) => parts.has(each));
}

/** After a missing brace or a mistyped keyword, the parser misses declarations. They still begin a line, so each is parsed alone. */
const recoverDeclarations = (text: string): string[] =>
  text
    .split(/^(?=\w)/m)
    .flatMap((code) =>
      /^(package|import|func|type|var|const)\b/.test(code)
        ? code
        : ['func', 'var'].map((keyword) => code.replace(/^\w+/, keyword)),
    )
    .flatMap((code) => [...declarationsIn(code)]);

/** Whether a program needs something that only this other file declares. Both are given as their text. */
export function dependsOnGoFile(program: string, part: string): boolean {
  const own = declarationsIn(program);
  const used = new Set(['main']);
  parser.parse(program).iterate({
    enter({ name, from, to }) {
      if (/^(Variable|Type|Field)Name$/.test(name)) used.add(program.slice(from, to));
    },
  });
  const declared = [...declarationsIn(part), ...recoverDeclarations(part)];
  const added = declared.filter((each) => !own.has(each));
  return added.some((each) => {
    const [, method] = /\)\s*(\S+)$/.exec(each) ?? [];
    // An interface may need a method that the program never names, unless it is in a file that repeats the program.
    return used.has(method ?? each) || (method !== undefined && added.length === declared.length);
  });
}
