// The liveness checks that most trials share: once the faults stop, a cluster elects a leader, keeps it, and serves its clients.

import type { Run } from '../../cluster/run.ts';
import type { Load } from '../../cluster/schedule.ts';
import type { ClientAnswer, ClientCommand, NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { expectGoal, logAt, missGoal, catchMissedGoal } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** Once nothing disturbs it, a cluster follows one leader within this time. */
export const leaderWithinMs = 3000;

/** A command that a lasting leader accepts is applied on every running node within this time, if no log needs repair. */
export const appliedWithinMs = 1000;

/**
 * Extra time for each entry of a log that may need repair. Figure 2 lets a leader decrement nextIndex by one, and wait for a
 * slow reply and its next heartbeat each time.
 */
export const repairPerEntryMs = 150;

/** A new leader counts as elected once all nodes have followed it for this long. */
const settlesWithinMs = 100;

/** Runs the cluster until `find` returns something truthy, or the time is up. Returns its last result. */
export function waitFor<T>(run: Run, withinMs: number, find: () => T): T {
  for (let waitedMs = 0; waitedMs < withinMs && !find(); waitedMs += 5) run.runFor(5);
  return find();
}

/** Combines the expectations in `check` and their setup, such as a client load, so that the shrinker repeats all of it. */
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

/** The running nodes that belong to the cluster as far as its leaders know; without a leader, all that are running. */
function membersUp({ cluster }: Run, among = cluster.nodes): NodeState[] {
  const up = among.filter((id) => cluster.isUp(id)).map((id) => cluster.stateOf(id));
  const leaders = up.filter(({ role }) => role === 'leader');
  if (leaders.length === 0 || leaders.some(({ configuration }) => !configuration)) return up;
  const members = leaders.flatMap(({ id, configuration = [] }) => [id, ...configuration.flat()]);
  return up.filter(({ id }) => members.includes(id));
}

/** The leader that every running member follows, or every one among some nodes. */
export function findAgreedLeader(run: Run, among?: readonly NodeId[]): ElectedLeader | undefined {
  const up = membersUp(run, among);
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
  membersUp(run, among)
    .map(({ id, role, currentTerm: term }) =>
      term === undefined ? `${id} is ${role}` : `${id} is ${role} in term ${term}`,
    )
    .join(', ');

/** Waits until all running members, or those among some nodes, have followed one leader for a moment. */
export const waitForLeader = (
  run: Run,
  among?: readonly NodeId[],
  withinMs = leaderWithinMs,
): ElectedLeader =>
  expectGoal(run, symptoms.noLeader, (run) => {
    let leader = findAgreedLeader(run, among);
    let sinceMs = 0;
    for (let waitedMs = 10; leader || waitedMs <= withinMs; waitedMs += 10) {
      run.runFor(10);
      const now = findAgreedLeader(run, among);
      if (!leader || now?.id !== leader.id || now.term !== leader.term) {
        [leader, sinceMs] = [waitedMs > withinMs ? undefined : now, waitedMs];
      } else if (waitedMs - sinceMs >= settlesWithinMs) return leader;
    }
    return missGoal(`after ${withinMs} ms without a new fault, ${describeRoles(run, among)}`);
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
          `without a new fault, ${leader.id} stopped leading, and now ${describeRoles(run)}`,
        );
      }
    }
    return leader;
  });

/** The sum of lastApplied over all nodes, each capped at `index`. It grows as long as some node is catching up. */
export const sumOfLastApplied = (run: Run, index: number): number =>
  run.cluster.nodes.reduce((sum, id) => sum + Math.min(index, run.stateOf(id).lastApplied ?? 0), 0);

/** A client's command, which is tracked from the request to its log index and its answer, and retried if needed. */
export class TrackedCommand {
  readonly request: ClientCommand;
  /** The command's index in the log of the leader that it was last sent to. */
  index: number | undefined;
  answer: ClientAnswer | undefined;
  private readonly run: Run;
  /** Whether the client retries only after a refusal, and never after a timeout. For runs in which no message is lost. */
  private readonly retriesOnlyIfRefused: boolean;
  private lastAttempt: (ElectedLeader & { readonly atMs: number }) | undefined;

  constructor(run: Run, request: string | ClientCommand, { retriesOnlyIfRefused = false } = {}) {
    this.run = run;
    this.retriesOnlyIfRefused = retriesOnlyIfRefused;
    this.request = typeof request === 'string' ? { command: request } : request;
    const { command, client } = this.request;
    run.listen(({ node, before, after, effects = [] }) => {
      if (node !== this.lastAttempt?.id || !after || this.answer?.applied) return;
      const log = logOf(after);
      for (let index = logOf(before ?? after).lastIndex + 1; index <= log.lastIndex; index++) {
        if (log.entryAt(index)?.command === command) this.index ??= index;
      }
      for (const effect of effects) {
        if (effect.type === 'apply' && effect.command === command) this.index ??= effect.index;
        if (effect.type !== 'answer' || effect.command !== command) continue;
        if (client === undefined || (effect.client ?? client) === client) this.answer = effect;
      }
    });
  }

  sendTo(leader: ElectedLeader): void {
    this.lastAttempt = { ...leader, atMs: this.run.cluster.now };
    this.index = this.answer = undefined;
    this.run.request(leader.id, this.request);
  }

  /** Waits until a leader answers that the command was applied. */
  untilAnswered(among?: readonly NodeId[]): ClientAnswer {
    const { id, waitedMs } = this.retryUntil(() => this.answer?.applied === true, among);
    if (this.answer?.applied) return this.answer;
    const { commitIndex = 0 } = this.run.stateOf(id);
    const { index, answer, request } = this;
    const leader = `after ${waitedMs} ms, the leader ${id}`;
    if (answer) return missGoal(`${leader} refuses ${request.command}`);
    // Other clients may have sent the same command, so no entry shows what has become of this one.
    if (this.retriesOnlyIfRefused && request.client !== undefined) {
      return missGoal(
        `${leader} has not answered ${request.client}, who has sent ${request.command}`,
      );
    }
    if (index === undefined) {
      return missGoal(`${leader} has neither appended nor answered ${request.command}`);
    }
    if (index > commitIndex) return missGoal(`${leader} has not committed ${request.command}`);
    return missGoal(`${leader} has committed ${request.command}, but has not answered it`);
  }

  /** Waits until every running member has applied the command. */
  untilApplied(among?: readonly NodeId[]): void {
    const findLaggard = () =>
      membersUp(this.run, among).find(
        ({ lastApplied = 0 }) => lastApplied < (this.index ?? Infinity),
      );
    const { id, waitedMs } = this.retryUntil(() => !findLaggard(), among);
    const state = findLaggard();
    const { command } = this.request;
    if (!state) return;
    if (this.index === undefined) {
      missGoal(`after ${waitedMs} ms, ${id} has not appended ${command}`);
    }
    missGoal(
      `after ${waitedMs} ms, ${state.id} has not applied ${command} at index ${this.index}: ` +
        `its log ends at ${logOf(state).lastIndex}, and its commitIndex is ${state.commitIndex}`,
    );
  }

  /** Sends the command to each new leader until `isDone` holds or the time is up. Returns the last leader, and the wait for it. */
  private retryUntil(isDone: () => boolean, among?: readonly NodeId[]) {
    const { run } = this;
    for (let leaders = 1; ; leaders++) {
      const isSent = this.lastAttempt && stillLeads(run, this.lastAttempt);
      const leader = (isSent && this.lastAttempt) || findOrWaitForLeader(run, among);
      if (!isSent) this.sendTo(leader);
      const { lastIndex } = logAt(run, leader.id);
      const withinMs = appliedWithinMs + repairPerEntryMs * lastIndex;
      let waitedMs = 0;
      let deadlineMs = withinMs;
      let applied = sumOfLastApplied(run, lastIndex);
      for (; waitedMs < deadlineMs && !isDone() && stillLeads(run, leader); waitedMs += 5) {
        if (this.shouldRetry()) this.sendTo(leader);
        run.runFor(5);
        // Raft sets no minimum speed, so a node that is still catching up gets more time.
        if (sumOfLastApplied(run, lastIndex) <= applied) continue;
        applied = sumOfLastApplied(run, lastIndex);
        deadlineMs = Math.max(deadlineMs, waitedMs + 2 * appliedWithinMs);
      }
      if (isDone() || stillLeads(run, leader)) return { id: leader.id, waitedMs };
      if (leaders === 5) {
        missGoal(`five leaders in a row are gone before they finish ${this.request.command}`);
      }
    }
  }

  /** Any client retries after a refusal. One with a session also retries after a timeout, because duplicates are detected. */
  private shouldRetry(): boolean {
    const waitedMs = this.run.cluster.now - (this.lastAttempt?.atMs ?? 0);
    if (this.answer) return !this.answer.applied && waitedMs >= 100;
    return this.request.client !== undefined && !this.retriesOnlyIfRefused && waitedMs >= 300;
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

/** Sends a command to the leader, and expects every running member to apply it, and all entries before it. */
export const expectReplicated = (run: Run, command: string, among?: readonly NodeId[]): void =>
  expectGoal(run, symptoms.neverApplied, (run) =>
    new TrackedCommand(run, command).untilApplied(among),
  );
