// Runs each node of a database cluster as a child process on this computer. It can change the
// voters, and inject faults: crashes, pauses, cut links, and full disks.

import type { ChildProcess } from 'node:child_process';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import { list } from '../../lib/trace/format-values.ts';
import type { ClusterFile } from './cluster-file.ts';
import { sendRequest } from './http-request.ts';

/** How long `remove` waits for a majority of the remaining voters to answer. */
const majorityWaitMs = 5000;

/** What `GET /` says. */
export interface DatabaseNodeStatus {
  readonly id: NodeId;
  readonly role: string;
  readonly currentTerm: number;
  readonly commitIndex: number;
  readonly lastApplied?: number;
  readonly voters: readonly NodeId[];
  readonly pid: number;
}

export class ClusterProcesses {
  readonly cluster: ClusterFile;
  private readonly program: readonly string[];
  private readonly print: (text: string) => void;
  private readonly running = new Map<NodeId, ChildProcess>();
  private readonly started = new Set<NodeId>();
  /** The nodes to which each process was told not to send. A restart forgets that. */
  private readonly cuts = new WeakMap<ChildProcess, readonly NodeId[]>();
  /** Settles when the latest change of the voters is over. */
  private changing: Promise<unknown> = Promise.resolve();

  /** `program` is a file and its arguments. Each process gets its node's name as one more. */
  constructor(cluster: ClusterFile, program: readonly string[], print: (text: string) => void) {
    this.print = print;
    this.cluster = cluster;
    this.program = program;
  }

  start(id: NodeId): void {
    if (this.running.has(id)) throw new Error(`Node ${id} is already running.`);
    this.expectKnown(id);

    const [file = '', ...args] = this.program;
    const child = fork(file, [...args, id], {
      execArgv: [],
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    });
    child.stdout?.setEncoding('utf8').on('data', (text: string) => this.print(text.trimEnd()));

    this.running.set(id, child);
    this.started.add(id);
    child.on('exit', () => {
      this.running.delete(id);
      this.print(`${id} has ended.`);
    });
  }

  /** Waits until a node answers. Throws if it ends first, as when it refuses to start. */
  async waitUntilResponding(id: NodeId): Promise<void> {
    const deadline = performance.now() + 30_000;
    while (!(await this.statusOf(id))) {
      this.expectRunning(id);
      if (performance.now() > deadline) throw new Error(`Node ${id} is not responding.`);
      await setTimeout(50);
    }
  }

  /** Ends a node without any warning, as `kill -9` does. */
  async crash(id: NodeId): Promise<void> {
    const child = this.processOf(id);
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  pause(id: NodeId): void {
    if (process.platform === 'win32') {
      throw new Error(
        'Pausing a node is not supported on Windows. Use `crash` or `cut` instead, or run the cluster in WSL.',
      );
    }
    this.processOf(id).kill('SIGSTOP');
  }

  resume(id: NodeId): void {
    const child = this.processOf(id);
    if (process.platform !== 'win32') child.kill('SIGCONT');
  }

  /** Stops a node from sending to the nodes in `to`. Without `to`, isolates it completely. */
  async cut(id: NodeId, to?: readonly NodeId[]): Promise<void> {
    if (to?.includes(id)) throw new Error(`Node ${id} has no link to itself.`);

    const isOther = (other: NodeId) => other !== id;
    await this.addCuts(id, to ?? Object.keys(this.cluster.nodes).filter(isOther));
    if (to) return;

    // Complete isolation also stops the others from sending to this node.
    const others = [...this.running.keys()].filter(isOther);
    await Promise.all(others.map((other) => this.addCuts(other, [id])));
  }

  /** A node replaces its list of cut links, so it is sent the earlier ones again. */
  private async addCuts(id: NodeId, to: readonly NodeId[]): Promise<void> {
    for (const other of to) this.expectKnown(other);

    const child = this.processOf(id);
    const cut = [...new Set([...(this.cuts.get(child) ?? []), ...to])];
    this.cuts.set(child, cut);
    await this.administer(id, { cut });
  }

  async heal(): Promise<void> {
    const healAll = [...this.running].map(async ([id, child]) => {
      this.cuts.delete(child);
      try {
        // A node that has just started doesn't listen yet.
        await this.waitUntilResponding(id);
        await this.administer(id, { cut: [] });
      } catch (error) {
        // The cuts of a process end with it.
        if (this.running.get(id) === child) throw error;
      }
    });
    await Promise.all(healAll);
  }

  /** Makes the disk of a node full. The node ends at its next write. */
  async fill(id: NodeId): Promise<void> {
    await this.administer(id, { isFull: true });
  }

  /** Makes a node a voter, and starts it if it is not running. */
  async add(id: NodeId): Promise<void> {
    if (!this.running.has(id)) this.start(id);
    await this.enqueueChange(async () => {
      await this.waitUntilResponding(id);
      await this.changeVoters((voters) => [...voters.filter((voter) => voter !== id), id]);
    });
  }

  /** Takes a node out of the voters, unless the others could not go on without it. */
  async remove(id: NodeId): Promise<void> {
    this.expectKnown(id);

    const remainingOf = (voters: readonly NodeId[]) => voters.filter((voter) => voter !== id);
    await this.enqueueChange(async () => {
      const { voters } = await this.leader();
      await this.expectMajority(remainingOf(voters), id);
      // This goes ahead even if the leader doesn't list the node, because an earlier attempt to
      // remove it may not be committed yet.
      await this.changeVoters(remainingOf);
      if (!voters.includes(id)) {
        throw new Error(`Node ${id} is not a voter, so there is nothing to remove.`);
      }
    });
  }

  /** The addresses of the nodes that are running. */
  urls(): readonly string[] {
    return [...this.running.keys()].map((id) => this.urlOf(id));
  }

  /** Ends all nodes, also those that are paused. */
  async stop(): Promise<void> {
    await Promise.all([...this.running.keys()].map((id) => this.crash(id)));
  }

  /** The leader, once there is one. Throws if that takes too long. */
  async leader(withinMs = 10_000): Promise<DatabaseNodeStatus> {
    const deadline = performance.now() + withinMs;
    while (performance.now() < deadline && this.running.size > 0) {
      const leader = (await this.statuses()).find(({ role }) => role === 'leader');
      if (leader) return leader;
      await setTimeout(50);
    }
    throw new Error('There is no leader.');
  }

  /** What each node that answers says about itself. */
  async statuses(): Promise<DatabaseNodeStatus[]> {
    const all = await Promise.all([...this.running.keys()].map((id) => this.statusOf(id)));
    return all.filter((status) => status !== undefined);
  }

  /** The state of each node that was ever started; null if it does not answer. */
  async states(): Promise<Readonly<Record<NodeId, NodeState | null>>> {
    const states = [...this.started].sort().map(async (id) => {
      return [id, (await this.readFrom<NodeState>(id, '?all')) ?? null] as const;
    });
    return Object.fromEntries(await Promise.all(states));
  }

  /** Queues a change of the voters, so that each starts from the result of the one before. */
  private enqueueChange(change: () => Promise<void>): Promise<void> {
    const done = this.changing.then(change);
    this.changing = done.catch(() => undefined);
    return done;
  }

  /**
   * Throws unless a majority of the remaining voters answers in time. A leader uses new voters as
   * soon as it appends them, so without their majority it can't commit anything, not even a change
   * back. For example, if B is down, removing C from A, B, and C stops the cluster until B returns.
   */
  private async expectMajority(remaining: readonly NodeId[], removed: NodeId): Promise<void> {
    if (remaining.length === 0) {
      throw new Error(
        `Node ${removed} is the only voter, so it was not removed. Add another node first.`,
      );
    }

    const deadline = performance.now() + majorityWaitMs;
    for (;;) {
      const answering = (await this.statuses()).map(({ id }) => id);
      const silent = remaining.filter((voter) => !answering.includes(voter));
      const hasMajority = 2 * silent.length < remaining.length;
      if (hasMajority) return;

      if (performance.now() > deadline) {
        throw new Error(
          `There was no response from ${list(silent)} within ${majorityWaitMs / 1000} seconds. ` +
            `Node ${removed} was not removed, because too few of the remaining voters (${list(remaining)}) are responding to form a majority. ` +
            `First bring ${list(silent)} back online, or remove ${silent.length === 1 ? 'that node' : 'those nodes'}.`,
        );
      }
      await setTimeout(50);
    }
  }

  private async changeVoters(
    next: (voters: readonly NodeId[]) => readonly NodeId[],
  ): Promise<void> {
    const { id, voters } = await this.leader();
    await this.administer(id, { voters: next(voters) });
  }

  /** Posts an order to a node's HTTP API. `parseAdminRequest` in requests.ts lists the fields. */
  private async administer(id: NodeId, order: object): Promise<void> {
    // If the node is not running, its port may belong to another program.
    this.expectRunning(id);

    const request = {
      method: 'POST',
      body: JSON.stringify(order),
      signal: AbortSignal.timeout(10_000),
    };
    const response = await sendRequest(this.urlOf(id), request).catch(() => {
      // The order may have arrived, or may wait in the socket of a paused node.
      throw new Error(`Node ${id} did not respond. The command might still take effect.`);
    });
    if (response.status !== 200) throw new Error(response.text.trim());
  }

  /** Undefined if the node does not answer, or if a node of another cluster has its port. */
  private async statusOf(id: NodeId): Promise<DatabaseNodeStatus | undefined> {
    const status = await this.readFrom<DatabaseNodeStatus>(id);
    return status?.pid === this.running.get(id)?.pid ? status : undefined;
  }

  /** What a node says about itself; undefined if it does not answer. */
  private async readFrom<T>(id: NodeId, query = ''): Promise<T | undefined> {
    try {
      const signal = AbortSignal.timeout(500);
      const { text } = await sendRequest(this.urlOf(id) + query, { signal });
      return JSON.parse(text) as T;
    } catch {
      return undefined;
    }
  }

  urlOf(id: NodeId): string {
    const { host = '', port = 0 } = this.cluster.nodes[id]?.clients ?? {};
    return `http://${host}:${port}/`;
  }

  private expectKnown(id: NodeId): void {
    if (!Object.hasOwn(this.cluster.nodes, id)) {
      throw new Error(`There is no node ${id} in this cluster.`);
    }
  }

  private expectRunning(id: NodeId): void {
    if (!this.running.has(id)) throw new Error(`Node ${id} is not running.`);
  }

  private processOf(id: NodeId): ChildProcess {
    const child = this.running.get(id);
    if (child) return child;
    throw new Error(`Node ${id} is not running.`);
  }
}
