// `stress` in real time: one run, with a process for each node.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import { quoted } from '../../../lib/terminal/typed.ts';
import { allFaults, usualFaults } from '../../stress/faults.ts';
import type { Judge } from '../../stress/judge/judge.ts';
import { buildLab } from '../../stress/lab/build.ts';
import type { Lab } from '../../stress/lab/find.ts';
import type { Phase } from '../../stress/run.ts';
import { stress } from '../../stress/run.ts';
import type { Flags } from './flags.ts';
import { planOf } from './flags.ts';
import { newRecording, report } from './results.ts';

/** Without a lab, it runs `--exec`. */
export async function inRealTime(
  lab: Lab | undefined,
  flags: Flags,
  names: unknown,
  signal: AbortSignal,
): Promise<void> {
  const plan = planOf(flags, lab ? allFaults : usualFaults);
  const { exec = '', firstNode } = flags;
  const build = lab && mkdtempSync(join(tmpdir(), 'raft-lab-'));
  const progress = new ProgressLine();
  const sayProgress = progressSayer(plan.seconds);
  try {
    const built = lab && build !== undefined ? await buildLab(lab, build) : undefined;
    if (signal.aborted) throw new UsageError('The build was interrupted.');
    const recording = newRecording(flags.out, lab !== undefined);
    const judge = await stress({
      command: built ? quoted(built.program) : exec,
      isContained: built !== undefined,
      program: built ? `${lab?.raft} (${built.layout})` : exec,
      ...(lab && { firstServer: 0 }),
      ...plan,
      ...{ firstNode, names, recording, signal },
      // Persistence is a later part of the lab.
      ...(flags.faults === undefined && { electionFaults: usualFaults }),
      onProgress: (each, phase) => progress.show(sayProgress(each, phase)),
    }).finally(() => progress.clear());
    await report(judge, recording, flags);
  } finally {
    if (build !== undefined) rmSync(build, { recursive: true, force: true });
  }
}

function progressSayer(seconds: number) {
  const startMs = new Map<Phase, number>();
  return ({ elections, history, messages }: Judge, phase: Phase): string => {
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
