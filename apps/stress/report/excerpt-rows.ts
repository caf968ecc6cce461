// Turns the chosen lines of a recording into the rows of a moment. It counts the other messages, and puts standard error beside them.

import type { NodeId } from '../../../lib/node/contract.ts';
import { isApplyReport } from '../judge/applies.ts';
import type { RecordedMessage } from '../judge/message.ts';
import { formatMessageFields } from '../judge/message.ts';
import type { ObservedNodeState } from './excerpt-messages.ts';
import {
  classifyForFold,
  foldLabels,
  formatBodyAsJson,
  inferNodeState,
} from './excerpt-messages.ts';
import type { MessageBody, FaultEvent, TimedEvent } from '../judge/recording.ts';
import { isFaultEvent } from '../judge/recording.ts';
import type { EvidenceItem } from '../judge/checks.ts';
import { truncateToChars, formatGroupedCount, describeLabLines } from './format.ts';

export interface DrawnMessage {
  readonly line: number;
  readonly from: string;
  readonly to: string;
  readonly type: string;
  readonly term: number | undefined;
  /** In the words of Figure 2. */
  readonly fields: string;
  readonly json: string;
  /** The lines of a lab that are behind it, in words. */
  readonly code: string | undefined;
  /** True for what a node hands to its own service. It has no arrow. */
  readonly isHanded: boolean;
  /** Its number in the proof, from 1, and what it shows. */
  readonly exhibit: { readonly number: number; readonly shows: string } | undefined;
}

/** The faults in force. */
export interface ActiveFaults {
  readonly groups: readonly (readonly NodeId[])[];
  readonly paused: readonly NodeId[];
  readonly down: readonly NodeId[];
  /** The partitions of the course's tester are not recorded, only the messages that they cost. */
  readonly mayBeSplit: boolean;
}

/** What one node wrote to standard error. Of many lines, the first and the last are kept. */
export interface StderrExcerpt {
  readonly node: NodeId;
  readonly lines: { readonly ms: number; readonly text: string }[];
  /** How many are missing after the first `leadingStderrLines`. */
  leftOut: number;
}

export interface ExcerptRow {
  readonly kind: 'start' | 'send' | 'copy' | 'deliver' | 'drop' | 'fault' | 'fold' | 'end';
  readonly ms: number;
  readonly says: string;
  readonly message?: DrawnMessage | undefined;
  /** These two hold after the row. */
  readonly faults: ActiveFaults;
  readonly seen: Readonly<Record<NodeId, ObservedNodeState | undefined>>;
  /** What was written right after it, or during a fold. */
  readonly stderr: StderrExcerpt[];
}

export const leadingStderrLines = 5;
const maxLines = 25;
const maxEarlierLines = 3;
const maxLineLength = 400;
/** Rows that follow each other faster than this have no fold between them, or every other row would be one. */
const shortMs = 25;

const sayGroups = ({ groups }: Pick<ActiveFaults, 'groups'>) =>
  groups.map((group) => group.join(' ')).join(' | ');

export const describeActiveFaults = (faults: ActiveFaults): string =>
  [
    ...(faults.groups.length > 0 ? [`The network is split: ${sayGroups(faults)}.`] : []),
    ...faults.paused.map((node) => `${node} is paused.`),
    ...faults.down.map((node) => `${node} is down.`),
  ].join(' ') ||
  (faults.mayBeSplit
    ? 'No node is down. The tester may have split the network.'
    : 'No partition, and no node is paused or down. A message can still be lost or late.');

const without = (nodes: readonly NodeId[], node: NodeId) => nodes.filter((each) => each !== node);

/** What a row says about the event, and what it changes in the faults in force. */
function effectOf(
  event: FaultEvent,
  { paused, down }: ActiveFaults,
): [string, Partial<ActiveFaults>] {
  switch (event.type) {
    case 'partition':
      return [`The network splits: ${sayGroups(event)}.`, { groups: event.groups }];
    case 'heal':
      return ['The network heals.', { groups: [] }];
    case 'calm':
      return ['The faults stop.', { groups: [] }];
    case 'pause':
      return [`${event.node} is paused.`, { paused: [...without(paused, event.node), event.node] }];
    case 'resume':
      return [`${event.node} resumes.`, { paused: without(paused, event.node) }];
    case 'kill':
    case 'restart': {
      const { type, node } = event;
      const now = { paused: without(paused, node), down: without(down, node) };
      if (type === 'restart') return [`${node} restarts.`, now];
      return [`${node} is killed.`, { ...now, down: [...now.down, node] }];
    }
    default:
      return event satisfies never;
  }
}

export class ExcerptRowBuilder {
  /** The last line that it has seen. */
  line = 0;
  private readonly rows: ExcerptRow[] = [];
  private readonly chosen: ReadonlySet<number>;
  private readonly exhibits: readonly EvidenceItem[];
  private readonly shown = new Map<number, DrawnMessage>();
  private readonly seen = new Map<NodeId, ObservedNodeState | undefined>();
  private faults: ActiveFaults;
  /** What the next fold will hold. */
  private readonly counts = new Map<string, number>();
  private stderr: StderrExcerpt[] = [];

  constructor(chosen: ReadonlySet<number>, exhibits: readonly EvidenceItem[], mayBeSplit: boolean) {
    this.faults = { groups: [], paused: [], down: [], mayBeSplit };
    [this.chosen, this.exhibits] = [chosen, exhibits];
  }

  send(decoded: RecordedMessage, body: MessageBody): void {
    const { line, ms, from } = decoded;
    const isChosen = this.chosen.has((this.line = line));
    if (isChosen) this.foldBefore(ms);
    this.seen.set(from, inferNodeState(decoded, this.seen.get(from)));
    if (!isChosen) return this.count(classifyForFold(decoded));
    const mine = this.exhibits.filter(([sent]) => sent.line === line);
    const lines = [...new Set(this.exhibits.map(([sent]) => sent.line))].sort((a, b) => a - b);
    const shows = mine.map(([, each]) => each).join('; ');
    const to = truncateToChars(decoded.to, 40);
    const type = truncateToChars(decoded.type, 40) || 'a message';
    const message = {
      ...{ line, from, to, type, term: decoded.parsed.term },
      fields: formatMessageFields(decoded.parsed),
      json: formatBodyAsJson(body),
      code: describeLabLines(decoded.code),
      isHanded: isApplyReport(decoded),
      exhibit: mine.length > 0 ? { number: lines.indexOf(line) + 1, shows } : undefined,
    };
    this.shown.set(line, message);
    this.add(
      'send',
      ms,
      isApplyReport(decoded) ? decoded.description : `${from} → ${to} ${type}`,
      message,
    );
  }

  see(event: TimedEvent, line: number): void {
    this.line = line;
    if (isFaultEvent(event)) return this.fault(event, line);
    switch (event.type) {
      case 'stderr':
        return this.write(event);
      case 'copy':
      case 'deliver':
      case 'drop':
        return this.move(event.type, event.sent, event.ms);
      // These have no row, or get it from `send`.
      case 'send':
      case 'give-up':
      case 'group':
      case 'boot':
      case 'apply':
      case 'install':
      case 'compact':
      case 'assign':
      case 'end':
        return undefined;
      default:
        return event satisfies never;
    }
  }

  end(ms: number, says: string): ExcerptRow[] {
    this.foldBefore(ms);
    const rest = this.counts.size > 0 ? ` Also folded above: ${this.sayCounts()}.` : '';
    this.add('end', ms, says + rest);
    return this.rows;
  }

  private fault(event: TimedEvent & FaultEvent, line: number): void {
    const isChosen = this.chosen.has(line);
    if (isChosen) this.foldBefore(event.ms);
    const [says, changes] = effectOf(event, this.faults);
    this.faults = { ...this.faults, ...changes };
    if (event.type === 'kill') this.seen.delete(event.node);
    if (isChosen) this.add('fault', event.ms, says);
    else this.count('fault');
  }

  private move(kind: 'copy' | 'deliver' | 'drop', sent: number, ms: number): void {
    const message = this.shown.get(sent);
    if (!message) return;
    const { from, to, type } = message;
    const says = {
      copy: `The network duplicates ${type} from ${from} to ${to}.`,
      deliver: `${to} gets ${type} from ${from}.`,
      drop: `The network loses ${type} from ${from} to ${to}.`,
    }[kind];
    this.foldBefore(ms);
    this.add(kind, ms, says, message);
  }

  private add(kind: ExcerptRow['kind'], ms: number, says: string, message?: DrawnMessage): void {
    const { faults, stderr } = this;
    this.rows.push({
      kind,
      ms,
      says,
      message,
      faults,
      seen: Object.fromEntries(this.seen),
      stderr,
    });
    this.stderr = [];
  }

  private count(fold: keyof typeof foldLabels): void {
    if (this.rows.length > 0) this.counts.set(fold, (this.counts.get(fold) ?? 0) + 1);
  }

  private foldBefore(ms: number): void {
    const { counts } = this;
    const last = this.rows.at(-1);
    if (!last) return this.add('start', ms, describeActiveFaults(this.faults));
    const isLong = ms - last.ms > shortMs || counts.has('fault');
    if (!isLong || (counts.size === 0 && this.stderr.length === 0)) return;
    const then = counts.has('fault') ? ` ${describeActiveFaults(this.faults)}` : '';
    const says = counts.size === 0 ? 'No messages.' : `Folded: ${this.sayCounts()}.${then}`;
    this.add('fold', last.ms, says);
    counts.clear();
  }

  private sayCounts(): string {
    const counted = Object.entries(foldLabels).flatMap(([fold, [one, many]]) => {
      const count = this.counts.get(fold);
      return count ? formatGroupedCount(count, one, many) : [];
    });
    return counted.join(', ');
  }

  private write({ ms, node, text }: TimedEvent & { readonly type: 'stderr' }): void {
    const last = this.rows.at(-1);
    const outputs = last && ms - last.ms <= shortMs ? last.stderr : this.stderr;
    const known = outputs.find((each) => each.node === node);
    const output = known ?? { node, lines: [], leftOut: 0 };
    if (!known) outputs.splice(outputs.filter((each) => each.node < node).length, 0, output);
    const { lines } = output;
    lines.push({ ms, text: truncateToChars(withoutColors(text), maxLineLength) });
    if (!last) lines.splice(0, lines.length - maxEarlierLines);
    else if (lines.length > maxLines) output.leftOut += lines.splice(leadingStderrLines, 1).length;
  }
}

const withoutColors = (text: string) => text.replace(/\p{Cc}\[[\d;]*m/gu, '');
