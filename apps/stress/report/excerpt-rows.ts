// An excerpt is the short part of a recorded stress run that is shown to the user. This file turns
// its chosen lines (see excerpt-choice.ts) into rows, one for each event. The messages and faults
// in between are just counted, in rows that we call folds. What the nodes wrote to standard error
// goes with the previous row if it came right after that row, and otherwise with the next row.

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
  /** Its fields, with the names of Figure 2. */
  readonly fields: string;
  readonly json: string;
  /** For a lab (Go code for MIT 6.5840), a description of the source lines that produced it. */
  readonly code: string | undefined;
  /**
   * True for a report from inside a node, such as an applied entry. It is drawn without an arrow.
   */
  readonly isHanded: boolean;
  /**
   * Set for an exhibit, a message that the proof of a broken rule cites: its number, from 1, and
   * its caption.
   */
  readonly exhibit: { readonly number: number; readonly shows: string } | undefined;
}

/** The faults in force. */
export interface ActiveFaults {
  /** The sides of the partition, or none if the network is whole. */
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
  /** `faults` and `seen` describe the cluster after the row. */
  readonly faults: ActiveFaults;
  readonly seen: Readonly<Record<NodeId, ObservedNodeState | undefined>>;
  /** What was written right after it, or during a fold. */
  readonly stderr: StderrExcerpt[];
}

export const leadingStderrLines = 5;
const maxStderrLines = 25;
/** Of what a node wrote before the first row, this many lines are kept. */
const maxEarlierLines = 3;
const maxLineLength = 400;
const maxNameLength = 40;
/**
 * Rows that follow each other faster than this have no fold between them, or every other row would
 * be one.
 */
const foldThresholdMs = 25;

const formatGroups = ({ groups }: Pick<ActiveFaults, 'groups'>) =>
  groups.map((group) => group.join(' ')).join(' | ');

export function describeActiveFaults(faults: ActiveFaults): string {
  const sentences = [
    ...(faults.groups.length > 0 ? [`The network is split: ${formatGroups(faults)}.`] : []),
    ...faults.paused.map((node) => `${node} is paused.`),
    ...faults.down.map((node) => `${node} is down.`),
  ];
  if (sentences.length > 0) return sentences.join(' ');

  return faults.mayBeSplit
    ? 'No node is down. The tester may have split the network.'
    : 'No partition, and no node is paused or down. A message can still be lost or late.';
}

const without = (nodes: readonly NodeId[], node: NodeId) => nodes.filter((each) => each !== node);

/** What a row says about the event, and what it changes in the faults in force. */
function describeFault(
  event: FaultEvent,
  { paused, down }: ActiveFaults,
): [string, Partial<ActiveFaults>] {
  switch (event.type) {
    case 'partition':
      return [`The network splits: ${formatGroups(event)}.`, { groups: event.groups }];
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

/**
 * Takes the events in the recording's order: messages through `send`, and all others through `see`.
 */
export class ExcerptRowBuilder {
  /** The last line of the recording that it has seen. */
  line = 0;
  private readonly rows: ExcerptRow[] = [];
  private readonly chosen: ReadonlySet<number>;
  private readonly exhibits: readonly EvidenceItem[];
  /** The messages that have a row, by the line on which they were sent. */
  private readonly shown = new Map<number, DrawnMessage>();
  private readonly seen = new Map<NodeId, ObservedNodeState | undefined>();
  private faults: ActiveFaults;
  /** What the next fold will hold. */
  private readonly counts = new Map<string, number>();
  private stderr: StderrExcerpt[] = [];

  constructor(chosen: ReadonlySet<number>, exhibits: readonly EvidenceItem[], mayBeSplit: boolean) {
    this.faults = { groups: [], paused: [], down: [], mayBeSplit };
    this.chosen = chosen;
    this.exhibits = exhibits;
  }

  send(decoded: RecordedMessage, body: MessageBody): void {
    const { line, ms, from } = decoded;
    this.line = line;

    // A fold shows the state before this message, so it is added first.
    const isChosen = this.chosen.has(line);
    if (isChosen) this.foldBefore(ms);
    this.seen.set(from, inferNodeState(decoded, this.seen.get(from)));
    if (!isChosen) {
      this.countFolded(classifyForFold(decoded));
      return;
    }

    const to = truncateToChars(decoded.to, maxNameLength);
    const type = truncateToChars(decoded.type, maxNameLength) || 'a message';
    const message = {
      line,
      from,
      to,
      type,
      term: decoded.parsed.term,
      fields: formatMessageFields(decoded.parsed),
      json: formatBodyAsJson(body),
      code: describeLabLines(decoded.code),
      isHanded: isApplyReport(decoded),
      exhibit: this.findExhibit(line),
    };
    this.shown.set(line, message);

    const says = isApplyReport(decoded) ? decoded.description : `${from} → ${to} ${type}`;
    this.addRow('send', ms, says, message);
  }

  see(event: TimedEvent, line: number): void {
    this.line = line;
    if (isFaultEvent(event)) return this.seeFault(event, line);
    switch (event.type) {
      case 'stderr':
        return this.seeStderr(event);
      case 'copy':
      case 'deliver':
      case 'drop':
        return this.seeNetworkEvent(event.type, event.sent, event.ms);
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

  /** Adds the closing row, and returns all rows. */
  end(ms: number, says: string): ExcerptRow[] {
    this.foldBefore(ms);
    const rest = this.counts.size > 0 ? ` Also folded above: ${this.formatCounts()}.` : '';
    this.addRow('end', ms, says + rest);
    return this.rows;
  }

  /** Exhibits are numbered in the order of the run. One that is cited twice has a single number. */
  private findExhibit(line: number): DrawnMessage['exhibit'] {
    const captions = this.exhibits
      .filter(([sent]) => sent.line === line)
      .map(([, caption]) => caption);
    if (captions.length === 0) return undefined;

    const lines = [...new Set(this.exhibits.map(([sent]) => sent.line))].sort((a, b) => a - b);
    return { number: lines.indexOf(line) + 1, shows: captions.join('; ') };
  }

  private seeFault(event: TimedEvent & FaultEvent, line: number): void {
    const isChosen = this.chosen.has(line);
    if (isChosen) this.foldBefore(event.ms);

    const [says, changes] = describeFault(event, this.faults);
    this.faults = { ...this.faults, ...changes };
    if (event.type === 'kill') this.seen.delete(event.node);

    if (isChosen) this.addRow('fault', event.ms, says);
    else this.countFolded('fault');
  }

  private seeNetworkEvent(kind: 'copy' | 'deliver' | 'drop', sentLine: number, ms: number): void {
    const message = this.shown.get(sentLine);
    if (!message) return;

    const { from, to, type } = message;
    const says = {
      copy: `The network duplicates ${type} from ${from} to ${to}.`,
      deliver: `${to} gets ${type} from ${from}.`,
      drop: `The network loses ${type} from ${from} to ${to}.`,
    }[kind];
    this.foldBefore(ms);
    this.addRow(kind, ms, says, message);
  }

  private addRow(kind: ExcerptRow['kind'], ms: number, says: string, message?: DrawnMessage): void {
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

  /** Events before the first row are outside the excerpt, so they are not counted. */
  private countFolded(fold: keyof typeof foldLabels): void {
    if (this.rows.length > 0) this.counts.set(fold, (this.counts.get(fold) ?? 0) + 1);
  }

  /**
   * Call this before adding a row. It adds the opening row, or a fold for what was left out since
   * the previous row. If it adds no fold, the counts carry over to the next one.
   */
  private foldBefore(ms: number): void {
    const { counts } = this;
    const last = this.rows.at(-1);
    if (!last) return this.addRow('start', ms, describeActiveFaults(this.faults));

    const hasHiddenFault = counts.has('fault');
    const followsClosely = ms - last.ms <= foldThresholdMs;
    if (followsClosely && !hasHiddenFault) return;
    const hasNothingToFold = counts.size === 0 && this.stderr.length === 0;
    if (hasNothingToFold) return;

    const faultsAfter = hasHiddenFault ? ` ${describeActiveFaults(this.faults)}` : '';
    const says =
      counts.size === 0 ? 'No messages.' : `Folded: ${this.formatCounts()}.${faultsAfter}`;
    this.addRow('fold', last.ms, says);
    counts.clear();
  }

  private formatCounts(): string {
    const counted: string[] = [];
    for (const [fold, [singular, plural]] of Object.entries(foldLabels)) {
      const count = this.counts.get(fold);
      if (count) counted.push(formatGroupedCount(count, singular, plural));
    }
    return counted.join(', ');
  }

  private seeStderr({ ms, node, text }: TimedEvent & { readonly type: 'stderr' }): void {
    const last = this.rows.at(-1);
    const followsRow = last !== undefined && ms - last.ms <= foldThresholdMs;
    const output = findOrAddOutput(followsRow ? last.stderr : this.stderr, node);
    const { lines } = output;
    lines.push({ ms, text: truncateToChars(stripColors(text), maxLineLength) });

    // Before the first row, only the latest lines are kept. Later, the middle is dropped.
    if (!last) {
      if (lines.length > maxEarlierLines) lines.shift();
    } else if (lines.length > maxStderrLines) {
      lines.splice(leadingStderrLines, 1);
      output.leftOut++;
    }
  }
}

/** Keeps `outputs` sorted by node. */
function findOrAddOutput(outputs: StderrExcerpt[], node: NodeId): StderrExcerpt {
  const existing = outputs.find((each) => each.node === node);
  if (existing) return existing;

  const output: StderrExcerpt = { node, lines: [], leftOut: 0 };
  const position = outputs.filter((each) => each.node < node).length;
  outputs.splice(position, 0, output);
  return output;
}

/** Removes a terminal's color codes, such as `ESC[1;31m`. */
const stripColors = (text: string) => text.replace(/\p{Cc}\[[\d;]*m/gu, '');
