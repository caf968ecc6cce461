// Starts, pauses, and kills the nodes of a stress run, and ends the run with a clear message if one
// of them misbehaves. A node speaks the protocol of the Maelstrom test bench: it reads and prints
// lines of JSON such as `{"src":"n1","dest":"n2","body":{…}}`, and first gets an `init` message.
// A lab (a student's Go code for MIT 6.5840) speaks that protocol through our adapter.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { isRecord } from '../../lib/node/canonical.ts';
import type { MessageBody, LabLine } from './judge/recording.ts';
import { isLabLineList, isNodeReport } from './judge/recording.ts';
import { tryParseJson } from '../../lib/files/lines.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { NodeProcess } from './node-process.ts';
import type { StressRecorder } from './recorder.ts';

/**
 * A line of Maelstrom's protocol. The receiver gets `text`, because JavaScript would round long
 * numbers.
 */
export interface MaelstromLine {
  readonly from: string;
  readonly to: string;
  readonly body: MessageBody;
  readonly text: string;
  /** True if the sender has given the line an `id`. */
  readonly hasId?: boolean;
  /** For a lab, the lines of the student's source from which the message came. */
  readonly code?: readonly LabLine[] | undefined;
}

export const buildMaelstromLine = (from: string, to: string, body: MessageBody): MaelstromLine => ({
  from,
  to,
  body,
  text: JSON.stringify({ src: from, dest: to, body }),
});

/**
 * Maelstrom gives each message an `id`, beside `src` and `dest`. Some parsers refuse a second `id`,
 * so one that the sender has set is kept.
 */
export const serializeWithId = ({ text, hasId }: MaelstromLine, id: number): string =>
  hasId ? text : text.replace('{', `{"id":${id},`);

export interface NodeLaunchOptions {
  /** The shell command that starts a node. */
  readonly command: string;
  /** True to run each node in its own folder, and not in the current one. */
  readonly isContained?: boolean;
}

export interface StressNode {
  readonly id: NodeId;
  state: 'starting' | 'up' | 'paused' | 'down';
  program?: NodeProcess;
  /** When it last printed a message. */
  spokeMs: number;
  /** Its latest lines of standard error. */
  log: string[];
  /** How many messages and log lines it has printed in the current second. */
  messages: number;
  logLines: number;
}

/** The client that sends `init`. */
const initClient = 'c0';
/** Where the adapter of a lab sends what its Raft applies. */
const reportAddress = 'recording';
const startSeconds = 20;
const maxLogLinesPerSecond = 1000;
const keptLogLines = 200;
const shownLogLines = 6;
const shownCharacters = 120;
const maxMessagesPerSecond = { node: 10_000, all: 20_000 };
const maxBytesPerSecond = 50_000_000;
/** The limits must be exceeded for this many seconds in a row, because a burst is no flood. */
const floodSeconds = 3;

function describeBadLine(text: string, parsed: unknown): string {
  if (text.includes('}{')) {
    return 'two messages on one line, which can happen when threads print without a lock';
  }
  if (isRecord(parsed)) return 'a message without "dest" or "body"';
  return 'a line that is not a message';
}

export class StressNodes {
  readonly all: ReadonlyMap<string, StressNode>;
  /** Gets every message that a node prints, except `init_ok`. */
  onMessage: (printed: MaelstromLine) => void = () => undefined;
  private readonly launch: NodeLaunchOptions;
  private readonly folder: string;
  private readonly recorder: StressRecorder;
  private readonly rateTimer = setInterval(() => this.checkRates(), 1000);
  private bytes = 0;
  private floodedSeconds = 0;

  /** Each node gets a folder of its own in `folder`. */
  constructor(launch: NodeLaunchOptions, folder: string, recorder: StressRecorder) {
    this.launch = launch;
    this.folder = folder;
    this.recorder = recorder;
    this.all = new Map(
      recorder.judge.header.nodes.map((id) => [
        id,
        { id, state: 'down', spokeMs: 0, log: [], messages: 0, logLines: 0 },
      ]),
    );
  }

  /** The nodes that have not been killed. */
  get living(): StressNode[] {
    return [...this.all.values()].filter(({ state }) => state !== 'down');
  }

  /** Starts a node, and waits until it has answered `init`. Throws StressRunOverError. */
  async start(node: StressNode): Promise<void> {
    const { id } = node;
    const data = join(this.folder, id);
    mkdirSync(data, { recursive: true });

    node.state = 'starting';
    node.program = new NodeProcess(
      this.launch.command,
      {
        env: { ...process.env, RAFT_DATA_DIR: data },
        ...(this.launch.isContained && { cwd: data }),
      },
      {
        printed: (line) => this.handleOutputLine(node, line),
        logged: (line) => this.handleLogLine(node, line),
        failed: (says) => this.fail(node, `${says}.`),
      },
    );

    const body = { type: 'init', msg_id: 1, node_id: id, node_ids: [...this.all.keys()] };
    const sent = this.recorder.record({ type: 'send', from: initClient, to: id, body });
    this.recorder.record({ type: 'deliver', sent });
    node.program.write(serializeWithId(buildMaelstromLine(initClient, id, body), sent));
    if (await this.recorder.until(() => node.state === 'up', startSeconds * 1000)) return;
    this.fail(
      node,
      `did not reply to the init message within ${startSeconds} s. A node must print init_ok as one line of JSON, and then flush its output.`,
    );
    // The run has ended, so this throws.
    await this.recorder.sleep(0);
  }

  async kill(node: StressNode): Promise<void> {
    node.state = 'down';
    this.recorder.record({ type: 'kill', node: node.id });
    await node.program?.kill();
  }

  setPaused(node: StressNode, isPaused: boolean): void {
    node.state = isPaused ? 'paused' : 'up';
    node.program?.signal(isPaused ? 'SIGSTOP' : 'SIGCONT');
    this.recorder.record({ type: isPaused ? 'pause' : 'resume', node: node.id });
  }

  async stop(): Promise<void> {
    clearInterval(this.rateTimer);
    await Promise.all([...this.all.values()].map(async ({ program }) => program?.kill()));
  }

  /** Ends the run. `says` continues a sentence that begins with the node's name. */
  fail({ id, log }: StressNode, says: string): void {
    // Go prints the cause first, and then a long stack.
    const causeAt = log.findLastIndex((line) => /^(panic|fatal error|\w*Error): /.test(line));
    const hasCause = causeAt >= 0;
    const lines = hasCause
      ? log.slice(causeAt, causeAt + shownLogLines)
      : log.slice(-shownLogLines);
    const excerpt = lines.length === 0 ? '' : ` From its standard error:\n${lines.join('\n')}`;
    this.recorder.fail(`Node ${id} ${says}${excerpt}`);
  }

  private handleOutputLine(node: StressNode, text: string): void {
    node.messages++;
    this.bytes += text.length;
    if (text.trim() === '') return;

    // Skip a byte order mark.
    const message = tryParseJson(text.replace(/^\uFEFF/, ''));
    if (!isRecord(message) || !isRecord(message.body) || typeof message.dest !== 'string') {
      const problem = describeBadLine(text, message);
      const advice =
        'Standard output must contain only messages, one line of JSON each. Write logs to standard error.';
      this.recorder.fail(
        `Node ${node.id} printed ${problem}:\n${text.slice(0, shownCharacters)}\n${advice}`,
      );
      return;
    }

    const { dest: to, body } = message;
    const code = isLabLineList(message.code) ? message.code : undefined;
    const report = to === reportAddress ? { ...body, node: node.id } : undefined;
    if (isNodeReport(report)) {
      // A report is not counted as a message, or a node that applies its whole log again would seem
      // to flood the network.
      node.messages--;
      this.recorder.record(report);
      return;
    }

    node.spokeMs = this.recorder.ms;
    const isToClient = /^c\d+$/.test(to);
    if (!this.all.has(to) && !isToClient) {
      const name = JSON.stringify(to.slice(0, shownCharacters));
      const advice =
        to === 'n0'
          ? 'Node names start at n1 by default. If your program counts from n0, add `--first-node n0`.'
          : "Maelstrom's built-in services are not available in `stress`.";
      this.recorder.fail(
        `Node ${node.id} sent a message to ${name}, which is neither a node nor a client. ${advice}`,
      );
    } else if (to !== initClient) {
      this.onMessage({ from: node.id, to, body, text, hasId: 'id' in message, code });
    } else if (body.type === 'error') {
      this.fail(
        node,
        `replied to the init message with an error: ${text.slice(0, 2 * shownCharacters)}`,
      );
    } else if (node.state === 'starting') {
      // Any other answer to `init` counts as `init_ok`.
      node.state = 'up';
      const sent = this.recorder.record({ type: 'send', from: node.id, to, body });
      this.recorder.record({ type: 'deliver', sent });
    }
  }

  private handleLogLine(node: StressNode, line: string): void {
    const text = line.trimEnd();
    if (text === '') return;
    node.log.push(text);
    if (node.log.length > 2 * keptLogLines) node.log = node.log.slice(-keptLogLines);
    node.logLines++;
    if (node.logLines <= maxLogLinesPerSecond) {
      this.recorder.record({ type: 'stderr', node: node.id, text });
    }
  }

  /** Runs once a second: ends the run if the nodes flood the network, and resets the counters. */
  private checkRates(): void {
    const nodes = [...this.all.values()].sort((a, b) => b.messages - a.messages);
    const [loudest] = nodes;
    const messages = nodes.reduce((sum, node) => sum + node.messages, 0);
    const isFlood =
      messages > maxMessagesPerSecond.all ||
      (loudest?.messages ?? 0) > maxMessagesPerSecond.node ||
      this.bytes > maxBytesPerSecond;
    this.floodedSeconds = isFlood ? this.floodedSeconds + 1 : 0;
    if (loudest && this.floodedSeconds >= floodSeconds) {
      this.recorder.fail(
        `The nodes are flooding the network: they sent ${messages} messages (${Math.round(this.bytes / 1e6)} MB) in one second, including ${loudest.messages} from ${loudest.id}. Look for a loop that sends without waiting.`,
      );
    }

    this.bytes = 0;
    for (const node of nodes) {
      const lost = node.logLines - maxLogLinesPerSecond;
      if (lost > 0) {
        this.recorder.record({
          type: 'stderr',
          node: node.id,
          text: `(${lost} more lines were not recorded)`,
        });
      }
      node.messages = 0;
      node.logLines = 0;
    }
  }
}
