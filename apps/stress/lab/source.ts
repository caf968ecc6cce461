// Reads the Go files of a lab (a student's code for MIT 6.5840), and tells the student's files from
// those that the course supplies.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { decodeText } from '../../../lib/files/decode.ts';

export interface GoFile {
  readonly path: string;
  readonly text: string;
}

/** Leaves out tests, and the names that Go ignores: those that begin with `.` or `_`. */
export const readGoFiles = (folder: string): GoFile[] =>
  readMatchingFiles(folder, /^[^._].*(?<!_test)\.go$/);

const readTestFiles = (folder: string): GoFile[] => readMatchingFiles(folder, /^[^._].*_test\.go$/);

const readMatchingFiles = (folder: string, names: RegExp): GoFile[] =>
  readdirSync(folder)
    .filter((name) => names.test(name))
    .map((name) => join(folder, name))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
    .map((path) => ({ path, text: decodeText(readFileSync(path), path) }));

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/**
 * True for a file of the course's test harness. These files are in the student's package, without
 * `_test` in their names. A student may use the same names, so the contents must match, too.
 */
export const isHarnessFile = ({ path, text }: GoFile): boolean =>
  /^(config|test|server|proxy)\.go$/.test(basename(path)) &&
  /^(func make_?[cC]onfig\(|func [mM]akeTest\(|type (rfsrv|Rfproxy|rsmSrv) struct)/m.test(text);

/** True for the file that defines the course's stand-in for a disk. */
export const hasPersister = ({ text }: GoFile): boolean => /^type Persister struct/m.test(text);

/** True for the file with Raft's constructor: `func Make(peers []*labrpc.ClientEnd, …)`. */
export const hasRaft = ({ text }: GoFile): boolean => /^func Make\([^)]*\bClientEnd\b/m.test(text);

export const joinWithoutComments = (files: readonly GoFile[]): string =>
  files.map(({ text }) => text.replace(/\/\/.*|\/\*[^]*?\*\//g, '')).join('\n');

/**
 * Reads the test files that start a cluster. The student's own unit tests are left out, because
 * they may need libraries, and have no cluster to watch.
 */
export const readClusterTests = (folder: string): GoFile[] =>
  readTestFiles(folder).filter((file) =>
    /\b(make_?[cC]onfig|[mM]akeTest\w*)\(/.test(joinWithoutComments([file])),
  );
