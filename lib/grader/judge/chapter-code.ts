// The checks, goals, and attacks of an instructor's own chapter are code, and may have bugs. If one
// of them throws, nobody knows what the student's node has earned, so that must not become a grade.

/** An exception in the `chapter.ts` of an instructor's own chapter. */
export class ChapterCodeError extends Error {
  /** The line that throws, such as `21-witness/chapter.ts:40`. */
  readonly place: string;

  constructor(place: string, { message }: Error) {
    super(
      `${place}: The chapter's own code throws, so there is no grade: ${message.replace(/\.$/, '')}. The chapter's author has to correct that line. To fail a node, a goal calls \`missGoal\`, and an attack calls \`beaten\` or \`failsJob\`.`,
    );
    this.place = place;
  }
}

/** Matches the place in a stack frame such as `at play (/course/21-witness/chapter.ts:40:7)`. */
const chapterPlacePattern = /[\\/]([2-9]\d-[^\\/]+[\\/]chapter\.ts:\d+)/;

/** Matches the frame of a built-in function, such as `at Array.reduce (<anonymous>)`. */
const builtInFramePattern = /\(<anonymous>\)$/;

/**
 * Throws ChapterCodeError if the chapter's own code has thrown this error. What our functions throw
 * for a script, as `missGoal` does, or `deliver` if there is no such message, is about the node.
 */
export function rethrowIfFromChapter(error: unknown): void {
  if (error instanceof ChapterCodeError) throw error;
  if (!(error instanceof Error)) return;

  // The message may quote a student's text, which must not be taken for a frame.
  const frames =
    error.stack
      ?.split(error.message || '\0')
      .at(-1)
      ?.split('\n') ?? [];
  const thrower = frames.find((line) => /^\s+at /.test(line) && !builtInFramePattern.test(line));
  const place = chapterPlacePattern.exec(thrower ?? '')?.[1];
  if (place !== undefined) throw new ChapterCodeError(place, error);
}
