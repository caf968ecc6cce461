// Finds the field that the compiler blames if an object doesn't fit. The first line of its
// message is about the whole object, and only the later ones lead to the field:
//
//   Type '{ … }' is not assignable to type 'Snapshot'.
//     Types of property 'lastIncludedTerm' are incompatible.
//       Type 'number | undefined' is not assignable to type 'number'.

export interface WrongField {
  /** The field's name, with dots if it is nested: `snapshot.lastIncludedTerm`. */
  readonly path: string;
  /** The field's type, as the compiler writes it. Both types are undefined if it gives none. */
  readonly actual: string | undefined;
  readonly expected: string | undefined;
}

const fieldPattern = /(?:Types of property|The types of|Property) '(.+?)' (?:are|is) incompatible/g;

const typesPattern = /Type '(.+)' is not assignable to type '(.+?)'\./;

export function findWrongField(message: string): WrongField | undefined {
  const fields = [...message.matchAll(fieldPattern)];
  const innermost = fields.at(-1);
  if (!innermost) return undefined;

  const [, actual, expected] = typesPattern.exec(message.slice(innermost.index)) ?? [];
  return { path: fields.map(([, name]) => name).join('.'), actual, expected };
}
