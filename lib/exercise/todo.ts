// A gap of an exercise: what a student still has to write stands as `todo('grant-vote')`.

/** What a node throws when it gets to a gap. */
export class GapError extends Error {
  readonly gap: string;

  constructor(gap: string) {
    super(`The rule ${gap} is still to be written.`);
    this.gap = gap;
  }
}

/**
 * Marks a gap in the rule that it names. Replace the whole call with your code. A run that gets
 * here stops.
 */
export function todo(gap: string): never {
  throw new GapError(gap);
}
