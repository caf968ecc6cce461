// Finds MIT 6.5840's own tests in a lab (a student's Go code), and builds them into a program that
// runs one test in virtual time. The course's files get hooks, so that our judge can watch the
// test.
//
// The tester is the course's harness, which starts the servers. A service, or later lab, builds on
// Raft, as kvraft does.

import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { copyLab, programImportPath, virtualTimeImports } from '../lab/copy.ts';
import type { Lab } from '../lab/find.ts';
import { compileLab } from '../lab/go.ts';
import { resolveGoImport, listGoImports } from '../lab/imports.ts';
import type { GoFile } from '../lab/source.ts';
import {
  readClusterTests,
  joinWithoutComments,
  readGoFiles,
  hasPersister,
  isFolder,
  isHarnessFile,
} from '../lab/source.ts';
import { buildCourseHooks } from './course-hooks.ts';
import { findLauncherFiles, readTesterPrograms } from './single-process.ts';
import type { TesterFiles } from './service-files.ts';
import {
  adaptToVirtualTime,
  parseTestLimitSeconds,
  findServiceTesterFiles,
} from './service-files.ts';
import { findSharedVariables } from './shared-variables.ts';
import { prepareVirtualToolchain } from './toolchain.ts';

export interface BuiltCourseTests {
  /** The path of the program, whose one argument is the name of a test. */
  readonly program: string;
  /** The tests that match the pattern, in the order of their file. */
  readonly tests: readonly string[];
  /** True if the judge gets to see which entries each Raft applies. */
  readonly watchesApplyCh: boolean;
  /** True for a lab that builds on Raft. */
  readonly isService: boolean;
  /**
   * If the tester would start a process for each server: the package variables that the servers
   * share here, because they all run in one process.
   */
  readonly sharedVariables: readonly string[] | undefined;
}

const laterLabAdvice =
  " To run the tests of a later lab, pass that lab's folder, such as src/kvraft.";
const scenarioAdvice = 'Leave out `--tests` to run the built-in scenario instead.';

/**
 * Builds in the empty folder `into`. `pattern` is a regular expression, as for `go test -run`.
 * Throws UsageError or NoVirtualTimeError.
 */
export async function buildCourseTests(
  lab: Lab,
  into: string,
  pattern: string,
): Promise<BuiltCourseTests> {
  const { service } = lab;
  const folder = service ?? lab.raft;
  const advice = service === undefined ? ` ${scenarioAdvice}` : '';
  const tester = readGoFiles(folder).filter(isHarnessFile);
  const testFiles = readClusterTests(folder);
  const allTests =
    joinWithoutComments(testFiles).match(/(?<=^func )Test\w*(?=\(\w+ \*testing\.T\))/gm) ?? [];
  if (tester.length === 0 || allTests.length === 0) {
    throw new UsageError(`The course's tests were not found in ${folder}.${advice}`);
  }
  const tests = selectTests(allTests, pattern, service === undefined ? laterLabAdvice : '');

  // The tester of 2026 starts a program for each server. For earlier years, this list is empty.
  const programs = readTesterPrograms([...tester, ...testFiles], lab);
  // These are the course's simulated network, its stand-in for a disk, and its other helpers.
  const { network, persister, shared } =
    service === undefined
      ? findRaftTesterFiles(lab, tester)
      : findServiceTesterFiles(lab, service, [...testFiles, ...programs]);
  if (network.length === 0) {
    throw new UsageError(`The course's labrpc package was not found next to ${folder}.${advice}`);
  }

  const isService = service !== undefined;
  const { addTo, watchesApplyCh } = buildCourseHooks({
    network,
    persister,
    tester: isService ? [...tester, ...shared] : tester,
    isService,
    launcher: findLauncherFiles(shared),
  });
  const files = [...network, ...shared, ...persister, ...tester, ...testFiles];
  // A file can be in several of those lists, and must be copied once.
  const filesByPath = new Map(files.map((file) => [file.path, file]));
  const course = [...filesByPath.values()].map((file) => ({
    path: file.path,
    text: isService ? adaptToVirtualTime(addTo(file)) : addTo(file),
  }));

  const { versions, flags } = await prepareVirtualToolchain(lab, into);
  const labImport = copyLab(lab, into, Math.min(versions.wanted, versions.installed), {
    ...virtualTimeImports('labrpc'),
    course,
    programs,
  });
  // These are the fields of the Go struct course.Tester.
  const settings = {
    WatchesApplyCh: watchesApplyCh,
    // These words are in the error with which the tester rejects an index that is applied again.
    RejectsRepeats: joinWithoutComments(tester).includes('expected index'),
    IsService: isService,
    LimitSeconds: parseTestLimitSeconds([...tester, ...shared]),
  };
  writeFileSync(
    join(into, 'main.go'),
    generateTestMain(labImport, programs.map(programImportPath), allTests, settings),
  );

  const sharedVariables =
    programs.length > 0 ? findSharedVariables(programs, lab, course) : undefined;
  const program = await compileLab(lab, into, versions, flags);
  return { program, tests, watchesApplyCh, isService, sharedVariables };
}

function findRaftTesterFiles(lab: Lab, tester: readonly GoFile[]): TesterFiles {
  // Our stand-in replaces the course's annotations, which need a library to draw a timeline.
  const shared = readImportedPackage(tester, 'tester1', lab).filter(
    ({ path }) => !/^annotat(ion|or)\.go$/.test(basename(path)),
  );
  const persister = [...readGoFiles(lab.raft), ...shared].filter(hasPersister);
  return { network: readImportedPackage(tester, 'labrpc', lab), persister, shared };
}

function selectTests(all: readonly string[], pattern: string, advice: string): string[] {
  let expression: RegExp;
  try {
    expression = new RegExp(pattern);
  } catch {
    throw new UsageError(
      `\`--tests\` expects a regular expression, such as 3C, but got '${pattern}'.`,
    );
  }
  const tests = all.filter((name) => expression.test(name));
  if (tests.length > 0) return tests;
  throw new UsageError(
    `No test matches '${pattern}'. The lab's tests are ${all.join(', ')}.${advice}`,
  );
}

/** The files of the package with that name, or none if it isn't imported or isn't there. */
function readImportedPackage(files: readonly GoFile[], name: string, lab: Lab): GoFile[] {
  const path = files.flatMap(listGoImports).find((each) => basename(each) === name);
  const folder = path === undefined ? undefined : resolveGoImport(path, lab.raft, lab);
  return folder !== undefined && isFolder(folder) ? readGoFiles(folder) : [];
}

/** The program contains all tests, so that the pattern can't change what a seed does. */
const generateTestMain = (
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
