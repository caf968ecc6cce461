// Finds the course's own tests in a lab, and builds them into a program that runs one of them in virtual time.

import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { copyLab, programImport, virtualTimeImports } from '../lab/copy.ts';
import type { Lab } from '../lab/find.ts';
import { compile } from '../lab/go.ts';
import { folderOf, importsOf } from '../lab/imports.ts';
import type { GoFile } from '../lab/source.ts';
import {
  clusterTestsIn,
  codeOf,
  goFilesIn,
  hasPersister,
  isFolder,
  isHarness,
} from '../lab/source.ts';
import { hooksFor } from './course-hooks.ts';
import { launcherIn, programsFor } from './processes.ts';
import type { TesterFiles } from './service-files.ts';
import { fitted, limitSecondsIn, serviceFiles } from './service-files.ts';
import { variablesOf } from './shared-variables.ts';
import { virtualToolchain } from './toolchain.ts';

export interface BuiltTests {
  /** Its one argument is the name of a test. */
  readonly program: string;
  /** Those that match the pattern, in the order of their file. */
  readonly tests: readonly string[];
  readonly watchesApplyCh: boolean;
  /** True for a lab that builds on Raft. */
  readonly isService: boolean;
  /** Only if the tester starts a process for each server. */
  readonly sharedVariables: readonly string[] | undefined;
}

const laterLabs = ' For the tests of a later lab, name its folder, such as src/kvraft.';
const ownScenario = 'Leave out --tests to run our own scenario.';

/** Builds in the empty folder `into`. `pattern` is a regular expression, as for `go test -run`. Throws UsageError or NoVirtualTime. */
export async function buildTests(lab: Lab, into: string, pattern: string): Promise<BuiltTests> {
  const { service } = lab;
  const folder = service ?? lab.raft;
  const advice = service === undefined ? ` ${ownScenario}` : '';
  const tester = goFilesIn(folder).filter(isHarness);
  const testFiles = clusterTestsIn(folder);
  const all = codeOf(testFiles).match(/(?<=^func )Test\w*(?=\(\w+ \*testing\.T\))/gm) ?? [];
  if (tester.length === 0 || all.length === 0)
    throw new UsageError(`The course's tests are not in ${folder}.${advice}`);
  const tests = matching(all, pattern, service === undefined ? laterLabs : '');

  const programs = programsFor([...tester, ...testFiles], lab);
  const { network, persister, shared } =
    service === undefined
      ? raftFiles(lab, tester)
      : serviceFiles(lab, service, [...testFiles, ...programs]);
  if (network.length === 0)
    throw new UsageError(`The course's labrpc is not beside ${folder}.${advice}`);
  const isService = service !== undefined;
  const { addTo, watchesApplyCh } = hooksFor({
    network,
    persister,
    tester: isService ? [...tester, ...shared] : tester,
    isService,
    launcher: launcherIn(shared),
  });
  const files = [...network, ...shared, ...persister, ...tester, ...testFiles];
  const course = [...new Map(files.map((file) => [file.path, file])).values()].map((file) => ({
    path: file.path,
    text: isService ? fitted(addTo(file)) : addTo(file),
  }));

  const { versions, flags } = await virtualToolchain(lab, into);
  const labImport = copyLab(lab, into, Math.min(versions.wanted, versions.installed), {
    ...virtualTimeImports('labrpc'),
    course,
    programs,
  });
  const settings = {
    WatchesApplyCh: watchesApplyCh,
    RejectsRepeats: codeOf(tester).includes('expected index'),
    IsService: isService,
    LimitSeconds: limitSecondsIn([...tester, ...shared]),
  };
  writeFileSync(
    join(into, 'main.go'),
    mainFor(labImport, programs.map(programImport), all, settings),
  );
  const sharedVariables = programs.length > 0 ? variablesOf(programs, lab, course) : undefined;
  const program = await compile(lab, into, versions, flags);
  return { program, tests, watchesApplyCh, isService, sharedVariables };
}

function raftFiles(lab: Lab, tester: readonly GoFile[]): TesterFiles {
  // Ours takes the place of the annotations, which need a library to draw a timeline.
  const shared = importedBy(tester, 'tester1', lab).filter(
    ({ path }) => !/^annotat(ion|or)\.go$/.test(basename(path)),
  );
  const persister = [...goFilesIn(lab.raft), ...shared].filter(hasPersister);
  return { network: importedBy(tester, 'labrpc', lab), persister, shared };
}

function matching(all: readonly string[], pattern: string, advice: string): string[] {
  let expression: RegExp;
  try {
    expression = new RegExp(pattern);
  } catch {
    throw new UsageError(`--tests expects a regular expression, such as 3C, found '${pattern}'.`);
  }
  const tests = all.filter((name) => expression.test(name));
  if (tests.length > 0) return tests;
  throw new UsageError(`No test matches '${pattern}'. The lab has ${all.join(', ')}.${advice}`);
}

/** The files of the package with that name, or none if it isn't imported or isn't there. */
function importedBy(files: readonly GoFile[], name: string, lab: Lab): GoFile[] {
  const path = files.flatMap(importsOf).find((each) => basename(each) === name);
  const folder = path === undefined ? undefined : folderOf(path, lab.raft, lab);
  return folder !== undefined && isFolder(folder) ? goFilesIn(folder) : [];
}

/** It has all tests, so that the pattern can't change what a seed does. */
const mainFor = (
  labImport: string,
  programImports: readonly string[],
  tests: readonly string[],
  tester: Readonly<Record<string, boolean | number>>,
) => `package main

import (
	"lab/adapter/virtual/course"
	"lab/adapter/virtual/testing"
	lab "${labImport}"
${programImports.map((path) => `\t_ "${path}"`).join('\n')}
)

var tests = map[string]func(*testing.T){
${tests.map((name) => `\t"${name}": lab.${name},`).join('\n')}
}

func main() {
	tester := course.Tester${JSON.stringify(tester).replaceAll('"', '')}
	course.Run(tester, func() { new(testing.T).Run("", tests[course.TestName()]) })
}
`;
