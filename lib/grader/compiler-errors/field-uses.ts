// Lists where a student's files read and write fields, and to which holder each field belongs.
// field-holders.ts says what a holder is, and unknown-fields.ts draws the conclusions.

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
    uses.push(...usesByName(node, code), ...writesByValue(node, code));
    copied.push(...holdersCopiedAt(node, code));
    ts.forEachChild(node, visit);
  };
  code.files.forEach(visit);

  return { uses, copied };
}

/** Finds the uses that name a field of an existing object, such as `me.seen` or `'seen' in me`. */
function usesByName(node: ts.Node, code: StudentCode): FieldUse[] {
  const { checker } = code;
  const usesOf = (owner: ts.Node, key: ts.Node, accesses: readonly FieldUse['access'][]) => {
    const type = checker.getTypeAtLocation(withoutWrappers(owner));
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
  const node = withWrappers(field);
  const { parent } = node;
  if (isAssignmentTarget(node) || ts.isDeleteExpression(parent)) return ['write'];
  if (!isUpdatedBy(parent, node)) return ['read'];

  const isResultUnused = ts.isExpressionStatement(withWrappers(parent).parent);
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
 * Finds the fields of the student's object literals that a value brings to where it is used. So
 * `act.persist({ vote })` writes `vote` to the disk, and so does `act.persist({ ...fields })`
 * after `const fields = { vote }`.
 */
function writesByValue(node: ts.Node, code: StudentCode): FieldUse[] {
  if (!ts.isExpression(node) || isAssignmentTarget(node)) return [];

  const { checker, files } = code;
  const type = checker.getTypeAtLocation(node);
  const members = new Set([
    // A literal that spreads an untyped value has no type either, so take its fields as written.
    ...(ts.isObjectLiteralExpression(node) ? node.properties : []),
    ...unionMembers(type)
      .flatMap((each) => each.getProperties())
      .flatMap(({ declarations = [] }) => declarations)
      .filter(ts.isObjectLiteralElement)
      .filter((each) => files.includes(each.getSourceFile())),
  ]);
  if (members.size === 0) return [];

  // Nobody can follow an untyped literal to its uses, so it may end up anywhere.
  const isUntypedLiteral = (type.flags & ts.TypeFlags.Any) !== 0;
  const destination = destinationOf(node, checker) ?? (isUntypedLiteral ? type : undefined);
  if (!destination) return [];

  const messageType = messageTypeOf(type, checker);
  const holders = listFieldHolders(destination, checker).filter(
    (each) => each.kind !== 'message' || !messageType || each.messageType === messageType,
  );

  return [...members].flatMap((member) => {
    const { name: key } = member;
    if (!key) return [];

    return namesOf(key, checker).map((name): FieldUse => {
      // A generic function takes the literal's own type, which says nothing about where it goes.
      const wanted = declarationOf(name, destination, checker);
      const isOpen = wanted === member || mayDescribeHolder(wanted, code);
      const mayBeHolder = holders.length === 0 && isOpen;
      return { access: 'write', name, node: key, holders, mayBeHolder, declaration: member };
    });
  });
}

/** The type of the place to which a value is passed, assigned, or returned, if it has one. */
function destinationOf(value: ts.Expression, checker: ts.TypeChecker): ts.Type | undefined {
  const node = withWrappers(value);
  const call = matchMethodCall(node.parent);
  const [target] = call?.given ?? [];
  const isObjectAssign = call?.name === 'assign' && call.owner.getText() === 'Object';
  if (isObjectAssign && target && target !== node) {
    return checker.getTypeAtLocation(withoutWrappers(target));
  }

  return ts.isExpression(node) ? checker.getContextualType(node) : undefined;
}

/** Finds a holder whose fields all go to another object: by `...`, or as in `act.persist(me)`. */
function holdersCopiedAt(node: ts.Node, { checker }: StudentCode): FieldHolder[] {
  const holdersAt = (each: ts.Node) => listFieldHolders(checker.getTypeAtLocation(each), checker);
  if (ts.isBindingElement(node) && node.dotDotDotToken) return holdersAt(node.parent);
  if (!ts.isExpression(node)) return [];

  const sources = holdersAt(node);
  if (sources.length === 0) return [];

  const destination = destinationOf(node, checker);
  const targets = destination ? listFieldHolders(destination, checker) : [];
  const isSpread = ts.isSpreadAssignment(withWrappers(node).parent);
  if (!isSpread && targets.length === 0) return [];

  return sources.filter((source) => {
    // The literal around a message's fields may give them another `type`.
    if (isSpread && source.kind === 'message') return true;
    // That the disk goes into the state is no news: see `reaches` in unknown-fields.ts.
    if (source.kind === 'disk' && targets.some(({ kind }) => kind === 'state')) return false;
    return !targets.some((target) => isSameHolder(source, target));
  });
}

/** The names that a key can stand for. `undefined` stands for any name. */
function namesOf(key: ts.Node, checker: ts.TypeChecker): (string | undefined)[] {
  if (ts.isComputedPropertyName(key)) return namesOf(key.expression, checker);

  const isEvaluated = [
    ts.isElementAccessExpression,
    ts.isBinaryExpression,
    ts.isComputedPropertyName,
  ].some((is) => is(key.parent));
  if (ts.isStringLiteralLike(key) || (ts.isMemberName(key) && !isEvaluated)) return [key.text];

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
 * state as `{ seen?: number }`. A field of a literal, a class, or one of our types rules that out.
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

const withoutWrappers = (node: ts.Node): ts.Node =>
  isWrapper(node) ? withoutWrappers(node.expression) : node;

const withWrappers = (node: ts.Node): ts.Node =>
  isWrapper(node.parent) ? withWrappers(node.parent) : node;
