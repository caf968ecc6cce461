// Marks the HTML and Markdown files that we write, so that a command can tell them from a user's
// own files before it overwrites one.

export type MarkedKind = 'result' | 'story' | 'worksheet' | 'page';

/** The mark is the last line of such a file. It is a comment, so readers don't see it. */
export const formatFileMark = (kind: MarkedKind): string => `<!-- raft-notebook ${kind} -->`;
