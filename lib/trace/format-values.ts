// Puts values, messages, acts and effects into plain words. Every page, screen and error message uses these.

import { clientOf, configurationOf } from '../meaning/fields.ts';
import { withoutUnusedFields } from '../meaning/messages.ts';
import type { Effect, NodeEvent, Snapshot, Write } from '../node/contract.ts';
import type { CompactedLog, Configuration, Entry } from '../node/log.ts';
import { Log } from '../node/log.ts';
import type { ConditionExplanation } from '../rules/step.ts';
import type { EffectRecord, TraceHeader, TraceStep } from './trace.ts';
import { crashesMidStep } from './trace.ts';

/**
 * A value as a person writes it: `none`, `A`, `[A, B]`, `{B 2, C 1}`; a log as `[t1 x=1, y=2, t3 z=3]`. In short, a snapshot only
 * says how far it reaches and who may vote: `up to 4 with voters A B C`; and a read that waits, `x? (Ann #1) in round 3`.
 */
export function formatValue(value: unknown, inShort = false): string {
  if (inShort && isSnapshot(value)) {
    const { lastIncludedIndex, configuration } = value;
    const voters = configuration ? ` with voters ${formatValue(configuration)}` : '';
    return `${lastIncludedIndex === 0 ? 'empty' : `up to ${lastIncludedIndex}`}${voters}`;
  }
  if (inShort && isWaitingRead(value)) return `${sayCommand(value)} in round ${value.round}`;
  if (value === null) return 'none';
  if (value === undefined) return 'missing';
  if (typeof value === 'string') return value || '""';
  if (value instanceof Log) return formatValue(value.toJSON());
  if (isCompacted(value)) {
    return `[${[sayBeginning(value), ...sayEntries(value.entries ?? [])].join(', ')}]`;
  }
  if (isConfiguration(value)) return formatVoters(value);
  if (Array.isArray(value)) {
    return `[${(value.every(isEntry) ? sayEntries(value) : value.map((each) => formatValue(each, inShort))).join(', ')}]`;
  }
  if (isEntry(value)) return sayEntries([value]).join('');
  return typeof value === 'object' ? `{${formatFields(value, inShort)}}` : JSON.stringify(value);
}

export const isEntry = (value: unknown): value is Entry =>
  typeof value === 'object' && value !== null && 'term' in value && 'command' in value;

/** `A B C`, or in joint consensus `(old A B C, new C D E)`. */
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

/** The entries that a log no longer has: `1–4 discarded`. */
const sayBeginning = ({ lastIncludedIndex: last }: CompactedLog): string =>
  `${last > 1 ? `1–${last}` : last} discarded`;

/** Entries with their term where it changes, and the client that sent them: `t1 x=1`, `y=2`, `t2 z=3 (Ann #1)`. */
const sayEntries = (entries: readonly Entry[]): string[] =>
  entries.map((entry, index) => {
    const configuration = configurationOf(entry) ?? [];
    const says =
      configuration.length > 1 ? `voters ${formatVoters(configuration)}` : sayCommand(entry);
    return entries[index - 1]?.term === entry.term ? says : `t${entry.term} ${says}`;
  });

type Command = Pick<Entry, 'command' | 'client' | 'sequence'>;

function sayCommand(asked: Command): string {
  const { command, sequence = '?' } = asked;
  const client = clientOf(asked);
  return client === undefined ? formatValue(command) : `${command} (${client} #${sequence})`;
}

/** The fields of an object: `term 1, voteGranted true`. */
export const formatFields = (fields: object, inShort = false): string =>
  Object.entries(fields)
    .map(([field, value]) => `${field} ${formatValue(value, inShort)}`)
    .join(', ');

/** Made on first use, because that takes as long as loading thirty files. */
let lists: Intl.ListFormat | undefined;

/** `one`, `one and two`, `one, two, and three`. */
export const list = (items: readonly string[]): string =>
  (lists ??= new Intl.ListFormat('en-US')).format(items);

/** The same with each item once: `A (twice) and B`. */
export const formatListWithCounts = (items: readonly string[]): string =>
  list(
    [...new Set(items)].map((item) => {
      const count = items.filter((each) => each === item).length;
      return count === 1 ? item : `${item} (${count === 2 ? 'twice' : `${count} times`})`;
    }),
  );

/** `3`, `3 and 4`, `3 to 5`, `3, 5, and 6`. */
export function formatNumberList(numbers: readonly number[]): string {
  const [first = 0] = numbers;
  const isRange = numbers.length > 2 && numbers.every((each, index) => each === first + index);
  return isRange ? `${first} to ${numbers.at(-1)}` : list(numbers.map(String));
}

/** A message's type and content, without its sender and receiver: `RequestVote (term 1)`. */
export function formatMessage(message: { readonly type: string }): string {
  const says = formatFields(messageContentOf(message));
  return says === '' ? message.type : `${message.type} (${says})`;
}

/** The fields of a message without its type, sender and receiver. */
export const messageContentOf = (message: { readonly type: string }): object =>
  Object.fromEntries(
    Object.entries(withoutUnusedFields(message)).filter(
      ([field]) => !['type', 'from', 'to'].includes(field),
    ),
  );

interface Acted {
  readonly act: TraceStep['act'];
  readonly event?: NodeEvent | undefined;
  readonly node?: string | undefined;
}

/** What happened to the cluster at a step: `B receives RequestVote (term 1) from A`. */
export function describeAct(step: Acted): string {
  const { act, event, node } = step;
  const says = sayWholeAct(act, event);
  return crashesMidStep(step) ? `${says}; ${node} crashes midway` : says;
}

/** A sentence as the second half of another. The names of `nodes` and words such as RequestVote keep their spelling. */
export const toMidSentenceCase = (sentence: string, nodes: readonly string[]): string =>
  sentence.replace(/^[A-Z][a-z]*\b/, (word) => (nodes.includes(word) ? word : word.toLowerCase()));

/** When a step happened: `42 ms`, or `line 42` of a log. */
export const formatStepTime = ({ log }: Pick<TraceHeader, 'log'>, time: number): string =>
  log ? `line ${time}` : `${time} ms`;

/** The same without what a message contains: `B receives RequestVote from A`. */
export const describeActBriefly = ({ act, node }: TraceStep): string => describeAct({ act, node });

function sayWholeAct(act: Acted['act'], event: Acted['event']): string {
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
      return read !== undefined && command.endsWith('?')
        ? `${client} asks ${node} to read ${command.slice(0, -1)} by ${read}`
        : `${client} asks ${node}: ${command} (request ${sequence})`;
    }
    case 'change':
      return `An administrator asks ${act.node} to make ${list(act.voters)} the only ${act.voters.length === 1 ? 'voter' : 'voters'}`;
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
      return `${act.node} restarts${act.disk ? ' with an empty disk' : ''}`;
    case 'observed':
      return act.says;
  }
}

/** What a node does besides changing its state: `sends RequestVote (term 1) to B`. */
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
    case 'answer': {
      const { command, applied, leaderId, result } = effect;
      const asker = /^(voters|leader) /.test(command) ? 'the administrator' : 'the client';
      const { client = asker } = effect;
      if (applied) return `answers ${client}: ${describeCommandResult(command, result)}`;
      // The leader itself refuses what nobody else could do, either.
      return `answers ${client}: ${leaderId === node ? 'no' : `ask ${leaderId ?? 'another node'}`}`;
    }
  }
}

/** The result of an append or a compare and set is news. That of a plain write only repeats the command. */
export const hasInformativeResult = (command: string): boolean => /\+=| if /.test(command);

/** The result of a command: `x is 1`, `x+=a gave a`, `x=1 is done`. */
export function describeCommandResult(command: string, result: string | null | undefined): string {
  if (result === undefined) return `${command} is done`;
  if (command.endsWith('?')) {
    const key = command.slice(0, -1);
    return result === null ? `${key} has no value` : `${key} is ${formatValue(result)}`;
  }
  return hasInformativeResult(command)
    ? `${command} gave ${formatValue(result)}`
    : `${command} is done`;
}

/** `currentTerm 1, votedFor A`, `log cut after 2`, `log discarded up to 2`, `log from 3 [t1 x=1]`. */
export function formatDiskWrite({ log, ...fields }: Write): string {
  const { upTo, lastIncludedIndex, from, entries } = log ?? {};
  return [
    ...(Object.keys(fields).length > 0 ? [formatFields(fields)] : []),
    ...(typeof upTo !== 'number' ? [] : [`log cut after ${upTo}`]),
    ...(typeof lastIncludedIndex !== 'number' ? [] : [`log discarded up to ${lastIncludedIndex}`]),
    ...(typeof from !== 'number' ? [] : [`log from ${from} ${formatValue(entries ?? [])}`]),
  ].join(', ');
}

/** The values that a condition read: `votedFor is B and RequestVote.from is C`. */
export const describeConditionValues = ({ values }: ConditionExplanation): string =>
  values.map(({ field, value }) => `${field} is ${formatValue(value)}`).join(', ');

/** How pages and screens refer to a message: `m3`. */
export const formatMessageId = (id: number): string => `m${id}`;

/** Groups of lines with an empty line between them. Empty groups are left out. */
export const joinLineBlocks = (...parts: readonly (readonly string[])[]): string[] =>
  parts.filter((lines) => lines.length > 0).flatMap((lines, at) => (at ? ['', ...lines] : lines));
