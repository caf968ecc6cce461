// The clients of a stress run: at each node, one that only reads, and two that also write. They share a few keys at a time.

import { randomInt } from 'node:crypto';
import type { Random } from '../../lib/cluster/random.ts';
import { maxTrackedKeys, classifyClientAnswer } from './judge/history.ts';
import type { MessageBody } from './judge/recording.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { StressNetwork } from './network.ts';
import { buildMaelstromLine } from './nodes.ts';
import type { StressRecorder } from './recorder.ts';

interface Key {
  readonly name: number;
  /** The last value that a client has seen or written, for a compare-and-set that may succeed. */
  value: number;
  operations: number;
  unknowns: number;
}

/** A client first waits a second, as in Maelstrom. That would idle a fast program, and bury a slow one under requests. */
const patienceMs = { low: 200, first: 1000, high: 6000 };
const patienceInWrites = 5;
const operationsPerSecond = 120;
const afterRefusalMs = 80;
const hotKeys = 3;
/** A key is retired after this many, which keeps the search for an order short. */
const perKey = { operations: 40, unknowns: 5 };

export class StressClients {
  /** While this is true, the clients wait. Some bugs show only in a term without new entries. */
  areQuiet = false;
  private readonly network: StressNetwork;
  private readonly recorder: StressRecorder;
  private readonly random: Random;
  private readonly waiting = new Map<
    string,
    { readonly id: number; wake(answer?: MessageBody): void }
  >();
  /** The clients whose last operation had a result. */
  private readonly served = new Set<string>();
  /** Not from the seed: a program that still has the data of an earlier run must not be asked for the same keys. */
  private nextKey = randomInt(1000, 1_000_000);
  private keys: Key[] = [];
  private nextValue = 1;
  private patienceMs = patienceMs.first;
  /** For each client, the last request that it gave up on. */
  private readonly abandoned = new Map<string, { readonly id: number; readonly askedMs: number }>();

  constructor(network: StressNetwork, recorder: StressRecorder, random: Random) {
    [this.network, this.recorder, this.random] = [network, recorder, random];
    network.onAnswer = ({ to, body }) => {
      const call = this.waiting.get(to);
      if (call && call.id === body.in_reply_to) call.wake(body);
      const late = this.abandoned.get(to);
      if (late && late.id === body.in_reply_to && body.type !== 'error') {
        this.adapt(recorder.ms - late.askedMs);
      }
    };
  }

  /** Runs until the run is over. */
  async run(nodes: readonly NodeId[]): Promise<void> {
    const clients = nodes.flatMap((node) =>
      [false, true, true].map((writes) => ({ node, writes })),
    );
    await Promise.all(
      clients.map(({ node, writes }, place) => this.work(`c${place + 1}`, node, writes)),
    );
  }

  private async work(client: string, node: NodeId, writes: boolean): Promise<void> {
    for (let id = 1; ; id++) {
      const restMs = this.served.has(client)
        ? (1000 * this.served.size) / operationsPerSecond
        : afterRefusalMs;
      do await this.recorder.sleep((restMs * this.random.between(20, 180)) / 100);
      while (this.areQuiet);
      const [key, request] = this.next(writes);
      const askedMs = this.recorder.ms;
      const answer = await this.ask(client, node, { ...request, msg_id: id }, id);
      if (!answer) this.abandoned.set(client, { id, askedMs });
      // Until a write has succeeded, more requests only make it harder.
      if (!answer && !this.recorder.judge.progress.lastWrite) this.adapt(this.patienceMs / 2);
      const outcome = answer ? classifyClientAnswer(request, answer) : 'unknown';
      if (typeof outcome === 'string') this.served.delete(client);
      else this.served.add(client);
      if (request.type !== 'read' && typeof outcome !== 'string') {
        this.adapt(this.recorder.ms - askedMs);
      }
      if (outcome !== 'refused') key.operations++;
      if (outcome === 'unknown' && request.type !== 'read') key.unknowns++;
      const value =
        typeof outcome === 'string' || answer?.type === 'error'
          ? undefined
          : (request.to ?? request.value ?? answer?.value);
      if (typeof value === 'number') key.value = value;
    }
  }

  /** Moves the patience toward several times what a write takes. */
  private adapt(tookMs: number): void {
    const ms = 0.9 * this.patienceMs + 0.1 * patienceInWrites * tookMs;
    this.patienceMs = Math.min(patienceMs.high, Math.max(patienceMs.low, ms));
  }

  private ask(
    client: string,
    node: NodeId,
    body: MessageBody,
    id: number,
  ): Promise<MessageBody | undefined> {
    return new Promise((resolve) => {
      const wake = (answer?: MessageBody) => {
        clearTimeout(timer);
        this.waiting.delete(client);
        if (!answer) this.recorder.record({ type: 'give-up', sent });
        resolve(answer);
      };
      const timer = setTimeout(wake, this.patienceMs).unref();
      this.waiting.set(client, { id, wake });
      const sent = this.network.send(buildMaelstromLine(client, node, body));
    });
  }

  private next(writes: boolean): readonly [Key, MessageBody] {
    const isHot = ({ operations, unknowns }: Key) =>
      operations < perKey.operations && unknowns < perKey.unknowns;
    while (this.keys.filter(isHot).length < hotKeys) {
      const key = { name: this.nextKey++, value: 0, operations: 0, unknowns: 0 };
      this.keys = [...this.keys, key].slice(-maxTrackedKeys / 2);
    }
    const choice = writes ? this.random.between(1, 5) : 1;
    // To read a retired key shows whether an old write has been lost.
    const isBack = choice === 1 && this.random.chance(0.15);
    const key = this.random.pick(isBack ? this.keys : this.keys.filter(isHot));
    if (choice === 1) return [key, { type: 'read', key: key.name }];
    // No value is written twice, so each read names the write that it has seen.
    const value = this.nextValue++;
    if (choice <= 3 || key.value === 0) return [key, { type: 'write', key: key.name, value }];
    return [key, { type: 'cas', key: key.name, from: key.value, to: value }];
  }
}
