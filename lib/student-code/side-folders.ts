// A student's upload may have side folders, such as `test` or `dist`, whose files are not the
// solution. But the name alone proves nothing, because a student may put all their work into a
// folder named `test`. So a folder is a side folder only if its parent has other code, too.

/** A path as its segments, such as `['raft', 'test', 'vote.ts']`. */
type Path = readonly string[];

/** Matches JavaScript, TypeScript, Python, and Go files, even with an extra `.txt`. */
const codeFilePattern = /\.([cm]?[jt]sx?|py|go)(\.txt)?$/i;

/**
 * Takes the paths of all uploaded files and a pattern for the names of side folders. Returns a
 * function that tells whether a path leads through a side folder.
 */
export function createSideFolderMatcher(allPaths: readonly Path[], sideFolderNames: RegExp) {
  // Counts the code files in each folder, including its subfolders. For `raft/test/vote.ts`, the
  // depths 0, 1, and 2 give the root, `raft`, and `raft/test`.
  const codeFileCounts = new Map<string, number>();
  for (const path of allPaths) {
    if (!codeFilePattern.test(path.at(-1) ?? '')) continue;

    for (const depth of path.keys()) {
      const folder = ancestorAt(path, depth);
      codeFileCounts.set(folder, (codeFileCounts.get(folder) ?? 0) + 1);
    }
  }

  return (path: Path): boolean => {
    const folderNames = path.slice(0, -1);
    return folderNames.some((name, depth) => {
      if (!sideFolderNames.test(name)) return false;

      const countInParent = codeFileCounts.get(ancestorAt(path, depth)) ?? 0;
      const countInFolder = codeFileCounts.get(ancestorAt(path, depth + 1)) ?? 0;
      const parentHasOtherCode = countInParent > countInFolder;
      return parentHasOtherCode;
    });
  };
}

/** Joins the first `depth` segments of a path. Depth 0 gives the root, which is `''`. */
const ancestorAt = (path: Path, depth: number) => path.slice(0, depth).join('/');
