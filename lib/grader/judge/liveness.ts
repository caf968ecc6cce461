// Whether a node keeps working in runs that it cannot know. A node that has stopped breaks no check, so its safety means nothing.
// These runs ask for much less than a goal does, so that a node that is merely slow or unsteady is not charged again.

import { randomFrom } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { leaderWithinMs, waitFor } from '../../trials/drivers/expectations.ts';
import type { Trial } from '../../trials/trial.ts';
import { missGoal, MissedGoalError, firstNodeIds, nodesExcept } from '../../trials/trial.ts';
import type { Plan } from './plans.ts';
import { playPlan } from './play.ts';
import type { LivenessFailure } from './verdict.ts';

/** How many runs a node gets for each task. One success is enough, because even a correct cluster can be unlucky. */
const attempts = 4;

/**
 * No other run lists its nodes in this order, so a node that has memorized the states of the others knows none with
 * these peers. Other names would be unfair to a node that takes a letter for an index. There are five, as in the goals that
 * `safety` requires, so that a quorum that is too strict only in larger clusters doesn't count as stopping.
 */
const nodes = firstNodeIds(5).toReversed();

/** How many leaders a cluster must elect in a row, each while the previous one is cut off. */
const leadersInARow = 4;

/** Long enough for an old leader to hear of the new one, or for a command to be committed. */
const pauseMs = 100;

/** Checks that a cluster elects leaders and commits commands in runs drawn from the seed. Undefined if it does. */
export function checkLiveness(
  node: RaftNode,
  { rubric, node: ours }: Assignment,
  seed: number,
  maxThrows: number,
): LivenessFailure | undefined {
  const random = randomFrom(seed);
  const seeds = Array.from({ length: attempts }, () => random.between(1000, 1_000_000));
  const leading = new Set<RaftNode>();
  /** What went wrong in the last attempt, if all of them failed. */
  const problemOf = (each: RaftNode, task: (run: Run) => void): string | undefined => {
    const drive = (run: Run) => {
      run.listen(({ after }) => after?.role === 'leader' && leading.add(each));
      task(run);
    };
    const about = { name: 'at-work', title: '', paper: '', says: '', runs: attempts };
    const trial: Trial = { ...about, nodes: () => nodes, play: drive };
    let problem: string | undefined;
    for (const seed of seeds) {
      const plan: Plan = { kind: 'fixed', script: trial, goal: trial, seed };
      const { stopped, threw } = playPlan(plan, each, rubric, { checks: [], maxThrows });
      if (!stopped) return undefined;
      problem =
        threw && !(stopped instanceof MissedGoalError) ? 'a node fails in a step' : stopped.message;
    }
    return problem;
  };
  /** Not every protocol does all of it: Paxos has no log, and no leader until it gets a command. */
  const faultIn = (task: (run: Run) => void): string | undefined => {
    const problem = problemOf(node, task);
    return problem !== undefined && problemOf(ours, task) === undefined ? problem : undefined;
  };
  const failure = (problem: string, isTotal: boolean): LivenessFailure => ({
    says: `It fails all ${attempts} runs of ${nodes.length} nodes that were drawn from the seed. In the last one, ${problem}.`,
    isTotal,
  });
  const { commands } = rubric.abilities;
  for (const task of [replaceLeaders, ...(commands ? [leadOnRequest, commitCommand] : [])]) {
    const problem = faultIn(task);
    if (problem === undefined) continue;
    if (!leading.has(node)) return failure(problem, true);
    // A node that sorts its peers, as one with membership does, may know a first election by heart, but never a drawn command.
    const ignored = commands && task === replaceLeaders ? faultIn(appendCommand) : undefined;
    return ignored ? failure(ignored, true) : failure(problem, false);
  }
  return undefined;
}

const leadersIn = (run: Run): NodeId[] =>
  run.cluster.nodes.filter((id) => run.stateOf(id).role === 'leader');

function replaceLeaders(run: Run): void {
  for (let count = 0; count < leadersInARow; count++) {
    const old = leadersIn(run);
    run.partition(nodesExcept(run, ...old), ...old.map((id) => [id]));
    if (!waitFor(run, leaderWithinMs, () => leadersIn(run).some((id) => !old.includes(id)))) {
      const since =
        old.length === 0 ? 'without faults' : `while ${old.join(' and ')} cannot be reached`;
      missGoal(`no node becomes leader in ${leaderWithinMs} ms ${since}`);
    }
    run.heal();
    run.runFor(pauseMs);
  }
}

/** A client sends a command again and again, until a step shows what it waits for. */
function askUntil(run: Run, what: string, shows: (step: Step, command: string) => boolean): void {
  const command = `x=${run.random.between(1000, 1_000_000)}`;
  let isShown = false;
  run.listen((step) => (isShown ||= shows(step, command)));
  const withinMs = 2 * leaderWithinMs;
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += pauseMs) {
    run.request(leadersIn(run)[0] ?? run.random.pick(run.cluster.nodes), command);
    if (waitFor(run, pauseMs, () => isShown)) return;
  }
  missGoal(`no node ${what} in ${withinMs} ms without faults`);
}

const leadOnRequest = (run: Run): void =>
  askUntil(run, 'becomes leader', ({ after }) => after?.role === 'leader');

const appendCommand = (run: Run): void =>
  askUntil(run, 'appends a command', ({ after }, command) => {
    const log = after && logOf(after);
    return log?.entryAt(log.lastIndex)?.command === command;
  });

const commitCommand = (run: Run): void =>
  askUntil(
    run,
    'commits a command',
    ({ after, effects = [] }, command) =>
      effects.some((effect) => effect.type === 'apply' && effect.command === command) ||
      (after !== undefined && logOf(after).entryAt(after.commitIndex ?? 0)?.command === command),
  );
