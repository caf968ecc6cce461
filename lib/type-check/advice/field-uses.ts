// Lists where a student's files read and write fields, so that unknown-fields.ts can find a field
// that is written but never read, or the reverse. Each use records which holder it belongs to.
// A holder is an object whose fields our code defines: a node's state, a message, or what the node
// persists to its disk (see field-holders.ts).

import ts from 'typescript';
import type { FieldHolder } from './field-holders.ts';
import { listFieldHolders, isSameHolder, messageTypeOf } from './field-holders.ts';
import { matchAssignment, matchMethodCall, unionMembers } from './fix.ts';

export interface FieldUse {
  readonly access: 'read' | 'write';
  /** The field's name. Undefined if it could be any field, as in `me[key]`. */
  readonly name: string | undefined;
  /** The name in the source. */
  readonly node: ts.Node;
  /** The holders that the object can be. Empty for any other object. */
  readonly holders: readonly FieldHolder[];
  /** True if the types leave open whether the object is a holder, as for an untyped parameter. */
  readonly mayBeHolder?: boolean;
  /** True if we only suppose that the field is used, as in `lookUp(me, 'seen')`. */
  readonly isGuess?: boolean;
  /** Where the field is declared. For a field of an object literal, that is in the literal. */
  readonly declaration?: ts.Declaration | undefined;
}

export interface FieldUses {
  readonly uses: readonly FieldUse[];
  /** The holders whose fields are all copied elsewhere, as in `act.reply({ ...request, type })`. */
  readonly copied: readonly FieldHolder[];
}

interface StudentCode {
  readonly checker: ts.TypeChecker;
  readonly files: readonly ts.SourceFile[];
}

export function listFieldUses(code: StudentCode): FieldUses {
  const uses: FieldUse[] = [];
  const copied: FieldHolder[] = [];

  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) || ts.isImportDeclaration(node)) return;
    uses.push(...listUsesByName(node, code), ...listWritesByValue(node, code));
    copied.push(...listCopiedHolders(node, code));
    ts.forEachChild(node, visit);
  };
  code.files.forEach(visit);

  return { uses, copied };
}

/** Finds the uses that name a field of an existing object, such as `me.seen` or `'seen' in me`. */
function listUsesByName(node: ts.Node, code: StudentCode): FieldUse[] {
  const { checker } = code;
  const usesOf = (owner: ts.Node, key: ts.Node, accesses: readonly FieldUse['access'][]) => {
    const type = checker.getTypeAtLocation(unwrap(owner));
    const holders = listFieldHolders(type, checker);

    return namesOf(key, checker).flatMap((name) => {
      const declaration = declarationOf(name, type, checker);
      const mayBeHolder = holders.length === 0 && mayDescribeHolder(declaration, code);
      return accesses.map((access) => ({
        access,
        name,
        node: key,
        holders,
        mayBeHolder,
        declaration,
      }));
    });
  };

  if (ts.isPropertyAccessExpression(node)) {
    return usesOf(node.expression, node.name, accessesAt(node));
  }
  if (ts.isElementAccessExpression(node)) {
    return usesOf(node.expression, node.argumentExpression, accessesAt(node));
  }
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.InKeyword) {
    return usesOf(node.right, node.left, ['read']);
  }

  // `const { seen } = me`, or a parameter `{ seen }`.
  if (ts.isBindingElement(node) && ts.isObjectBindingPattern(node.parent) && !node.dotDotDotToken) {
    return usesOf(node.parent, node.propertyName ?? node.name, ['read']);
  }

  // `({ seen } = me)`.
  const assignment = matchAssignment(node);
  if (assignment && ts.isObjectLiteralExpression(assignment.left)) {
    return assignment.left.properties.flatMap(({ name }) =>
      name ? usesOf(assignment.right, name, ['read']) : [],
    );
  }

  // A function that gets a holder and a name, such as `Reflect.get(me, 'seen')`, may do either.
  const [owner, key] = ts.isCallExpression(node) ? node.arguments : [];
  if (owner && key && ts.isStringLiteralLike(key)) {
    return usesOf(owner, key, ['read', 'write'])
      .filter(({ holders }) => holders.length > 0)
      .map((use) => ({ ...use, isGuess: true }));
  }

  return [];
}

/**
 * Decides whether the code around `me.count` reads it, writes it, or both. The statement
 * `me.count++` only writes, because the old value goes nowhere but back into the field.
 */
function accessesAt(field: ts.Node): FieldUse['access'][] {
  const node = outermostWrapper(field);
  const { parent } = node;
  if (isAssignmentTarget(node) || ts.isDeleteExpression(parent)) return ['write'];
  if (!isUpdatedBy(parent, node)) return ['read'];

  const isResultUnused = ts.isExpressionStatement(outermostWrapper(parent).parent);
  return isResultUnused ? ['write'] : ['read', 'write'];
}

/** Whether a node is the left side of `=`, or a part of a pattern there: `[me.a, me.b] = pair`. */
function isAssignmentTarget(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isArrayLiteralExpression(parent) || ts.isSpreadElement(parent)) {
    return isAssignmentTarget(parent);
  }
  if (ts.isPropertyAssignment(parent) || ts.isSpreadAssignment(parent)) {
    return isAssignmentTarget(parent.parent);
  }
  if (ts.isForOfStatement(parent) || ts.isForInStatement(parent)) {
    return parent.initializer === node;
  }
  return matchAssignment(parent)?.left === node;
}

/** Whether an operation is `++`, `--`, or a compound assignment such as `+=` or `??=`. */
function isUpdatedBy(operation: ts.Node, target: ts.Node): boolean {
  const { PlusPlusToken, MinusMinusToken, FirstCompoundAssignment, LastCompoundAssignment } =
    ts.SyntaxKind;
  if (ts.isPrefixUnaryExpression(operation) || ts.isPostfixUnaryExpression(operation)) {
    return operation.operator === PlusPlusToken || operation.operator === MinusMinusToken;
  }
  if (!ts.isBinaryExpression(operation) || operation.left !== target) return false;

  const { kind } = operation.operatorToken;
  return kind >= FirstCompoundAssignment && kind <= LastCompoundAssignment;
}

/**
 * Lists the fields that are written by passing, assigning, or returning one of the student's object
 * literals. `act.persist({ vote })` writes `vote` to the disk, and so does
 * `act.persist({ ...fields })` after `const fields = { vote }`.
 */
function listWritesByValue(node: ts.Node, code: StudentCode): FieldUse[] {
  if (!ts.isExpression(node) || isAssignmentTarget(node)) return [];

  const { checker, files } = code;
  const type = checker.getTypeAtLocation(node);

  // The value's fields come from two sources. Its type leads to the student's literals, even
  // through a variable. But a literal that spreads an untyped value has no type, so we also read
  // its syntax.
  const writtenMembers = ts.isObjectLiteralExpression(node) ? node.properties : [];
  const membersOfType = unionMembers(type)
    .flatMap((member) => member.getProperties())
    .flatMap((field) => field.declarations ?? [])
    .filter(ts.isObjectLiteralElement)
    .filter((declaration) => files.includes(declaration.getSourceFile()));
  const members = new Set([...writtenMembers, ...membersOfType]);
  if (members.size === 0) return [];

  // A value that goes nowhere writes nothing. But we can't follow an untyped value to its uses, so
  // its own type, `any`, serves as a destination that may be any holder.
  const isUntyped = (type.flags & ts.TypeFlags.Any) !== 0;
  const fallbackDestination = isUntyped ? type : undefined;
  const destination = findDestinationType(node, checker) ?? fallbackDestination;
  if (!destination) return [];

  // Of all the messages that the destination accepts, the value's `type` field selects one.
  const messageType = messageTypeOf(type, checker);
  const holders = listFieldHolders(destination, checker).filter(
    (each) => each.kind !== 'message' || !messageType || each.messageType === messageType,
  );

  return [...members].flatMap((member) => {
    const { name: key } = member;
    if (!key) return [];

    return namesOf(key, checker).map((name): FieldUse => {
      const expectedField = declarationOf(name, destination, checker);
      // A generic function takes the literal's own type, which says nothing about where it goes.
      const expectsLiteralItself = expectedField === member;
      const isDestinationUnclear = expectsLiteralItself || mayDescribeHolder(expectedField, code);
      const mayBeHolder = holders.length === 0 && isDestinationUnclear;
      return { access: 'write', name, node: key, holders, mayBeHolder, declaration: member };
    });
  });
}

/** Finds the type that is expected where a value is passed, assigned, or returned. */
function findDestinationType(value: ts.Expression, checker: ts.TypeChecker): ts.Type | undefined {
  const node = outermostWrapper(value);

  // `Object.assign(me, { seen })` writes to its first argument.
  const call = matchMethodCall(node.parent);
  const [target] = call?.args ?? [];
  const isObjectAssign = call?.name === 'assign' && call.owner.getText() === 'Object';
  if (isObjectAssign && target && target !== node) {
    return checker.getTypeAtLocation(unwrap(target));
  }

  return ts.isExpression(node) ? checker.getContextualType(node) : undefined;
}

/** Finds a holder whose fields all go to another object: by `...`, or as in `act.persist(me)`. */
function listCopiedHolders(node: ts.Node, { checker }: StudentCode): FieldHolder[] {
  const holdersAt = (each: ts.Node) => listFieldHolders(checker.getTypeAtLocation(each), checker);
  // `const { type, ...rest } = request` copies the request's fields into `rest`.
  if (ts.isBindingElement(node) && node.dotDotDotToken) return holdersAt(node.parent);
  if (!ts.isExpression(node)) return [];

  const sources = holdersAt(node);
  if (sources.length === 0) return [];

  const destination = findDestinationType(node, checker);
  const targets = destination ? listFieldHolders(destination, checker) : [];
  const isSpread = ts.isSpreadAssignment(outermostWrapper(node).parent);
  if (!isSpread && targets.length === 0) return [];

  return sources.filter((source) => {
    // A spread message always counts, because the literal around it may give it another `type`.
    if (isSpread && source.kind === 'message') return true;

    // Restoring the state from the disk doesn't count, since unknown-fields.ts assumes it anyway.
    if (source.kind === 'disk' && targets.some(({ kind }) => kind === 'state')) return false;

    // Fields that stay in the same holder, as when `me` is passed as a state, go nowhere new.
    return !targets.some((target) => isSameHolder(source, target));
  });
}

/** The names that a key can stand for. `undefined` stands for any name. */
function namesOf(key: ts.Node, checker: ts.TypeChecker): (string | undefined)[] {
  if (ts.isComputedPropertyName(key)) return namesOf(key.expression, checker);

  // In `me[key]`, `key in me`, and `{ [key]: 1 }`, `key` is a variable, and not the field's name.
  const isEvaluated = [
    ts.isElementAccessExpression,
    ts.isBinaryExpression,
    ts.isComputedPropertyName,
  ].some((isKind) => isKind(key.parent));
  if (ts.isStringLiteralLike(key)) return [key.text];
  if (ts.isMemberName(key) && !isEvaluated) return [key.text];

  // The key is computed, so its type tells which names it can have, as in `'term' | 'votedFor'`.
  return unionMembers(checker.getTypeAtLocation(key)).map((type) =>
    type.isStringLiteral() ? type.value : undefined,
  );
}

function declarationOf(name: string | undefined, owner: ts.Type, checker: ts.TypeChecker) {
  if (name === undefined) return undefined;
  return checker.getApparentType(owner.getNonNullableType()).getProperty(name)?.declarations?.[0];
}

/**
 * Whether an object that has no holder's type may still be one, judging by a field's declaration.
 * It may if the field has none, or if the student declared it in a type: a helper can take the
 * state as `{ seen?: number }`. A field of a literal, a class, or one of our types rules it out.
 */
function mayDescribeHolder(declaration: ts.Declaration | undefined, { files }: StudentCode) {
  if (!declaration) return true;
  const isInType = ts.isPropertySignature(declaration) || ts.isBindingElement(declaration);
  return isInType && files.includes(declaration.getSourceFile());
}

/** Whether a node only wraps a value, and declares no field for it: `(me)`, `me!`, `me as any`. */
function isWrapper(
  node: ts.Node,
): node is ts.ParenthesizedExpression | ts.NonNullExpression | ts.AssertionExpression {
  if (ts.isAssertionExpression(node)) return node.type.kind === ts.SyntaxKind.AnyKeyword;
  return ts.isParenthesizedExpression(node) || ts.isNonNullExpression(node);
}

const unwrap = (node: ts.Node): ts.Node => (isWrapper(node) ? unwrap(node.expression) : node);

const outermostWrapper = (node: ts.Node): ts.Node =>
  isWrapper(node.parent) ? outermostWrapper(node.parent) : node;
