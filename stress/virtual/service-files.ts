// Tells which files are the course's in a lab that builds on Raft, and fits their checks to virtual time.

import { basename } from 'node:path';
import type { Lab } from '../lab/find.ts';
import { importsOf, packagesOf } from '../lab/imports.ts';
import type { GoFile } from '../lab/source.ts';
import { goFilesIn, hasPersister, isHarness } from '../lab/source.ts';

export interface TesterFiles {
  readonly network: readonly GoFile[];
  readonly persister: readonly GoFile[];
  /** The rest of the course's files that the tests need, but not the tests. */
  readonly shared: readonly GoFile[];
}

const coursePackages = /^(labrpc|tester1|kvtest1|models1?|porcupine|linearizability)$/;

/** `service` is the folder with the tests. */
export function serviceFiles(lab: Lab, service: string, tests: readonly GoFile[]): TesterFiles {
  const folders = [...new Set([service, ...packagesOf([...goFilesIn(service), ...tests], lab)])];
  const isCourses = (file: GoFile) => isHarness(file) || importsOf(file).includes('testing');
  return {
    network: folders.filter((folder) => basename(folder) === 'labrpc').flatMap(goFilesIn),
    persister: folders.flatMap(goFilesIn).filter(hasPersister),
    shared: folders
      .filter((folder) => folder !== lab.raft)
      .flatMap((folder) =>
        goFilesIn(folder).filter(
          (file) => coursePackages.test(basename(folder)) || isCourses(file),
        ),
      ),
  };
}

/** No line moves. */
export const fitted = (text: string): string =>
  // Waiting for Ctrl-C would take a thread outside of virtual time.
  text.replace(/^([ \t]*)(signal\.Notify\(.*\))$/gm, '$1if false { $2 }');
