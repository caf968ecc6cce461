// Simulated clients. Each has one request outstanding at a time, follows redirects to the leader, and retries after a timeout.

import type { Cluster } from './cluster.ts';
import type { Random } from './random.ts';
import type { Act, Step } from './step.ts';
import { keyOf } from '../node/key-value.ts';
import type { ClientAnswer, ClientCommand, NodeId } from '../node/contract.ts';

/** The workload of a client. All times are virtual milliseconds. */
export interface ClientWorkload {
  /** The keys that it reads and writes. */
  readonly keys: readonly string[];
  /** How it may read without the log; it also reads through the log. */
  readonly reads: readonly ('index' | 'lease')[];
  /** The longest pause between an answer and its next command. */
  readonly maxPauseMs: number;
  /** The longest timeout before a retry. Each timeout is drawn between a third of this and all of it. */
  readonly maxRetryTimeoutMs: number;
  /** How long it waits before it follows a redirect. */
  readonly redirectDelayMs: number;
  /** The chance, from 0 to 1, that an answer is lost on its way to it. */
  readonly answerLossChance: number;
  /** The chance that a delayed duplicate of an old command arrives before a request. */
  readonly lateDuplicateChance: number;
  /** If true, it only sets keys, and sends no client name or sequence number, as before chapter 9. */
  readonly isAnonymous: boolean;
}

const defaultHabits: ClientWorkload = {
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
  /** When it asks next, unless it is answered before. */
  dueAt: number;
  /** When it last got the result of a command. */
  answeredAt = 0;
  private readonly random: Random;
  private readonly habits: ClientWorkload;
  private sequence = 0;
  /** Its outstanding request. */
  private waiting: ClientCommand;
  /** Its latest commands that were answered. */
  private done: readonly ClientCommand[] = [];
  /** Its guess at the leader: the node that it was redirected to, or that answered last. */
  private leader: NodeId | null = null;
  /** The last value that it saw for each key, which a compare-and-set then expects. */
  private readonly lastSeen = new Map<string, string>();

  constructor(name: string, random: Random, habits: ClientWorkload) {
    this.name = name;
    this.random = random;
    this.habits = habits;
    this.waiting = this.nextCommand();
    this.dueAt = random.between(1, habits.maxPauseMs);
  }

  ask(cluster: Cluster): Act | undefined {
    const { maxRetryTimeoutMs: patience } = this.habits;
    this.dueAt = cluster.now + this.random.between(Math.ceil(patience / 3), patience);
    const up = cluster.nodes.filter((id) => cluster.isUp(id));
    if (up.length === 0) return undefined;
    const { leader } = this;
    const node = leader !== null && up.includes(leader) ? leader : this.random.pick(up);
    const [old, last] = this.done;
    if (old && last && this.random.chance(this.habits.lateDuplicateChance)) {
      this.dueAt = cluster.now + 1;
      return { type: 'request', node, ...old };
    }
    // If this node does not answer, the client tries another one next time.
    this.leader = null;
    return { type: 'request', node, ...this.waiting };
  }

  see({ node, effects = [], time }: Step): void {
    for (const effect of effects) {
      if (effect.type !== 'answer' || node === undefined || !this.waitsFor(effect)) continue;
      const isLost = this.random.chance(this.habits.answerLossChance);
      if (!isLost) this.hear(effect, node, time);
    }
  }

  /** Goes on with the latest command that it has sent in these acts, whether or not that was answered. */
  resume(acts: readonly Act[]): void {
    for (const act of acts) {
      if (act.type !== 'request' || act.client !== this.name) continue;
      const { command, sequence = 0, read } = act;
      if (sequence < this.sequence) continue;
      this.sequence = sequence;
      this.waiting = { command, client: this.name, sequence, ...(read && { read }) };
    }
  }

  private waitsFor({ command, client, sequence }: ClientAnswer): boolean {
    if (this.habits.isAnonymous) return command === this.waiting.command;
    return client === this.name && sequence === this.waiting.sequence;
  }

  private hear({ applied, leaderId, result }: ClientAnswer, node: NodeId, time: number): void {
    this.leader = applied ? node : leaderId;
    if (!applied) {
      // Back off if the node knows no leader: an election may be under way.
      this.dueAt =
        time + (leaderId === null ? this.random.between(10, 50) : this.habits.redirectDelayMs);
      return;
    }
    const { command } = this.waiting;
    if (typeof result === 'string' && !command.includes(' if ')) {
      this.lastSeen.set(keyOf(command) ?? '', result);
    }
    this.answeredAt = time;
    this.done = [...this.done.slice(-1), this.waiting];
    this.waiting = this.nextCommand();
    this.dueAt = time + this.random.between(1, this.habits.maxPauseMs);
  }

  private nextCommand(): ClientCommand {
    const { random, name: client } = this;
    const sequence = (this.sequence += 1);
    const key = random.pick(this.habits.keys);
    const value = `${client}${sequence}`;
    if (this.habits.isAnonymous) return { command: `${key}=${value}` };
    const kind = random.between(1, 10);
    if (kind <= 2) return { command: `${key}=${value}`, client, sequence };
    if (kind <= 5) return { command: `${key}+=${value}`, client, sequence };
    const expected = this.lastSeen.get(key);
    if (kind === 6 && expected !== undefined) {
      return { command: `${key}=${value} if ${key}=${expected}`, client, sequence };
    }
    const read = this.habits.reads[random.between(0, this.habits.reads.length)];
    return { command: `${key}?`, client, sequence, ...(read && { read }) };
  }
}

/** All clients of a run. Their random choices come from the given generator. */
export class Clients {
  private readonly clients: readonly Client[];

  constructor(names: readonly string[], random: Random, habits: Partial<ClientWorkload> = {}) {
    this.clients = names.map((name) => new Client(name, random, { ...defaultHabits, ...habits }));
  }

  /** When one of them asks next, in virtual milliseconds. */
  get dueAt(): number {
    return Math.min(...this.clients.map(({ dueAt }) => dueAt));
  }

  /** What the client whose turn it is asks for; undefined when no node is up. */
  ask(cluster: Cluster): Act | undefined {
    const { dueAt } = this;
    return this.clients.find((client) => client.dueAt === dueAt)?.ask(cluster);
  }

  see(step: Step): void {
    for (const client of this.clients) client.see(step);
  }

  /** They take over from clients with the same names, whose requests are among these acts. */
  resume(acts: readonly Act[]): this {
    for (const client of this.clients) client.resume(acts);
    return this;
  }

  /** One of them that has heard no answer since a time; undefined when there is none. */
  unansweredSince(time: number): string | undefined {
    return this.clients.find(({ answeredAt }) => answeredAt < time)?.name;
  }
}
