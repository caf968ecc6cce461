// Writes the TypeScript examples of docs/api.md into a folder, so that test/package.long.ts can run
// them against the installed package.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readPackageFile } from '../../../lib/files/root.ts';

/** Writes the examples, and a node for them to import as my-raft.ts. Returns their file names. */
export function writeExamples(folder: string): string[] {
  // Every import from '../../lib/…' becomes an import from the package.
  const nodeSource = readPackageFile('test/plain/figure-2.ts').replace(
    /'\.\.\/\.\.\/lib\/[^']+'/g,
    "'raft-notebook'",
  );
  writeFileSync(join(folder, 'my-raft.ts'), nodeSource);

  const codeBlocks = [...readPackageFile('docs/api.md').matchAll(/^```ts\n(.*?)^```/gms)];
  const names: string[] = [];
  for (const [index, [, code]] of codeBlocks.entries()) {
    const name = `example-${index}.ts`;
    writeFileSync(join(folder, name), code);
    names.push(name);
  }
  return names;
}
