// Tells a project's folders of tests and compiled files from a folder that has such a name, but holds the whole work.

/**
 * Whether a path leads through a folder with one of these `names` that has code beside it. `all` are the paths of everything that was
 * handed in, each as its folders and then its name.
 */
export function createSideFolderMatcher(all: readonly (readonly string[])[], names: RegExp) {
  const codeFiles = new Map<string, number>();
  for (const path of all) {
    if (!/\.([cm]?[jt]sx?|py|go)(\.txt)?$/i.test(path.at(-1) ?? '')) continue;
    for (const depth of path.keys()) {
      codeFiles.set(folderAt(path, depth), (codeFiles.get(folderAt(path, depth)) ?? 0) + 1);
    }
  }
  return (path: readonly string[]): boolean => {
    const countAt = (depth: number) => codeFiles.get(folderAt(path, depth)) ?? 0;
    return path
      .slice(0, -1)
      .some((name, depth) => names.test(name) && countAt(depth) > countAt(depth + 1));
  };
}

const folderAt = (path: readonly string[], depth: number) => path.slice(0, depth).join('/');
