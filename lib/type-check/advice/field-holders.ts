// Recognizes the objects whose fields our code defines: a node's state, a message, and what a node
// persists. We call such an object a holder. Its type is recognized by where its fields are
// declared, so a student's own object is no holder, even if it has the same shape.

import ts from 'typescript';
import { unionMembers } from './fix.ts';

export interface FieldHolder {
  /**
   * `disk` is what a node persists, and `logWrite` is the `log` in `act.persist({ log })`. A local
   * event, such as a timeout, counts as a message.
   */
  readonly kind: 'state' | 'disk' | 'logWrite' | 'message';
  /** The `type` of a message, such as `RequestVote`. Each type of message has its own fields. */
  readonly messageType?: string;
  readonly type: ts.Type;
}

/**
 * How to recognize each kind of holder: it has `field`, and the declaration of that field is inside
 * one of the types named by `declaredIn`, in one of the `markerFiles`. The first match decides.
 * The disk must come before the state, because it has the state's `id`, too.
 */
const markers = [
  { kind: 'message', field: 'type', declaredIn: ['MessageOf', 'BodyOf', 'LocalEvent'] },
  { kind: 'disk', field: 'log', declaredIn: ['Saved', 'Write'] },
  { kind: 'state', field: 'id', declaredIn: ['NodeState'] },
  { kind: 'logWrite', field: 'upTo', declaredIn: ['LogWrite'] },
] as const;

const markerFiles = ['/lib/node/contract.ts', '/lib/rules/rule.ts'];

/**
 * Lists the holders that a value of this type can be. A union of messages gives one for each.
 * The list is empty if the value can also be another object, which may have any field.
 */
export function listFieldHolders(type: ts.Type, checker: ts.TypeChecker): FieldHolder[] {
  const members = unionMembers(checker.getApparentType(type.getNonNullableType()));
  const holders = members
    .map((member) => recognizeHolder(member, checker))
    .filter((holder) => holder !== undefined);
  return holders.length === members.length ? holders : [];
}

function recognizeHolder(type: ts.Type, checker: ts.TypeChecker): FieldHolder | undefined {
  const marker = markers.find(({ field, declaredIn }) =>
    type.getProperty(field)?.declarations?.some((each) => isInMarkerType(each, declaredIn)),
  );
  if (!marker || isCopy(type)) return undefined;
  if (marker.kind !== 'message') return { kind: marker.kind, type };

  const messageType = messageTypeOf(type, checker);
  return messageType === undefined ? undefined : { kind: 'message', messageType, type };
}

function isInMarkerType(declaration: ts.Declaration, typeNames: readonly string[]): boolean {
  const { fileName } = declaration.getSourceFile();
  const type = ts.findAncestor(declaration, isTypeDeclaration);
  return (
    markerFiles.some((file) => fileName.endsWith(file)) && typeNames.includes(type?.name.text ?? '')
  );
}

const isTypeDeclaration = (node: ts.Node) =>
  ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);

/** A copy such as `{ ...me }` has the declarations of our fields, but belongs to the student. */
function isCopy(type: ts.Type): boolean {
  const flags = type.getSymbol()?.flags ?? 0;
  return (flags & (ts.SymbolFlags.ObjectLiteral | ts.SymbolFlags.Variable)) !== 0;
}

/** The value of a message's `type` field, if the compiler knows it. */
export function messageTypeOf(message: ts.Type, checker: ts.TypeChecker): string | undefined {
  const field = message.getProperty('type');
  const type = field && checker.getTypeOfSymbol(field);
  return type?.isStringLiteral() ? type.value : undefined;
}

export const isSameHolder = (one: FieldHolder, other: FieldHolder): boolean =>
  one.kind === other.kind && one.messageType === other.messageType;

/**
 * Whether any protocol in the program gives the holder this field. The holder's own type may lack
 * it: a helper that takes a `NodeState` can still read `votesGranted`, which our rules write.
 * A protocol is a type that declares a chapter's `state` and `messages`.
 */
export function isFieldOfProtocol(name: string, holder: FieldHolder, program: ts.Program): boolean {
  // Protocols add fields to the state, the disk, and messages, but not to a write of the log.
  if (holder.kind === 'logWrite') return false;

  const checker = program.getTypeChecker();
  const typeOfField = (type: ts.Type, field: string) => {
    const symbol = type.getProperty(field);
    return symbol && checker.getTypeOfSymbol(symbol);
  };
  const declaredTypes = program
    .getSourceFiles()
    .filter((file) => !file.isDeclarationFile)
    .flatMap((file) => file.statements.filter(isTypeDeclaration))
    .map((declaration) => checker.getTypeAtLocation(declaration));

  return declaredTypes.some((protocol) => {
    const state = typeOfField(protocol, 'state');
    const messages = typeOfField(protocol, 'messages');
    const isProtocol = state !== undefined && messages !== undefined;
    if (!isProtocol) return false;

    // A holder that is no message is the state or the disk, which saves fields of the state.
    if (holder.messageType === undefined) return state.getProperty(name) !== undefined;

    const body = typeOfField(messages, holder.messageType);
    if (!body) return false;
    // A protocol doesn't list the sender and the receiver, which every message has.
    return name === 'from' || name === 'to' || body.getProperty(name) !== undefined;
  });
}
