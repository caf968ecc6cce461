// Decides from which folder the paths of an npm script are meant. npm runs it in the root, wherever it was typed.

import { existsSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';

/** What these name need not exist yet, so it tells nothing. */
const outputFlags = ['--out', '--runs', '--page'];

/** These take a whole command, in which only a word with a dot or a slash is taken for a path. */
const commandFlags = ['--exec', '--build'];

/** The folder where the script was typed, unless the files that it names exist only from the root. */
export function resolveWorkingFolder(
  args: readonly string[],
  typedIn: string,
  root: string,
): string {
  const words = args.flatMap((arg) => /^(--[\w-]+)=(.*)$/s.exec(arg)?.slice(1) ?? arg);
  const paths = words
    .flatMap((word, place) => {
      const flag = words[place - 1] ?? '';
      if (commandFlags.includes(flag)) return word.split(/\s+/).filter((each) => /[./]/.test(each));
      // `capstone` is a name, even if there is such a folder.
      return outputFlags.includes(flag) || word === 'capstone' ? [] : word;
    })
    .filter((path) => !isAbsolute(path));
  const hasAny = (folder: string) => paths.some((path) => existsSync(join(folder, path)));
  return !hasAny(typedIn) && hasAny(root) ? root : typedIn;
}
