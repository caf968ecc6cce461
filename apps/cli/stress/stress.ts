// `raft-notebook stress` tests a Raft that was not written for this notebook. It acts as the
// network, injects faults, and judges the messages. The input is a program for Maelstrom
// (`--exec`), a "lab" (a student's Go code for MIT 6.5840), or the recording of an earlier run. A
// lab normally runs in virtual time, with a simulated clock, so that a seed repeats a run exactly.
//
// This file chooses the mode. Read flags.ts next, then the modes (real-time.ts, virtual-time.ts,
// and course-tests.ts), and then results.ts. The machinery is in apps/stress.

import { existsSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { createSubcommand, UsageError, positiveIntegerUpTo } from '../../../lib/terminal/flags.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { readLenientJson } from '../../../lib/terminal/json-file.ts';
import { formatPageCommand } from '../../../lib/terminal/format-command.ts';
import { allFaults } from '../../stress/faults.ts';
import { judgeRecording } from '../../stress/judge/groups.ts';
import { parseNameMapping } from '../../stress/judge/names.ts';
import { readRecordingHeader } from '../../stress/judge/recording.ts';
import type { Lab } from '../../stress/lab/find.ts';
import { findLab, describeChosenLab } from '../../stress/lab/find.ts';
import { NoVirtualTimeError } from '../../stress/virtual/toolchain.ts';
import { openLogSource } from '../common/log-files.ts';
import type { StressFlags } from './flags.ts';
import {
  checkFlagsOfRun,
  checkFlagsOfService,
  refuseStressFlags,
  defaultStressNodes,
  defaultStressRuns,
  defaultStressSeconds,
} from './flags.ts';
import { stressInRealTime } from './real-time.ts';
import { reportStressRun } from './results.ts';
import { runCourseTests } from './course-tests.ts';
import { stressInVirtualTime } from './virtual-time.ts';

/**
 * A second signal ends the command at once. But `timeout` sends each signal twice, and `npx` passes
 * on another copy, so signals within this time count as one.
 */
const duplicateSignalMs = 500;

export const command = createSubcommand(
  'stress',
  "Injects faults into a program written for Maelstrom's lin-kv workload, or into an MIT 6.5840 lab, and reports the first rule of Raft that the program breaks. " +
    'A lab runs in virtual time (on a simulated clock) with many seeds, so each failure can be reproduced. ' +
    'The program runs with your permissions. The exit code is 0 if no rule was broken, 1 if a rule was broken, and 2 if no verdict could be reached.',
)
  .argument(
    '[path]',
    'the folder of a 6.5840 Raft lab; the folder of a later lab, such as src/kvraft; or the recording of an earlier run, to check it again',
  )
  .option('--exec <command>', "the command that starts one node, such as 'ruby raft.rb'")
  .option(
    '--nodes <number>',
    `the number of nodes (default: ${defaultStressNodes})`,
    positiveIntegerUpTo(9),
  )
  .option(
    '--first-node <name>',
    'the name of the first node, n0 or n1 (default: n1)',
    parseFirstNode,
  )
  .option(
    '--seconds <number>',
    `how long the faults last in each run (default: ${defaultStressSeconds})`,
    positiveIntegerUpTo(3600),
  )
  .option(
    '--runs <number>',
    `how many seeds to try on a lab (default: ${defaultStressRuns}, fewer for the course's tests, or 1 with \`--seed\`)`,
    positiveIntegerUpTo(1_000_000),
  )
  .option(
    '--seed <number>',
    'the seed of the first run (default: random); in virtual time, the seed determines the whole run; in real time, it determines only the faults',
  )
  .option('--tests <names>', 'run the given 6.5840 tests, such as 3C, in virtual time')
  .option('--real-time', 'run a lab once, with a process for each node and a real clock')
  .option(
    '--faults <list>',
    `the faults to inject: all, none, or any of ${allFaults.join(',')} (default: all for a lab; all except restart with \`--exec\`)`,
  )
  .option(
    '--names <file>',
    'a JSON file with the names that the program uses for the messages and fields of Figure 2',
  )
  .option(
    '--out <folder>',
    'where the recording and the diagram go (default: a new folder in raft-stress/, or a temporary one for a lab)',
  )
  .action(runStressCommand);

function parseFirstNode(name: string): number {
  if (name === 'n0' || name === 'n1') return Number(name.slice(1));
  throw new UsageError(`\`--first-node\` expects n0 or n1, but got '${name}'.`);
}

async function runStressCommand(path: string | undefined, flags: StressFlags): Promise<void> {
  const hasPath = path !== undefined;
  const hasExec = Boolean(flags.exec?.trim());
  const hasExactlyOneInput = hasPath !== hasExec;
  if (!hasExactlyOneInput) {
    throw new UsageError(
      `\`stress\` needs exactly one thing to test: the folder of a 6.5840 lab, a recording, or a program, as in \`--exec 'ruby raft.rb'\`. For instructions, run:\n  ${formatPageCommand('stress')}`,
    );
  }
  if (path !== undefined && !existsSync(path)) {
    throw new UsageError(`The file or folder ${path} does not exist.`);
  }

  // `names` is the raw JSON of the --names file. It is parsed here only to report mistakes early.
  const names = flags.names === undefined ? undefined : readLenientJson(flags.names);
  parseNameMapping(names, flags.names);
  if (flags.out !== undefined) assertReplaceable(join(flags.out, 'moment.html'), 'page');

  const isRecording = path !== undefined && !statSync(path).isDirectory();
  if (isRecording) await judgeAgain(path, flags, names);
  else await startNewRun(path, flags, names);
}

async function judgeAgain(file: string, flags: StressFlags, names: unknown): Promise<void> {
  refuseStressFlags(
    flags,
    ['firstNode', 'nodes', 'seconds', 'seed', 'faults', 'runs', 'tests', 'realTime'],
    `applies only to a new run, but ${file} is a recording of an earlier run.`,
  );

  const source = await openLogSource(file, basename(file));
  const header = await readRecordingHeader(source);
  if (!header) {
    throw new UsageError(
      `The file ${file} is not a recording of a stress run. To test a program, use \`--exec\`. To test a 6.5840 lab, pass its folder as the argument.`,
    );
  }

  const nameMapping = names === undefined ? undefined : parseNameMapping(names);
  const judge = await judgeRecording(source, header, nameMapping);
  await reportStressRun(judge, file, flags);
}

/** Runs the lab in `folder`, or the `--exec` program if there is no folder. */
async function startNewRun(
  folder: string | undefined,
  flags: StressFlags,
  names: unknown,
): Promise<void> {
  if (process.platform === 'win32') {
    throw new UsageError('The `stress` command needs Linux or macOS. On Windows, use WSL.');
  }
  checkFlagsOfRun(flags);
  if (flags.out !== undefined) await assertRecordingReplaceable(flags.out);

  const lab = folder === undefined ? undefined : findLab(folder);
  if (lab) checkAndAnnounceLab(lab, flags);

  const signal = abortOnInterrupt();
  if (!lab || flags.realTime) return stressInRealTime(lab, flags, names, signal);
  return stressLab(lab, flags, names, signal);
}

async function assertRecordingReplaceable(folder: string): Promise<void> {
  const file = join(folder, 'recording.jsonl.gz');
  if (!existsSync(file) || statSync(file).size === 0) return;
  if (await readRecordingHeader(await openLogSource(file, basename(file)))) return;

  throw new UsageError(
    `The file ${file} already exists and is not a recording of a stress run, so it will not be overwritten. Choose a different output path, or delete the file first.`,
  );
}

/**
 * A service is a later lab that builds on Raft, such as kvraft. Our own scenario tests only Raft,
 * so a service is always run with the course's tests.
 */
const usesCourseTests = (lab: Lab, flags: StressFlags) =>
  flags.tests !== undefined || lab.service !== undefined;

/** Checks the flags that depend on the lab, and tells the user which lab was found. */
function checkAndAnnounceLab(lab: Lab, flags: StressFlags): void {
  if (lab.service !== undefined) checkFlagsOfService(flags, lab.raft);

  // The course's tests write what the lab prints to prints.txt, and those of a service may write
  // porcupine.html. We can't recognize either by its text, so only a recording beside such a file
  // shows that it is our earlier output and safe to replace.
  if (usesCourseTests(lab, flags) && flags.out !== undefined) {
    const hasRecording = existsSync(join(flags.out, 'recording.jsonl.gz'));
    if (!hasRecording) assertReplaceable(join(flags.out, 'prints.txt'), 'result');
    if (!hasRecording && lab.service) assertReplaceable(join(flags.out, 'porcupine.html'), 'page');
  }

  console.log(`${describeChosenLab(lab)}\n`);
}

/** Turns the first Ctrl-C or similar signal into an abort, so that a run can still report. */
function abortOnInterrupt(): AbortSignal {
  const controller = new AbortController();
  for (const signalName of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    const interrupt = () => {
      controller.abort();
      // Once this listener is gone, the next signal has its default effect, and ends the process.
      setTimeout(() => process.off(signalName, interrupt), duplicateSignalMs).unref();
    };
    process.on(signalName, interrupt);
  }
  return controller.signal;
}

/** Runs a lab in virtual time. If that is impossible, our scenario runs in real time instead. */
async function stressLab(
  lab: Lab,
  flags: StressFlags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const fallBackToRealTime = (reason: string) => {
    console.log(`${reason} Falling back to a single run in real time.\n`);
    return stressInRealTime(lab, flags, names, signal);
  };
  // `--first-node n0` is parsed as 0.
  if (flags.firstNode === 0) {
    return fallBackToRealTime('Virtual time does not support `--first-node n0`.');
  }

  try {
    if (usesCourseTests(lab, flags)) await runCourseTests(lab, flags, names, signal);
    else await stressInVirtualTime(lab, flags, names, signal);
  } catch (error) {
    // Ctrl-C also ends the Go compiler, which then seems to have failed.
    if (signal.aborted && (error instanceof NoVirtualTimeError || error instanceof UsageError)) {
      throw new UsageError('The build was interrupted.');
    }
    if (!(error instanceof NoVirtualTimeError)) throw error;

    if (usesCourseTests(lab, flags)) {
      throw new UsageError(
        `${error.message} This command cannot run the course's tests without virtual time. Run them with \`go test\` instead.`,
      );
    }
    await fallBackToRealTime(error.message);
  }
}
