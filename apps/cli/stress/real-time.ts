// `stress` in real time: one run, with a process for each node.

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

/** Without a lab, it runs `--exec`. */
export async function stressInRealTime(
  lab: Lab | undefined,
  flags: StressFlags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const plan = buildStressPlan(flags, lab ? allFaults : defaultStressFaults);
  const { exec = '', firstNode } = flags;
  const build = lab && mkdtempSync(join(tmpdir(), 'raft-lab-'));
  const progress = new ProgressLine();
  const sayProgress = progressSayer(plan.seconds);
  try {
    const built = lab && build !== undefined ? await buildLab(lab, build) : undefined;
    if (signal.aborted) throw new UsageError('The build was interrupted.');
    const recording = prepareRecordingPath(flags.out, lab !== undefined);
    const judge = await runRealTimeStress({
      command: built ? quoteForShell(built.program) : exec,
      isContained: built !== undefined,
      program: built ? `${lab?.raft} (${built.layout})` : exec,
      ...(lab && { firstServer: 0 }),
      ...plan,
      ...{ firstNode, names, recording, signal },
      // Persistence is a later part of the lab.
      ...(flags.faults === undefined && { electionFaults: defaultStressFaults }),
      onProgress: (each, phase) => progress.show(sayProgress(each, phase)),
    }).finally(() => progress.clear());
    await reportStressRun(judge, recording, flags);
  } finally {
    if (build !== undefined) rmSync(build, { recursive: true, force: true });
  }
}

function progressSayer(seconds: number) {
  const startMs = new Map<StressPhase, number>();
  return ({ elections, history, messages }: StressJudge, phase: StressPhase): string => {
    const now = performance.now();
    if (!startMs.has(phase)) startMs.set(phase, now);
    const passed = Math.floor((now - (startMs.get(phase) ?? now)) / 1000);
    const doing = {
      starting: `Waiting for a first write, ${passed} s`,
      faults: `Faults, ${Math.min(passed, seconds)} of ${seconds} s`,
      recovering: `Waiting for the cluster to serve again, ${passed} s`,
    }[phase];
    return `${doing}. Elections ${elections.terms.size}, messages ${messages}, answers ${history.answered}`;
  };
}
