// Checks a whole log while it is read: every property that it can show, and who led when.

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

/** Every property that such a log can show, at least in part. Those whose loss does harm at once come first. */
export const allLogChecks: readonly LogCheck[] = [
  ...electionChecks,
  ...commitChecks,
  ...logReplicationChecks,
];

export interface LogCheckReport {
  readonly events: number;
  readonly nodes: readonly NodeId[];
  /** The nodes that others mention, but of which the log has no event. */
  readonly missing: readonly NodeId[];
  readonly timeline: LeadershipTimeline;
  /** The first violation of each property that does not hold, by its name. */
  readonly violations: ReadonlyMap<string, Violation>;
  /** The first lines that could not be read, and how many there are. */
  readonly unreadable: readonly UnreadableLogLine[];
  readonly unreadableCount: number;
  /** How often events may be missing elsewhere. */
  readonly gaps: number;
  /** True if the events of a node all come after those of a node that has heard from it, as when files are joined. */
  readonly isConcatenated: boolean;
}

const maxUnreadable = 5;

/** Reads a log to its end. If there is a story, it is told on the way. */
export async function checkEventLog(
  lines: AsyncIterable<readonly string[]>,
  read: ObservationReader,
  story?: KeyEventCollector,
  timeline = new LeadershipTimeline(),
): Promise<LogCheckReport> {
  const watches = allLogChecks.map(({ property, watch }) => ({ property, watch: watch() }));
  const violations = new Map<string, Violation>();
  const latest = new Map<NodeId, { readonly now: Observation; readonly gaps: number }>();
  const leaders = new ObservedLeaders();
  const logs = new LogTermTracker();
  const seen = { leaders, logs };
  const firstLines = new Map<NodeId, number>();
  /** Who has received a message of a node before the first event of that node. */
  const early = new Map<NodeId, NodeId>();
  const unreadable: UnreadableLogLine[] = [];
  const mentioned = new Set<NodeId>();
  let line = 0;
  let events = 0;
  let gaps = 0;
  let unreadableCount = 0;

  for await (const some of lines) {
    for (const text of some) {
      const found = read(text, ++line);
      if (!found) continue;
      if ('expected' in found) {
        gaps++;
        if (++unreadableCount <= maxUnreadable) unreadable.push(found);
      } else observe(found);
    }
  }
  story?.flushLogChanges();
  const inOrder = (some: Iterable<NodeId>) =>
    [...some].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return {
    events,
    nodes: inOrder(latest.keys()),
    missing: inOrder(mentioned).filter((node) => !latest.has(node)),
    timeline,
    violations,
    unreadable,
    unreadableCount,
    gaps: gaps - unreadableCount,
    isConcatenated: [...early].some(
      ([from, to]) => (latest.get(to)?.now.line ?? 0) < (firstLines.get(from) ?? 0),
    ),
  };

  function observe(found: Observation): void {
    events++;
    if (found.message) mentioned.add(found.message.from).add(found.message.to);
    if (found.isAfterGap) gaps++;
    const last = latest.get(found.node);
    const isAfterGap = last !== undefined && last.gaps < gaps;
    const now = isAfterGap === (found.isAfterGap ?? false) ? found : { ...found, isAfterGap };
    const before = isAfterGap || now.event === 'start' ? undefined : last?.now;
    latest.set(now.node, { now, gaps });
    if (!last) firstLines.set(now.node, now.line);
    if (now.message && !latest.has(now.message.from)) early.set(now.message.from, now.node);
    if (!last) leaders.initialLastIndex = Math.max(leaders.initialLastIndex, now.lastIndex ?? 0);
    leaders.see(now, before, logs.of(now.node));
    logs.see(now, before, leaders);
    for (const { property, watch } of watches) {
      const contradiction = violations.has(property.name) ? undefined : watch(now, before, seen);
      if (!contradiction) continue;
      const [earlier, says] = contradiction;
      violations.set(property.name, {
        property: property.name,
        paper: property.paper,
        earlier: typeof earlier === 'string' ? { step: now.line, says: earlier } : earlier,
        later: { step: now.line, says },
      });
    }
    timeline.see(now, before, leaders);
    story?.see(now, before, seen, timeline);
  }
}
