// A moment of a run: the world, and what a reader must remember of the steps before it to understand it.

import type { Violation } from '../../checks/property.ts';
import { describeViolationFacts } from '../../checks/property.ts';
import { linkKey } from '../../cluster/network.ts';
import { electionTimeoutRangeMs } from '../../cluster/random.ts';
import type { World } from '../../cluster/world.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import type { Shows, Trace } from '../../trace/trace.ts';
import { memoizePerTrace } from '../../trace/trace.ts';
import { findBrokenLog } from './broken-logs.ts';
import type { Exchange } from './clients.ts';
import { updateExchanges } from './clients.ts';
import type { Contradiction } from './contradictions.ts';
import { markAsOutdated, markIfOutdated, findVisibleContradiction } from './contradictions.ts';
import type { DiskFaults } from './disks.ts';
import { updateDiskFaults } from './disks.ts';
import type { StepSummary } from './step-summary.ts';
import type { RunHistory } from './run-history.ts';
import { emptyRunHistory, updateRunHistory } from './run-history.ts';
import { listTraceWorlds } from './worlds.ts';

export interface Moment {
  /** How many steps have happened. */
  readonly step: number;
  readonly world: World;
  /** The step that has just happened, and the world before it. At the start, that is the same world. */
  readonly lastStep: StepSummary | undefined;
  readonly before: World;
  /** The messages that were lost in that step. */
  readonly lost: readonly Message[];
  readonly exchanges: readonly Exchange[];
  readonly diskFaults: DiskFaults;
  /** How and when a node has last had to start over as a follower. */
  readonly demotions: Readonly<
    Record<NodeId, { readonly by: 'restart' | 'stepping down'; readonly atMs: number }>
  >;
  readonly history: RunHistory;
  /** Once a guarantee is broken, it stays broken. */
  readonly contradiction: Contradiction | undefined;
  /** What the run's author wants shown or left out. */
  readonly shows?: Shows | undefined;
}

export function firstMoment(world: World, shows?: Shows): Moment {
  const past = updateRunHistory(emptyRunHistory, undefined, world);
  return {
    ...{ step: 0, world, lastStep: undefined, before: world, lost: [] },
    ...{ exchanges: [], diskFaults: {}, demotions: {}, history: past, shows },
    contradiction: findVisibleContradiction({ ...past, world, exchanges: [] }),
  };
}

export function nextMoment(last: Moment, happened: StepSummary, world: World): Moment {
  const { world: before, shows } = last;
  const step = last.step + 1;
  const exchanges = updateExchanges(last.exchanges, happened, step, world);
  const past = updateRunHistory(last.history, before, world);
  // Most steps of a long run bring no new evidence.
  const isKnown = past === last.history && exchanges === last.exchanges && past.applied.length > 0;
  const found = isKnown ? undefined : findVisibleContradiction({ ...past, world, exchanges });
  // Leaders without terms contradict each other only as long as they lead.
  const earlier = past.leaders.length + past.applied.length > 0 ? last.contradiction : undefined;
  const contradiction = found ?? earlier;
  return {
    ...{ step, world, lastStep: happened, before, exchanges, history: past, shows },
    lost: lostIn(happened, before, world),
    diskFaults: updateDiskFaults(last.diskFaults, happened, before, world),
    demotions: demotionsAfter(last, happened, world),
    contradiction: contradiction && markIfOutdated(world, contradiction),
  };
}

/** The time left on a node's election timer, as a share of the longest timeout. One scale for all nodes shows whose timer ends first. */
export const electionTimerFraction = ({ world }: Moment, node: NodeId): number =>
  Math.max(0, (world.due[node]?.election ?? 0) - world.time) / electionTimeoutRangeMs.high;

function demotionsAfter(
  { demotions, world: before }: Moment,
  happened: StepSummary,
  after: World,
): Moment['demotions'] {
  const { act, node = '' } = happened;
  const hasLed = before.states[node]?.role === 'leader' && after.states[node]?.role === 'follower';
  if (act.type !== 'restart' && !hasLed) return demotions;
  return {
    ...demotions,
    [node]: { by: act.type === 'restart' ? 'restart' : 'stepping down', atMs: after.time },
  };
}

function lostIn({ act, effects = [] }: StepSummary, before: World, after: World): Message[] {
  if (act.type === 'drop') {
    const left = new Set(after.inFlight.map(({ id }) => id));
    return before.inFlight.flatMap(({ id, message }) => (left.has(id) ? [] : message));
  }
  return effects.flatMap((effect) =>
    effect.type === 'send' && after.cut.has(linkKey(effect.message.from, effect.message.to))
      ? effect.message
      : [],
  );
}

/** The moment before the first step, and after each one. There is a world for each. */
export function buildMoments(
  steps: readonly StepSummary[],
  worlds: readonly World[],
  shows?: Shows,
): Moment[] {
  const moments: Moment[] = [];
  for (const [place, world] of worlds.entries()) {
    const last = moments.at(-1);
    const happened = steps[place - 1];
    moments.push(last && happened ? nextMoment(last, happened, world) : firstMoment(world, shows));
  }
  return moments;
}

export const listTraceMoments = memoizePerTrace((trace: Trace): readonly Moment[] =>
  buildMoments(trace.steps, listTraceWorlds(trace), trace.header.shows),
);

/** If a check has found a violation that the moments don't show, they point at it from then on: at the entries, or else at the nodes of its two steps. */
export function markViolation(
  moments: readonly Moment[],
  violation?: Violation,
): readonly Moment[] {
  if (!violation) return moments;
  const { property, earlier, later } = violation;
  const nodes = [earlier, later].flatMap(({ step }) => moments[step]?.lastStep?.node ?? []);
  const { world, exchanges = [] } = moments[later.step] ?? {};
  const answered = exchanges.filter(({ changedAt }) => changedAt === later.step);
  // Only an answer can break that one. It is wrong even if the moment already shows another contradiction.
  const wrong = property === 'Linearizability' ? answered.map(({ askedAt }) => askedAt) : [];
  const inLogs = world && findBrokenLog(world);
  const found: Contradiction = inLogs ?? {
    title: `Broken: ${property}`,
    says: describeViolationFacts(violation),
    marks: [...new Set(nodes)].map((node) => ({ node })),
  };
  return moments.map((moment) => {
    if (moment.step < later.step) return moment;
    const isRepaired = () => inLogs !== undefined && !findBrokenLog(moment.world);
    const { answers = [], ...shown } =
      moment.contradiction ?? (isRepaired() ? markAsOutdated(found) : found);
    return { ...moment, contradiction: { ...shown, answers: [...answers, ...wrong] } };
  });
}
