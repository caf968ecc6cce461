// A test has a title for people, and a name, by which points.json and a test's ID refer to it.

/** Returns the name for a title: 'Elects one of five' becomes `elects-one-of-five`. */
export function slugify(title: string): string {
  // A word is a letter or digit of any script, followed by letters, digits, and combining marks.
  const word = /[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu;
  return hyphenate(title.toLowerCase().normalize().match(word));
}

/** A title without any words is called `test`. */
export const hyphenate = (words: readonly string[] | null): string =>
  (words ?? ['test']).join('-').slice(0, 200);
