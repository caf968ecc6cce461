// Builds a lab (a student's Raft in Go) with our scenario, a script of clients and faults, into a
// program that does one run in virtual time. scenario-run.ts starts that program.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateMainGo } from '../lab/build.ts';
import { copyLab, virtualTimeImports } from '../lab/copy.ts';
import type { Lab } from '../lab/find.ts';
import { compileLab } from '../lab/go.ts';
import { prepareVirtualToolchain } from './toolchain.ts';

/**
 * Copies the lab to the empty folder `into`, and returns the path of the program. Throws
 * NoVirtualTimeError or UsageError.
 */
export async function buildLabScenario(lab: Lab, into: string): Promise<string> {
  const { versions, flags } = await prepareVirtualToolchain(lab, into);
  const minor = Math.min(versions.wanted, versions.installed);
  const raftImport = copyLab(lab, into, minor, virtualTimeImports('lab/adapter/labrpc'));
  writeFileSync(
    join(into, 'main.go'),
    generateMainGo(raftImport, lab, 'lab/adapter/virtual/scenario'),
  );
  return compileLab(lab, into, versions, flags);
}
