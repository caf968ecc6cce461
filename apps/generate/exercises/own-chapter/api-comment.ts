// Writes the comment at the end of an own chapter's exercise, which lists what a rule can use. For
// the book's exercises, that list comes from the solution. Here it comes from the types in the
// blank, so that it says nothing about the solution. This starts the TypeScript compiler, which is
// slow, so it is kept apart from the code that grading loads.

import { join } from 'node:path';
import ts from 'typescript';
import { listMemberEntries } from '../../../../lib/exercise/api-reference.ts';
import { resolvePackageImport } from '../../../../lib/exercise/imports.ts';
import { packageRoot, resolvePackageSource } from '../../../../lib/files/root.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import {
  submissionCompilerOptions,
  submissionGlobalsPath,
  toForwardSlashes,
} from '../../../../lib/type-check/type-scope.ts';
import { formatApiEntry, wrapAsComment } from '../exercise-comments.ts';
import { listDescendants } from './parsed-file.ts';

const blankPath = toForwardSlashes(join(packageRoot, 'blank.ts'));

/** Throws UsageError if the blank has a type error. `solutionPath` is for that message. */
export function formatOwnApiComment(blank: string, solutionPath: string): string {
  const source = ts.createSourceFile(blankPath, blank, ts.ScriptTarget.Latest, true);
  const program = createProgram(source);
  requireCorrectTypes(program, source, solutionPath);

  const checker = program.getTypeChecker();
  const typesOfParameter = (name: string) =>
    listBlankParameters(source)
      .filter((parameter) => parameter.name.getText() === name)
      .map((parameter) => checker.getTypeAtLocation(parameter));
  const describe = (prefix: string, type: ts.Type | undefined) =>
    type ? listMemberEntries(checker, prefix, type, isWorthListing).map(formatApiEntry) : [];
  const typeOfField = (type: ts.Type | undefined, name: string) => {
    const field = type?.getProperty(name);
    return field && checker.getTypeOfSymbol(field);
  };

  // Only a rule that listens to a message has `act.reply`.
  const actTypes = typesOfParameter('act');
  const act = actTypes.find((type) => type.getProperty('reply')) ?? actTypes[0];
  const [me] = typesOfParameter('me');
  const log = typeOfField(me, 'log')?.getNonNullableType();

  const events = new Map<string, string[]>();
  for (const event of typesOfParameter('event')) {
    const name = typeOfField(event, 'type');
    if (name?.isStringLiteral()) events.set(name.value, describe('event.', event));
  }

  const sections: [string, string[]][] = [
    ["A rule's first parameter is the node's state:", describe('me.', me)],
    ['The log never changes, so assign the result of a method to it:', describe('me.log.', log)],
    ...[...events].map(([name, lines]): [string, string[]] => [`In a rule on ${name}:`, lines]),
    ["An action's third parameter does everything else:", describe('act.', act)],
    ['The messages that a rule can send:', listMessages(checker, typeOfField(act, 'broadcast'))],
  ];
  return sections
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => [wrapAsComment(title), ...lines].join('\n'))
    .join('\n//\n');
}

/** Leaves out what every event has, and the optional fields that only later chapters use. */
function isWorthListing({ name, flags, declarations = [] }: ts.Symbol): boolean {
  if (name === 'type' || name === 'toJSON') return false;

  const isInContract = declarations.some((each) =>
    each.getSourceFile().fileName.endsWith('lib/node/contract.ts'),
  );
  return !(isInContract && flags & ts.SymbolFlags.Optional);
}

function createProgram(blank: ts.SourceFile): ts.Program {
  const { options } = ts.convertCompilerOptionsFromJson(submissionCompilerOptions, '');
  const defaultHost = ts.createCompilerHost(options);
  const host: ts.CompilerHost = {
    ...defaultHost,
    getSourceFile: (path, language) =>
      path === blankPath ? blank : defaultHost.getSourceFile(path, language),
    resolveModuleNameLiterals: (literals, importer) =>
      literals.map(({ text }) => {
        const ours = resolvePackageImport(text);
        const path =
          ours === undefined
            ? join(importer, '..', text)
            : join(packageRoot, resolvePackageSource(ours));
        const resolvedFileName = toForwardSlashes(path);
        return { resolvedModule: { resolvedFileName, extension: ts.Extension.Ts } };
      }),
  };
  return ts.createProgram([blankPath, submissionGlobalsPath(packageRoot)], options, host);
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

/** Lists the parameters of the functions that have a todo. */
const listBlankParameters = (blank: ts.SourceFile): ts.ParameterDeclaration[] =>
  listDescendants(blank)
    .filter((node) => ts.isCallExpression(node) && node.expression.getText() === 'todo')
    .flatMap((todo) => ts.findAncestor(todo, ts.isFunctionLike)?.parameters ?? []);

/** Lists what `broadcast` accepts, each as in `{ type: 'RequestVote', term, lastLogIndex }`. */
function listMessages(checker: ts.TypeChecker, broadcast: ts.Type | undefined): string[] {
  const [parameter] = broadcast?.getCallSignatures()[0]?.parameters ?? [];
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
