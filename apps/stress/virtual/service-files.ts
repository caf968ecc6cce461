// A service is a later lab of MIT 6.5840 that builds on Raft, such as kvraft. To run its tests in
// virtual time, we must tell the course's files from the student's, and edit the course's where
// they rely on a real clock. Porcupine is the linearizability checker that those tests use.

import { basename } from 'node:path';
import type { Lab } from '../lab/find.ts';
import { listGoImports, listImportedPackages } from '../lab/imports.ts';
import type { GoFile } from '../lab/source.ts';
import { joinWithoutComments, readGoFiles, hasPersister, isHarnessFile } from '../lab/source.ts';

export interface TesterFiles {
  /** The files of labrpc, the course's simulated network. */
  readonly network: readonly GoFile[];
  /** The files that define the course's stand-in for a disk. */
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
  // Outside of the course's packages, a file that imports `testing` is taken for the course's.
  const isCourseFile = (file: GoFile) =>
    isHarnessFile(file) || listGoImports(file).includes('testing');
  return {
    network: folders.filter((folder) => basename(folder) === 'labrpc').flatMap(readGoFiles),
    persister: folders.flatMap(readGoFiles).filter(hasPersister),
    shared: folders
      .filter((folder) => folder !== lab.raft)
      .flatMap((folder) =>
        readGoFiles(folder).filter(
          (file) => coursePackages.test(basename(folder)) || isCourseFile(file),
        ),
      ),
  };
}

/** Patterns and their replacements. An edit that matches nothing is skipped. No line moves. */
const virtualTimeEdits: readonly (readonly [RegExp, string])[] = [
  // Waiting for Ctrl-C would take a thread outside of virtual time.
  [/^([ \t]*)(signal\.Notify\(.*\))/gm, '$1if false { $2 }'],
  // The clock stands still while a goroutine runs, so clients that take their IDs from it would get
  // the same ID.
  [/^func (\(.*\) )?[mM]akeClient\w*\(.*\{/gm, '$& courseRun.MoveClock();'],
  // With equal times, Porcupine would let an operation overtake its client's previous one.
  [/^([ \t]*)(start := (int64\()?time\.(Since|Now)\()/gm, '$1courseRun.MoveClock(); $2'],
  // These two let adapter/virtual/course/stuck.go end a test that would never end, and show its
  // last calls.
  [/\bcfg\.start = time\.Now\(\)/g, '$&; courseRun.BeginLimit()'],
  [
    /^(func \(\w+ \*ClientEnd\) Call\((\w+) string, .*, (\w+) \S+\)) bool \{/gm,
    '$1 (courseOK bool) { defer courseRun.Called($2, $3, &courseOK);',
  ],
  // The rest hook into Porcupine's search and drawing; see adapter/virtual/course/porcupine.go.
  [/^([ \t]*)(fmt\.Print.*linearizability check timed out)/gm, '$1courseRun.GiveUp(); $2'],
  [/^\s*Step: func\(.*\{(?=\s*$)/gm, '$& courseRun.Step();'],
  // Gives the model an `Equal`, unless the file has one before or after this point.
  [/\bStep: func\(state, input, (?<!\bEqual:[^]*)(?![^]*\bEqual:)/g, 'Equal: courseRun.Equal, $&'],
  [
    /\b\w+\.Visualize\([\w.]+, \w+, (\w+)\)/g,
    'courseRun.DrawLater(func($1 courseRun.Writer) error { return $& })',
  ],
  [/(wrote [\w ]*visualization to %s\\n", )(\w+)\.Name\(\)/g, '$1courseRun.DrawingName($2)'],
];

/** The text of one of the course's files, as a later lab needs it. */
export function adaptToVirtualTime(text: string): string {
  let changed = text;
  for (const [pattern, replacement] of virtualTimeEdits) {
    changed = changed.replace(pattern, replacement);
  }

  // Go rejects an import that is not used.
  if (!joinWithoutComments([{ path: '', text: changed }]).includes('courseRun.')) return changed;
  return changed.replace(/^package \w+/m, '$&; import courseRun "lab/adapter/virtual/course"');
}

/** How long the tester lets a test take. If it doesn't say, this is the limit of `go test`. */
export function parseTestLimitSeconds(files: readonly GoFile[]): number {
  // The tester checks, for example, `time.Since(cfg.start) > 120*time.Second`.
  const limit = /time\.Since\(cfg\.start\) > (\d+) ?\* ?time\.Second/.exec(
    joinWithoutComments(files),
  );
  return Number(limit?.[1] ?? 600);
}
