// The real-time mode of `stress`: a single run with a real clock and one process for each node. It
// runs a program for Maelstrom (`--exec`), or a lab, which is a student's Go code for MIT 6.5840.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { allFaults, defaultStressFaults } from '../../stress/faults.ts';
import type { StressJudge } from '../../stress/judge/judge.ts';
import { buildLab } from '../../stress/lab/build.ts';
import type { Lab } from '../../stress/lab/find.ts';
import type { StressPhase } from '../../stress/run.ts';
import { runRealTimeStress } from '../../stress/run.ts';
import type { StressFlags } from './flags.ts';
import { buildStressPlan } from './flags.ts';
import { prepareRecordingPath, reportStressRun } from './results.ts';

/** Without a lab, it runs the `--exec` program. `names` is the JSON of the `--names` file. */
export async function stressInRealTime(
  lab: Lab | undefined,
  flags: StressFlags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const plan = buildStressPlan(flags, lab ? allFaults : defaultStressFaults);
  const buildFolder = lab && mkdtempSync(join(tmpdir(), 'raft-lab-'));
  const progress = new ProgressLine();
  const formatProgress = createProgressFormatter(plan.seconds);

  try {
    // `buildFolder` exists exactly if there is a lab. The second test only narrows its type.
    const programOptions =
      lab && buildFolder !== undefined
        ? await buildLabProgram(lab, buildFolder)
        : execProgramOptions(flags.exec ?? '');
    if (signal.aborted) throw new UsageError('The build was interrupted.');

    const recording = prepareRecordingPath(flags.out, { isLab: lab !== undefined });
    const judge = await runRealTimeStress({
      ...programOptions,
      ...plan,
      firstNode: flags.firstNode,
      names,
      recording,
      signal,
      // `electionFaults` replace the plan's faults if the lab turns out to have only elections.
      // They exclude restarts, because persistence is a later part of the lab. Faults that the user
      // has chosen are never replaced.
      ...(flags.faults === undefined && { electionFaults: defaultStressFaults }),
      onProgress: (judgeSoFar, phase) => progress.show(formatProgress(judgeSoFar, phase)),
    }).finally(() => progress.clear());
    await reportStressRun(judge, recording, flags);
  } finally {
    if (buildFolder !== undefined) rmSync(buildFolder, { recursive: true, force: true });
  }
}

/** Compiles a lab. In the result, `command` starts a node, and `program` is the report's title. */
async function buildLabProgram(lab: Lab, buildFolder: string) {
  const built = await buildLab(lab, buildFolder);
  return {
    command: quoteForShell(built.program),
    // Each node runs in its own folder.
    isContained: true,
    program: `${lab.raft} (${built.layout})`,
    // A lab numbers its servers from 0.
    firstServer: 0,
  };
}

const execProgramOptions = (command: string) => ({ command, isContained: false, program: command });

/** Returns a function that formats the progress line. It times each phase from its first call. */
function createProgressFormatter(faultSeconds: number) {
  const phaseStartsMs = new Map<StressPhase, number>();

  return ({ elections, history, messages }: StressJudge, phase: StressPhase): string => {
    const nowMs = performance.now();
    const startMs = phaseStartsMs.get(phase) ?? nowMs;
    phaseStartsMs.set(phase, startMs);
    const elapsedSeconds = Math.floor((nowMs - startMs) / 1000);

    const activity = {
      starting: `Waiting for the first write, ${elapsedSeconds} s`,
      faults: `Faults, ${Math.min(elapsedSeconds, faultSeconds)} of ${faultSeconds} s`,
      recovering: `Waiting for the cluster to recover, ${elapsedSeconds} s`,
    }[phase];
    return `${activity}. Elections ${elections.terms.size}, messages ${messages}, answers ${history.answered}`;
  };
}
