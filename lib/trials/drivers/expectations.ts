// The liveness checks that most trials (tests of a simulated cluster) share: once the faults stop,
// a cluster elects a leader, keeps it, and serves its clients. A check advances the virtual clock,
// and calls `missGoal`, which throws, if its deadline passes. An `among` parameter limits a check
// to some of the nodes, such as one side of a partition.

import type { Run } from '../../cluster/run.ts';
import type { Load } from '../../cluster/schedule.ts';
import type { Step } from '../../cluster/step.ts';
import type { ClientAnswer, ClientCommand, NodeId, NodeState } from '../../node/contract.ts';
import type { Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { expectGoal, logAt, missGoal, catchMissedGoal } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** Once nothing disturbs it, a cluster follows one leader within this time. */
export const leaderWithinMs = 3000;

/**
 * A command that a lasting leader accepts is applied on every running node within this time, if no
 * log needs repair.
 */
export const appliedWithinMs = 1000;

/**
 * Extra time for each entry of a log that may need repair. Figure 2 lets a leader decrement
 * nextIndex by one, and wait for a slow reply and its next heartbeat each time.
 */
export const repairPerEntryMs = 150;

/** A new leader counts as elected once all nodes have followed it for this long. */
const settlesWithinMs = 100;

/**
 * Runs the cluster until `find` returns something truthy, or the time is up. Returns its last
 * result.
 */
export function waitFor<T>(run: Run, withinMs: number, find: () => T): T {
  for (let waitedMs = 0; waitedMs < withinMs && !find(); waitedMs += 5) run.runFor(5);
  return find();
}

/**
 * Runs `check`, which may contain several expectations and their setup, such as a client load. If
 * it fails, the shrinker (which shortens failing runs) repeats all of it, not just the failed part.
 */
export function expectAsOneCheck(run: Run, check: (run: Run) => unknown): void {
  const after = run.steps;
  const missed = catchMissedGoal(() => check(run));
  if (!missed) return;
  missed.expectation = { symptom: missed.symptom, after, check };
  throw missed;
}

export interface ElectedLeader {
  readonly id: NodeId;
  readonly term: number;
}

/**
 * The running nodes that belong to the cluster as far as its leaders know; without a leader, all
 * that are running.
 */
function listRunningMembers({ cluster }: Run, among = cluster.nodes): NodeState[] {
  const up = among.filter((id) => cluster.isUp(id)).map((id) => cluster.stateOf(id));
  const leaders = up.filter(({ role }) => role === 'leader');
  if (leaders.length === 0) return up;
  // To a leader without a configuration, every node is a member.
  if (leaders.some(({ configuration }) => !configuration)) return up;

  const members = leaders.flatMap(({ id, configuration = [] }) => [id, ...configuration.flat()]);
  return up.filter(({ id }) => members.includes(id));
}

/** The leader that every running member follows, or every one among some nodes. */
export function findAgreedLeader(run: Run, among?: readonly NodeId[]): ElectedLeader | undefined {
  const up = listRunningMembers(run, among);
  const [leader, ...rivals] = up.filter(({ role }) => role === 'leader');
  if (!leader || rivals.length > 0) return undefined;

  const { id, currentTerm: term = 0 } = leader;
  const allFollow = up.every(
    ({ role, currentTerm = 0 }) =>
      currentTerm === term && (role === 'leader' || role === 'follower'),
  );
  return allFollow ? { id, term } : undefined;
}

export const stillLeads = (run: Run, { id, term }: ElectedLeader): boolean => {
  const { role, currentTerm = 0 } = run.stateOf(id);
  return run.cluster.isUp(id) && role === 'leader' && currentTerm === term;
};

/** For example, `A is leader in term 2, B is candidate in term 3`. */
const describeRoles = (run: Run, among?: readonly NodeId[]): string =>
  listRunningMembers(run, among)
    .map(({ id, role, currentTerm: term }) =>
      term === undefined ? `${id} is ${role}` : `${id} is ${role} in term ${term}`,
    )
    .join(', ');

/**
 * Waits until all running members have followed one leader for `settlesWithinMs`. The leader must
 * appear within `withinMs`, but may use the time after that to prove that it lasts.
 */
export const waitForLeader = (
  run: Run,
  among?: readonly NodeId[],
  withinMs = leaderWithinMs,
): ElectedLeader =>
  expectGoal(run, symptoms.noLeader, (run) => {
    let leader = findAgreedLeader(run, among);
    let leaderSinceMs = 0;

    // `waitedMs` is the time at the end of the round. The loop goes past the deadline only to watch
    // a leader that appeared before it.
    for (let waitedMs = 10; leader || waitedMs <= withinMs; waitedMs += 10) {
      run.runFor(10);
      const current = findAgreedLeader(run, among);
      if (leader && current?.id === leader.id && current.term === leader.term) {
        if (waitedMs - leaderSinceMs >= settlesWithinMs) return leader;
        continue;
      }

      // The leader has changed, or there is none. A new leader after the deadline is too late.
      if (waitedMs > withinMs) break;
      leader = current;
      leaderSinceMs = waitedMs;
    }

    return missGoal(
      `after ${withinMs} ms without a new fault, no leader is established: ${describeRoles(run, among)}`,
    );
  });

/** The leader that the nodes follow now, or else the next one. */
export const findOrWaitForLeader = (run: Run, among?: readonly NodeId[]): ElectedLeader =>
  findAgreedLeader(run, among) ?? waitForLeader(run, among);

/** Lets the cluster run for a while, in which its leader must not change. */
export const expectStableLeader = (run: Run, forMs: number, load: Load = {}): ElectedLeader =>
  expectGoal(run, symptoms.unstableLeader, (run) => {
    const leader = findOrWaitForLeader(run);
    for (let waitedMs = 0; waitedMs < forMs; waitedMs += 100) {
      run.runFor(100, load);
      if (!stillLeads(run, leader)) {
        missGoal(
          `the leader ${leader.id} stopped leading, although there was no new fault. Now ${describeRoles(run)}`,
        );
      }
    }
    return leader;
  });

/**
 * The sum of lastApplied over all nodes, each capped at `index`. It grows as long as some node is
 * catching up.
 */
export const sumOfLastApplied = (run: Run, index: number): number =>
  run.cluster.nodes.reduce((sum, id) => sum + Math.min(index, run.stateOf(id).lastApplied ?? 0), 0);

/**
 * A client's command, which is tracked from the request to its log index and its answer, and
 * retried if needed.
 */
export class TrackedCommand {
  readonly request: ClientCommand;
  /** The command's index in the log of the leader that it was last sent to. */
  index: number | undefined;
  answer: ClientAnswer | undefined;
  private readonly run: Run;
  /**
   * Whether the client retries only after a refusal, and never after a timeout. For runs in which
   * no message is lost.
   */
  private readonly retriesOnlyIfRefused: boolean;
  private lastAttempt: (ElectedLeader & { readonly atMs: number }) | undefined;

  constructor(run: Run, request: string | ClientCommand, { retriesOnlyIfRefused = false } = {}) {
    this.run = run;
    this.retriesOnlyIfRefused = retriesOnlyIfRefused;
    this.request = typeof request === 'string' ? { command: request } : request;
    run.listen((step) => this.observe(step));
  }

  /** Notes the command's index and answer, if they appear in a step of the node that was asked. */
  private observe({ node, before, after, effects = [] }: Step): void {
    if (node !== this.lastAttempt?.id || !after) return;
    if (this.answer?.applied) return;

    this.observeLog(logOf(before ?? after), logOf(after));
    this.observeEffects(effects);
  }

  private observeLog(logBefore: Log, log: Log): void {
    for (let index = logBefore.lastIndex + 1; index <= log.lastIndex; index++) {
      if (log.entryAt(index)?.command === this.request.command) this.index ??= index;
    }
  }

  private observeEffects(effects: NonNullable<Step['effects']>): void {
    const { command, client } = this.request;
    for (const effect of effects) {
      // The log may never show the entry, if one step appends, applies, and compacts it.
      if (effect.type === 'apply' && effect.command === command) this.index ??= effect.index;
      if (effect.type !== 'answer' || effect.command !== command) continue;

      // If the request or the answer names no client, the command alone has to identify it.
      const answeredClient = effect.client ?? client;
      const isSameClient = client === undefined || answeredClient === client;
      if (isSameClient) this.answer = effect;
    }
  }

  sendTo(leader: ElectedLeader): void {
    this.lastAttempt = { ...leader, atMs: this.run.cluster.now };
    this.index = undefined;
    this.answer = undefined;
    this.run.request(leader.id, this.request);
  }

  /** Waits until a leader answers that the command was applied. */
  untilAnswered(among?: readonly NodeId[]): ClientAnswer {
    const { id, waitedMs } = this.retryUntil(() => this.answer?.applied === true, among);
    if (this.answer?.applied) return this.answer;

    const { commitIndex = 0 } = this.run.stateOf(id);
    const { index, answer, request } = this;
    const subject = `after ${waitedMs} ms, the leader ${id}`;
    if (answer) return missGoal(`${subject} refuses ${request.command}`);
    // Clients that retry only if refused send their requests together, and two named ones may send
    // the same command. So `index` may belong to another client, and can't explain this failure.
    if (this.retriesOnlyIfRefused && request.client !== undefined) {
      return missGoal(
        `${subject} has not answered the client ${request.client}, who sent ${request.command}`,
      );
    }
    if (index === undefined) {
      return missGoal(`${subject} has neither appended nor answered ${request.command}`);
    }
    if (index > commitIndex) return missGoal(`${subject} has not committed ${request.command}`);
    return missGoal(`${subject} has committed ${request.command}, but has not answered the client`);
  }

  /** Waits until every running member has applied the command. */
  untilApplied(among?: readonly NodeId[]): void {
    // As long as the command has no index, every node counts as lagging.
    const findLaggard = () =>
      listRunningMembers(this.run, among).find(
        ({ lastApplied = 0 }) => lastApplied < (this.index ?? Infinity),
      );
    const { id, waitedMs } = this.retryUntil(() => !findLaggard(), among);
    const laggard = findLaggard();
    if (!laggard) return;

    const { command } = this.request;
    if (this.index === undefined) {
      missGoal(`after ${waitedMs} ms, the leader ${id} has not appended ${command} to its log`);
    }
    missGoal(
      `after ${waitedMs} ms, ${laggard.id} has not applied ${command} at index ${this.index}: ` +
        `its log ends at index ${logOf(laggard).lastIndex}, and its commitIndex is ${laggard.commitIndex}`,
    );
  }

  /**
   * Sends the command to each new leader until `isDone` holds, or one leader's time is up. Returns
   * the last leader's id, and how long we waited for that leader.
   */
  private retryUntil(isDone: () => boolean, among?: readonly NodeId[]) {
    for (let leaderCount = 1; ; leaderCount++) {
      const leader = this.sendIfLeaderChanged(among);
      const waitedMs = this.waitWhileLeading(leader, isDone);
      if (isDone() || stillLeads(this.run, leader)) return { id: leader.id, waitedMs };

      if (leaderCount === 5) {
        missGoal(
          `five leaders in a row stopped leading before they completed the command ${this.request.command}`,
        );
      }
    }
  }

  /** Makes sure that the command was sent to a node that still leads, and returns that node. */
  private sendIfLeaderChanged(among?: readonly NodeId[]): ElectedLeader {
    if (this.lastAttempt && stillLeads(this.run, this.lastAttempt)) return this.lastAttempt;

    const leader = findOrWaitForLeader(this.run, among);
    this.sendTo(leader);
    return leader;
  }

  /** Waits until `isDone` holds, the leader is gone, or the time is up. Returns the wait in ms. */
  private waitWhileLeading(leader: ElectedLeader, isDone: () => boolean): number {
    const { run } = this;
    const { lastIndex } = logAt(run, leader.id);
    let deadlineMs = appliedWithinMs + repairPerEntryMs * lastIndex;
    let appliedSum = sumOfLastApplied(run, lastIndex);

    let waitedMs = 0;
    while (waitedMs < deadlineMs && !isDone() && stillLeads(run, leader)) {
      if (this.shouldRetry()) this.sendTo(leader);
      run.runFor(5);

      // Raft sets no minimum speed, so a node that is still catching up gets more time.
      const newSum = sumOfLastApplied(run, lastIndex);
      if (newSum > appliedSum) {
        appliedSum = newSum;
        deadlineMs = Math.max(deadlineMs, waitedMs + 2 * appliedWithinMs);
      }
      waitedMs += 5;
    }
    return waitedMs;
  }

  /**
   * Any client retries after a refusal. One with a session also retries after a timeout, because
   * duplicates are detected.
   */
  private shouldRetry(): boolean {
    const waitedMs = this.run.cluster.now - (this.lastAttempt?.atMs ?? 0);
    if (this.answer?.applied) return false;

    const isRefused = this.answer !== undefined;
    if (isRefused) return waitedMs >= 100;

    const hasSession = this.request.client !== undefined;
    return hasSession && !this.retriesOnlyIfRefused && waitedMs >= 300;
  }
}

/** Sends a command to the leader, and expects the answer that it was applied. */
export const expectAnswered = (
  run: Run,
  request: string | ClientCommand,
  among?: readonly NodeId[],
) =>
  expectGoal(run, symptoms.neverAnswered, (run) =>
    new TrackedCommand(run, request).untilAnswered(among),
  );

/**
 * Sends a command to the leader, and expects every running member to apply it, and all entries
 * before it.
 */
export const expectReplicated = (run: Run, command: string, among?: readonly NodeId[]): void =>
  expectGoal(run, symptoms.neverApplied, (run) =>
    new TrackedCommand(run, command).untilApplied(among),
  );
