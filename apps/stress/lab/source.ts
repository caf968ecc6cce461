// Reads the Go files of a lab, and tells the student's code from the course's.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';

export interface GoFile {
  readonly path: string;
  readonly text: string;
}

export const readGoFiles = (folder: string): GoFile[] => filesIn(folder, /^[^._].*(?<!_test)\.go$/);

const testFilesIn = (folder: string): GoFile[] => filesIn(folder, /^[^._].*_test\.go$/);

const filesIn = (folder: string, names: RegExp): GoFile[] =>
  readdirSync(folder)
    .filter((name) => names.test(name))
    .map((name) => join(folder, name))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
    .map((path) => ({ path, text: readFileSync(path, 'utf8').replace(/^\uFEFF/, '') }));

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** The course's tests keep these files in the student's package, without `_test` in their names. */
export const isHarnessFile = ({ path, text }: GoFile): boolean =>
  /^(config|test|server|proxy)\.go$/.test(basename(path)) &&
  /^(func make_?[cC]onfig\(|func [mM]akeTest\(|type (rfsrv|Rfproxy|rsmSrv) struct)/m.test(text);

export const hasPersister = ({ text }: GoFile): boolean => /^type Persister struct/m.test(text);

export const hasRaft = ({ text }: GoFile): boolean => /^func Make\([^)]*\bClientEnd\b/m.test(text);

export const joinWithoutComments = (files: readonly GoFile[]): string =>
  files.map(({ text }) => text.replace(/\/\/.*|\/\*[^]*?\*\//g, '')).join('\n');

/** The student's own unit tests may need libraries, and have no cluster to watch. */
export const readClusterTests = (folder: string): GoFile[] =>
  testFilesIn(folder).filter((file) =>
    /\b(make_?[cC]onfig|[mM]akeTest\w*)\(/.test(joinWithoutComments([file])),
  );
