// A student may use a field that the state, a message, or the disk doesn't have. If the exercise
// both writes and reads it, it is the student's own field. If it does only one of the two, the
// field is stray: `act.persist({ vote })` saves nothing that a restart uses. Runs can miss that.
// A stray field keeps an exercise from being solved, so where the types can't tell, it isn't stray.

import { distance } from 'fastest-levenshtein';
import ts from 'typescript';
import type { FieldHolder } from './field-holders.ts';
import { isFieldOfProtocol, isSameHolder } from './field-holders.ts';
import type { FieldUse } from './field-uses.ts';
import { listFieldUses } from './field-uses.ts';
import { describeAvailableFields } from './describe-diagnostic.ts';

export interface StrayField {
  /** The field's name in the source. */
  readonly node: ts.Node;
  /** What is wrong, and what to do. Code in them stands between backticks. */
  readonly problem: string;
  readonly advice: string;
}

export interface UnknownFields {
  readonly stray: readonly StrayField[];
  /** Every place in the source that names a field of the student's own. */
  readonly studentDefined: readonly ts.Node[];
}

/** `files` are all that the student wrote, because one may write a field that another reads. */
export function findUnknownFields(
  program: ts.Program,
  files: readonly ts.SourceFile[],
): UnknownFields {
  const { uses, copied } = listFieldUses({ checker: program.getTypeChecker(), files });
  const stray: StrayField[] = [];
  const own: ts.Node[] = [];

  for (const use of uses.filter((each) => isUnknown(each, program))) {
    const pairings = uses
      .filter((other) => other.access !== use.access)
      .map((other) => pairingOf(use, other, copied));

    if (pairings.includes('certain')) {
      if (!isTypo(use)) own.push(use.node);
    } else if (!pairings.includes('possible')) {
      stray.push(describeStrayField(use));
    }
  }

  return { stray, studentDefined: own };
}

function isUnknown({ name, holders, isGuess }: FieldUse, program: ts.Program): boolean {
  if (name === undefined || holders.length === 0 || isGuess) return false;

  const checker = program.getTypeChecker();
  if (holders.some(({ type }) => checker.getPropertyOfType(type, name))) return false;
  return !holders.some((holder) => isFieldOfProtocol(name, holder, program));
}

/** A student may repeat a typo such as `me.votedfor`, but that doesn't make it their own field. */
function isTypo({ name = '', holders }: FieldUse): boolean {
  const knownFields = holders.flatMap(({ type }) => type.getProperties());
  return knownFields.some((known) => distance(known.name.toLowerCase(), name.toLowerCase()) <= 1);
}

/** Whether `other` reads what `use` writes, or writes what it reads. */
function pairingOf(
  use: FieldUse,
  other: FieldUse,
  copied: readonly FieldHolder[],
): 'certain' | 'possible' | 'none' {
  const [write, read] = use.access === 'write' ? [use, other] : [other, use];
  const isConnected = write.holders.some((from) => read.holders.some((to) => reaches(from, to)));
  if (other.name === undefined) return isConnected ? 'possible' : 'none';
  if (other.name !== use.name) return 'none';

  // `act.persist({ vote: me.vote })` can't be where `me.vote` gets its value.
  const readsState = use === read && read.holders.some(({ kind }) => kind === 'state');
  if (readsState && persistsFieldOfSameName(write)) return 'none';
  if (isConnected) return other.isGuess ? 'possible' : 'certain';

  // The student sends or persists an object of their own, and reads the field from that object.
  if (write.declaration && write.declaration === read.declaration) return 'certain';

  const isCopied = write.holders.some((from) => copied.some((each) => isSameHolder(from, each)));
  return other.mayBeHolder || (isCopied && read.holders.length > 0) ? 'possible' : 'none';
}

/** A field stays in its holder, except that a restart brings what is on the disk into the state. */
const reaches = (from: FieldHolder, to: FieldHolder): boolean =>
  isSameHolder(from, to) || (from.kind === 'disk' && to.kind === 'state');

function persistsFieldOfSameName({ holders, declaration, name }: FieldUse): boolean {
  if (!holders.some(({ kind }) => kind === 'disk')) return false;
  if (!declaration || !ts.isPropertyAssignment(declaration)) return false;

  const { initializer } = declaration;
  return ts.isPropertyAccessExpression(initializer) && initializer.name.text === name;
}

const holderNames: Readonly<Record<FieldHolder['kind'], string>> = {
  state: "The node's state",
  disk: 'The persisted state',
  logWrite: 'A write to the log',
  message: 'This message',
};

function describeStrayField({ node, name, access, holders }: FieldUse): StrayField {
  const kind = holders[0]?.kind ?? 'message';
  const only = holders.length === 1 ? holders[0] : undefined;
  const subject = only?.messageType ? `\`${only.messageType}\`` : holderNames[kind];
  const effect =
    access === 'write'
      ? 'nothing ever reads it, so writing it has no effect'
      : 'nothing ever writes it, so it is always `undefined`';
  const problem = `${subject} has no field \`${name}\`, and ${effect}.`;

  if (kind === 'disk') {
    return { node, problem, advice: 'Use the name that the field has in `me`.' };
  }

  // The list of fields is left out if it is long.
  const fields = describeAvailableFields(only?.type);
  return { node, problem, advice: `Use one of its fields instead, or remove this one.${fields}` };
}
