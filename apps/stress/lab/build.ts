// Builds a student's Raft for MIT 6.5840 with our adapter, into a program that speaks Maelstrom's protocol.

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
 * A program that hands the lab to `Run` in the package `runImport`. The lab's own tester tells which year's rules apply. Without it,
 * the mildest ones do.
 */
export function generateMainGo(raftImport: string, lab: Lab, runImport: string): string {
  const harness = readGoFiles(lab.raft)
    .filter(isHarnessFile)
    .map(({ text }) => text.replace(/\/\/.*/g, ''))
    .join('');
  return `package main

import (
	"lab/adapter/service"
	adapter "${runImport}"
	raft "${raftImport}"
)

func main() {
	adapter.Run(service.Lab{
		Make:              raft.Make,
		AsksBeforeInstall: ${harness === '' || harness.includes('.CondInstallSnapshot(')},
		RejectsRepeats:    ${harness.includes('expected index')},
	})
}
`;
}
