// A course platform, such as Canvas or Moodle, names each file in a class's download after the
// student who handed it in. These types hold what platforms.ts and canvas.ts read from such a name.

export interface Student {
  readonly name: string;
  readonly id: string;
  /** Set if the file's name fits several user IDs. Then `id` is empty. */
  readonly possibleIds?: readonly string[];
  readonly isLate?: boolean;
  /** Set if we can export grades for the platform that the download is from. */
  readonly platform?: 'canvas' | 'moodle';
  /** Canvas's ID of one uploaded file. */
  readonly attachment?: string | undefined;
}

/** What the name of an item at the top of a download says. */
export interface UploadOrigin {
  /** The same for all items of one submission. */
  readonly key: string;
  readonly student?: Student;
  /** The name that the student gave the item, if the platform has renamed it. */
  readonly studentFileName?: string | undefined;
}
