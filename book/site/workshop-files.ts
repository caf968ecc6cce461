// Collects what the browser needs to type-check and run an exercise: every file that it imports, and the library of the
// language.

import { posix } from 'node:path';
import ts from 'typescript';
import type { Texts } from '../../lib/exercise/rule-code.ts';
import { textOf } from '../../lib/root.ts';

/** What runs inside the sandbox next to an exercise. */
const host = 'lib/sandbox/inside.ts';

/** A file, what it imports, and what steps it in the sandbox. */
export function importedBy(file: string): Texts {
  const found = new Set([file, host]);
  for (const each of found) {
    for (const { fileName } of ts.preProcessFile(textOf(each)).importedFiles) {
      if (fileName.startsWith('.')) found.add(posix.join(posix.dirname(each), fileName));
    }
  }
  return Object.fromEntries([...found].map((each) => [each, textOf(each)]));
}

/** The declarations of the language itself, without those of a browser or of Node. */
export function languageFiles(): Texts {
  const found = new Set(['lib.es2023.d.ts']);
  const texts: Record<string, string> = {};
  for (const file of found) {
    const text = textOf(`node_modules/typescript/lib/${file}`);
    texts[file] = text;
    for (const { fileName } of ts.preProcessFile(text).libReferenceDirectives) {
      found.add(`lib.${fileName}.d.ts`);
    }
  }
  return texts;
}
