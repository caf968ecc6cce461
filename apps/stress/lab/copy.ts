// Copies a lab (a student's code for MIT 6.5840) into a Go module of ours, named `lab`, and
// rewrites its imports so that our adapter takes the place of the course's network, labrpc. The
// adapter goes into adapter/, and each of the student's packages into a folder such as
// student/0/raft.
//
// The copy is built for real time, or for virtual time, in which all servers share one process with
// a simulated clock. A "service" is a later lab that builds on Raft, such as kvraft. The
// "persister" is the course's stand-in for a disk, and the "tester" is its test harness.

import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { packageRoot } from '../../../lib/files/root.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { Lab } from './find.ts';
import { resolveGoImport, rewriteGoImports } from './imports.ts';
import { instrumentGoSource } from './instrument.ts';
import type { GoFile } from './source.ts';
import { readGoFiles, hasPersister, isFolder, isHarnessFile } from './source.ts';

/** What kind of copy to make: the paths that replace some imports, and the extra files to copy. */
export interface LabImports {
  readonly labrpc: string;
  readonly sync: string;
  /**
   * Each of the student's files gets an import of this package. Go initializes an imported package
   * first, so it can take over standard output before the student's code prints.
   */
  readonly first: string;
  /** True if the program is built for virtual time. */
  readonly isVirtual?: true;
  /**
   * To run the course's tests: the course's files that are kept, with their edited text. The
   * course's labrpc is then kept, too.
   */
  readonly course?: readonly GoFile[];
  /**
   * Only for the tester of 2026: the programs that it starts. Each is one file, and becomes the
   * package `programImportPath`.
   */
  readonly programs?: readonly GoFile[];
}

const folderOfProgram = ({ path }: GoFile) => `adapter/programs/${basename(path, '.go')}`;

export const programImportPath = (program: GoFile): string => `lab/${folderOfProgram(program)}`;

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

/** The calls that instrument.ts adds need generics. Older code means the same in Go 1.18. */
const firstMinorWithGenerics = 18;

/**
 * Fills the empty folder `into` with a module for Go 1.`minor`. Returns the path by which to import
 * the service, or else Raft. Throws UsageError.
 */
export function copyLab(lab: Lab, into: string, minor: number, imports = realTimeImports): string {
  cpSync(join(packageRoot, 'apps/stress/adapter'), join(into, 'adapter'), {
    recursive: true,
    filter: (path) => basename(path) !== 'go.mod',
  });
  const { labImport, needsLibraries } = copyPackages(lab, into, imports);
  const language = imports.isVirtual ? Math.max(minor, firstMinorWithGenerics) : minor;
  writeGoMod(into, language, needsLibraries ? lab.goMod : undefined);
  return labImport;
}

/**
 * Copies the lab and the packages that it imports, and no others: later labs may not compile yet.
 */
function copyPackages(
  lab: Lab,
  into: string,
  imports: LabImports,
): { labImport: string; needsLibraries: boolean } {
  const copier = new PackageCopier(lab, into, imports);
  const labImport = copier.copyPackage(lab.service ?? lab.raft);
  for (const file of imports.programs ?? []) copier.copyProgram(file);
  return { labImport, needsLibraries: copier.needsLibraries };
}

/** Rewriting a file's imports copies the packages that they name, so the copying is recursive. */
class PackageCopier {
  /** True once a copied file imports a third-party library. */
  needsLibraries = false;
  private readonly importPathByFolder = new Map<string, string>();
  private readonly lab: Lab;
  private readonly into: string;
  private readonly imports: LabImports;

  constructor(lab: Lab, into: string, imports: LabImports) {
    this.lab = lab;
    this.into = into;
    this.imports = imports;
  }

  /** Copies a package unless that has been done, and returns the import path of the copy. */
  copyPackage(folder: string): string {
    const known = this.importPathByFolder.get(folder);
    if (known !== undefined) return known;

    const name = basename(folder).replace(/\W/g, '_');
    const relativePath = `student/${this.importPathByFolder.size}/${name}`;
    const target = join(this.into, relativePath);
    this.importPathByFolder.set(folder, `lab/${relativePath}`);
    mkdirSync(target, { recursive: true });

    const courseFiles = this.imports.course?.filter(({ path }) => dirname(path) === folder) ?? [];

    // tester1 is the course's test library. Its "annotations" are functions that mark events on a
    // timeline. If their file is not among `courseFiles`, our stand-in supplies stubs for them.
    const keepsAnnotations = courseFiles.some(({ path }) => path.endsWith('annotation.go'));
    const usesOurTester = basename(folder) === 'tester1' && !keepsAnnotations;
    if (usesOurTester) {
      cpSync(join(packageRoot, 'apps/stress/adapter/tester'), target, { recursive: true });
    }

    // The kept course files are copied with their edited text, so the second loop skips their
    // originals. Beside our stand-in, that loop copies nothing but the persister.
    for (const file of courseFiles) this.copyCourseFile(file, target);
    for (const file of readGoFiles(folder)) {
      if (usesOurTester && !hasPersister(file)) continue;
      if (courseFiles.some(({ path }) => path === file.path)) continue;
      this.copyStudentFile(file, target);
    }
    return `lab/${relativePath}`;
  }

  copyProgram(file: GoFile): void {
    const target = join(this.into, folderOfProgram(file));
    mkdirSync(target, { recursive: true });
    const text = adaptGoFile(file, this.imports, (path) => this.copyImport(path, file));
    writeFileSync(join(target, 'main.go'), text);
  }

  private copyCourseFile(file: GoFile, target: string): void {
    // The course's files keep Go's own package sync, and get our stand-in for package testing.
    const text = adaptGoFile(file, { ...this.imports, sync: 'sync' }, (path) =>
      path === 'testing' ? 'lab/adapter/virtual/testing' : this.copyImport(path, file),
    );
    // `go build` would skip a file whose name ends in _test.go.
    const name = basename(file.path).replace(/_test\.go$/, '_tests.go');
    writeFileSync(join(target, name), text);
  }

  private copyStudentFile(file: GoFile, target: string): void {
    const copy = join(target, basename(file.path));
    if (isHarnessFile(file)) {
      writeFileSync(copy, stubHarness(file));
      return;
    }
    const text = adaptGoFile(file, this.imports, (path) => this.copyImport(path, file));
    writeFileSync(copy, instrumentGoSource(text, this.imports.isVirtual ?? false));
  }

  /** Copies the imported package if it is in the lab, and returns the path to import instead. */
  private copyImport(path: string, importer: GoFile): string {
    // The course's tests need the course's own labrpc, which is then copied like any package.
    const runsCourseTests = this.imports.course !== undefined;
    if (/(^|\/)labrpc$/.test(path) && !runsCourseTests) return this.imports.labrpc;

    const folder = resolveGoImport(path, dirname(importer.path), this.lab);
    if (folder === undefined) {
      // Unlike Go's own packages, a third-party library begins with a domain: `github.com/…`.
      if (/^[^/]*\./.test(path)) this.needsLibraries = true;
      return path;
    }
    if (isFolder(folder)) return this.copyPackage(folder);
    throw new UsageError(
      `The file ${importer.path} imports "${path}", but the folder ${folder} does not exist.`,
    );
  }
}

/**
 * This method lets the adapter load and store the two fields that the persister has had in every
 * year.
 */
const persisterAccess = `
func (ps *Persister) AdapterAccess(use func(state, snapshot *[]byte)) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	use(&ps.raftstate, &ps.snapshot)
}`;

/** Passes a file's imports through `newImport`, and adds what the adapter needs in that file. */
const adaptGoFile = (
  file: GoFile,
  imports: LabImports,
  newImport: (path: string) => string,
): string =>
  [
    // With this directive, the compiler and stack traces name the student's own file and line.
    `//line ${file.path}:1:1`,
    rewriteGoImports(file.text, (path) =>
      // The persister keeps Go's own lock, so that a print of its size can't change a run.
      path === 'sync' && !hasPersister(file) ? imports.sync : newImport(path),
    ).replace(/^package \w+/gm, `$&; import _ "${imports.first}"`),
    hasPersister(file) ? persisterAccess : '',
  ].join('\n');

/** Empties a file of the course's test harness, except for a constant that a solution may use. */
function stubHarness({ text }: GoFile): string {
  const interval = /\bSnapShotInterval\s*=\s*\d+/.exec(text)?.[0];
  return `${/^package \w+/m.exec(text)?.[0] ?? ''}\n${interval ? `const ${interval}` : ''}\n`;
}

/** The student's requirements stay only if Raft needs them, because Go would download them. */
function writeGoMod(into: string, minor: number, studentGoMod: GoFile | undefined): void {
  let requirements = '';
  if (studentGoMod) {
    const folder = dirname(studentGoMod.path);
    // Drop the lines that we write ourselves, and make relative replacements (`=> ../x`) absolute.
    requirements = studentGoMod.text
      .replace(/^(module|go|toolchain)\s.*/gm, '')
      .replace(/=>\s*(\.\S*)/g, (_, path: string) => `=> ${JSON.stringify(resolve(folder, path))}`);
    const sums = join(folder, 'go.sum');
    if (existsSync(sums)) writeFileSync(join(into, 'go.sum'), readFileSync(sums));
  }
  writeFileSync(join(into, 'go.mod'), `module lab\n\ngo 1.${minor}\n${requirements}`);
}
