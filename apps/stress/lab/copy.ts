// Copies a lab's Raft and the packages that it imports into a module of ours, in which our adapter takes the place of the course's network.

import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { packageRoot } from '../../../lib/root.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { Lab } from './find.ts';
import { resolveGoImport, rewriteGoImports } from './imports.ts';
import { instrumentGoSource } from './instrument.ts';
import type { GoFile } from './source.ts';
import { readGoFiles, hasPersister, isFolder, isHarnessFile } from './source.ts';

/** The paths of the packages that the student's files get to import. */
export interface LabImports {
  readonly labrpc: string;
  readonly sync: string;
  /** Go starts an imported package first, so this one has taken standard output before anyone prints. */
  readonly first: string;
  readonly isVirtual?: true;
  /** Only for the course's tests: those of its files that are kept, with the text that they get. Then the network is the course's, too. */
  readonly course?: readonly GoFile[];
  /** Only for the tester of 2026: the programs that it starts. Each is one file, and becomes the package `programImportPath`. */
  readonly programs?: readonly GoFile[];
}

const placeOfProgram = ({ path }: GoFile) => `adapter/programs/${basename(path, '.go')}`;

export const programImportPath = (program: GoFile): string => `lab/${placeOfProgram(program)}`;

const realTimeImports: LabImports = {
  labrpc: 'lab/adapter/labrpc',
  sync: 'sync',
  first: 'lab/adapter/wire',
};

export const virtualTimeImports = (labrpc: string): LabImports => ({
  labrpc,
  sync: 'lab/adapter/virtual/sync',
  first: 'lab/adapter/virtual/sim',
  isVirtual: true,
});

/** Our marks need them. Code for an earlier Go means the same in this one. */
const firstWithGenerics = 18;

/** Fills the empty folder `into` with a module for Go 1.`minor`. Returns the path by which to import the service, or else Raft. Throws UsageError. */
export function copyLab(lab: Lab, into: string, minor: number, imports = realTimeImports): string {
  cpSync(join(packageRoot, 'apps/stress/adapter'), join(into, 'adapter'), {
    recursive: true,
    filter: (path) => basename(path) !== 'go.mod',
  });
  const { labImport, needsLibraries } = copyPackages(lab, into, imports);
  const language = imports.isVirtual ? Math.max(minor, firstWithGenerics) : minor;
  writeGoMod(into, language, needsLibraries ? lab.goMod : undefined);
  return labImport;
}

/** Copies the lab and the packages that it imports, and no others: later labs may not compile yet. */
function copyPackages(
  lab: Lab,
  into: string,
  imports: LabImports,
): { labImport: string; needsLibraries: boolean } {
  const copied = new Map<string, string>();
  let needsLibraries = false;

  const newImport = (path: string, file: string): string => {
    if (/(^|\/)labrpc$/.test(path) && !imports.course) return imports.labrpc;
    const folder = resolveGoImport(path, dirname(file), lab);
    if (folder === undefined) {
      needsLibraries ||= /^[^/]*\./.test(path);
      return path;
    }
    if (isFolder(folder)) return copy(folder);
    throw new UsageError(`${file} imports "${path}", but there is no folder ${folder}.`);
  };

  const copy = (folder: string): string => {
    const known = copied.get(folder);
    if (known !== undefined) return known;
    const place = `student/${copied.size}/${basename(folder).replace(/\W/g, '_')}`;
    copied.set(folder, `lab/${place}`);
    mkdirSync(join(into, place), { recursive: true });
    const kept = imports.course?.filter(({ path }) => dirname(path) === folder) ?? [];
    const isTester =
      basename(folder) === 'tester1' && !kept.some(({ path }) => path.endsWith('annotation.go'));
    if (isTester) {
      cpSync(join(packageRoot, 'apps/stress/adapter/tester'), join(into, place), {
        recursive: true,
      });
    }
    for (const file of kept) {
      writeFileSync(
        join(into, place, basename(file.path).replace(/_test\.go$/, '_tests.go')),
        adapted(file, { ...imports, sync: 'sync' }, (path) =>
          path === 'testing' ? 'lab/adapter/virtual/testing' : newImport(path, file.path),
        ),
      );
    }
    for (const file of readGoFiles(folder).filter((each) => !isTester || hasPersister(each))) {
      if (kept.some(({ path }) => path === file.path)) continue;
      writeFileSync(
        join(into, place, basename(file.path)),
        isHarnessFile(file)
          ? restOfHarness(file)
          : instrumentGoSource(
              adapted(file, imports, (path) => newImport(path, file.path)),
              imports.isVirtual ?? false,
            ),
      );
    }
    return `lab/${place}`;
  };

  const labImport = copy(lab.service ?? lab.raft);
  for (const file of imports.programs ?? []) {
    mkdirSync(join(into, placeOfProgram(file)), { recursive: true });
    writeFileSync(
      join(into, placeOfProgram(file), 'main.go'),
      adapted(file, imports, (path) => newImport(path, file.path)),
    );
  }
  return { labImport, needsLibraries };
}

/** Lets the adapter load and store the two fields that the persister has had in every year. */
const persisterAccess = `
func (ps *Persister) AdapterAccess(use func(state, snapshot *[]byte)) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	use(&ps.raftstate, &ps.snapshot)
}`;

const adapted = (file: GoFile, imports: LabImports, newImport: (path: string) => string): string =>
  [
    // With this directive, the compiler and stack traces name the student's own file and line.
    `//line ${file.path}:1:1`,
    rewriteGoImports(file.text, (path) =>
      // The persister keeps Go's own lock, so that a print of its size can't change a run.
      path === 'sync' && !hasPersister(file) ? imports.sync : newImport(path),
    ).replace(/^package \w+/gm, `$&; import _ "${imports.first}"`),
    hasPersister(file) ? persisterAccess : '',
  ].join('\n');

/** A solution may use the one constant of the harness. */
function restOfHarness({ text }: GoFile): string {
  const interval = /\bSnapShotInterval\s*=\s*\d+/.exec(text)?.[0];
  return `${/^package \w+/m.exec(text)?.[0] ?? ''}\n${interval ? `const ${interval}` : ''}\n`;
}

/** The student's requirements stay only if Raft needs them, because Go would download them. */
function writeGoMod(into: string, minor: number, theirs: GoFile | undefined): void {
  let requirements = '';
  if (theirs) {
    const folder = dirname(theirs.path);
    requirements = theirs.text
      .replace(/^(module|go|toolchain)\s.*/gm, '')
      .replace(/=>\s*(\.\S*)/g, (_, path: string) => `=> ${JSON.stringify(resolve(folder, path))}`);
    const sums = join(folder, 'go.sum');
    if (existsSync(sums)) writeFileSync(join(into, 'go.sum'), readFileSync(sums));
  }
  writeFileSync(join(into, 'go.mod'), `module lab\n\ngo 1.${minor}\n${requirements}`);
}
