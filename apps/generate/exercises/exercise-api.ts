// Lists the fields and functions that a student can use in a blank, by looking at the types of the
// parameters next to its todos. The list for a public solution has only what our answers use. That
// for a secret one has everything, so that it gives nothing away. This checks types, which is slow,
// so it is kept apart from the code that grading loads.

import { join } from 'node:path';
import ts from 'typescript';
import { buildApiEntry, mergeApiEntries } from '../../../lib/exercise/api-reference.ts';
import { resolvePackageImport } from '../../../lib/exercise/imports.ts';
import { packageRoot, resolvePackageSource } from '../../../lib/files/root.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import {
  submissionCompilerOptions,
  submissionGlobalsPath,
  toForwardSlashes,
} from '../../../lib/type-check/type-scope.ts';
import { formatApiEntry, wrapAsComment } from './exercise-comments.ts';
import { listDescendants } from './parsed-file.ts';
import { isReference } from './reached-code.ts';

/** A parameter, or the log. `title` introduces its members. */
interface Owner {
  readonly title: string;
  readonly name: string;
  readonly type: ts.Type;
}

/**
 * Lists what `answers`, the code that the todos replace, uses. It is one list for all rules,
 * because a list for each would reveal what that rule must check. `file` is the blank's path in
 * the package.
 */
export function listUsedApiEntries(file: string, blank: string, answers: Iterable<ts.Node>) {
  const { source, program } = compileBlank(file, blank);
  const checker = program.getTypeChecker();
  const code = [...answers].flatMap((part) => listDescendants(part).filter(isInFunction));

  const accesses = code.filter(
    (node) => ts.isPropertyAccessExpression(node) || ts.isBindingElement(node),
  );
  const members = listOwners(checker, source).flatMap(({ name, type }) =>
    accesses.flatMap((access) => {
      const member = type.getProperty(access.name.getText());
      if (!member || !isAccessTo(name, access)) return [];
      return [buildApiEntry(checker, `${name}.${member.name}`, member, access.parent)];
    }),
  );

  // `majority` and `chapter3.majority` are listed if the blank declares or imports that name.
  const inScope = checker
    .getSymbolsInScope(source, ts.SymbolFlags.Value | ts.SymbolFlags.Alias)
    .filter(({ declarations }) => declarations?.[0]?.getSourceFile() === source);
  const topLevel = code.filter(isReference).flatMap(({ text, parent }) => {
    const symbol = inScope.find(({ name }) => name === text);
    if (!symbol) return [];

    const isNamespace = symbol.declarations?.some(ts.isNamespaceImport);
    const member =
      isNamespace &&
      ts.isPropertyAccessExpression(parent) &&
      checker.getTypeOfSymbol(symbol).getProperty(parent.name.text);
    if (member) return [buildApiEntry(checker, parent.getText(), member)];
    return [buildApiEntry(checker, text, checker.getExportSymbolOfSymbol(symbol))];
  });
  return mergeApiEntries([...members, ...topLevel]);
}

/** Whether `reply.term`, or the `term` in `const { term } = …`, may be a member of this owner. */
function isAccessTo(owner: string, access: ts.PropertyAccessExpression | ts.BindingElement) {
  // A log may also be the result of a call, as in `me.log.upTo(index).append(entries)`.
  if (owner === 'me.log' || ts.isBindingElement(access)) return true;

  // `me.log.lastIndex` gets an entry, but the `me.log` inside it does not.
  if (access.name.text === 'log' && ts.isPropertyAccessExpression(access.parent)) return false;
  return access.expression.getText() === owner;
}

const isInFunction = (node: ts.Node) =>
  ts.findAncestor(node, ts.isFunctionLike) && !ts.findAncestor(node, ts.isTypeNode);

/**
 * Formats a comment with everything that the rules of a blank can use. Throws UsageError if the
 * blank has a type error. `solutionPath` is for that message.
 */
export function formatFullApiComment(blank: string, solutionPath: string): string {
  const { source, program } = compileBlank('blank.ts', blank);
  requireCorrectTypes(program, source, solutionPath);

  const checker = program.getTypeChecker();
  const owners = listOwners(checker, source);
  const sections = owners.map(({ title, name, type }) => {
    const members = checker.getPropertiesOfType(type).filter(isWorthListing);
    const entries = members.map((each) => buildApiEntry(checker, `${name}.${each.name}`, each));
    return { title, lines: entries.map(formatApiEntry) };
  });

  const broadcast = owners.find(({ name }) => name === 'act')?.type.getProperty('broadcast');
  const messages = broadcast ? listMessages(checker, checker.getTypeOfSymbol(broadcast)) : [];
  return [...sections, { title: 'The messages that a rule can send:', lines: messages }]
    .filter(({ lines }) => lines.length > 0)
    .map(({ title, lines }) => [wrapAsComment(title), ...lines].join('\n'))
    .join('\n//\n');
}

/** Lists the parameters of the functions that have a todo, without repeats, and the log. */
function listOwners(checker: ts.TypeChecker, blank: ts.SourceFile): Owner[] {
  const parameters = listDescendants(blank)
    .filter((node) => ts.isCallExpression(node) && node.expression.getText() === 'todo')
    .flatMap((todo) => ts.findAncestor(todo, ts.isFunctionLike)?.parameters ?? [])
    .map((parameter) => ({
      name: parameter.name.getText(),
      type: checker.getTypeAtLocation(parameter),
    }));
  const typeOfField = (type: ts.Type | undefined, name: string) => {
    const field = type?.getProperty(name);
    return field && checker.getTypeOfSymbol(field).getNonNullableType();
  };

  // A helper may declare fewer fields of the state, and only a rule on a message has `act.reply`.
  const findLargest = (wanted: string) =>
    parameters
      .flatMap(({ name, type }) => (name === wanted ? [type] : []))
      .toSorted((one, other) => one.getProperties().length - other.getProperties().length)
      .at(-1);
  const me = findLargest('me');
  const others = parameters
    .filter(({ name, type }) => !['me', 'act', 'log'].includes(name) && !isPrimitive(type))
    .map(({ name, type }) => {
      const event = typeOfField(type, 'type');
      const title = event?.isStringLiteral() ? `In a rule on ${event.value}:` : `In \`${name}\`:`;
      return { title, name, type };
    });

  const owners = [
    { title: "A rule's first parameter is the node's state:", name: 'me', type: me },
    {
      title: 'The log never changes, so assign the result of a method to it:',
      name: 'me.log',
      type: typeOfField(me, 'log'),
    },
    ...new Map(others.map((owner) => [owner.title + owner.name, owner])).values(),
    {
      title: "An action's third parameter does everything else:",
      name: 'act',
      type: findLargest('act'),
    },
  ];
  return owners.filter((owner): owner is Owner => owner.type !== undefined);
}

const isPrimitive = (type: ts.Type) => !(type.flags & ts.TypeFlags.StructuredType);

/** Leaves out private members, what every event has, and the optional fields of later chapters. */
function isWorthListing({ name, flags, declarations = [] }: ts.Symbol): boolean {
  // The compiler's names for `#field` and `[Symbol.iterator]` don't start with a letter.
  if (name === 'type' || name === 'toJSON' || !/^[a-z]/i.test(name)) return false;
  if (declarations.some((each) => ts.getCombinedModifierFlags(each) & ts.ModifierFlags.Private)) {
    return false;
  }

  const isInContract = declarations.some((each) =>
    each.getSourceFile().fileName.endsWith('lib/node/contract.ts'),
  );
  return !(isInContract && flags & ts.SymbolFlags.Optional);
}

/** The blanks of all chapters import mostly the same files. */
const parsedFiles = new Map<string, ts.SourceFile | undefined>();

function compileBlank(file: string, text: string) {
  const blankPath = toForwardSlashes(join(packageRoot, file));
  const source = ts.createSourceFile(blankPath, text, ts.ScriptTarget.Latest, true);
  const { options } = ts.convertCompilerOptionsFromJson(submissionCompilerOptions, '');
  const defaultHost = ts.createCompilerHost(options);
  const host: ts.CompilerHost = {
    ...defaultHost,
    getSourceFile: (path, language) =>
      path === blankPath
        ? source
        : parsedFiles.getOrInsertComputed(path, () => defaultHost.getSourceFile(path, language)),
    resolveModuleNameLiterals: (literals, importer) =>
      literals.map(({ text: imported }) => {
        const ours = resolvePackageImport(imported);
        const path =
          ours === undefined
            ? join(importer, '..', imported)
            : join(packageRoot, resolvePackageSource(ours));
        const resolvedFileName = toForwardSlashes(path);
        return { resolvedModule: { resolvedFileName, extension: ts.Extension.Ts } };
      }),
  };
  const program = ts.createProgram([blankPath, submissionGlobalsPath(packageRoot)], options, host);
  return { source, program };
}

/** `watch` shows a type error before anything else, and this one would not be the student's. */
function requireCorrectTypes(program: ts.Program, blank: ts.SourceFile, solutionPath: string) {
  const [error] = [
    ...program.getSyntacticDiagnostics(blank),
    ...program.getSemanticDiagnostics(blank),
  ];
  if (!error) return;

  const { line } = blank.getLineAndCharacterOfPosition(error.start ?? 0);
  const code = blank.text.split('\n')[line]?.trim() ?? '';
  const message = ts.flattenDiagnosticMessageText(error.messageText, '\n');
  throw new UsageError(
    `${solutionPath}: The students' blank would have a type error. Fix this line of the solution:\n\n  ${code}\n\n${message}`,
  );
}

/** Lists what `broadcast` accepts, each as in `{ type: 'RequestVote', term, lastLogIndex }`. */
function listMessages(checker: ts.TypeChecker, broadcast: ts.Type): string[] {
  const [parameter] = broadcast.getCallSignatures()[0]?.parameters ?? [];
  if (!parameter) return [];

  const body = checker.getTypeOfSymbol(parameter);
  return (body.isUnion() ? body.types : [body]).map((message) => {
    const fields = message.getProperties().map((field) => {
      const type = checker.getTypeOfSymbol(field);
      if (type.isStringLiteral()) return `${field.name}: '${type.value}'`;
      return field.flags & ts.SymbolFlags.Optional ? `${field.name}?` : field.name;
    });
    return wrapAsComment(`{ ${fields.join(', ')} }`, '//  ');
  });
}
