// The clients of a stress run. They send reads, writes, and compare-and-sets (`cas`), whose history
// the judge checks for linearizability. Each node has one client that only reads, and two that also
// write. All of them share a few "hot" keys, which are retired and replaced as the run goes on.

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
  /**
   * The last value that a client has seen or written, or 0 before the first. A compare-and-set
   * expects it, so that it may succeed.
   */
  value: number;
  /** How many operations on this key were not refused. */
  operations: number;
  /** How many writes to this key may or may not have happened. */
  unknowns: number;
}

/**
 * How long a client waits for an answer. It starts at a second, as in Maelstrom, and then adapts: a
 * fixed timeout would idle a fast program, and bury a slow one under requests.
 */
const timeoutLimitsMs = { min: 200, initial: 1000, max: 6000 };
/** The timeout tends toward this many times the duration of a write. */
const timeoutPerWriteDuration = 5;
/** The rate that all clients together aim for. */
const operationsPerSecond = 120;
const restAfterFailureMs = 80;
const hotKeyCount = 3;
/** A key is retired at either limit, which keeps the search for a linearization short. */
const maxPerKey = { operations: 40, unknowns: 5 };

/** After a success, the value is `to` for a cas, `value` for a write, and the answer for a read. */
function rememberValue(key: Key, request: MessageBody, answer: MessageBody | undefined): void {
  const writtenValue = request.to ?? request.value;
  const value = writtenValue ?? answer?.value;
  if (typeof value === 'number') key.value = value;
}

export class StressClients {
  /** While this is true, the clients wait. Some bugs show only in a term without new entries. */
  areQuiet = false;
  private readonly network: StressNetwork;
  private readonly recorder: StressRecorder;
  private readonly random: Random;
  /** For each client, the message ID of its open request, and how to hand it the answer. */
  private readonly waiting = new Map<
    string,
    { readonly id: number; wake(answer?: MessageBody): void }
  >();
  /** The clients whose last operation had a result. */
  private readonly served = new Set<string>();
  /**
   * This is not drawn from the seed, because a program that still has the data of an earlier run
   * must not be asked for the same keys.
   */
  private nextKey = randomInt(1000, 1_000_000);
  private keys: Key[] = [];
  private nextValue = 1;
  private timeoutMs = timeoutLimitsMs.initial;
  /** For each client, the last request that it gave up on. */
  private readonly abandoned = new Map<string, { readonly id: number; readonly askedMs: number }>();

  constructor(network: StressNetwork, recorder: StressRecorder, random: Random) {
    this.network = network;
    this.recorder = recorder;
    this.random = random;
    network.onAnswer = ({ to, body }) => {
      const call = this.waiting.get(to);
      if (call && call.id === body.in_reply_to) call.wake(body);

      // A late answer shows that the timeout is too short.
      const late = this.abandoned.get(to);
      if (late && late.id === body.in_reply_to && body.type !== 'error') {
        this.adaptTimeout(recorder.ms - late.askedMs);
      }
    };
  }

  /** Runs until the stress run is over. Then the recorder's `sleep` throws, ending the loops. */
  async run(nodes: readonly NodeId[]): Promise<void> {
    const clients = nodes.flatMap((node) => [
      { node, writes: false },
      { node, writes: true },
      { node, writes: true },
    ]);
    await Promise.all(
      clients.map(({ node, writes }, position) => this.runClient(`c${position + 1}`, node, writes)),
    );
  }

  private async runClient(client: string, node: NodeId, writes: boolean): Promise<void> {
    for (let id = 1; ; id++) {
      // Each rest lasts between 20% and 180% of the mean.
      const restMs = this.meanRestMs(client);
      do {
        await this.recorder.sleep((restMs * this.random.between(20, 180)) / 100);
      } while (this.areQuiet);

      const [key, request] = this.chooseRequest(writes);
      const askedMs = this.recorder.ms;
      const answer = await this.ask(client, node, { ...request, msg_id: id }, id);
      if (!answer) {
        this.abandoned.set(client, { id, askedMs });
        // Until a write has succeeded, more requests only make it harder, so wait longer. Counting
        // this request as a write that took half of the timeout raises the timeout by 15%.
        if (!this.recorder.judge.progress.lastWrite) this.adaptTimeout(this.timeoutMs / 2);
      }

      // A 'refused' request has surely had no effect, and an 'unknown' one may have had one. Any
      // other outcome is a result.
      const outcome = answer ? classifyClientAnswer(request, answer) : 'unknown';
      const isWrite = request.type !== 'read';
      if (outcome !== 'refused') key.operations++;
      if (outcome === 'unknown' && isWrite) key.unknowns++;
      if (outcome === 'refused' || outcome === 'unknown') {
        this.served.delete(client);
        continue;
      }

      this.served.add(client);
      if (isWrite) this.adaptTimeout(this.recorder.ms - askedMs);
      if (answer?.type !== 'error') rememberValue(key, request, answer);
    }
  }

  /** The clients that are being served share `operationsPerSecond` among them. */
  private meanRestMs(client: string): number {
    if (!this.served.has(client)) return restAfterFailureMs;
    return (1000 * this.served.size) / operationsPerSecond;
  }

  /** Moves the timeout a tenth of the way toward several times what a write took. */
  private adaptTimeout(tookMs: number): void {
    const ms = 0.9 * this.timeoutMs + 0.1 * timeoutPerWriteDuration * tookMs;
    this.timeoutMs = Math.min(timeoutLimitsMs.max, Math.max(timeoutLimitsMs.min, ms));
  }

  /** Resolves with the answer, or with undefined after the timeout. */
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
      const timer = setTimeout(wake, this.timeoutMs).unref();
      this.waiting.set(client, { id, wake });
      const sent = this.network.send(buildMaelstromLine(client, node, body));
    });
  }

  private chooseRequest(writes: boolean): readonly [Key, MessageBody] {
    const isHot = ({ operations, unknowns }: Key) =>
      operations < maxPerKey.operations && unknowns < maxPerKey.unknowns;
    while (this.keys.filter(isHot).length < hotKeyCount) {
      const key = { name: this.nextKey++, value: 0, operations: 0, unknowns: 0 };
      // Forget old keys well before the judge does.
      this.keys = [...this.keys, key].slice(-maxTrackedKeys / 2);
    }

    // Of five requests of a writer, one is a read, two are writes, and two are compare-and-sets.
    // The choices are 1 for the read, 2 and 3 for the writes, and 4 and 5 for the compare-and-sets.
    const choice = writes ? this.random.between(1, 5) : 1;
    const isRead = choice === 1;
    // Reading a retired key shows whether an old write has been lost.
    const mayBeRetired = isRead && this.random.chance(0.15);
    const key = this.random.pick(mayBeRetired ? this.keys : this.keys.filter(isHot));
    if (isRead) return [key, { type: 'read', key: key.name }];
    // No value is written twice, so each read names the write that it has seen.
    const value = this.nextValue++;
    const hasKnownValue = key.value !== 0;
    const isCompareAndSet = choice >= 4 && hasKnownValue;
    if (!isCompareAndSet) return [key, { type: 'write', key: key.name, value }];
    return [key, { type: 'cas', key: key.name, from: key.value, to: value }];
  }
}
