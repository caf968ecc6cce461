// Tells which files are the course's in a lab that builds on Raft, and fits their checks to virtual time.

import { basename } from 'node:path';
import type { Lab } from '../lab/find.ts';
import { listGoImports, listImportedPackages } from '../lab/imports.ts';
import type { GoFile } from '../lab/source.ts';
import { joinWithoutComments, readGoFiles, hasPersister, isHarnessFile } from '../lab/source.ts';

export interface TesterFiles {
  readonly network: readonly GoFile[];
  readonly persister: readonly GoFile[];
  /** The rest of the course's files that the tests need, but not the tests. */
  readonly shared: readonly GoFile[];
}

const coursePackages = /^(labrpc|tester1|kvtest1|models1?|porcupine|linearizability)$/;

/** `service` is the folder with the tests. */
export function findServiceTesterFiles(
  lab: Lab,
  service: string,
  tests: readonly GoFile[],
): TesterFiles {
  const folders = [
    ...new Set([service, ...listImportedPackages([...readGoFiles(service), ...tests], lab)]),
  ];
  const isCourses = (file: GoFile) =>
    isHarnessFile(file) || listGoImports(file).includes('testing');
  return {
    network: folders.filter((folder) => basename(folder) === 'labrpc').flatMap(readGoFiles),
    persister: folders.flatMap(readGoFiles).filter(hasPersister),
    shared: folders
      .filter((folder) => folder !== lab.raft)
      .flatMap((folder) =>
        readGoFiles(folder).filter(
          (file) => coursePackages.test(basename(folder)) || isCourses(file),
        ),
      ),
  };
}

/** Each applies where it fits. No line moves. */
const fittings: readonly (readonly [RegExp, string])[] = [
  // Waiting for Ctrl-C would take a thread outside of virtual time.
  [/^([ \t]*)(signal\.Notify\(.*\))/gm, '$1if false { $2 }'],
  // The clock stands still within a turn. Clerks that take their IDs from it would get the same,
  [/^func (\(.*\) )?[mM]akeClient\w*\(.*\{/gm, '$& courseRun.MoveClock();'],
  // and Porcupine would let an operation overtake the one that its client has just finished.
  [/^([ \t]*)(start := (int64\()?time\.(Since|Now)\()/gm, '$1courseRun.MoveClock(); $2'],
  // See stuck.go.
  [/\bcfg\.start = time\.Now\(\)/g, '$&; courseRun.BeginLimit()'],
  [
    /^(func \(\w+ \*ClientEnd\) Call\((\w+) string, .*, (\w+) \S+\)) bool \{/gm,
    '$1 (courseOK bool) { defer courseRun.Called($2, $3, &courseOK);',
  ],
  // See porcupine.go.
  [/^([ \t]*)(fmt\.Print.*linearizability check timed out)/gm, '$1courseRun.GiveUp(); $2'],
  [/^\s*Step: func\(.*\{(?=\s*$)/gm, '$& courseRun.Step();'],
  [/\bStep: func\(state, input, (?<!\bEqual:[^]*)(?![^]*\bEqual:)/g, 'Equal: courseRun.Equal, $&'],
  [
    /\b\w+\.Visualize\([\w.]+, \w+, (\w+)\)/g,
    'courseRun.DrawLater(func($1 courseRun.Writer) error { return $& })',
  ],
  [/(wrote [\w ]*visualization to %s\\n", )(\w+)\.Name\(\)/g, '$1courseRun.DrawingName($2)'],
];

/** The text of one of the course's files, as a later lab needs it. */
export function adaptToVirtualTime(text: string): string {
  const changed = fittings.reduce((now, [at, becomes]) => now.replace(at, becomes), text);
  if (!joinWithoutComments([{ path: '', text: changed }]).includes('courseRun.')) return changed;
  return changed.replace(/^package \w+/m, '$&; import courseRun "lab/adapter/virtual/course"');
}

/** How long the tester lets a test take. If it doesn't say, this is the limit of `go test`. */
export const parseTestLimitSeconds = (files: readonly GoFile[]): number =>
  Number(
    /time\.Since\(cfg\.start\) > (\d+) ?\* ?time\.Second/.exec(joinWithoutComments(files))?.[1] ??
      600,
  );
