// Puts the contents of a run into plain words, so that pages, terminal screens, and error messages
// agree. That covers values such as logs and messages, acts (what happens to the cluster, such as a
// delivery or a crash), and effects (what a node does besides changing its state).

import { clientOf, configurationOf } from '../node-readers/fields.ts';
import { withoutUnusedFields } from '../node-readers/messages.ts';
import type { Effect, NodeEvent, Snapshot, Write } from '../node/contract.ts';
import type { CompactedLog, Configuration, Entry } from '../node/log.ts';
import { Log } from '../node/log.ts';
import type { ConditionExplanation } from '../rules/step.ts';
import type { EffectRecord, TraceHeader, TraceStep } from './trace.ts';
import { crashesMidStep } from './trace.ts';

/**
 * Formats a value as a person would write it: `none`, `A`, `[A, B]`, `{B 2, C 1}`, or for a log
 * `[t1 x=1, y=2, t3 z=3]`. With `isBrief`, a snapshot is shortened to `up to 4 with voters A B C`,
 * and a waiting read to `x? (Ann #1) in round 3`.
 */
export function formatValue(value: unknown, isBrief = false): string {
  if (isBrief && isSnapshot(value)) return formatSnapshotBriefly(value);
  if (isBrief && isWaitingRead(value)) {
    return `${formatClientCommand(value)} in round ${value.round}`;
  }

  if (value === null) return 'none';
  if (value === undefined) return 'missing';
  if (typeof value === 'string') return value || '""';

  if (value instanceof Log) return formatValue(value.toJSON());
  if (isCompacted(value)) {
    return formatInBrackets([formatDiscardedRange(value), ...formatEntries(value.entries ?? [])]);
  }
  if (isConfiguration(value)) return formatVoters(value);
  if (Array.isArray(value)) {
    if (value.every(isEntry)) return formatInBrackets(formatEntries(value));
    return formatInBrackets(value.map((item) => formatValue(item, isBrief)));
  }
  if (isEntry(value)) return formatEntries([value]).join('');

  return typeof value === 'object' ? `{${formatFields(value, isBrief)}}` : JSON.stringify(value);
}

const formatInBrackets = (items: readonly string[]): string => `[${items.join(', ')}]`;

function formatSnapshotBriefly({ lastIncludedIndex, configuration }: Snapshot): string {
  const extent = lastIncludedIndex === 0 ? 'empty' : `up to ${lastIncludedIndex}`;
  return configuration ? `${extent} with voters ${formatValue(configuration)}` : extent;
}

export const isEntry = (value: unknown): value is Entry =>
  typeof value === 'object' && value !== null && 'term' in value && 'command' in value;

/** Formats voters as `A B C`, or in joint consensus as `(old A B C, new C D E)`. */
export function formatVoters(configuration: Configuration): string {
  if (configuration.length === 0) return '(none)';
  const groups = configuration.map((group) => group.join(' ') || '(none)');
  return groups.length === 2 ? `(old ${groups[0]}, new ${groups[1]})` : groups.join(' and ');
}

const isConfiguration = (value: unknown): value is Configuration =>
  Array.isArray(value) && value.length > 0 && value.every(Array.isArray);

/** True for a log whose first entries were discarded. */
export const isCompacted = (value: unknown): value is CompactedLog =>
  typeof value === 'object' && value !== null && 'lastIncludedIndex' in value && 'entries' in value;

/** True for a snapshot, but not for a part of one that is still arriving. */
export const isSnapshot = (value: unknown): value is Snapshot =>
  typeof value === 'object' && value !== null && 'lastIncludedIndex' in value && 'machine' in value;

/** True for a read that waits until a majority has replied to a round of messages (chapter 9). */
const isWaitingRead = (value: unknown): value is Command & { readonly round: number } =>
  typeof value === 'object' && value !== null && 'command' in value && 'round' in value;

/** Names the entries that a log has discarded: `1–4 discarded`. */
function formatDiscardedRange({ lastIncludedIndex }: CompactedLog): string {
  const range = lastIncludedIndex > 1 ? `1–${lastIncludedIndex}` : lastIncludedIndex;
  return `${range} discarded`;
}

/** Shows an entry's term only where it changes: `t1 x=1`, `y=2`, `t2 z=3 (Ann #1)`. */
function formatEntries(entries: readonly Entry[]): string[] {
  return entries.map((entry, position) => {
    // An entry of a joint consensus is shown by its two groups of voters, not by its command.
    const configuration = configurationOf(entry) ?? [];
    const isJoint = configuration.length > 1;
    const text = isJoint ? `voters ${formatVoters(configuration)}` : formatClientCommand(entry);
    const continuesTerm = entries[position - 1]?.term === entry.term;
    return continuesTerm ? text : `t${entry.term} ${text}`;
  });
}

type Command = Pick<Entry, 'command' | 'client' | 'sequence'>;

/** Adds the client and its sequence number, if there is a client: `z=3 (Ann #1)`. */
function formatClientCommand(request: Command): string {
  const { command, sequence = '?' } = request;
  const client = clientOf(request);
  return client === undefined ? formatValue(command) : `${command} (${client} #${sequence})`;
}

/** Formats the fields of an object: `term 1, voteGranted true`. */
export const formatFields = (fields: object, isBrief = false): string =>
  Object.entries(fields)
    .map(([field, value]) => `${field} ${formatValue(value, isBrief)}`)
    .join(', ');

/** The formatter is created on first use, because that takes as long as loading thirty files. */
let listFormatter: Intl.ListFormat | undefined;

/** Joins items in English: `A`, `A and B`, or `A, B, and C`. */
export function list(items: readonly string[]): string {
  listFormatter ??= new Intl.ListFormat('en-US');
  return listFormatter.format(items);
}

/** Like `list`, but counts repeated items: `A (twice) and B`. */
export function formatListWithCounts(items: readonly string[]): string {
  const countedItems = [...new Set(items)].map((item) => {
    const count = items.filter((each) => each === item).length;
    if (count === 1) return item;
    return count === 2 ? `${item} (twice)` : `${item} (${count} times)`;
  });
  return list(countedItems);
}

/** Like `list`, but three or more consecutive numbers become a range: `3 to 5`. */
export function formatNumberList(numbers: readonly number[]): string {
  const first = numbers[0] ?? 0;
  const isRange = numbers.length > 2 && numbers.every((each, offset) => each === first + offset);
  return isRange ? `${first} to ${numbers.at(-1)}` : list(numbers.map(String));
}

/** Formats a message without its sender and receiver: `RequestVote (term 1)`. */
export function formatMessage(message: { readonly type: string }): string {
  const content = formatFields(messageContentOf(message));
  return content === '' ? message.type : `${message.type} (${content})`;
}

/** The fields of a message without its type, sender and receiver. */
export const messageContentOf = (message: { readonly type: string }): object =>
  Object.fromEntries(
    Object.entries(withoutUnusedFields(message)).filter(
      ([field]) => !['type', 'from', 'to'].includes(field),
    ),
  );

interface DescribableStep {
  readonly act: TraceStep['act'];
  readonly event?: NodeEvent | undefined;
  readonly node?: string | undefined;
}

/** Says what happened to the cluster in a step: `B receives RequestVote (term 1) from A`. */
export function describeAct(step: DescribableStep): string {
  const sentence = describeUninterruptedAct(step.act, step.event);
  return crashesMidStep(step) ? `${sentence}; ${step.node} crashes midway` : sentence;
}

/**
 * Lowercases a sentence's first word, so that it can continue another sentence. The names of
 * `nodes` and words such as RequestVote keep their spelling.
 */
export const toMidSentenceCase = (sentence: string, nodes: readonly string[]): string =>
  sentence.replace(/^[A-Z][a-z]*\b/, (word) => (nodes.includes(word) ? word : word.toLowerCase()));

/** Formats a step's time as `42 ms`, or as `line 42` if the trace was made from a log file. */
export const formatStepTime = ({ log }: Pick<TraceHeader, 'log'>, time: number): string =>
  log ? `line ${time}` : `${time} ms`;

/** Like `describeAct`, but without a message's content: `B receives RequestVote from A`. */
export const describeActBriefly = ({ act, node }: TraceStep): string => describeAct({ act, node });

// oxlint-disable-next-line complexity -- A flat switch has one case for each type of act.
function describeUninterruptedAct(
  act: DescribableStep['act'],
  event: DescribableStep['event'],
): string {
  switch (act.type) {
    case 'deliver': {
      const { type, from, to } = act.message;
      return `${to} receives ${formatMessage(event ?? { type })} from ${from}`;
    }
    case 'drop':
      return `${act.message.type} from ${act.message.from} to ${act.message.to} is lost`;
    case 'duplicate':
      return `${act.message.type} from ${act.message.from} to ${act.message.to} is duplicated`;
    case 'timeout':
      return `${act.node}'s ${act.timer} timer runs out`;
    case 'request': {
      const { node, command, client, sequence = '?', read } = act;
      if (client === undefined) return `The client asks ${node}: ${command}`;

      // A command such as `x?` reads the key `x`, and `read` names the method of reading.
      return read !== undefined && command.endsWith('?')
        ? `${client} asks ${node} to read ${command.slice(0, -1)} by ${read}`
        : `${client} asks ${node}: ${command} (request ${sequence})`;
    }
    case 'change': {
      const noun = act.voters.length === 1 ? 'voter' : 'voters';
      return `An administrator asks ${act.node} to make ${list(act.voters)} the only ${noun}`;
    }
    case 'transfer':
      return `An administrator asks ${act.node} to hand leadership to ${act.target}`;
    case 'partition':
      return `The network splits: ${act.groups.map((group) => group.join(' ')).join(' | ')}`;
    case 'cut':
      return `The link from ${act.from} to ${act.to} is cut`;
    case 'heal':
      return 'The network heals';
    case 'crash':
      return `${act.node} crashes`;
    case 'restart':
      if (act.disk === 'forced') return `An operator restarts ${act.node} as the only voter`;
      return act.disk ? `${act.node} restarts with an empty disk` : `${act.node} restarts`;
    case 'observed':
      // This act comes from the log of a real system, and brings its own description.
      return act.says;
  }
}

/** Describes an effect of `node`, without a subject: `sends RequestVote (term 1) to B`. */
export function describeEffect(effect: Effect | EffectRecord, node?: string): string {
  switch (effect.type) {
    case 'send': {
      const lost = 'lost' in effect && effect.lost ? ', but the link is cut' : '';
      return `sends ${formatMessage(effect.message)} to ${effect.message.to}${lost}`;
    }
    case 'persist':
      return `writes to disk${effect.lazily ? ' without waiting' : ''}: ${formatDiskWrite(effect.fields)}`;
    case 'restartTimer':
      return `resets its ${effect.timer} timer`;
    case 'stopTimer':
      return `stops its ${effect.timer} timer`;
    case 'apply':
      // Only a faulty node applies an entry that it does not have.
      return effect.command === ''
        ? `applies entry ${effect.index}, which does not exist`
        : `applies entry ${effect.index}: ${effect.command}`;
    case 'answer':
      return describeAnswer(effect, node);
  }
}

function describeAnswer(
  answer: Extract<Effect | EffectRecord, { type: 'answer' }>,
  node: string | undefined,
): string {
  const { command, applied, leaderId, result } = answer;

  // An administrator's commands change the voters or the leader: `voters A B C`, `leader B`.
  const anonymousClient = /^(voters|leader) /.test(command) ? 'the administrator' : 'the client';
  const client = answer.client === undefined ? anonymousClient : answer.client;
  if (applied) return `answers ${client}: ${describeCommandResult(command, result)}`;

  // If the leader itself refuses, there is no point in asking another node.
  if (leaderId === node) return `answers ${client}: no`;
  return `answers ${client}: ask ${leaderId ?? 'another node'}`;
}

/**
 * True for an append (`x+=a`) or a compare-and-set, which has an `if`. The result of a plain write
 * only repeats the command.
 */
export const hasInformativeResult = (command: string): boolean => /\+=| if /.test(command);

/** Describes the result of a command: `x is 1`, `x+=a gave a`, or `x=1 is done`. */
export function describeCommandResult(command: string, result: string | null | undefined): string {
  // Undefined means that the answer has no result, while null is the result for a missing key.
  if (result === undefined) return `${command} is done`;
  if (command.endsWith('?')) {
    const key = command.slice(0, -1);
    return result === null ? `${key} has no value` : `${key} is ${formatValue(result)}`;
  }
  return hasInformativeResult(command)
    ? `${command} gave ${formatValue(result)}`
    : `${command} is done`;
}

/** Formats a write such as `currentTerm 1, votedFor A, log cut after 2, log from 3 [t1 x=1]`. */
export function formatDiskWrite({ log, ...fields }: Write): string {
  const { upTo, lastIncludedIndex, from, entries } = log ?? {};

  const parts: string[] = [];
  if (Object.keys(fields).length > 0) parts.push(formatFields(fields));
  if (typeof upTo === 'number') parts.push(`log cut after ${upTo}`);
  if (typeof lastIncludedIndex === 'number') parts.push(`log discarded up to ${lastIncludedIndex}`);
  if (typeof from === 'number') parts.push(`log from ${from} ${formatValue(entries ?? [])}`);
  return parts.join(', ');
}

/** Lists the values that a rule's condition read: `votedFor is B, RequestVote.from is C`. */
export const describeConditionValues = ({ values }: ConditionExplanation): string =>
  values.map(({ field, value }) => `${field} is ${formatValue(value)}`).join(', ');

/** How pages and screens refer to a message: `m3`. */
export const formatMessageId = (id: number): string => `m${id}`;

/** Joins blocks of lines with an empty line between them. Empty blocks are left out. */
export const joinLineBlocks = (...blocks: readonly (readonly string[])[]): string[] =>
  blocks
    .filter((lines) => lines.length > 0)
    .flatMap((lines, position) => (position === 0 ? lines : ['', ...lines]));
