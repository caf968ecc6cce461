// Measures how fast the recording of a stress run is judged, beside how fast it can be read at all.

import { join } from 'node:path';
import { openLogSource } from '../../apps/cli/common/log-files.ts';
import type * as Judging from '../../apps/stress/judge/groups.ts';
import type * as Recording from '../../apps/stress/judge/recording.ts';
import { packageRoot } from '../../lib/root.ts';
import { quoteForShell } from '../../lib/terminal/format-command.ts';
import { allFaults } from '../../apps/stress/faults.ts';
import { runRealTimeStress } from '../../apps/stress/run.ts';
import { inScratchFolder, median } from './support.ts';

const rounds = 7;
const seconds = 60;

async function msOf(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
}

export async function benchStress(): Promise<void> {
  // The command runs the compiled files, which are faster than what tsx makes of the sources.
  require('../../bin/refresh.js');
  const { judgeRecording } = require('../../dist/apps/stress/judge/groups.js') as typeof Judging;
  const { readRecording } =
    require('../../dist/apps/stress/judge/recording.js') as typeof Recording;
  await inScratchFolder(async (folder) => {
    const recording = join(folder, 'recording.jsonl.gz');
    const command = `node ${quoteForShell(join(packageRoot, 'test/apps/stress/maelstrom/raft.js'))} --snapshots`;
    const settings = { command, program: command, nodes: 5, seconds, seed: 1, faults: allFaults };
    const { header, messages, elections } = await runRealTimeStress({ ...settings, recording });
    const source = await openLogSource(recording, 'recording');
    const times: (readonly [judging: number, reading: number])[] = [];
    for (let round = 0; round < rounds; round++) {
      const judging = await msOf(() => judgeRecording(source, header));
      times.push([judging, await msOf(() => readRecording(source, () => true))]);
    }
    const perSecond = Math.round((1000 * messages) / median(times.map(([judging]) => judging)));
    const ratio = median(times.map(([judging, reading]) => judging / reading));
    console.log(`${messages} messages between nodes, and ${elections.terms.size} elections`);
    console.log(
      `judged per second: ${perSecond}, which takes ${ratio.toFixed(1)} times as long as to read them`,
    );
  });
}
