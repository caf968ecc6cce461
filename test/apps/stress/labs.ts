// Our test lab (a Raft in Go for MIT 6.5840), and the programs that `stress` builds from it for
// virtual time. A build takes seconds, so all tests share each program, and switch a planted bug on
// with the variable BUG. The "judge" of a run holds what was concluded from its messages.

import { copyFileSync, cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import { allFaults } from '../../../apps/stress/faults.ts';
import { findLab } from '../../../apps/stress/lab/find.ts';
import { summarizeStressRun } from '../../../apps/stress/report/summary.ts';
import { buildCourseTests } from '../../../apps/stress/virtual/course-tests.ts';
import { runLabScenario } from '../../../apps/stress/virtual/scenario-run.ts';
import { buildLabScenario } from '../../../apps/stress/virtual/scenario.ts';
import { countTestServers, runCourseTest, task } from '../../../apps/stress/virtual/test-run.ts';
import { CourseTestTally } from '../../../apps/stress/virtual/test-tally.ts';
import { builtOnce } from '../../tiers.ts';
import { claimBuildFolder } from './build-folders.cjs';
import { scratchFolder, testLabFolder } from './command.ts';

/** The folders beside this file that each edition of the lab adds to our Raft, in order. */
const additionsByEdition = {
  /** A tester for the Raft itself. */
  raft: ['tester'],
  /** The key-value services kvraft and shardkv, and their tester. */
  services: ['services'],
  /** The tester of 2026, which starts a process for each server. */
  processes: ['services', 'processes'],
};

type Edition = keyof typeof additionsByEdition;

function writeLab(edition: Edition, folder: string) {
  for (const part of ['lab/src', ...additionsByEdition[edition]]) {
    cpSync(join(import.meta.dirname, part), join(folder, 'src'), { recursive: true });
  }
  return join(folder, 'src');
}

/** Returns the `src` folder of a lab that the test may change. */
export const copyLab = (t: Test, edition: Edition) => writeLab(edition, scratchFolder(t));

/** Returns a package, such as `kvraft`, in a lab that all tests share. Go compiles it only once. */
export async function sharedLab(edition: Edition, name: string) {
  const folder = await builtOnce(`${edition}-lab`, async (into) => void writeLab(edition, into));
  return join(folder, 'src', name);
}

/** Returns the path of a program. `build` gets an empty folder, and returns the program in it. */
export async function buildProgramOnce(name: string, build: (into: string) => Promise<string>) {
  const folder = await builtOnce(name, async (lastingFolder) => {
    const into = claimBuildFolder();
    try {
      mkdirSync(lastingFolder);
      copyFileSync(await build(into), join(lastingFolder, 'program'));
    } finally {
      rmSync(into, { recursive: true, force: true });
    }
  });
  return join(folder, 'program');
}

/** Go code that adds a fault named "new" to our scenario, as a later version might. */
const newFault = `package scenario
func init() { addedSituations = append(addedSituations, situation{[]string{"new"}, (*run).storm}) }`;

/** The lab with our scenario, a script of clients and faults. pinned.long.ts needs `newFault`. */
export const buildScenarioOnce = () =>
  buildProgramOnce('lab-scenario', (into) => {
    // The build copies our Go code into this folder, and compiles the extra file along with it.
    mkdirSync(join(into, 'adapter/virtual/scenario'), { recursive: true });
    writeFileSync(join(into, 'adapter/virtual/scenario/new-fault.go'), newFault);
    return buildLabScenario(findLab(testLabFolder), into);
  });

/** Starts a run with more variables in its environment, which it copies from ours as it starts. */
function startWith<T>(env: Record<string, string>, start: () => T): T {
  Object.assign(process.env, env);
  try {
    return start();
  } finally {
    for (const name of Object.keys(env)) delete process.env[name];
  }
}

/** Runs the lab once in our scenario, and returns the judge. Given a path, it saves a recording. */
export async function runScenario(planChanges, env = {}, recording?: string) {
  const scenario = { program: await buildScenarioOnce(), title: 'lab' };
  const plan = { seed: 1, seconds: 15, nodes: 5, faults: allFaults, ...planChanges };

  const run = await startWith(env, () => runLabScenario({ scenario, plan }, undefined, recording));
  return run.judge;
}

/** Joins the sections of a report into one line. */
const formatSections = (sections) =>
  sections
    .flatMap(({ heading, lines }) => [heading, ...lines.flat()])
    .join(' ')
    .replace(/\s+/g, ' ');

/** Builds the Go tests of the package in this folder, and returns two ways to run them. */
export async function buildGoTestsOnce(name: string, folder: string) {
  const lab = findLab(folder);
  const program = await buildProgramOnce(
    `${name}-tests`,
    async (into) => (await buildCourseTests(lab, into, '')).program,
  );
  const isService = lab.service !== undefined;

  async function createJob(test: string, seed: number) {
    const job = { program, title: 'lab', test, seed };
    return { ...job, servers: isService ? 0 : await countTestServers(job, undefined) };
  }

  /** Runs one Go test. Returns the judge, the path of the recording, and the report. */
  async function run(t: Test, test: string, { seed = 1, env = {}, isRecorded = true } = {}) {
    const job = await createJob(test, seed);
    const recording = isRecorded ? join(scratchFolder(t), 'recording.jsonl.gz') : undefined;

    const { judge } = await startWith(env, () => runCourseTest(job, undefined, recording));
    return { judge, recording, report: formatSections(summarizeStressRun(judge, () => '')) };
  }

  /** Runs one Go test with the seeds from 1, as `--runs` does. Returns the verdict and the report. */
  async function tally(test: string, { runs, env }) {
    const counted = new CourseTestTally();
    for (let seed = 1; seed <= runs; seed++) {
      const job = await createJob(test, seed);
      counted.add(job, await startWith(env, () => task.work(job, undefined)));
    }

    const sections = counted.sections({ tests: [test], isService }, () => '');
    return { verdict: counted.verdict, report: formatSections(sections) };
  }

  return { run, tally };
}

export const buildShardedTestsOnce = async () =>
  buildGoTestsOnce('shardkv', await sharedLab('services', 'shardkv'));
