// The `stress` command runs real server processes under network faults, records their messages, and
// then judges the recording for signs of bugs. This benchmark makes one recording, and compares the
// time to judge it with the time just to read it.

import { join } from 'node:path';
import { openLogSource } from '../../apps/cli/common/log-files.ts';
import type * as Judging from '../../apps/stress/judge/groups.ts';
import type * as Recording from '../../apps/stress/judge/recording.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { quoteForShell } from '../../lib/terminal/format-command.ts';
import { allFaults } from '../../apps/stress/faults.ts';
import { runRealTimeStress } from '../../apps/stress/run.ts';
import { inScratchFolder, median } from './support.ts';

const rounds = 7;
const runSeconds = 60;

async function measureMs(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

export async function benchStress(): Promise<void> {
  // Measure the compiled files, as the real command does. They are faster than tsx's output.
  require('../../bin/refresh.js');
  const { judgeRecording } = require('../../dist/apps/stress/judge/groups.js') as typeof Judging;
  const { readRecording } =
    require('../../dist/apps/stress/judge/recording.js') as typeof Recording;

  await inScratchFolder(async (folder) => {
    const recording = join(folder, 'recording.jsonl.gz');
    const command = `node ${quoteForShell(join(packageRoot, 'test/apps/stress/maelstrom/raft.js'))} --snapshots`;
    const settings = {
      command,
      // The recording names what ran by this text.
      program: command,
      nodes: 5,
      seconds: runSeconds,
      seed: 1,
      faults: allFaults,
    };
    const { header, messages, elections } = await runRealTimeStress({ ...settings, recording });

    const source = await openLogSource(recording, 'recording');
    const keepReading = () => true;
    const times: (readonly [judgingMs: number, readingMs: number])[] = [];
    for (let round = 0; round < rounds; round++) {
      const judgingMs = await measureMs(() => judgeRecording(source, header));
      times.push([judgingMs, await measureMs(() => readRecording(source, keepReading))]);
    }

    const messagesPerSecond = Math.round(
      (1000 * messages) / median(times.map(([judgingMs]) => judgingMs)),
    );
    const ratio = median(times.map(([judgingMs, readingMs]) => judgingMs / readingMs));
    console.log(`${messages} messages between nodes, and ${elections.terms.size} elections`);
    console.log(
      `judged per second: ${messagesPerSecond}, which takes ${ratio.toFixed(1)} times as long as to read them`,
    );
  });
}
