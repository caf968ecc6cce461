// What most trials expect of a cluster once nothing disturbs it: it elects a leader, keeps it, and serves its clients.

import type { Run } from '../../cluster/run.ts';
import type { Load } from '../../cluster/schedule.ts';
import type { ClientAnswer, ClientCommand, NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { expect, logAt, miss, missedIn } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** Once nothing disturbs it, a cluster follows one leader within this time. */
export const leaderWithinMs = 3000;

/** A command that a lasting leader accepts is applied on every running node within this time, if no log needs repair. */
export const appliedWithinMs = 1000;

/** Figure 2 lets a leader go back one entry at a time, and wait for a slow reply and its next heartbeat after each. */
export const repairPerEntryMs = 150;

/** After an election, a cluster gets this much time to settle. */
const settlesWithinMs = 100;

/** Lets the cluster run until something is found, or the time is over. */
export function waitFor<T>(run: Run, withinMs: number, find: () => T): T {
  for (let waitedMs = 0; waitedMs < withinMs && !find(); waitedMs += 5) run.runFor(5);
  return find();
}

/** Makes one expectation of several, and of what they have in common, such as a load. A shorter run has to miss it as a whole. */
export function asWhole(run: Run, check: (run: Run) => unknown): void {
  const after = run.steps;
  const missed = missedIn(() => check(run));
  if (!missed) return;
  missed.expectation = { symptom: missed.symptom, after, check };
  throw missed;
}

export interface Leader {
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
export function leaderOf(run: Run, among?: readonly NodeId[]): Leader | undefined {
  const up = membersUp(run, among);
  const [leader, ...rivals] = up.filter(({ role }) => role === 'leader');
  if (!leader || rivals.length > 0) return undefined;
  const { id, currentTerm: term = 0 } = leader;
  const agree = up.every(
    ({ role, currentTerm = 0 }) =>
      currentTerm === term && (role === 'leader' || role === 'follower'),
  );
  return agree ? { id, term } : undefined;
}

export const stillLeads = (run: Run, { id, term }: Leader): boolean => {
  const { role, currentTerm = 0 } = run.stateOf(id);
  return run.cluster.isUp(id) && role === 'leader' && currentTerm === term;
};

/** `A leads term 2, B is candidate in term 3`. */
const sayRoles = (run: Run, among?: readonly NodeId[]): string =>
  membersUp(run, among)
    .map(({ id, role, currentTerm: term }) =>
      term === undefined ? `${id} is ${role}` : `${id} is ${role} in term ${term}`,
    )
    .join(', ');

/** Waits until all running members, or those among some nodes, have followed one leader for a moment. */
export const elect = (run: Run, among?: readonly NodeId[], withinMs = leaderWithinMs): Leader =>
  expect(run, symptoms.noLeader, (run) => {
    let leader = leaderOf(run, among);
    let sinceMs = 0;
    for (let waitedMs = 10; leader || waitedMs <= withinMs; waitedMs += 10) {
      run.runFor(10);
      const now = leaderOf(run, among);
      if (!leader || now?.id !== leader.id || now.term !== leader.term) {
        [leader, sinceMs] = [waitedMs > withinMs ? undefined : now, waitedMs];
      } else if (waitedMs - sinceMs >= settlesWithinMs) return leader;
    }
    return miss(`after ${withinMs} ms without a new fault, ${sayRoles(run, among)}`);
  });

/** The leader that the nodes follow now, or else the next one. */
export const currentLeader = (run: Run, among?: readonly NodeId[]): Leader =>
  leaderOf(run, among) ?? elect(run, among);

/** Lets the cluster run for a while, in which its leader must not change. */
export const keepLeader = (run: Run, forMs: number, load: Load = {}): Leader =>
  expect(run, symptoms.unstableLeader, (run) => {
    const leader = currentLeader(run);
    for (let waitedMs = 0; waitedMs < forMs; waitedMs += 100) {
      run.runFor(100, load);
      if (!stillLeads(run, leader))
        miss(`without a new fault, ${leader.id} stopped leading, and now ${sayRoles(run)}`);
    }
    return leader;
  });

/** How many of the entries up to an index the nodes have applied together. */
export const appliedUpTo = (run: Run, index: number): number =>
  run.cluster.nodes.reduce((sum, id) => sum + Math.min(index, run.stateOf(id).lastApplied ?? 0), 0);

/** What becomes of a command that a client sends. */
export class Command {
  readonly request: ClientCommand;
  /** Its index in the log of the leader that was asked last. */
  index: number | undefined;
  answer: ClientAnswer | undefined;
  private readonly run: Run;
  /** Its client knows that nothing is lost, so it asks again only if it is refused. */
  private readonly isPatient: boolean;
  private asked: (Leader & { readonly atMs: number }) | undefined;

  constructor(run: Run, request: string | ClientCommand, { isPatient = false } = {}) {
    this.run = run;
    this.isPatient = isPatient;
    this.request = typeof request === 'string' ? { command: request } : request;
    const { command, client } = this.request;
    run.listen(({ node, before, after, effects = [] }) => {
      if (node !== this.asked?.id || !after || this.answer?.applied) return;
      const log = logOf(after);
      for (let at = logOf(before ?? after).lastIndex + 1; at <= log.lastIndex; at++) {
        if (log.entryAt(at)?.command === command) this.index ??= at;
      }
      for (const effect of effects) {
        if (effect.type === 'apply' && effect.command === command) this.index ??= effect.index;
        if (effect.type !== 'answer' || effect.command !== command) continue;
        if (client === undefined || (effect.client ?? client) === client) this.answer = effect;
      }
    });
  }

  sendTo(leader: Leader): void {
    this.asked = { ...leader, atMs: this.run.cluster.now };
    this.index = this.answer = undefined;
    this.run.request(leader.id, this.request);
  }

  /** Waits for an answer that it was applied. */
  untilAnswered(among?: readonly NodeId[]): ClientAnswer {
    const { id, waitedMs } = this.until(() => this.answer?.applied === true, among);
    if (this.answer?.applied) return this.answer;
    const { commitIndex = 0 } = this.run.stateOf(id);
    const { index, answer, request } = this;
    const leader = `after ${waitedMs} ms, the leader ${id}`;
    if (answer) return miss(`${leader} refuses ${request.command}`);
    // Other clients may have sent the same command, so no entry shows what has become of this one.
    if (this.isPatient && request.client !== undefined)
      return miss(`${leader} has not answered ${request.client}, who has sent ${request.command}`);
    if (index === undefined)
      return miss(`${leader} has neither appended nor answered ${request.command}`);
    if (index > commitIndex) return miss(`${leader} has not committed ${request.command}`);
    return miss(`${leader} has committed ${request.command}, but has not answered it`);
  }

  /** Waits until every running member has applied it. */
  untilApplied(among?: readonly NodeId[]): void {
    const behind = () =>
      membersUp(this.run, among).find(
        ({ lastApplied = 0 }) => lastApplied < (this.index ?? Infinity),
      );
    const { id, waitedMs } = this.until(() => !behind(), among);
    const state = behind();
    const { command } = this.request;
    if (!state) return;
    if (this.index === undefined) miss(`after ${waitedMs} ms, ${id} has not appended ${command}`);
    miss(
      `after ${waitedMs} ms, ${state.id} has not applied ${command} at index ${this.index}: ` +
        `its log ends at ${logOf(state).lastIndex}, and its commitIndex is ${state.commitIndex}`,
    );
  }

  /** Sends it, and again to each new leader. Returns who was asked last, and how long. */
  private until(isDone: () => boolean, among?: readonly NodeId[]) {
    const { run } = this;
    for (let leaders = 1; ; leaders++) {
      const isSent = this.asked && stillLeads(run, this.asked);
      const leader = (isSent && this.asked) || currentLeader(run, among);
      if (!isSent) this.sendTo(leader);
      const { lastIndex } = logAt(run, leader.id);
      const withinMs = appliedWithinMs + repairPerEntryMs * lastIndex;
      let waitedMs = 0;
      let deadlineMs = withinMs;
      let applied = appliedUpTo(run, lastIndex);
      for (; waitedMs < deadlineMs && !isDone() && stillLeads(run, leader); waitedMs += 5) {
        if (this.asksAgain()) this.sendTo(leader);
        run.runFor(5);
        // Raft sets no minimum speed, so a node that is still catching up gets more time.
        if (appliedUpTo(run, lastIndex) <= applied) continue;
        applied = appliedUpTo(run, lastIndex);
        deadlineMs = Math.max(deadlineMs, waitedMs + 2 * appliedWithinMs);
      }
      if (isDone() || stillLeads(run, leader)) return { id: leader.id, waitedMs };
      if (leaders === 5)
        miss(`five leaders in a row are gone before they finish ${this.request.command}`);
    }
  }

  /** Any client asks again after a refusal. One that numbers its commands also does if it hears nothing. */
  private asksAgain(): boolean {
    const waitedMs = this.run.cluster.now - (this.asked?.atMs ?? 0);
    if (this.answer) return !this.answer.applied && waitedMs >= 100;
    return this.request.client !== undefined && !this.isPatient && waitedMs >= 300;
  }
}

/** A client sends a command to the leader, and is told that it was applied. */
export const serve = (run: Run, request: string | ClientCommand, among?: readonly NodeId[]) =>
  expect(run, symptoms.neverAnswered, (run) => new Command(run, request).untilAnswered(among));

/** A client sends a command to the leader, and every running member applies it, and all entries before it. */
export const replicate = (run: Run, command: string, among?: readonly NodeId[]): void =>
  expect(run, symptoms.neverApplied, (run) => new Command(run, command).untilApplied(among));
