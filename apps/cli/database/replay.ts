// `raft-notebook replay`: replays a real cluster's run on the pure rules, checks every property, and opens the run in the stepper.

import { join } from 'node:path';
import { chapter as persistence } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { chapter } from '../../../chapters/13-database/teaching/chapter.ts';
import { foundedBy } from '../../../chapters/11-membership/state.ts';
import { isAdapted } from '../../database/adapter.ts';
import { readClusterFile } from '../../database/cluster-file.ts';
import { unescapingReviver } from '../../database/commands.ts';
import { buildDatabaseAtRevision, limitedDatabase } from '../../database/limits.ts';
import type { StartRecord } from '../../database/record.ts';
import { readRecords } from '../../database/read-records.ts';
import { recordedTiming, ClusterReplay } from '../../database/replay.ts';
import {
  answersMatchFirstExecution,
  linearizability,
  machineFollowsLog,
} from '../../../lib/checks/properties/client.ts';
import type { Fact } from '../../../lib/checks/property.ts';
import { describeViolation } from '../../../lib/checks/property.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { dropFiredRulesIfDifferent } from '../../../lib/grader/render/trace.ts';
import type { NodeId, RaftNode } from '../../../lib/node/contract.ts';
import { listFaultProperties, recordRun } from '../../../lib/chapter/scenario.ts';
import type { CustomNodeFlags } from './custom-node.ts';
import { loadChosenNode, execOption, nodeOption } from './custom-node.ts';
import { resolveInProject } from '../common/project.ts';
import { createSubcommand, UsageError } from '../../../lib/terminal/flags.ts';
import { openTrace } from '../../../lib/stepper/open.ts';
import { writeTrace } from '../../../lib/trace/files.ts';
import type { Trace } from '../../../lib/trace/trace.ts';

/** All steps are checked, but only this many can be opened at a time. */
const maxShown = 1000;

/** These execute the commands themselves, to compare. */
const ofUnlimitedStore = [linearizability, machineFollowsLog, answersMatchFirstExecution];

/**
 * Replays what the nodes in a folder have written down. Returns what is wrong, why the records end early, how many steps there
 * were, and a trace that begins at a step or shortly before it. Without a step, it begins at the start, or before what is wrong.
 */
export function replayRecords(data: string, from?: number, rules: RaftNode = limitedDatabase) {
  const { voters, nodes: known } = readClusterFile(join(data, 'cluster.json'));
  const records = readRecords(data, Object.keys(known));
  const nodes = [...new Set([...voters, ...records.nodes])].sort();
  const runsOwnNode = rules !== limitedDatabase;
  // An upgrade may come between two lives of a node.
  const rulesOf = new Map<NodeId, RaftNode>();
  const onStart = (id: NodeId, start: StartRecord) =>
    rulesOf.set(id, runsOwnNode ? rules : buildDatabaseAtRevision(start.rules));
  // Like a real node, it is told only of the first voters.
  const node: RaftNode = {
    init: (id, _, saved) =>
      rules.init(
        id,
        voters.filter((voter) => voter !== id),
        saved,
      ),
    step: (state, event) => (rulesOf.get(state.id) ?? rules).step(state, event),
  };
  const added = nodes.filter((id) => !voters.includes(id));
  const options = { nodes, start: foundedBy(voters, added), timing: recordedTiming };
  // An own node may be from an earlier chapter, so it owes us only the guarantees.
  // Without sessions, it may execute a retry twice.
  const owed = isAdapted(rules.init('A', ['B', 'C'])) ? persistence : chapter;
  const properties = runsOwnNode ? owed.properties : listFaultProperties(chapter);
  const run = new Run(node, { ...options, properties });
  // A trace can only begin when no message is in flight.
  const begins = [0];
  run.listen(() => {
    if (run.cluster.inFlight.length === 0) begins.push(run.steps);
  });
  const ending = new ClusterReplay(run, node, records, runsOwnNode, onStart).play();
  const isExcused =
    ofUnlimitedStore.some(({ name }) => name === run.violation?.property) &&
    nodes.some((id) => 'hasEnforced' in run.stateOf(id));
  const gap = isExcused
    ? 'the store has refused a write or dropped deleted keys, and the checks know only a store without limits'
    : ending.gap;
  const violation = isExcused ? undefined : run.violation;
  const problem = ending.problem ?? (violation && describeViolation(violation));
  const wanted = from ?? (problem === undefined ? 0 : run.steps - maxShown / 2);
  const begin = begins.findLast((step) => step <= wanted) ?? 0;

  const before = new Run(node, options);
  const replay = new ClusterReplay(before, node, records, runsOwnNode, onStart);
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
  const down = nodes.filter((id) => !before.cluster.isUp(id));
  // Another node may have rules with the names of ours.
  const shownNode = runsOwnNode ? dropFiredRulesIfDifferent(node, chapter.node) : node;
  const { trace } = recordRun(about, shownNode, { ...options, start }, (shown) => {
    for (const id of down) shown.crash(id);
    replay.continueIn(shown).play(maxShown);
  });
  const inTrace = ({ step, says }: Fact) => ({
    step: step > begin ? step - begin + down.length : 0,
    says,
  });
  const found = violation && {
    ...violation,
    earlier: inTrace(violation.earlier),
    later: inTrace(violation.later),
  };
  const isShown = found && found.later.step > 0 && found.later.step <= trace.steps.length;
  const header = { ...trace.header, ...(isShown && { violation: found }) };
  return { problem, gap, steps: run.steps, trace: { ...trace, header } };
}

interface Flags extends CustomNodeFlags {
  readonly data: string;
  readonly from?: number;
  readonly print?: true;
}

export const command = createSubcommand('replay', "Replays a real cluster's run on the pure rules.")
  .option('--data <folder>', 'the folder of the cluster', resolveInProject('data'))
  .option('--from <step>', `the step from which to open it; ${maxShown} steps fit`, Number)
  .addOption(nodeOption())
  .addOption(execOption())
  .option('--print', 'only say whether the rules do the same')
  .action(async ({ data, from, print, ...own }: Flags) => {
    const { rules: node } = await loadChosenNode(own);
    const { problem, gap, steps, trace } = replayRecords(data, from, node);
    if (gap !== undefined && steps === 0) throw new UsageError(`Nothing can be replayed: ${gap}.`);
    const which = gap === undefined ? 'all' : 'the first';
    console.log(
      problem ?? `The rules do the same in ${which} ${steps} steps, and every property holds.`,
    );
    if (gap !== undefined) console.log(`The replay ends there, because ${gap}.`);
    if (problem !== undefined) process.exitCode = 1;
    const file = join(data, 'run.trace.jsonl');
    writeTrace(trace, file);
    console.log(`To see it in the notebook, open ${file} there.`);
    // The stepper explains each step by our rules, which an own node does not have.
    if (print || node !== limitedDatabase) return;
    await openTrace(
      { ...chapter, node: limitedDatabase },
      JSON.parse(JSON.stringify(trace), unescapingReviver) as Trace,
    );
  });
