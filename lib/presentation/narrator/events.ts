// Finds what is important in a run: violations, elections, deleted entries, faults, and commits.

import type { World } from '../../cluster/world.ts';
import type { Moment } from '../moment/moment.ts';
import type { NodeState } from '../../node/contract.ts';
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

/** What is important about the step that has led from one moment to the next, if anything is. */
export function findNotableEvent(last: Moment, moment: Moment): NotableEvent | undefined {
  const { lastStep: happened, before, world, contradiction } = moment;
  if (!happened) return undefined;
  const { act, node = '' } = happened;
  if (
    contradiction &&
    !contradiction.isOutdated &&
    contradiction.title !== last.contradiction?.title
  ) {
    return { kind: 'violation', title: contradiction.title };
  }
  if (endsInCrash(happened)) return { kind: 'fault', title: `${node} crashes` };
  if (act.type === 'restart') return { kind: 'fault', title: describeAct({ act, node }) };
  if (act.type === 'partition' && act.groups.length === 2) {
    const [few = [], others = []] = act.groups.toSorted((one, other) => one.length - other.length);
    return {
      kind: 'network',
      title: `${list(few.toSorted())} ${few.length > 1 ? 'are' : 'is'} cut off from ${list(others.toSorted())}`,
    };
  }
  if (['partition', 'cut', 'heal'].includes(act.type)) {
    return { kind: 'network', title: describeAct({ act }) };
  }
  const was = before.states[node];
  const is = world.states[node];
  if (!was || !is) return undefined;
  const { role, currentTerm } = is;
  if (role === 'leader' && (was.role !== role || was.currentTerm !== currentTerm)) {
    const title = currentTerm === undefined ? 'becomes leader' : `leads term ${currentTerm}`;
    return { kind: 'election', title: `${node} ${title}` };
  }
  const { old, from } = diffNodeLogs(was, is);
  if (from <= old.lastIndex) {
    return {
      kind: 'deletion',
      title: `${node} deletes ${formatEntryRange(from, old.lastIndex, old)}`,
    };
  }
  const title = role === 'leader' ? sayCommit(was, is) : undefined;
  return title === undefined ? undefined : { kind: 'commit', title };
}

/** `A commits x=1 and x=2`. Nobody waits for a no-op, so it does not count. */
function sayCommit(was: NodeState, is: NodeState): string | undefined {
  const first = (was.commitIndex ?? 0) + 1;
  const last = is.commitIndex ?? 0;
  if (first > last) return undefined;
  const log = pickLogHolding(last, was, is);
  const entries = log.entriesFrom(first, last - first + 1);
  const names = entries.flatMap(({ command }, place) =>
    command === noOp ? [] : formatEntryRange(first + place, first + place, log),
  );
  if (names.length === 0 && (entries.length > 0 || last > log.lastIndex)) return undefined;
  const isNamed =
    entries.at(-1)?.command !== noOp &&
    [1, 2].includes(names.length) &&
    first > log.lastIncludedIndex &&
    names[0] !== names[1];
  return `${is.id} commits ${isNamed ? list(names) : formatEntryRange(first, last, log)}`;
}

/** An event with the moment that it has led to. */
export interface NotableEventAtMoment extends NotableEvent {
  readonly moment: Moment;
}

/**
 * The events after a step, but not those in the steps that are told anyway. What a reader takes for one event, such as a crash and the
 * restart right after it, is one.
 */
export function listNotableEventsAfter(
  start: number,
  moments: readonly Moment[],
  told: readonly number[] = [],
): NotableEventAtMoment[] {
  const turns: (NotableEventAtMoment & { readonly since: World })[] = [];
  for (const moment of moments.slice(start + 1)) {
    const last = moments[moment.step - 1];
    const event = last && findNotableEvent(last, moment);
    if (!event || told.includes(moment.step)) continue;
    const before = turns.at(-1);
    const isApart = told.some((step) => step > (before?.moment.step ?? 0) && step < moment.step);
    const title =
      before && !isApart ? sayBoth(before, before.since, { ...event, moment }) : undefined;
    if (before && title !== undefined) turns.splice(-1, 1, { ...before, title, moment });
    else turns.push({ ...event, moment, since: moment.before });
  }
  return turns;
}

/** The title for two events together, if they are one. `since` is the world before the first. */
function sayBoth(
  first: NotableEventAtMoment,
  since: World,
  { kind, title, moment }: NotableEventAtMoment,
): string | undefined {
  const { act, node = '' } = moment.lastStep ?? {};
  if (kind !== first.kind || node !== (first.moment.lastStep?.node ?? '')) return undefined;
  const isNext = moment.step === first.moment.step + 1;
  if (act?.type === 'restart' && !act.disk && isNext) return `${node} crashes and restarts`;
  if (kind === 'network' && act?.type !== 'cut' && isNext) return title;
  const was = since.states[node];
  const is = moment.world.states[node];
  return kind === 'commit' && was && is ? sayCommit(was, is) : undefined;
}
