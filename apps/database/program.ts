// Runs a program in any language as the Raft node of a real cluster. Each call of `init` or `step`
// is a line of JSON to the program, which answers with a line (docs/protocol.md). Unlike in
// grading, one process answers everything, for as long as the node runs.

import { isRecord } from '../../lib/node/canonical.ts';
import type { NodeId, NodeState, RaftNode, StepResult } from '../../lib/node/contract.ts';
import { timeoutEvent } from '../../lib/node/contract.ts';
import {
  AnswerTooLong,
  ProgramProcess,
  truncateOutput,
} from '../../lib/grader/child-process/process.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import { formatPageCommand } from '../../lib/terminal/format-command.ts';
import { LogJsonCache } from './log-json-cache.ts';
import type { Print } from './prints.ts';

const secondsPerAnswer = 10;

/** The program has crashed, or has not followed the protocol. The message names it. */
export class ProgramFailed extends UsageError {}

/** The program ends with this process, however that ends. */
export class ProgramNode implements RaftNode {
  private readonly command: string;
  private readonly print: Print;
  private readonly process: ProgramProcess;
  /** Each node has its own cache, because in a replay one program plays every node. */
  private readonly logCaches = new Map<NodeId, LogJsonCache>();

  /** Runs a shell command in the current folder. `print` gets its standard error. */
  constructor(command: string, print: Print) {
    this.command = command;
    this.print = print;
    this.process = new ProgramProcess({ command, folder: process.cwd() });
  }

  init(...[id, peers, saved]: Parameters<RaftNode['init']>): NodeState {
    return this.ask(id, JSON.stringify({ init: { id, peers, saved } }), 'init').state;
  }

  step(...[state, event]: Parameters<RaftNode['step']>): StepResult<NodeState> {
    return this.ask(
      state.id,
      this.logCacheOf(state.id).formatStepRequest(state, event),
      event.type,
    );
  }

  stop(): void {
    this.process.stop();
  }

  private logCacheOf(id: NodeId): LogJsonCache {
    const log = this.logCaches.get(id) ?? new LogJsonCache();
    this.logCaches.set(id, log);
    return log;
  }

  private ask(id: NodeId, request: string, requestType: string): StepResult<NodeState> {
    try {
      const line = this.process.ask(request, secondsPerAnswer);
      return validateAnswer(this.logCacheOf(id).parse(line), line);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const advice =
        error instanceof AnswerTooLong
          ? '. The program prints its whole log in each answer, and the log might no longer fit. To start a new cluster, use `--data` to choose a different folder.'
          : '';
      throw new ProgramFailed(
        `The program '${this.command}' failed on ${requestType}: ${reason}${advice}`,
      );
    } finally {
      const printed = this.process.takeStderr();
      if (printed !== '') this.print(printed);
    }
  }
}

/** Throws unless the answer, which was parsed from `line`, follows the protocol. */
function validateAnswer(answer: unknown, line: string): StepResult<NodeState> {
  // A program may leave out `effects` if there are none.
  const { state, effects = [] } = isRecord(answer) ? answer : {};
  if (!isRecord(state) || !Array.isArray(effects)) {
    throw new Error(
      `expected {"state": …, "effects": […]}, but it printed: ${truncateOutput(line)}`,
    );
  }
  if (typeof state.id !== 'string' || typeof state.role !== 'string') {
    throw new Error(
      `expected a state with the string fields "id" and "role", but it printed: ${truncateOutput(line)}`,
    );
  }

  for (const effect of effects) {
    if (isEffect(effect)) continue;
    const found = truncateOutput(JSON.stringify(effect));
    throw new Error(
      `expected an effect that the protocol defines (see \`${formatPageCommand('protocol')}\`), but it printed: ${found}`,
    );
  }
  // The spread keeps all fields of the answer, and `effects` is the default if it has none.
  return { effects, ...(answer as Pick<StepResult<NodeState>, 'state'>) };
}

/** Whether the effect has the fields that are needed to perform it. */
function isEffect(effect: unknown): boolean {
  if (!isRecord(effect)) return false;
  const { type, message, fields, timer, index, command } = effect;
  if (type === 'send') return isRecord(message) && typeof message.to === 'string';
  if (type === 'persist') return isRecord(fields);
  if (type === 'apply') return typeof index === 'number' && typeof command === 'string';
  if (type === 'restartTimer' || type === 'stopTimer') {
    return typeof timer === 'string' && Object.hasOwn(timeoutEvent, timer);
  }
  return type === 'answer';
}
