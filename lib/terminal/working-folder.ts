// npm runs a script in the root of the package, wherever the user typed the command. So a relative
// path among the arguments may be meant from either folder. This file decides between the two, by
// looking at where the named files exist.

import { existsSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';

/** The files that these flags name need not exist yet, so they are no evidence. */
const outputFlags = ['--out', '--runs', '--page'];

/** These flags take a whole command, such as `python3 raft.py`. */
const commandFlags = ['--exec', '--build'];

/** Returns the folder where the user typed, unless the named files exist only from the root. */
export function resolveWorkingFolder(
  args: readonly string[],
  userFolder: string,
  root: string,
): string {
  const relativePaths = listPossiblePaths(args).filter((path) => !isAbsolute(path));
  const hasAnyPath = (folder: string) =>
    relativePaths.some((path) => existsSync(join(folder, path)));

  if (hasAnyPath(userFolder)) return userFolder;
  return hasAnyPath(root) ? root : userFolder;
}

/** Lists the arguments that may name an existing file. Flags may stay in, as they match no file. */
function listPossiblePaths(args: readonly string[]): string[] {
  const tokens = args.flatMap(splitFlagFromValue);

  const paths: string[] = [];
  for (const [position, token] of tokens.entries()) {
    const previous = tokens[position - 1] ?? '';
    if (outputFlags.includes(previous)) continue;

    // `capstone` names an assignment, even if there is such a folder.
    if (token === 'capstone') continue;

    if (commandFlags.includes(previous)) {
      // Within a command, only a word with a dot or a slash is taken for a path.
      paths.push(...token.split(/\s+/).filter((word) => /[./]/.test(word)));
    } else {
      paths.push(token);
    }
  }
  return paths;
}

/** Splits `--out=a.json` into `--out` and `a.json`. Any other argument stays whole. */
function splitFlagFromValue(arg: string): string[] {
  const match = /^(--[\w-]+)=(.*)$/s.exec(arg);
  return match ? match.slice(1) : [arg];
}
