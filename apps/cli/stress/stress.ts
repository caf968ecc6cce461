// `raft-notebook stress`: runs a Raft that was not written for us under faults, and judges its messages. Or judges a recording again.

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

/** A second signal ends the command at once. But `timeout` sends each twice, and `npx` passes on another copy. */
const echoMs = 500;

function firstNodeIn(name: string): number {
  if (name === 'n0' || name === 'n1') return Number(name.slice(1));
  throw new UsageError(`--first-node expects n0 or n1, found '${name}'.`);
}

export const command = createSubcommand(
  'stress',
  "Runs a program for Maelstrom's lin-kv workload, or a lab of MIT 6.5840, under faults, and names the first rule of Raft that it breaks. " +
    'A lab runs in virtual time, with many seeds, and each failure repeats. ' +
    'The program runs with your rights. Exit code 0 if nothing is broken, 1 if something is, and 2 if it could not judge.',
)
  .argument(
    '[path]',
    'the folder of a 6.5840 lab, that of a later lab such as src/kvraft, or a recording to judge again',
  )
  .option('--exec <command>', "starts one node, such as 'ruby raft.rb'")
  .option(
    '--nodes <number>',
    `how many nodes (default: ${defaultStressNodes})`,
    positiveIntegerUpTo(9),
  )
  .option('--first-node <name>', 'n0 to name the nodes from n0 (default: n1)', firstNodeIn)
  .option(
    '--seconds <number>',
    `how long the faults last in each run (default: ${defaultStressSeconds})`,
    positiveIntegerUpTo(3600),
  )
  .option(
    '--runs <number>',
    `how many seeds to try on a lab (default: ${defaultStressRuns}, fewer for the course's tests, or 1 with --seed)`,
    positiveIntegerUpTo(1_000_000),
  )
  .option(
    '--seed <number>',
    'the first seed; it decides a whole run in virtual time, and only the faults in real time (default: a new one)',
  )
  .option('--tests <names>', "runs the course's own tests in virtual time, such as 3C")
  .option('--real-time', 'runs a lab once, with a process for each node and a real clock')
  .option(
    '--faults <list>',
    `all, none, or some of ${allFaults.join(',')} (default: all for a lab, and otherwise all but restart)`,
  )
  .option('--names <file>', 'says what the program calls the messages and fields of Figure 2')
  .option(
    '--out <folder>',
    'where the recording and the diagram go (default: a new folder in raft-stress/, or a temporary one for a lab)',
  )
  .action(act);

async function act(path: string | undefined, flags: StressFlags): Promise<void> {
  if ((path === undefined) === !flags.exec?.trim()) {
    throw new UsageError(
      `Give one of these: --exec 'ruby raft.rb', the folder of a 6.5840 lab, or a recording. See: ${formatPageCommand('stress')}`,
    );
  }
  if (path !== undefined && !existsSync(path)) {
    throw new UsageError(`There is no file or folder ${path}.`);
  }
  const names = flags.names === undefined ? undefined : readLenientJson(flags.names);
  parseNameMapping(names, flags.names);
  if (flags.out !== undefined) assertReplaceable(join(flags.out, 'moment.html'), 'page');
  const isRecording = path !== undefined && !statSync(path).isDirectory();
  await (isRecording ? judgeAgain(path, flags, names) : run(path, flags, names));
}

async function judgeAgain(file: string, flags: StressFlags, names: unknown): Promise<void> {
  refuseStressFlags(
    flags,
    ['firstNode', 'nodes', 'seconds', 'seed', 'faults', 'runs', 'tests', 'realTime'],
    `is for a new run, but ${file} is a recording.`,
  );
  const source = await openLogSource(file, basename(file));
  const header = await readRecordingHeader(source);
  if (!header) {
    throw new UsageError(
      `${file} is no recording of a stress run. To run a program, use --exec. For a lab, name its folder.`,
    );
  }
  const judge = await judgeRecording(
    source,
    header,
    names === undefined ? undefined : parseNameMapping(names),
  );
  await reportStressRun(judge, file, flags);
}

async function run(folder: string | undefined, flags: StressFlags, names: unknown): Promise<void> {
  if (process.platform === 'win32') {
    throw new UsageError('stress needs Linux or macOS. On Windows, use WSL.');
  }
  checkFlagsOfRun(flags);
  const lab = folder === undefined ? undefined : findLab(folder);
  if (lab?.service !== undefined) checkFlagsOfService(flags, lab.raft);
  const runsTests = flags.tests !== undefined || lab?.service !== undefined;
  // Prints can be any text, so only their recording shows that they are ours.
  if (runsTests && flags.out !== undefined && !existsSync(join(flags.out, 'recording.jsonl.gz'))) {
    assertReplaceable(join(flags.out, 'prints.txt'), 'result');
  }
  if (lab) console.log(`${describeChosenLab(lab)}\n`);
  const interruption = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    const interrupt = () => {
      interruption.abort();
      setTimeout(() => process.off(name, interrupt), echoMs).unref();
    };
    process.on(name, interrupt);
  }
  const { signal } = interruption;
  if (!lab || flags.realTime) return stressInRealTime(lab, flags, names, signal);
  const instead = (why: string) => {
    console.log(`${why} This is a single run in real time.\n`);
    return stressInRealTime(lab, flags, names, signal);
  };
  if (flags.firstNode === 0) return instead('Virtual time names the nodes from n1.');
  try {
    await (runsTests ? runCourseTests : stressInVirtualTime)(lab, flags, names, signal);
  } catch (error) {
    // Ctrl-C also ends Go, which then seems to have failed.
    if (signal.aborted && (error instanceof NoVirtualTimeError || error instanceof UsageError)) {
      throw new UsageError('The build was interrupted.');
    }
    if (!(error instanceof NoVirtualTimeError)) throw error;
    if (runsTests) {
      throw new UsageError(`${error.message} Without it, use go test for the course's tests.`);
    }
    await instead(error.message);
  }
}
