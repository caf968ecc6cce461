// Writes the examples of docs/api.md into a folder, beside a Raft that imports the package.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPackageFile } from '../../../lib/root.ts';

/** Returns the names of the files. */
export function writeExamples(folder: string): string[] {
  const node = readPackageFile('test/plain/figure-2.ts').replace(
    /'\.\.\/\.\.\/lib\/[^']+'/g,
    "'raft-notebook'",
  );
  writeFileSync(join(folder, 'my-raft.ts'), node);
  return [...readPackageFile('docs/api.md').matchAll(/^```ts\n(.*?)^```/gms)].map(
    ([, code], place) => {
      writeFileSync(join(folder, `example-${place}.ts`), code);
      return `example-${place}.ts`;
    },
  );
}
