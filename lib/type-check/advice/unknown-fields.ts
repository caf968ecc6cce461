// Classifies the fields that a student uses but that we don't declare on their holder, which is the
// node's state, a message, or the disk. A field that the student both writes and reads is
// student-defined. A field that is only written or only read is stray: `act.persist({ vote })`
// saves nothing that a restart uses, and simulated runs can miss that. A stray field keeps an
// exercise from being solved, so where the types leave any doubt, we don't call a field stray.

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
  /** `problem` says what is wrong, and `advice` what to do. Both put code between backticks. */
  readonly problem: string;
  readonly advice: string;
}

export interface UnknownFields {
  readonly stray: readonly StrayField[];
  /** Each occurrence of the name of a student-defined field. */
  readonly studentDefined: readonly ts.Node[];
}

/** `files` are all that the student wrote, because one may write a field that another reads. */
export function findUnknownFields(
  program: ts.Program,
  files: readonly ts.SourceFile[],
): UnknownFields {
  // `copied` has the holders whose fields are all copied elsewhere, as in `{ ...request }`.
  const { uses, copied } = listFieldUses({ checker: program.getTypeChecker(), files });
  const stray: StrayField[] = [];
  const studentDefined: ts.Node[] = [];

  for (const use of uses.filter((each) => isUnknown(each, program))) {
    const pairings = uses
      .filter((other) => other.access !== use.access)
      .map((other) => classifyPairing(use, other, copied));

    if (pairings.includes('certain')) {
      if (!isTypo(use)) studentDefined.push(use.node);
    } else if (!pairings.includes('possible')) {
      stray.push(describeStrayField(use));
    }
  }

  return { stray, studentDefined };
}

/** Whether a use certainly names a field of a holder, and none of our types declares that field. */
function isUnknown({ name, holders, isGuess }: FieldUse, program: ts.Program): boolean {
  if (name === undefined || holders.length === 0 || isGuess) return false;

  const checker = program.getTypeChecker();
  if (holders.some(({ type }) => checker.getPropertyOfType(type, name))) return false;
  return !holders.some((holder) => isFieldOfProtocol(name, holder, program));
}

/** A student may repeat a typo such as `me.votedfor`, but that doesn't make it a new field. */
function isTypo({ name = '', holders }: FieldUse): boolean {
  const knownFields = holders.flatMap(({ type }) => type.getProperties());
  return knownFields.some((known) => distance(known.name.toLowerCase(), name.toLowerCase()) <= 1);
}

/**
 * `use` is a use of an unknown field, and `counterpart` is any use with the opposite access.
 * Decides how sure we are that the read among these two gets its value from the write.
 */
function classifyPairing(
  use: FieldUse,
  counterpart: FieldUse,
  copied: readonly FieldHolder[],
): 'certain' | 'possible' | 'none' {
  const [write, read] = use.access === 'write' ? [use, counterpart] : [counterpart, use];
  const isConnected = write.holders.some((from) => read.holders.some((to) => reaches(from, to)));

  // A computed key, as in `me[key]`, has no name, and could be any field.
  if (counterpart.name === undefined) return isConnected ? 'possible' : 'none';
  if (counterpart.name !== use.name) return 'none';
  if (onlySavesFieldThatIsRead(counterpart, use)) return 'none';

  // A use is a guess if a function merely gets the field's name, as in `lookUp(me, 'seen')`.
  if (isConnected) return counterpart.isGuess ? 'possible' : 'certain';

  // The student sends or persists an object of their own, and reads the field from that object.
  if (write.declaration && write.declaration === read.declaration) return 'certain';

  // The counterpart's object may be a holder in disguise, such as an untyped parameter.
  if (counterpart.mayBeHolder) return 'possible';
  return mayArriveByCopy(write, read, copied) ? 'possible' : 'none';
}

/** A copy such as `{ ...request }` may bring the written field into the holder that is read. */
function mayArriveByCopy(write: FieldUse, read: FieldUse, copied: readonly FieldHolder[]): boolean {
  const isCopied = write.holders.some((from) => copied.some((each) => isSameHolder(from, each)));
  return isCopied && read.holders.length > 0;
}

/** `act.persist({ vote: me.vote })` can't be where a read of `me.vote` gets its value. */
function onlySavesFieldThatIsRead(counterpart: FieldUse, use: FieldUse): boolean {
  const readsState = use.access === 'read' && use.holders.some(({ kind }) => kind === 'state');
  return readsState && persistsFieldOfSameName(counterpart);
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
  // An unknown field has at least one holder. A union of message types gives it several.
  const kind = holders[0]?.kind ?? 'message';
  const soleHolder = holders.length === 1 ? holders[0] : undefined;
  const subject = soleHolder?.messageType ? `\`${soleHolder.messageType}\`` : holderNames[kind];
  const effect =
    access === 'write'
      ? 'nothing ever reads that field, so writing it has no effect'
      : 'nothing ever writes that field, so it is always `undefined`';
  const problem = `${subject} has no field \`${name}\`, and ${effect}.`;

  if (kind === 'disk') {
    return { node, problem, advice: 'Use the same field name as in `me`.' };
  }

  // The list of fields is left out if it is long.
  const fields = describeAvailableFields(soleHolder?.type);
  return {
    node,
    problem,
    advice: `Remove \`${name}\`, or use a field that the object does have.${fields}`,
  };
}
