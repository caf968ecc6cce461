// A whole stress run: start the nodes, wait until they serve, cause faults, and see whether they serve again.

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
  /** What the recording calls it. */
  readonly program: string;
  readonly nodes: number;
  /** The number in the name of the first node. It is 1 unless given. */
  readonly firstNode?: number | undefined;
  /** Only for a lab: its own number for the first node. */
  readonly firstServer?: number;
  readonly seconds: number;
  readonly seed: number;
  readonly faults: readonly Fault[];
  /** The faults instead of those, if a lab turns out to have only elections. */
  readonly electionFaults?: readonly Fault[];
  /** What a names file says. */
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
const lastWordsMs = 50;

/** Resolves when every process has ended and the recording is written. */
export async function runRealTimeStress(settings: StressSettings): Promise<StressJudge> {
  const { program, seed, faults, names, signal, onProgress, firstNode = 1, firstServer } = settings;
  const ids = Array.from({ length: settings.nodes }, (_, place) => `n${place + firstNode}`);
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
  const lookout = new LeaderTracker(network, () => recorder.ms);
  const stage = {
    recorder,
    nodes,
    network,
    clients,
    leaderTracker: lookout,
    random: randomFrom(seed),
  };
  let phase: StressPhase = 'starting';
  const ticker = setInterval(() => onProgress?.(recorder.judge, phase), progressMs);
  signal?.addEventListener('abort', () => recorder.fail('The run was interrupted.'));
  try {
    await Promise.all(
      [...nodes.all.values()].map((node) => nodes.start(node).then(() => network.resume())),
    );
    await Promise.all([clients.run(ids), conduct()]);
  } catch (error) {
    if (!(error instanceof StressRunOverError)) throw error;
  } finally {
    clearInterval(ticker);
    recorder.fail('The run has ended with an error of raft-notebook.');
    if (recorder.judge.finding) await setTimeout(lastWordsMs);
    await nodes.stop();
    await recorder.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
  return recorder.judge;

  async function conduct(): Promise<void> {
    await awaitFirstWrite(stage);
    phase = 'faults';
    const { electionFaults = faults } = settings;
    await new StressNemesis(
      stage,
      recorder.judge.electionsOnly.isShown ? electionFaults : faults,
    ).run(settings.seconds * 1000);
    phase = 'recovering';
    await awaitRecovery(stage);
    // The clients may all be waiting for answers.
    throw new StressRunOverError();
  }
}
