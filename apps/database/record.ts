// Writes down what happens to a node, so that the run can be replayed later.

import { fstatSync, openSync } from 'node:fs';
import { hostname } from 'node:os';
import { latestRulesRevision } from '../../compat/revisions.ts';
import type { NodeEvent, NodeState } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';
import type { DiskOwner } from './disk-format.ts';
import { diskFormatVersion } from './disk-format.ts';
import { writeAllBytes } from './files.ts';

/** A record ends at this size, and the node goes on without it. It keeps the beginning, because a replay has to start there. */
export const maxRecordBytes = 100_000_000;

/** Names a message: the time when its sender started, and its number since then. */
export type MessageStamp = readonly [life: number, number: number];

/** The first line after a start. Records from before version 1 name neither their version nor their owner. */
export interface StartRecord extends Partial<DiskOwner> {
  readonly life: number;
  readonly version?: number;
  /** The revision of chapter 13's rules, for `buildDatabaseAtRevision`. The earliest records name none. */
  readonly rules?: number;
  /** True if the node had no disk yet. */
  readonly isNew?: boolean;
  /** True if it runs other rules than those of chapter 13. */
  readonly isOwn?: boolean;
  /** The computer, and by how much its clock differs from `timeMs`. */
  readonly machine: string;
  readonly clockMs: number;
  readonly timeMs: number;
  /** The last line that the node found on its disk; 0 if it started for the first time. */
  readonly line: number;
  readonly found: RecoveredState;
}

/** What a node knows when it starts. */
export interface RecoveredState {
  readonly currentTerm: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

/** One event that a node handled. */
export interface StepRecord {
  readonly timeMs: number;
  readonly event: NodeEvent;
  readonly sent?: MessageStamp;
  /** This line must be on the disk, or the effects after its first write did not happen. */
  readonly line: number;
  /** The last line that the disk had called safe before. */
  readonly safe: number;
  /** The number of effects. */
  readonly effects: number;
}

export const summarizeRecoveredState = (state: NodeState): RecoveredState => {
  const { lastIndex, lastTerm } = logOf(state);
  return { currentTerm: state.currentTerm ?? 0, lastIndex, lastTerm };
};

/** Milliseconds on a clock that is the same for all processes of a computer, and never goes back. */
const now = () => Number(process.hrtime.bigint()) / 1e6;

export class NodeRecorder {
  private readonly file: number;
  /** How many more bytes fit. */
  private room: number;
  private lines = '';

  constructor(path: string, limit = maxRecordBytes) {
    this.file = openSync(path, 'a');
    this.room = limit - fstatSync(this.file).size;
  }

  start(
    state: NodeState,
    start: Omit<StartRecord, 'machine' | 'clockMs' | 'timeMs' | 'found'>,
  ): void {
    const timeMs = now();
    const clockMs = Date.now() - timeMs;
    // The reader recognizes a start by its first field.
    const { life, ...others } = start;
    // A crash may have left an unfinished line.
    this.lines = '\n';
    this.add({
      life,
      version: diskFormatVersion,
      rules: latestRulesRevision,
      ...others,
      machine: hostname(),
      clockMs,
      timeMs,
      found: summarizeRecoveredState(state),
    });
    this.write();
  }

  note(step: Omit<StepRecord, 'timeMs'>): void {
    this.add({ timeMs: now(), ...step });
  }

  /** Hands over the lines to the operating system, which keeps them even if this process is killed. */
  write(): void {
    const bytes = Buffer.from(this.lines).subarray(0, Math.max(0, this.room));
    writeAllBytes(this.file, bytes);
    this.room -= bytes.length;
    this.lines = '';
  }

  private add(record: StartRecord | StepRecord): void {
    if (this.room > 0) this.lines += `${JSON.stringify(record)}\n`;
  }
}
