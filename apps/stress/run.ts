// Start here. `stress` tests a Raft program whose state we can't see, by acting as its network and
// its clients. Every message is recorded, and a judge looks for a proof that Raft was violated.
// This file does one run in real time: it starts the nodes, waits until they serve, causes faults,
// and checks that they serve again. Read the rest in this order:
//
// 1. recorder.ts keeps the time and the recording, and ends the run.
// 2. nodes.ts, network.ts, and clients.ts are the cluster and its surroundings.
// 3. nemesis.ts causes the faults.
// 4. judge/ finds the proofs, and report/ explains them.
// 5. lab/build.ts builds a lab (a student's Go code for MIT 6.5840) with our Go code in adapter/.
// 6. virtual/run-once.ts runs a lab in virtual time, in which a seed repeats a run exactly.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { randomFrom } from '../../lib/cluster/random.ts';
import type { StressJudge } from './judge/judge.ts';
import { recordingFormat, recordingVersion } from './judge/recording.ts';
import { StressClients } from './clients.ts';
import type { Fault } from './faults.ts';
import { LeaderTracker } from './leader-tracker.ts';
import { StressNemesis } from './nemesis.ts';
import { StressNetwork } from './network.ts';
import type { NodeLaunchOptions } from './nodes.ts';
import { StressNodes } from './nodes.ts';
import { StressRunOverError, StressRecorder } from './recorder.ts';
import { awaitFirstWrite, awaitRecovery } from './await-service.ts';

export interface StressSettings extends NodeLaunchOptions {
  /** The name of the program in the recording. */
  readonly program: string;
  readonly nodes: number;
  /** The number in the name of the first node. It is 1 unless given. */
  readonly firstNode?: number | undefined;
  /** For a lab, the number by which its own code knows the first node. */
  readonly firstServer?: number;
  readonly seconds: number;
  readonly seed: number;
  readonly faults: readonly Fault[];
  /** Replaces `faults` if a lab turns out to implement elections but no log. */
  readonly electionFaults?: readonly Fault[];
  /** The contents of the user's names file, which tells the judge what the fields mean. */
  readonly names?: unknown;
  /** The file for the recording. */
  readonly recording: string;
  /** Ends the run early. */
  readonly signal?: AbortSignal;
  /** Is called a few times a second. */
  readonly onProgress?: (judge: StressJudge, phase: StressPhase) => void;
}

export type StressPhase = 'starting' | 'faults' | 'recovering';

const progressMs = 250;
/** What a node logs about its mistake may arrive a little after the proof. */
const lateLogsMs = 50;

/** Resolves when every process has ended and the recording is written. */
export async function runRealTimeStress(settings: StressSettings): Promise<StressJudge> {
  const { program, seed, faults, names, signal, onProgress, firstNode = 1, firstServer } = settings;
  const ids = Array.from({ length: settings.nodes }, (_, position) => `n${position + firstNode}`);
  const recorder = new StressRecorder(
    {
      format: recordingFormat,
      version: recordingVersion,
      program,
      nodes: ids,
      seed,
      faults,
      names,
      firstServer,
    },
    settings.recording,
  );

  const folder = mkdtempSync(join(tmpdir(), 'raft-stress-'));
  const nodes = new StressNodes(settings, folder, recorder);
  const network = new StressNetwork(nodes, recorder, randomFrom(seed + 1));
  const clients = new StressClients(network, recorder, randomFrom(seed + 2));
  const leaderTracker = new LeaderTracker(network, () => recorder.ms);
  const context = {
    recorder,
    nodes,
    network,
    clients,
    leaderTracker,
    random: randomFrom(seed),
  };

  let phase: StressPhase = 'starting';
  const ticker = setInterval(() => onProgress?.(recorder.judge, phase), progressMs);
  signal?.addEventListener('abort', () => recorder.fail('The run was interrupted.'));

  try {
    await Promise.all(
      [...nodes.all.values()].map((node) => nodes.start(node).then(() => network.resume())),
    );
    await Promise.all([clients.run(ids), runPhases()]);
  } catch (error) {
    if (!(error instanceof StressRunOverError)) throw error;
  } finally {
    clearInterval(ticker);
    // Only the first ending of a run counts. So this failure is recorded only if an unexpected
    // error has brought us here.
    recorder.fail('The run ended because of an internal error in raft-notebook.');
    if (recorder.judge.finding) await setTimeout(lateLogsMs);
    await nodes.stop();
    await recorder.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
  return recorder.judge;

  async function runPhases(): Promise<void> {
    await awaitFirstWrite(context);

    phase = 'faults';
    const { electionFaults = faults } = settings;
    // `electionsOnly.isShown` means that the program has turned out to have elections but no log.
    const chosenFaults = recorder.judge.electionsOnly.isShown ? electionFaults : faults;
    await new StressNemesis(context, chosenFaults).run(settings.seconds * 1000);
    phase = 'recovering';
    await awaitRecovery(context);
    // The clients may all be waiting for answers, so don't wait until one of them throws.
    throw new StressRunOverError();
  }
}
