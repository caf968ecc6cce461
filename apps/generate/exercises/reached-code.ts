// Finds the parts of a file that some of its code needs, so that a blank or a bug hunt can omit the
// rest. A "part" is a statement at the top level, an imported name, a member of an object or a
// class, or one name in a top-level `const { a, b } = …`.
//
// After `const helpers = { a() {…}, b() {…} }`, the code `helpers.a()` needs `a`, but not `b`. An
// object that is used in any other way, as in `f(helpers)`, "escapes", and all of it is needed.

import ts from 'typescript';
import type { ParsedFile } from './parsed-file.ts';
import {
  findTopLevelStatement,
  isWrapper,
  keyOf,
  listDeclarations,
  listDescendants,
  unwrap,
} from './parsed-file.ts';

/** An object literal or a class. A class also stands for its instances. */
type Container = ts.ObjectLiteralExpression | ts.ClassLikeDeclaration;

/** Returns the roots, and the parts that they need. Code that `isSkipped` accepts needs nothing. */
export function findReachedCode(
  file: ParsedFile,
  roots: readonly ts.Node[],
  isSkipped: (node: ts.Node) => boolean = () => false,
): ReadonlySet<ts.Node> {
  const reached = new Set(roots);
  const visit = (node: ts.Node): void => {
    if (isSkipped(node)) return;

    const needed = [...listNamedParts(file, node), ...listUsedMembers(file, node)];
    for (const part of needed) reached.add(part);
    ts.forEachChild(node, (child) => {
      if (!isOptionalPart(child)) visit(child);
    });
  };

  // A loop over a Set also visits what is added on the way.
  for (const part of reached) visit(part);
  return reached;
}

/** Lists a statement and all its parts, as the roots for code that other files may use. */
export function listWholeStatement(file: ParsedFile, statement: ts.Statement): ts.Node[] {
  const nodes = listDescendants(statement);
  const members = nodes.flatMap((node) => listAllMembers(file, findContainer(file, node)));
  return [statement, ...nodes.filter(isOptionalPart), ...members];
}

/** Whether a node may be omitted from a statement that stays. */
export function isOptionalPart(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isBindingElement(node) && ts.isObjectBindingPattern(parent)) {
    // Without `a`, the `rest` in `{ a, ...rest }` would have one more field.
    const hasRest = parent.elements.some(({ dotDotDotToken }) => dotDotDotToken);
    return isTopLevelConstant(parent.parent) && !hasRest;
  }

  // A base class may call any method, and an interface may require it.
  if (ts.isClassLike(parent) && parent.heritageClauses) return false;
  const isMember = ts.isObjectLiteralElement(node) || ts.isClassElement(node);
  return isMember && keyOf(node) !== undefined;
}

const isTopLevelConstant = (node: ts.Node): node is ts.VariableDeclaration =>
  ts.isVariableDeclaration(node) &&
  (node.parent.flags & ts.NodeFlags.Const) !== 0 &&
  ts.isSourceFile(node.parent.parent.parent);

/** False for a name that is being declared, and for the name of a field, as in `me.log`. */
export function isReference(node: ts.Node): node is ts.Identifier {
  if (!ts.isIdentifier(node)) return false;

  const { parent } = node;
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  if (ts.isQualifiedName(parent)) return parent.left === node;
  if (ts.isBindingElement(parent) && parent.propertyName === node) return false;
  return !('name' in parent && parent.name === node);
}

/** If a node is a name from the top level, lists the parts that declare it. */
export function listNamedParts(file: ParsedFile, node: ts.Node): ts.Node[] {
  if (!isReference(node)) return [];

  // A type and a value may share a name.
  const declarations = listDeclarations(file, node);
  const types = declarations.filter(
    (each) => ts.isInterfaceDeclaration(each) || ts.isTypeAliasDeclaration(each),
  );
  const meansType = ts.isPartOfTypeNode(node) || ts.isExpressionWithTypeArguments(node.parent);
  const meant = meansType && types.length > 0 ? types : declarations;

  return meant.flatMap((declaration): ts.Node[] => {
    const statement = findTopLevelStatement(declaration);
    if (!statement || ts.findAncestor(declaration.parent, ts.isFunctionLike)) return [];
    if (ts.isImportDeclaration(statement)) return [declaration];
    return [statement, ts.findAncestor(declaration, isPartOrStatement) ?? statement];
  });
}

const isPartOrStatement = (node: ts.Node) => ts.isSourceFile(node.parent) || isOptionalPart(node);

/** If a node is a container, or takes a name out of one, lists the members that it needs. */
function listUsedMembers(file: ParsedFile, node: ts.Node): ts.Node[] {
  if (ts.isBindingElement(node)) {
    const source = ts.isVariableDeclaration(node.parent.parent) && node.parent.parent.initializer;
    const container = source ? findContainer(file, source) : undefined;
    const key = node.dotDotDotToken ? undefined : keyOf({ name: node.propertyName ?? node.name });
    return listAllMembers(file, container, key);
  }

  const container = findContainer(file, node);
  if (!container || isFollowedFurther(node)) return [];

  const access = parseAccess(node.parent);
  const members = access?.object === node ? listMembers(container, access.key) : [];
  return members.length > 0 ? members : listAllMembers(file, container);
}

/** Whether the code around a container only passes it on, in a way that `findContainer` follows. */
function isFollowedFurther(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isPartOfTypeNode(node) || isWrapper(parent)) return true;
  if (ts.isNewExpression(parent)) return parent.expression === node;
  if (ts.isVariableDeclaration(parent)) {
    return ts.isObjectBindingPattern(parent.name) || isTopLevelConstant(parent);
  }

  // A declared type may require all members of a nested object. See `narrowType` in blank.ts.
  const isField = ts.isPropertyAssignment(parent) && isOptionalPart(parent);
  return isField && !ts.findAncestor(parent, (each) => findDeclaredType(each) !== undefined);
}

/** Finds the `T` in `const name: T = …` or in `… satisfies T`. */
export const findDeclaredType = (node: ts.Node): ts.TypeNode | undefined =>
  ts.isVariableDeclaration(node) || ts.isSatisfiesExpression(node) ? node.type : undefined;

/** Finds the container that an expression stands for, as far as the source tells. */
export function findContainer(file: ParsedFile, wrapped: ts.Node): Container | undefined {
  const node = unwrap(wrapped);
  if (ts.isObjectLiteralExpression(node) || ts.isClassExpression(node)) return node;
  if (ts.isNewExpression(node)) return findContainer(file, node.expression);

  if (node.kind === ts.SyntaxKind.ThisKeyword) {
    const member = ts.findAncestor(
      node,
      (each) => ts.isClassElement(each) || (ts.isFunctionLike(each) && !ts.isArrowFunction(each)),
    );
    return ts.findAncestor(member, isContainer);
  }

  if (isReference(node)) {
    const declarations = listDeclarations(file, node);
    const initializer = declarations.find(isTopLevelConstant)?.initializer;
    return initializer ? findContainer(file, initializer) : declarations.find(ts.isClassLike);
  }

  const access = parseAccess(node);
  const outer = access && findContainer(file, access.object);
  const member = outer && listMembers(outer, access.key).at(-1);
  return member && findNestedContainer(file, member);
}

const isContainer = (node: ts.Node): node is Container =>
  ts.isObjectLiteralExpression(node) || ts.isClassLike(node);

const findNestedContainer = (file: ParsedFile, member: ts.Node): Container | undefined =>
  ts.isPropertyAssignment(member) ? findContainer(file, member.initializer) : undefined;

/** Splits `object.key` or `object['key']`. */
function parseAccess(node: ts.Node): { object: ts.Node; key: string } | undefined {
  if (ts.isPropertyAccessExpression(node)) return { object: node.expression, key: node.name.text };
  if (ts.isQualifiedName(node)) return { object: node.left, key: node.right.text };
  if (!ts.isElementAccessExpression(node)) return undefined;

  const { expression: object, argumentExpression: key } = node;
  return ts.isStringLiteralLike(key) ? { object, key: key.text } : undefined;
}

/** Lists a container's members, or those with this key, such as a getter and its setter. */
export function listMembers(container: Container, key?: string) {
  const members = ts.isClassLike(container) ? container.members : container.properties;
  return [...members].filter((member) => key === undefined || keyOf(member) === key);
}

/** Like `listMembers`, but also lists the members of the objects that those hold. */
function listAllMembers(file: ParsedFile, container?: Container, key?: string): ts.Node[] {
  return (container ? listMembers(container, key) : []).flatMap((member) => [
    member,
    ...listAllMembers(file, findNestedContainer(file, member)),
  ]);
}
