// Edits one of our files in memory, and loads a chapter as if the edit were on the disk.

import fs from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../../../lib/root.ts';
import { openStepper } from '../../../../lib/stepper/open.ts';
import { readPackageModule } from '../../../../lib/stepper/sources.ts';
import { transform } from '../../../../tools/transform.js';

export async function withEdit(file: string, text: string, use, name = file.split('/')[1]) {
  // Or the stepper would keep the edited text, and show it in other tests.
  readPackageModule(file);
  const path = join(packageRoot, file);
  const [read, load, cached] = [fs.readFileSync, require.extensions['.ts'], { ...require.cache }];
  const forget = () => {
    for (const key of Object.keys(require.cache))
      if (key.startsWith(join(packageRoot, 'chapters')) && key >= join(path, '..'))
        delete require.cache[key];
  };
  fs.readFileSync = (each, options) => (each === path ? text : read(each, options));
  require.extensions['.ts'] = (loaded, each) =>
    each === path
      ? loaded._compile(transform(text, path, { sourcemap: 'inline' }), path)
      : load(loaded, each);
  forget();
  try {
    return await use(require(join(packageRoot, 'chapters', name, 'teaching/chapter.ts')).chapter);
  } finally {
    [fs.readFileSync, require.extensions['.ts']] = [read, load];
    forget();
    Object.assign(require.cache, cached);
  }
}

/** What the command prints, without line breaks. */
export async function printChapter(chapter, flags: object = { print: true }): Promise<string> {
  let text = '';
  await openStepper(chapter, flags, { write: (more) => (text += more) });
  return text.replace(/\s+/g, ' ');
}
