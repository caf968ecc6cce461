// `raft-notebook replay` checks a run of the real database. Each node has recorded its events, and
// since the rules are a pure function, the simulator can repeat those events, compare the results,
// and check every property. The command then saves part of the run as a trace, and opens it in the
// stepper, which shows a run step by step in the terminal.

import { join } from 'node:path';
import { chapter as persistenceChapter } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { chapter as databaseChapter } from '../../../chapters/13-database/teaching/chapter.ts';
import { foundedBy } from '../../../chapters/11-membership/state.ts';
import { isAdapted } from '../../database/adapter.ts';
import { readClusterFile } from '../../database/cluster-file.ts';
import { unescapingReviver } from '../../database/commands.ts';
import { withHashedClaims } from '../../database/hashed-claims.ts';
import { withHashedSessions } from '../../database/hashed-sessions.ts';
import { measureJson } from '../../database/json-size.ts';
import { buildDatabaseAtRevision, limitedDatabase } from '../../database/limits.ts';
import type { StartRecord } from '../../database/record.ts';
import { readRecords } from '../../database/read-records.ts';
import { recordedTiming, ClusterReplay } from '../../database/replay.ts';
import {
  answersMatchFirstExecution,
  linearizability,
  machineFollowsLog,
} from '../../../lib/checks/properties/client.ts';
import type { Fact, Property, Violation } from '../../../lib/checks/property.ts';
import { describeViolation } from '../../../lib/checks/property.ts';
import { Run } from '../../../lib/cluster/run.ts';
import type { Step } from '../../../lib/cluster/step.ts';
import { changedFields } from '../../../lib/rules/step.ts';
import { dropFiredRulesIfDifferent } from '../../../lib/grader/render/trace.ts';
import type { NodeId, RaftNode } from '../../../lib/node/contract.ts';
import { listFaultProperties, recordFreshRun } from '../../../lib/chapter/scenario.ts';
import type { CustomNodeFlags } from './custom-node.ts';
import { loadChosenNode, execOption, nodeOption } from './custom-node.ts';
import { resolveInProject } from '../common/project.ts';
import { createSubcommand, UsageError } from '../../../lib/terminal/flags.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import { openTrace } from '../../../lib/stepper/open.ts';
import { writeTrace } from '../../../lib/trace/files.ts';
import type { Trace } from '../../../lib/trace/trace.ts';

/** All steps are checked, but a trace has only this many. */
const maxTraceSteps = 1000;

/** A step that changes a node's log or store holds a copy of it, so few steps can be very large. */
const maxTraceMegabytes = 20;

/** If the usual trace ends before the problem, a second one begins this many steps before it. */
const shortLeadSteps = 10;

/** Ends the recording of a trace whose next step would make it too large. */
class TraceFull extends Error {}

/** These properties execute the commands on a store without limits, and compare the results. */
const unlimitedStoreProperties = [linearizability, machineFollowsLog, answersMatchFirstExecution];

/** The progress is reported after every so many steps, so a short replay reports none. */
const stepsPerProgress = 1000;

type ShowProgress = (text: string) => void;

type ReplayContext = ReturnType<typeof prepareReplay>;

interface Flags extends CustomNodeFlags {
  readonly data: string;
  readonly from?: number;
  readonly print?: true;
}

function parseStepFlag(text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  throw new UsageError(`\`--from\` expects the number of a step, but got '${text}'.`);
}

export const command = createSubcommand(
  'replay',
  "Replays a real cluster's recorded run in the simulator, and checks that the rules reproduce what the real nodes did.",
)
  .option('--data <folder>', "the cluster's data folder", resolveInProject('data'))
  .option(
    '--from <step>',
    `the step at which to open the run; up to ${maxTraceSteps} steps are shown`,
    parseStepFlag,
  )
  .addOption(nodeOption())
  .addOption(execOption())
  .option('--print', 'only print the result, without stepping through the run')
  .action(async (flags: Flags) => {
    const file = join(flags.data, 'run.trace.jsonl');
    assertReplaceable(file, 'trace');

    const { rules } = await loadChosenNode(flags);
    const { problem, gap, steps, trace, sizeNotice } = replayWithProgress(flags, rules);
    if (gap !== undefined && steps === 0) throw new UsageError(`Nothing can be replayed: ${gap}.`);

    const extent = gap === undefined ? 'all' : 'the first';
    console.log(
      problem ?? `The rules reproduce ${extent} ${steps} recorded steps, and every property holds.`,
    );
    if (gap !== undefined) console.log(`The replay stopped early because ${gap}.`);
    if (problem !== undefined) process.exitCode = 1;

    if (sizeNotice !== undefined) console.log(sizeNotice);
    if (!trace) return;

    writeTrace(trace, file);
    console.log(`To view the run in your browser, open the file ${file} in the notebook.`);

    // The stepper explains each step by the reference rules, which a custom node doesn't have.
    if (flags.print || rules !== limitedDatabase) return;

    // The reviver shows keys and values as the clients wrote them, without our escapes.
    const readableTrace = JSON.parse(JSON.stringify(trace), unescapingReviver) as Trace;
    await openTrace({ ...databaseChapter, node: limitedDatabase }, readableTrace);
  });

function replayWithProgress({ data, from }: Flags, rules: RaftNode) {
  const progress = new ProgressLine();
  try {
    return replayRecords(data, from, rules, (text) => progress.show(text));
  } finally {
    progress.clear();
  }
}

/**
 * Replays the records in a cluster's data folder. `rules` is the reference database, or a user's
 * custom node. The result has these fields:
 *
 * - `problem` describes a violated property, or a difference between the rules and the records.
 * - `gap` says why the replay had to end early, although nothing is known to be wrong.
 * - `steps` is the number of steps that were checked.
 * - `trace` begins at step `from` or shortly before it. By default, it begins at the start of the
 *   run, or shortly before the problem if there is one. It is undefined if not even one step fits.
 * - `sizeNotice` says where the trace stops, if its size in bytes has cut it short.
 */
export function replayRecords(
  data: string,
  from?: number,
  rules: RaftNode = limitedDatabase,
  showProgress: ShowProgress = () => {},
) {
  const context = prepareReplay(data, rules, showProgress);
  const { problem, gap, violation, steps, quietSteps } = checkWholeRun(context);

  const recordFrom = (wantedStart: number) => {
    const startStep = quietSteps.findLast((step) => step <= wantedStart) ?? 0;
    return recordTrace(context, startStep, problem, violation);
  };

  // The replay stops at a problem, so start the trace half its maximum length before that point.
  const defaultStart = problem === undefined ? 0 : steps - maxTraceSteps / 2;
  const usual = recordFrom(from ?? defaultStart);
  const missesProblem = problem !== undefined && from === undefined && usual.isFull;
  const recorded = missesProblem ? recordFrom(steps - shortLeadSteps) : usual;

  const sizeNotice = recorded.isFull ? describeFullTrace(recorded) : undefined;
  return { problem, gap, steps, trace: recorded.trace, sizeNotice };
}

/** The part of a run that a trace holds: the steps after `startStep`, up to `endStep`. */
interface TracedPart {
  readonly trace: Trace | undefined;
  readonly startStep: number;
  readonly endStep: number;
  /** True if the next step would have made the trace too large. */
  readonly isFull: boolean;
}

function describeFullTrace({ trace, startStep, endStep }: TracedPart): string {
  const limit = `a trace is limited to ${maxTraceMegabytes} MB`;
  return trace
    ? `The trace has only steps ${startStep + 1} to ${endStep}, because ${limit}. To see another part of the run, use \`--from\`.`
    : `No trace was written, because ${limit}, and the nodes hold too much data after step ${startStep}. To see an earlier part of the run, use \`--from\`.`;
}

/** Reads the records, and builds the node and the options for simulating them. */
function prepareReplay(data: string, rules: RaftNode, showProgress: ShowProgress) {
  const cluster = readClusterFile(join(data, 'cluster.json'));
  const firstVoters = cluster.voters;
  const records = readRecords(data, Object.keys(cluster.nodes));
  const nodes = [...new Set([...firstVoters, ...records.nodes])].sort();
  const isCustomNode = rules !== limitedDatabase;

  // The package may be upgraded between two starts of a node, so the record of each start says
  // which revision of the reference rules ran from then on.
  const currentRules = new Map<NodeId, RaftNode>();
  const onStart = (id: NodeId, start: StartRecord) =>
    currentRules.set(id, isCustomNode ? rules : buildDatabaseAtRevision(start.rules));

  const node: RaftNode = {
    // Like a real node, it gets only the first voters as its peers.
    init(id, _, saved) {
      const peers = firstVoters.filter((voter) => voter !== id);
      return rules.init(id, peers, saved);
    },
    step: (state, event) => (currentRules.get(state.id) ?? rules).step(state, event),
  };

  // A node that was added later starts with a configuration that has only the first voters.
  const addedNodes = nodes.filter((id) => !firstVoters.includes(id));
  const runOptions = { nodes, start: foundedBy(firstVoters, addedNodes), timing: recordedTiming };
  const createReplay = (run: Run) => new ClusterReplay(run, node, records, isCustomNode, onStart);
  return { rules, isCustomNode, nodes, node, runOptions, createReplay, showProgress };
}

/** Reports how far a run has come, as in `Checking the run: step 12,000`. */
function reportProgress(run: Run, activity: string, showProgress: ShowProgress): void {
  run.listen(() => {
    if (run.steps % stepsPerProgress !== 0) return;
    showProgress(`${activity}: step ${run.steps.toLocaleString('en-US')}`);
  });
}

/**
 * Replays all records with the properties checked. `quietSteps` are the steps after which no
 * message is in flight. A trace can begin only at such a step.
 */
function checkWholeRun(context: ReplayContext) {
  const { rules, node, nodes, runOptions, createReplay, showProgress } = context;
  const properties = chooseProperties(rules);
  const run = new Run(node, { ...runOptions, properties });
  const quietSteps = [0];
  run.listen(() => {
    if (run.cluster.inFlight.length === 0) quietSteps.push(run.steps);
  });
  reportProgress(run, 'Checking the run', showProgress);
  const endReason = createReplay(run).play();

  // A node's state gets the field `hasEnforced` once its store has refused a write or dropped
  // deleted keys. From then on, it may differ from an unlimited store without a bug.
  const isExcusedByLimit =
    unlimitedStoreProperties.some(({ name }) => name === run.violation?.property) &&
    nodes.some((id) => 'hasEnforced' in run.stateOf(id));
  const gap = isExcusedByLimit
    ? 'the checks assume a store without size limits, but this store has refused a write or dropped deleted keys'
    : endReason.gap;
  const violation = isExcusedByLimit ? undefined : run.violation;
  const problem = endReason.problem ?? (violation && describeViolation(violation));
  return { problem, gap, violation, steps: run.steps, quietSteps };
}

/** The properties that a replay checks, in the form that keeps and rereads no large values. */
export function chooseProperties(rules: RaftNode): readonly Property[] {
  if (rules === limitedDatabase) {
    return listFaultProperties(databaseChapter).map(withHashedSessions).map(withHashedClaims);
  }

  // A custom node may be from an earlier chapter, so only the safety properties apply. If it needed
  // the adapter, its entries name no clients, as in chapter 8.
  const lacksSessions = isAdapted(rules.init('A', ['B', 'C']));
  const { properties } = lacksSessions ? persistenceChapter : databaseChapter;
  return properties.map(withHashedClaims);
}

/** Replays the records a second time, and records the steps after `startStep` as a trace. */
function recordTrace(
  { node, nodes, runOptions, isCustomNode, createReplay, showProgress }: ReplayContext,
  startStep: number,
  problem: string | undefined,
  violation: Violation | undefined,
): TracedPart {
  const skippedRun = new Run(node, runOptions);
  reportProgress(skippedRun, 'Skipping to the start of the trace', showProgress);
  const replay = createReplay(skippedRun);
  replay.play(startStep);
  const start = Object.fromEntries(nodes.map((id) => [id, skippedRun.stateOf(id)]));
  const downNodes = nodes.filter((id) => !skippedRun.cluster.isUp(id));

  const about = {
    chapter: databaseChapter.name,
    scenario: 'real-cluster',
    title:
      startStep === 0
        ? 'What the real cluster did'
        : `What the real cluster did after step ${startStep}`,
    about: 'The nodes were processes on real computers. Each node recorded what happened to it.',
    outcome: { says: problem ?? 'The rules reproduce the recorded run.', nodes: {} },
  };
  // A trace names the rules that fired in each step. A custom node may have different rules under
  // the reference's names, so those names are dropped where they would mislead.
  const tracedNode = isCustomNode ? dropFiredRulesIfDifferent(node, databaseChapter.node) : node;
  const options = { ...runOptions, start };
  const run = new Run(tracedNode, options);

  const noTrace = { trace: undefined, startStep, endStep: startStep, isFull: true };
  const maxBytes = maxTraceMegabytes * 1_000_000;
  const headerBytes = measureJson([about, start, violation], maxBytes) + otherFieldsBytes;
  if (headerBytes > maxBytes) return noTrace;

  // This listener comes before the trace's own, so a step that doesn't fit is never copied.
  run.listen(createSizeGuard(maxBytes - headerBytes));
  let isFull = false;
  const trace = recordFreshRun(about, run, options, () => {
    try {
      for (const id of downNodes) run.crash(id);
      replay.continueIn(run).play(maxTraceSteps);
    } catch (error) {
      if (!(error instanceof TraceFull)) throw error;
      isFull = true;
    }
  });

  const endStep = startStep + trace.steps.length - downNodes.length;
  if (isFull && endStep <= startStep) return noTrace;

  const markedTrace = violation ? markViolation(trace, violation, startStep, downNodes) : trace;
  return { trace: markedTrace, startStep, endStep, isFull };
}

/** A generous allowance for the short fields in a line of a trace, such as numbers and IDs. */
const otherFieldsBytes = 1000;

/** Returns a listener that throws TraceFull once the steps take more than `maxBytes` in a trace. */
function createSizeGuard(maxBytes: number): (step: Step) => void {
  let freeBytes = maxBytes;
  return ({ act, event, fired, effects, before, after }) => {
    const changed = before && after && changedFields(before, after);
    freeBytes -= measureJson([act, event, fired, effects, changed], freeBytes) + otherFieldsBytes;
    if (freeBytes < 0) throw new TraceFull();
  };
}

/** Adds the violation to the header of the trace, if the trace reaches it. */
function markViolation(
  trace: Trace,
  violation: Violation,
  startStep: number,
  downNodes: readonly NodeId[],
): Trace {
  // The trace counts its steps anew, and begins with one crash for each node that was down. A fact
  // from before the trace gets step 0.
  const renumber = ({ step, says }: Fact) => ({
    step: step > startStep ? step - startStep + downNodes.length : 0,
    says,
  });
  const earlier = renumber(violation.earlier);
  const later = renumber(violation.later);
  const isInTrace = later.step > 0 && later.step <= trace.steps.length;
  if (!isInTrace) return trace;
  return { ...trace, header: { ...trace.header, violation: { ...violation, earlier, later } } };
}
