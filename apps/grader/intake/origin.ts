// Who has handed in a file, as far as its name in a download tells.

export interface Student {
  readonly name: string;
  readonly id: string;
  /** Set if the name of the file does not tell which of these it is. Then `id` is empty. */
  readonly possibleIds?: readonly string[];
  readonly isLate?: boolean;
  /** Set if grades can be taken back to where the download is from. */
  readonly platform?: 'canvas' | 'moodle';
  /** Canvas's number of a file that was handed in. */
  readonly attachment?: string | undefined;
}

/** What the name of an item at the top of a download says. */
export interface UploadOrigin {
  /** The same for all items of one submission. */
  readonly key: string;
  readonly student?: Student;
  /** What the student has called it, if the platform has renamed it. */
  readonly studentFileName?: string | undefined;
}
