// `raft-notebook replay`: replays a real cluster's run on the pure rules, checks every property, and opens the run in the stepper.

import { join } from 'node:path';
import { chapter } from '../chapters/13-database/chapter.ts';
import { foundedBy } from '../chapters/11-membership/state.ts';
import { readCluster } from '../host/cluster-file.ts';
import { readRecords } from '../host/read-records.ts';
import { recordedTiming, Replay } from '../host/replay.ts';
import { describeViolation } from '../lib/checks/property.ts';
import { Run } from '../lib/cluster/run.ts';
import { mustHold, recordRun } from '../lib/scenario/scenario.ts';
import { inProject } from './project.ts';
import { subcommand } from '../lib/terminal/flags.ts';
import { openChapter } from '../lib/stepper/open.ts';
import { writeTrace } from '../lib/trace/files.ts';

/** All steps are checked, but only this many can be opened at a time. */
const maxShown = 1000;

/**
 * Replays what the nodes in a folder have written down. Returns what is wrong, how many steps there were, and a trace that begins
 * at a step or shortly before it. Without a step, it begins at the start, or before what is wrong.
 */
export function replayRecords(data: string, from?: number) {
  const { voters, nodes: known } = readCluster(join(data, 'cluster.json'));
  const records = readRecords(data, Object.keys(known));
  const ran = records.flatMap(([first]) => first?.node ?? []);
  const nodes = [...new Set([...voters, ...ran])].sort();
  const options = { nodes, start: foundedBy(voters, nodes), timing: recordedTiming };
  const run = new Run(chapter.node, { ...options, properties: mustHold(chapter) });
  // A trace can only begin when no message is in flight.
  const begins = [0];
  run.listen(() => {
    if (run.cluster.inFlight.length === 0) begins.push(run.steps);
  });
  const difference = new Replay(run, chapter.node, records).play();
  const problem = difference ?? (run.violation && describeViolation(run.violation));
  const wanted = from ?? (problem === undefined ? 0 : run.steps - maxShown / 2);
  const begin = begins.findLast((step) => step <= wanted) ?? 0;

  const before = new Run(chapter.node, options);
  const replay = new Replay(before, chapter.node, records);
  replay.play(begin);
  const start = Object.fromEntries(nodes.map((id) => [id, before.stateOf(id)]));
  const about = {
    chapter: chapter.name,
    scenario: 'real-cluster',
    title:
      begin === 0 ? 'What the real cluster did' : `What the real cluster did after step ${begin}`,
    about: 'The nodes were processes on real computers. They wrote down what happened to them.',
    outcome: { says: problem ?? 'The rules do the same.', nodes: {} },
  };
  const { trace } = recordRun(about, chapter.node, { ...options, start }, (shown) => {
    for (const id of nodes) if (!before.cluster.isUp(id)) shown.crash(id);
    replay.continueIn(shown).play(maxShown);
  });
  return { problem, steps: run.steps, trace };
}

interface Flags {
  readonly data: string;
  readonly from?: number;
  readonly print?: true;
}

export const command = subcommand('replay', "Replays a real cluster's run on the pure rules.")
  .option('--data <folder>', 'the folder of the cluster', inProject('data'))
  .option('--from <step>', `the step from which to open it; ${maxShown} steps fit`, Number)
  .option('--print', 'only say whether the rules do the same')
  .action(async ({ data, from, print }: Flags) => {
    const { problem, steps, trace } = replayRecords(data, from);
    console.log(
      problem ?? `The rules do the same in all ${steps} steps, and every property holds.`,
    );
    if (problem !== undefined) process.exitCode = 1;
    const file = join(data, 'run.trace.jsonl');
    writeTrace(trace, file);
    console.log(`To see it in the notebook, open ${file} there.`);
    if (!print) await openChapter(chapter, ['--trace', file]);
  });
