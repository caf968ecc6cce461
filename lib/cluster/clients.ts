// Simulated clients of the key-value store, which put a random run under realistic load. Each has
// one request outstanding at a time, follows redirects to the leader, and retries after a timeout.
// The scheduler calls `ask` when a client is due, and shows every step to `see`, so that the
// clients can pick up their answers.

import type { Cluster } from './cluster.ts';
import type { Random } from './random.ts';
import type { Act, Step } from './step.ts';
import { keyOf } from '../node/key-value.ts';
import type { ClientAnswer, ClientCommand, NodeId } from '../node/contract.ts';

/** The workload of a client. All times are virtual milliseconds. */
export interface ClientWorkload {
  /** The keys that the client reads and writes. */
  readonly keys: readonly string[];
  /**
   * The faster ways to read that the client uses, besides reads through the log. The leader
   * confirms its role with a round of heartbeats ('index'), or trusts its clock ('lease').
   */
  readonly reads: readonly ('index' | 'lease')[];
  /** The longest pause between an answer and the next command. */
  readonly maxPauseMs: number;
  /**
   * The longest timeout before a retry. Each timeout is drawn between a third of this and all of
   * it.
   */
  readonly maxRetryTimeoutMs: number;
  /** How long the client waits before it follows a redirect. */
  readonly redirectDelayMs: number;
  /** The chance, from 0 to 1, that an answer is lost on its way to the client. */
  readonly answerLossChance: number;
  /** The chance that a delayed duplicate of an old command arrives before a request. */
  readonly lateDuplicateChance: number;
  /**
   * If true, the client only sets keys, and sends no name or sequence number, like the clients
   * before chapter 9.
   */
  readonly isAnonymous: boolean;
}

const defaultWorkload: ClientWorkload = {
  keys: ['x', 'y'],
  reads: ['index', 'lease'],
  maxPauseMs: 40,
  maxRetryTimeoutMs: 300,
  redirectDelayMs: 1,
  answerLossChance: 0,
  lateDuplicateChance: 0,
  isAnonymous: false,
};

class Client {
  readonly name: string;
  /** When the client sends its next request. An answer changes this time. */
  dueAt: number;
  /** When the client last got the result of a command. */
  answeredAt = 0;
  private readonly random: Random;
  private readonly workload: ClientWorkload;
  private sequence = 0;
  /** The request that has not been answered yet. */
  private pending: ClientCommand;
  /** The last two commands that were answered, oldest first. */
  private lastAnswered: readonly ClientCommand[] = [];
  /**
   * The client's guess at the leader: the node that it was redirected to, or that answered last.
   */
  private leader: NodeId | null = null;
  /** The last value seen for each key, which a compare-and-set then expects. */
  private readonly lastSeen = new Map<string, string>();

  constructor(name: string, random: Random, workload: ClientWorkload) {
    this.name = name;
    this.random = random;
    this.workload = workload;
    this.pending = this.nextCommand();
    this.dueAt = random.between(1, workload.maxPauseMs);
  }

  /** Returns the client's next request, or undefined if no node is up, and schedules a retry. */
  ask(cluster: Cluster): Act | undefined {
    const { maxRetryTimeoutMs, lateDuplicateChance } = this.workload;
    const minRetryTimeoutMs = Math.ceil(maxRetryTimeoutMs / 3);
    this.dueAt = cluster.now + this.random.between(minRetryTimeoutMs, maxRetryTimeoutMs);

    const running = cluster.nodes.filter((id) => cluster.isUp(id));
    if (running.length === 0) return undefined;
    const { leader } = this;
    const node = leader !== null && running.includes(leader) ? leader : this.random.pick(running);

    // Sometimes a late copy of an older command arrives first, and the real request follows it.
    // The copy is of the second to last answered command, so a newer one has been applied since.
    const outdatedCommand = this.lastAnswered.at(-2);
    if (outdatedCommand && this.random.chance(lateDuplicateChance)) {
      this.dueAt = cluster.now + 1;
      return { type: 'request', node, ...outdatedCommand };
    }

    // If this node does not answer, the client picks a node at random next time.
    this.leader = null;
    return { type: 'request', node, ...this.pending };
  }

  see({ node, effects = [], time }: Step): void {
    if (node === undefined) return;

    for (const effect of effects) {
      if (effect.type !== 'answer' || !this.isWaitingFor(effect)) continue;
      const isLost = this.random.chance(this.workload.answerLossChance);
      if (!isLost) this.handleAnswer(effect, node, time);
    }
  }

  /**
   * Takes over the session of an earlier client of the same name, by making its request with the
   * highest sequence number the pending one. The acts don't show whether that was answered.
   */
  resume(acts: readonly Act[]): void {
    for (const act of acts) {
      if (act.type !== 'request' || act.client !== this.name) continue;
      const { command, sequence = 0, read } = act;
      if (sequence < this.sequence) continue;
      this.sequence = sequence;
      this.pending = { command, client: this.name, sequence, ...(read && { read }) };
    }
  }

  private isWaitingFor({ command, client, sequence }: ClientAnswer): boolean {
    if (this.workload.isAnonymous) return command === this.pending.command;
    return client === this.name && sequence === this.pending.sequence;
  }

  private handleAnswer(
    { applied, leaderId, result }: ClientAnswer,
    node: NodeId,
    time: number,
  ): void {
    this.leader = applied ? node : leaderId;
    if (!applied) {
      // Back off if the node knows no leader: an election may be under way.
      const delayMs =
        leaderId === null ? this.random.between(10, 50) : this.workload.redirectDelayMs;
      this.dueAt = time + delayMs;
      return;
    }

    // The result is the key's value, except that a compare-and-set returns yes or no.
    const { command } = this.pending;
    if (typeof result === 'string' && !command.includes(' if ')) {
      this.lastSeen.set(keyOf(command) ?? '', result);
    }

    this.answeredAt = time;
    this.lastAnswered = [...this.lastAnswered.slice(-1), this.pending];
    this.pending = this.nextCommand();
    this.dueAt = time + this.random.between(1, this.workload.maxPauseMs);
  }

  /**
   * Draws a command: 20% sets, 30% appends, 10% compare-and-sets, and 40% reads. A compare-and-set
   * becomes a read if the client has seen no value for the key.
   */
  private nextCommand(): ClientCommand {
    const { random, name: client } = this;
    this.sequence += 1;
    const { sequence } = this;
    const key = random.pick(this.workload.keys);
    const value = `${client}${sequence}`;
    if (this.workload.isAnonymous) return { command: `${key}=${value}` };

    const roll = random.between(1, 10);
    if (roll <= 2) return { command: `${key}=${value}`, client, sequence };
    if (roll <= 5) return { command: `${key}+=${value}`, client, sequence };
    const expected = this.lastSeen.get(key);
    if (roll === 6 && expected !== undefined) {
      return { command: `${key}=${value} if ${key}=${expected}`, client, sequence };
    }

    // A request without the field `read` is a read through the log.
    const readMethods = [...this.workload.reads, undefined];
    const read = readMethods[random.between(0, readMethods.length - 1)];
    return { command: `${key}?`, client, sequence, ...(read && { read }) };
  }
}

/** All clients of a run. Their random choices come from the given generator. */
export class Clients {
  private readonly clients: readonly Client[];

  constructor(names: readonly string[], random: Random, workload: Partial<ClientWorkload> = {}) {
    this.clients = names.map(
      (name) => new Client(name, random, { ...defaultWorkload, ...workload }),
    );
  }

  /** When the next client is due, in virtual milliseconds. */
  get dueAt(): number {
    return Math.min(...this.clients.map(({ dueAt }) => dueAt));
  }

  /** Returns the request of the client that is due first, or undefined if no node is up. */
  ask(cluster: Cluster): Act | undefined {
    const { dueAt } = this;
    return this.clients.find((client) => client.dueAt === dueAt)?.ask(cluster);
  }

  see(step: Step): void {
    for (const client of this.clients) client.see(step);
  }

  /** Continues the sessions of earlier clients with the same names, which made these acts. */
  resume(acts: readonly Act[]): this {
    for (const client of this.clients) client.resume(acts);
    return this;
  }

  /** Returns the name of a client that has had no result since that time, if there is one. */
  unansweredSince(time: number): string | undefined {
    return this.clients.find(({ answeredAt }) => answeredAt < time)?.name;
  }
}
