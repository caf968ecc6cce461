// Checks that a node keeps working in random runs that it cannot have memorized. A node that does
// nothing breaks no safety check, so without this it would count as safe. These runs ask for much
// less than the rubric's goals do, so that a node that is merely slow or unsteady does not lose
// points a second time.

import { randomFrom } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Step } from '../../cluster/step.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { leaderWithinMs, waitFor } from '../../trials/drivers/expectations.ts';
import type { Trial } from '../../trials/trial.ts';
import { missGoal, MissedGoalError, firstNodeIds, nodesExcept } from '../../trials/trial.ts';
import type { Plan } from './plan.ts';
import { playPlan } from './play.ts';
import { publicNodeOf } from './reference.ts';
import type { LivenessFailure } from './verdict.ts';

/**
 * How many runs a node gets for each task. One success is enough, because even a correct cluster
 * can be unlucky.
 */
const attempts = 4;

/**
 * No other run lists its nodes in this order, so a node that has memorized the states of the other
 * runs knows no state with these peers. Other names would be unfair to a node that turns a letter
 * into an index. There are five nodes, as in the goals on which the points for safety depend. More
 * nodes would fail a node whose quorum is too strict only in larger clusters.
 */
const nodes = firstNodeIds(5).toReversed();

/** How many leaders a cluster must elect in a row, each while the previous one is cut off. */
const leadersInARow = 4;

/** Long enough for an old leader to hear of the new one, or for a command to be committed. */
const pauseMs = 100;

/** A script that throws `MissedGoalError` unless the cluster gets something done. */
type Task = (run: Run) => void;

/**
 * Returns a failure unless the node's clusters elect leaders and commit commands in runs drawn from
 * the seed. The failure is "total" if the node does next to nothing, which costs more points.
 */
export function checkLiveness(
  node: RaftNode,
  assignment: Assignment,
  seed: number,
  maxThrows: number,
): LivenessFailure | undefined {
  const { rubric } = assignment;
  const random = randomFrom(seed);
  const runSeeds = Array.from({ length: attempts }, () => random.between(1000, 1_000_000));
  // Whether a cluster of the submitted node has had a leader in any attempt so far.
  let hasEverLed = false;

  // Returns what went wrong in the last attempt, or undefined as soon as an attempt succeeds.
  const attemptTask = (candidate: RaftNode, task: Task): string | undefined => {
    const trial = createTrial((run) => {
      run.listen(({ after }) => {
        if (after?.role === 'leader' && candidate === node) hasEverLed = true;
      });
      task(run);
    });

    let problem: string | undefined;
    for (const runSeed of runSeeds) {
      const plan: Plan = { kind: 'fixed', script: trial, goal: trial, seed: runSeed };
      const { stopped, threw } = playPlan(plan, candidate, rubric, { checks: [], maxThrows });
      if (!stopped) return undefined;

      // `stopped` is the error that ended the run: a missed deadline, or a reason to abandon it.
      const isDueToThrow = threw && !(stopped instanceof MissedGoalError);
      problem = isDueToThrow ? 'a node fails in a step' : stopped.message;
    }
    return problem;
  };

  // A task counts only if the reference node can do it. For example, Paxos has no log, and no
  // leader until it gets a command.
  const findProblem = (task: Task): string | undefined => {
    const problem = attemptTask(node, task);
    if (problem === undefined) return undefined;
    const referenceSucceeds = attemptTask(publicNodeOf(assignment), task) === undefined;
    return referenceSucceeds ? problem : undefined;
  };

  const takesCommands = rubric.abilities.commands;
  const tasks = takesCommands ? [replaceLeaders, leadOnRequest, commitCommand] : [replaceLeaders];
  for (const task of tasks) {
    const problem = findProblem(task);
    if (problem === undefined) continue;
    if (!hasEverLed) return describeFailure(problem, { isTotal: true });

    // The node has led, but that election may be memorized: a node that sorts its peers, as nodes
    // with membership do, undoes the reversed order. It can't have memorized a random command, so
    // the failure is total after all if it can't append one.
    if (takesCommands && task === replaceLeaders) {
      const appendProblem = findProblem(appendCommand);
      if (appendProblem) return describeFailure(appendProblem, { isTotal: true });
    }
    return describeFailure(problem, { isTotal: false });
  }
  return undefined;
}

/** Wraps a task as a script that can be played. Its title and other texts are left empty. */
function createTrial(play: Task): Trial {
  return {
    name: 'at-work',
    title: '',
    paper: '',
    says: '',
    runs: attempts,
    nodes: () => nodes,
    play,
  };
}

function describeFailure(problem: string, { isTotal }: { isTotal: boolean }): LivenessFailure {
  return {
    says: `The node fails in all ${attempts} random runs of a ${nodes.length}-node cluster. In the last run, ${problem}.`,
    isTotal,
  };
}

const leadersIn = (run: Run): NodeId[] =>
  run.cluster.nodes.filter((id) => run.stateOf(id).role === 'leader');

/** Repeatedly cuts off the current leaders, and waits for the other nodes to elect a new leader. */
function replaceLeaders(run: Run): void {
  for (let count = 0; count < leadersInARow; count++) {
    const oldLeaders = leadersIn(run);
    run.partition(nodesExcept(run, ...oldLeaders), ...oldLeaders.map((id) => [id]));

    const hasNewLeader = () => leadersIn(run).some((id) => !oldLeaders.includes(id));
    if (!waitFor(run, leaderWithinMs, hasNewLeader)) {
      const situation =
        oldLeaders.length === 0
          ? 'in a cluster without faults'
          : `while ${oldLeaders.join(' and ')} cannot be reached`;
      missGoal(`no node becomes leader within ${leaderWithinMs} ms ${situation}`);
    }

    run.heal();
    run.runFor(pauseMs);
  }
}

/**
 * Sends a random command again and again, until a step satisfies `isSuccess`. `expectedAction`
 * completes the sentence "no node …" if no step does.
 */
function requestUntil(
  run: Run,
  expectedAction: string,
  isSuccess: (step: Step, command: string) => boolean,
): void {
  const command = `x=${run.random.between(1000, 1_000_000)}`;
  let hasSucceeded = false;
  run.listen((step) => {
    hasSucceeded ||= isSuccess(step, command);
  });

  const withinMs = 2 * leaderWithinMs;
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += pauseMs) {
    const [leader] = leadersIn(run);
    run.request(leader ?? run.random.pick(run.cluster.nodes), command);
    if (waitFor(run, pauseMs, () => hasSucceeded)) return;
  }
  missGoal(`no node ${expectedAction} within ${withinMs} ms, even without faults`);
}

function leadOnRequest(run: Run): void {
  requestUntil(run, 'becomes leader', ({ after }) => after?.role === 'leader');
}

function appendCommand(run: Run): void {
  requestUntil(run, 'appends a command', ({ after }, command) => {
    if (!after) return false;
    const log = logOf(after);
    return log.entryAt(log.lastIndex)?.command === command;
  });
}

function commitCommand(run: Run): void {
  requestUntil(run, 'commits a command', ({ after, effects = [] }, command) => {
    if (effects.some((effect) => effect.type === 'apply' && effect.command === command)) {
      return true;
    }
    if (!after) return false;
    return logOf(after).entryAt(after.commitIndex ?? 0)?.command === command;
  });
}
