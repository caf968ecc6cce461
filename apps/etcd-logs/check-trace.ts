// Checks an event trace in a single pass. Each line is parsed into an "observation", which is one
// event of one node. The observation updates what is known about leaders and logs, and then goes to
// every check. A "gap" is a point at which events may be missing from the trace.

import type { Violation } from '../../lib/checks/property.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { LogCheck } from './check.ts';
import { commitChecks } from './checks/commits.ts';
import { electionChecks } from './checks/elections.ts';
import { logReplicationChecks } from './checks/logs.ts';
import { ObservedLeaders } from './leaders.ts';
import { LogTermTracker } from './log-terms.ts';
import type { KeyEventCollector } from './key-events.ts';
import { LeadershipTimeline } from './timeline.ts';
import type { ObservationReader, Observation, UnreadableLogLine } from './observation.ts';

/** All checks of a trace: those of elections, then of commits, and then of log replication. */
export const allLogChecks: readonly LogCheck[] = [
  ...electionChecks,
  ...commitChecks,
  ...logReplicationChecks,
];

export interface LogCheckReport {
  readonly events: number;
  readonly nodes: readonly NodeId[];
  /** The nodes that appear in messages, but have no events in the trace. */
  readonly missing: readonly NodeId[];
  readonly timeline: LeadershipTimeline;
  /** The first violation of each property that does not hold, by its name. */
  readonly violations: ReadonlyMap<string, Violation>;
  /** The first lines that could not be read, and how many there are. */
  readonly unreadable: readonly UnreadableLogLine[];
  readonly unreadableCount: number;
  /** The number of gaps, not counting unreadable lines. */
  readonly gaps: number;
  /**
   * True if all events of some node come after all events of a node that has heard from it. That
   * happens when the files of several nodes were joined end to end.
   */
  readonly isConcatenated: boolean;
}

const maxUnreadableLinesListed = 5;

/** Checks a trace to its end, and passes its events on to `timeline` and `keyEvents`. */
export async function checkEventLog(
  batches: AsyncIterable<readonly string[]>,
  read: ObservationReader,
  keyEvents?: KeyEventCollector,
  timeline = new LeadershipTimeline(),
): Promise<LogCheckReport> {
  const checker = new TraceChecker(timeline, keyEvents);
  let line = 0;
  for await (const batch of batches) {
    for (const text of batch) {
      line++;
      const parsed = read(text, line);
      if (!parsed) continue;
      if ('expected' in parsed) checker.addUnreadableLine(parsed);
      else checker.addObservation(parsed);
    }
  }

  keyEvents?.flushLogChanges();
  return checker.buildReport();
}

interface LatestEvent {
  readonly observation: Observation;
  /** The number of gaps in the trace up to this event. */
  readonly gapCount: number;
}

class TraceChecker {
  private readonly timeline: LeadershipTimeline;
  private readonly keyEvents: KeyEventCollector | undefined;
  private readonly checks = allLogChecks.map(({ property, watch }) => ({
    property,
    check: watch(),
  }));
  private readonly context = { leaders: new ObservedLeaders(), logs: new LogTermTracker() };
  private readonly violations = new Map<string, Violation>();
  private readonly latestEvents = new Map<NodeId, LatestEvent>();
  private readonly firstLines = new Map<NodeId, number>();
  /** Maps a sender to a node that received its message before the sender's first event. */
  private readonly earlyReceivers = new Map<NodeId, NodeId>();
  private readonly mentionedNodes = new Set<NodeId>();
  private readonly unreadable: UnreadableLogLine[] = [];
  private unreadableCount = 0;
  private eventCount = 0;
  /** Includes the unreadable lines, since each may have been an event. */
  private gapCount = 0;

  constructor(timeline: LeadershipTimeline, keyEvents: KeyEventCollector | undefined) {
    this.timeline = timeline;
    this.keyEvents = keyEvents;
  }

  addUnreadableLine(line: UnreadableLogLine): void {
    this.gapCount++;
    this.unreadableCount++;
    if (this.unreadableCount <= maxUnreadableLinesListed) this.unreadable.push(line);
  }

  addObservation(parsed: Observation): void {
    this.eventCount++;
    if (parsed.isAfterGap) this.gapCount++;

    // The parser flags one event after a gap. But the gap may hide events of any node, so the flag
    // is recomputed: it is set if a gap lies between this event and the same node's previous one.
    const latest = this.latestEvents.get(parsed.node);
    const isAfterGap = latest !== undefined && latest.gapCount < this.gapCount;
    const needsNewFlag = isAfterGap !== (parsed.isAfterGap ?? false);
    const now = needsNewFlag ? { ...parsed, isAfterGap } : parsed;

    // Checks compare `now` with `before`, which proves nothing across a gap or a restart.
    const before = isAfterGap || now.event === 'start' ? undefined : latest?.observation;

    this.latestEvents.set(now.node, { observation: now, gapCount: this.gapCount });
    if (!latest) this.recordFirstEvent(now);
    this.recordMessage(now);

    // The order matters: `leaders` needs the node's log from before this event, and everything
    // after it needs the updated leaders.
    const { leaders, logs } = this.context;
    leaders.observe(now, before, logs.of(now.node));
    logs.observe(now, before, leaders);
    this.runChecks(now, before);
    this.timeline.observe(now, before, leaders);
    this.keyEvents?.observe(now, before, this.context, this.timeline);
  }

  private recordFirstEvent({ node, line, lastIndex }: Observation): void {
    const { leaders } = this.context;
    this.firstLines.set(node, line);
    leaders.initialLastIndex = Math.max(leaders.initialLastIndex, lastIndex ?? 0);
  }

  private recordMessage({ node, message }: Observation): void {
    if (!message) return;
    this.mentionedNodes.add(message.from).add(message.to);
    if (!this.latestEvents.has(message.from)) this.earlyReceivers.set(message.from, node);
  }

  private runChecks(now: Observation, before: Observation | undefined): void {
    for (const { property, check } of this.checks) {
      if (this.violations.has(property.name)) continue;
      const contradiction = check(now, before, this.context);
      if (!contradiction) continue;

      // A `step` is a line number. A statement that is a plain string is about the current line.
      const [earlier, says] = contradiction;
      this.violations.set(property.name, {
        property: property.name,
        paper: property.paper,
        earlier: typeof earlier === 'string' ? { step: now.line, says: earlier } : earlier,
        later: { step: now.line, says },
      });
    }
  }

  buildReport(): LogCheckReport {
    const isConcatenated = [...this.earlyReceivers].some(([sender, receiver]) => {
      const receiverLastLine = this.latestEvents.get(receiver)?.observation.line ?? 0;
      const senderFirstLine = this.firstLines.get(sender);
      return senderFirstLine !== undefined && receiverLastLine < senderFirstLine;
    });
    return {
      events: this.eventCount,
      nodes: sortNodes(this.latestEvents.keys()),
      missing: sortNodes(this.mentionedNodes).filter((node) => !this.latestEvents.has(node)),
      timeline: this.timeline,
      violations: this.violations,
      unreadable: this.unreadable,
      unreadableCount: this.unreadableCount,
      gaps: this.gapCount - this.unreadableCount,
      isConcatenated,
    };
  }
}

const sortNodes = (nodes: Iterable<NodeId>): NodeId[] =>
  [...nodes].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
