// The files that npm, Git, and an editor need in a student's project, whether it has the book's
// exercises or is the handout of an instructor's own chapter.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildAllowScripts, readTsxVersion } from './package-source.ts';

/** The content of each file, by its path in the project. */
export type ProjectFiles = Record<string, string | Buffer>;

/** Returns the paths of the files that it has written. */
export function writeMissingFiles(folder: string, files: ProjectFiles): string[] {
  const missing = Object.entries(files).filter(([file]) => !existsSync(join(folder, file)));
  for (const [file, content] of missing) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), content, { flag: 'wx' });
  }
  return missing.map(([file]) => file);
}

/** For the README. It mentions Windows, because the guide arrives only with `npm install`. */
export const studentGuideNote = `If you are new here, run \`npm install\`, and then \`npx raft-notebook notebook student-guide\`, which prints the address of the student guide.
In Windows PowerShell, type \`npm.cmd\` and \`npx.cmd\` in place of \`npm\` and \`npx\`.`;

/** `source` is where npm gets raft-notebook, and `test` is what `npm test` runs. */
export const buildSupportFiles = (source: string, test = 'raft-notebook grade'): ProjectFiles => ({
  'package.json': formatJson({
    name: 'my-raft',
    private: true,
    scripts: { test },
    dependencies: { 'raft-notebook': source, tsx: readTsxVersion() },
    allowScripts: buildAllowScripts(source),
  }),
  'tsconfig.json': formatJson({
    compilerOptions: {
      target: 'es2023',
      module: 'nodenext',
      // `dom` declares console and structuredClone.
      lib: ['es2023', 'dom'],
      types: [],
      strict: true,
      noEmit: true,
      allowImportingTsExtensions: true,
      skipLibCheck: true,
    },
    include: ['chapters', 'capstone'],
  }),
  // An editor takes the nearest tsconfig.json. This one makes it check code as `watch` does.
  // It leaves out run.ts, whose imports would bring Node's types into the exercises.
  'chapters/tsconfig.json': buildEditorTsconfig('*/exercise.ts', '*/bug.ts'),
  '.gitignore': 'node_modules/\ngraded/\ndata/\n/capstone/raft\n/capstone/raft.exe*\n',
});

export const buildEditorTsconfig = (...include: string[]) =>
  formatJson({
    // ts-node ignores a package's `exports` here, so this is the file's real path.
    extends: 'raft-notebook/lib/grader/sandbox/tsconfig.submission.json',
    include,
    // ts-node hooks only `require`, so it must emit CommonJS.
    'ts-node': { compilerOptions: { module: 'commonjs', rootDir: '..' } },
  });

export const formatJson = (value: object) => `${JSON.stringify(value, null, 2)}\n`;
