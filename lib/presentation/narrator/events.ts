// Finds the steps of a run that a summary should mention, and gives each a title such as "A leads
// term 2". These "notable events" are violations, elections, deleted entries, faults, commits, and
// changes of the network. A "moment" is the state of the cluster after a step.

import type { World } from '../../cluster/world.ts';
import type { Moment } from '../moment/moment.ts';
import type { NodeState } from '../../node/contract.ts';
import type { StepSummary } from '../moment/step-summary.ts';
import { noOp } from '../../node/key-value.ts';
import { endsInCrash } from '../../trace/trace.ts';
import { list, describeAct } from '../../trace/format-values.ts';
import { diffNodeLogs, pickLogHolding, formatEntryRange } from './changes.ts';

/** From the most important kind to the least. */
export const notableEventKinds = [
  'violation',
  'election',
  'deletion',
  'fault',
  'commit',
  'network',
] as const;

export interface NotableEvent {
  readonly kind: (typeof notableEventKinds)[number];
  readonly title: string;
}

/** Finds what is notable about the step from one moment to the next, if anything is. */
export function findNotableEvent(previous: Moment, moment: Moment): NotableEvent | undefined {
  const { lastStep, before, world, contradiction } = moment;
  if (!lastStep) return undefined;

  // A contradiction is a visibly broken guarantee. Later moments keep it, so only a new one counts.
  const isCurrent = contradiction && !contradiction.isOutdated;
  if (isCurrent && contradiction.title !== previous.contradiction?.title) {
    return { kind: 'violation', title: contradiction.title };
  }

  const fault = findFaultOrNetworkEvent(lastStep);
  if (fault) return fault;

  const { node = '' } = lastStep;
  const oldState = before.states[node];
  const newState = world.states[node];
  return oldState && newState && findStateEvent(node, oldState, newState);
}

function findFaultOrNetworkEvent(step: StepSummary): NotableEvent | undefined {
  const { act, node = '' } = step;
  if (endsInCrash(step)) return { kind: 'fault', title: `${node} crashes` };
  if (act.type === 'restart') return { kind: 'fault', title: describeAct({ act, node }) };

  if (act.type === 'partition' && act.groups.length === 2) {
    const [smaller = [], larger = []] = act.groups.toSorted((a, b) => a.length - b.length);
    const verb = smaller.length > 1 ? 'are' : 'is';
    const title = `${list(smaller.toSorted())} ${verb} cut off from ${list(larger.toSorted())}`;
    return { kind: 'network', title };
  }
  if (['partition', 'cut', 'heal'].includes(act.type)) {
    return { kind: 'network', title: describeAct({ act }) };
  }
  return undefined;
}

function findStateEvent(
  node: string,
  before: NodeState,
  after: NodeState,
): NotableEvent | undefined {
  const { role, currentTerm } = after;
  if (role === 'leader' && (before.role !== role || before.currentTerm !== currentTerm)) {
    const title = currentTerm === undefined ? 'becomes leader' : `leads term ${currentTerm}`;
    return { kind: 'election', title: `${node} ${title}` };
  }

  // `from` is the first index at which the new log differs from the `old` one.
  const { old, from } = diffNodeLogs(before, after);
  if (from <= old.lastIndex) {
    const deleted = formatEntryRange(from, old.lastIndex, old);
    return { kind: 'deletion', title: `${node} deletes ${deleted}` };
  }

  const title = role === 'leader' ? describeCommit(before, after) : undefined;
  return title === undefined ? undefined : { kind: 'commit', title };
}

/** For example: `A commits x=1 and x=2`. No client waits for a no-op, so it does not count. */
function describeCommit(before: NodeState, after: NodeState): string | undefined {
  const first = (before.commitIndex ?? 0) + 1;
  const last = after.commitIndex ?? 0;
  if (first > last) return undefined;

  const log = pickLogHolding(last, before, after);
  const entries = log.entriesFrom(first, last - first + 1);
  const names: string[] = [];
  for (const [offset, { command }] of entries.entries()) {
    if (command !== noOp) names.push(formatEntryRange(first + offset, first + offset, log));
  }

  // Entries may be missing for two reasons. If a snapshot has replaced them, they are reported by
  // their indexes. If a faulty node has committed beyond its log, there is nothing to report.
  const areAllNoOps = entries.length > 0 && names.length === 0;
  const areBeyondLog = entries.length === 0 && last > log.lastIndex;
  if (areAllNoOps || areBeyondLog) return undefined;

  // One or two distinct commands are named, and anything else is given as a range of indexes. Names
  // would understate the commit if its start is in a snapshot, or if it ends in an unnamed no-op.
  const isShortList = names.length === 1 || (names.length === 2 && names[0] !== names[1]);
  const startsInLog = first > log.lastIncludedIndex;
  const endsInNoOp = entries.at(-1)?.command === noOp;
  const canName = isShortList && startsInLog && !endsInNoOp;
  const committed = canName ? list(names) : formatEntryRange(first, last, log);
  return `${after.id} commits ${committed}`;
}

/** An event with the moment that it has led to. */
export interface NotableEventAtMoment extends NotableEvent {
  readonly moment: Moment;
}

/**
 * Lists the events after the step `start`, except in `narratedSteps`, which the caller describes
 * itself. Events that a reader takes for one, such as a crash and an immediate restart, are merged.
 */
export function listNotableEventsAfter(
  start: number,
  moments: readonly Moment[],
  narratedSteps: readonly number[] = [],
): NotableEventAtMoment[] {
  // `since` is the world before the first of the merged events.
  const events: (NotableEventAtMoment & { readonly since: World })[] = [];
  for (const moment of moments.slice(start + 1)) {
    const previousMoment = moments[moment.step - 1];
    const event = previousMoment && findNotableEvent(previousMoment, moment);
    if (!event || narratedSteps.includes(moment.step)) continue;

    // Events are not merged across a narrated step.
    const previous = events.at(-1);
    const canMerge =
      previous && !narratedSteps.some((step) => step > previous.moment.step && step < moment.step);
    const title = canMerge
      ? mergeTitles(previous, previous.since, { ...event, moment })
      : undefined;
    if (previous && title !== undefined) events[events.length - 1] = { ...previous, title, moment };
    else events.push({ ...event, moment, since: moment.before });
  }
  return events;
}

/** Returns one title for two events, if they read as one. `since` is the world before the first. */
function mergeTitles(
  first: NotableEventAtMoment,
  since: World,
  { kind, title, moment }: NotableEventAtMoment,
): string | undefined {
  const { act, node = '' } = moment.lastStep ?? {};
  if (kind !== first.kind || node !== (first.moment.lastStep?.node ?? '')) return undefined;

  const isNext = moment.step === first.moment.step + 1;

  // A restart with a lost or edited disk keeps its own title, which says so.
  if (act?.type === 'restart' && !act.disk && isNext) return `${node} crashes and restarts`;
  // A partition or a heal supersedes the change before it, but a cut adds to that change.
  if (kind === 'network' && act?.type !== 'cut' && isNext) return title;

  // A leader's successive commits merge into one, even with other steps between them.
  const before = since.states[node];
  const after = moment.world.states[node];
  return kind === 'commit' && before && after ? describeCommit(before, after) : undefined;
}
