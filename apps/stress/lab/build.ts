// Start here. A lab is a student's Go code for MIT 6.5840, which expects the course's simulated
// network. This file builds it with our adapter (../adapter) into a program that reads and prints
// Maelstrom's messages, so that `stress` can run it. The steps are in these files:
//
// 1. find.ts finds the Raft in the student's folder, with the help of source.ts and imports.ts.
// 2. copy.ts copies it into a Go module of ours, and instrument.ts adds calls to the copy.
// 3. go.ts compiles that module.

import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { copyLab } from './copy.ts';
import type { Lab } from './find.ts';
import { compileLab, readGoVersions } from './go.ts';
import { readGoFiles, isHarnessFile } from './source.ts';

/** Copies the lab to the empty folder `into`, and builds it there. Throws UsageError. */
export async function buildLab(
  lab: Lab,
  into: string,
): Promise<{ readonly program: string; readonly layout: string }> {
  const versions = await readGoVersions(lab, into);
  const raftImport = copyLab(lab, into, Math.min(versions.wanted, versions.installed));
  writeFileSync(join(into, 'main.go'), generateMainGo(raftImport, lab, 'lab/adapter/node'));
  const program = await compileLab(lab, into, versions);
  const where = lab.module === undefined ? 'without go.mod' : `in module ${lab.module}`;
  return { program, layout: `${basename(lab.raft)} ${where}` };
}

/**
 * Returns the source of a program that hands the lab to `Run` in the package `runImport`. The
 * course's rules vary by year, and its test harness in the lab's folder shows which ones apply.
 * Without a harness, the mildest rules apply.
 */
export function generateMainGo(raftImport: string, lab: Lab, runImport: string): string {
  const harness = readGoFiles(lab.raft)
    .filter(isHarnessFile)
    .map(({ text }) => text.replace(/\/\/.*/g, ''))
    .join('');
  const hasNoHarness = harness === '';
  const asksBeforeInstall = hasNoHarness || harness.includes('.CondInstallSnapshot(');
  // These words are in the error with which the harness rejects an index that is applied again.
  const rejectsRepeats = harness.includes('expected index');
  return `package main

import (
	"lab/adapter/service"
	adapter "${runImport}"
	raft "${raftImport}"
)

func main() {
	adapter.Run(service.Lab{
		Make:              raft.Make,
		AsksBeforeInstall: ${asksBeforeInstall},
		RejectsRepeats:    ${rejectsRepeats},
	})
}
`;
}
