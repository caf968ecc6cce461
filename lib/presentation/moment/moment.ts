// Builds the moments of a run, from which pictures and narration are made. A "world" is the state
// of the whole cluster after a step. A "moment" adds what a reader must remember of earlier steps:
// clients' requests, disk faults, past leaders, and any "contradiction" (a visibly broken
// guarantee, such as two leaders in one term).

import type { Violation } from '../../checks/property.ts';
import { describeViolationFacts } from '../../checks/property.ts';
import { linkKey } from '../../cluster/network.ts';
import { electionTimeoutRangeMs } from '../../cluster/random.ts';
import { nodeError } from '../../cluster/run.ts';
import type { World } from '../../cluster/world.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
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
  /** The step that led to this moment. Undefined at the start of the run. */
  readonly lastStep: StepSummary | undefined;
  /** The world before `lastStep`. At the start of the run, it is the same as `world`. */
  readonly before: World;
  /** The messages that were lost in that step. */
  readonly lost: readonly Message[];
  /** Clients' requests, with their answers. */
  readonly exchanges: readonly Exchange[];
  readonly diskFaults: DiskFaults;
  /** How and when a node has last had to start over as a follower. */
  readonly demotions: Readonly<
    Record<NodeId, { readonly by: 'restart' | 'stepping down'; readonly atMs: number }>
  >;
  /**
   * For a node that is down, the last index that it applied in the step in which it crashed. Its
   * state in `world` is the one from before that step.
   */
  readonly appliedAtCrash?: Readonly<Record<NodeId, number>> | undefined;
  readonly history: RunHistory;
  /** Once a guarantee is broken, it stays broken. */
  readonly contradiction: Contradiction | undefined;
  /** What the run's author wants shown or left out. */
  readonly shows?: Shows | undefined;
}

export function firstMoment(world: World, shows?: Shows): Moment {
  const history = updateRunHistory(emptyRunHistory, undefined, world);
  return {
    step: 0,
    world,
    lastStep: undefined,
    before: world,
    lost: [],
    exchanges: [],
    diskFaults: {},
    demotions: {},
    history,
    shows,
    contradiction: findVisibleContradiction({ ...history, world, exchanges: [] }),
  };
}

export function nextMoment(previous: Moment, lastStep: StepSummary, world: World): Moment {
  const { world: before, shows } = previous;
  const step = previous.step + 1;
  const exchanges = updateExchanges(previous.exchanges, lastStep, step, world);
  const history = updateRunHistory(previous.history, before, world);

  const contradiction = updateContradiction(previous, history, exchanges, world);

  return {
    step,
    world,
    lastStep,
    before,
    exchanges,
    history,
    shows,
    lost: listLostMessages(lastStep, before, world),
    diskFaults: updateDiskFaults(previous.diskFaults, lastStep, before, world),
    demotions: updateDemotions(previous, lastStep, world),
    appliedAtCrash: updateAppliedAtCrash(previous, lastStep, world),
    contradiction: contradiction && markIfOutdated(world, contradiction),
  };
}

/** Returns the contradiction that is visible after a step, or else an earlier one that lasts. */
function updateContradiction(
  previous: Moment,
  history: RunHistory,
  exchanges: readonly Exchange[],
  world: World,
): Contradiction | undefined {
  // Most steps of a long run bring no new evidence, so the search is skipped. That is not safe for
  // nodes that apply no entries: their conflicts, such as two chosen values, are only in the world.
  const hasNewEvidence = history !== previous.history || exchanges !== previous.exchanges;
  const appliesEntries = history.applied.length > 0;
  if (appliesEntries && !hasNewEvidence) return previous.contradiction;

  const found = findVisibleContradiction({ ...history, world, exchanges });
  if (found) return found;

  // Nodes without terms or logs leave no history. They promise no single leader, so their
  // contradiction ends when the rivals stop leading. For other nodes, a broken guarantee lasts.
  const hasHistory = appliesEntries || history.leaders.length > 0;
  return hasHistory ? previous.contradiction : undefined;
}

/**
 * The time left on a node's election timer, as a share of the longest timeout. All nodes share that
 * scale, so a reader can see whose timer ends first.
 */
export const electionTimerFraction = ({ world }: Moment, node: NodeId): number =>
  Math.max(0, (world.due[node]?.election ?? 0) - world.time) / electionTimeoutRangeMs.high;

function updateDemotions(
  { demotions, world: before }: Moment,
  lastStep: StepSummary,
  after: World,
): Moment['demotions'] {
  const { act, node = '' } = lastStep;
  const hasSteppedDown =
    before.states[node]?.role === 'leader' && after.states[node]?.role === 'follower';
  if (act.type !== 'restart' && !hasSteppedDown) return demotions;
  return {
    ...demotions,
    [node]: { by: act.type === 'restart' ? 'restart' : 'stepping down', atMs: after.time },
  };
}

function updateAppliedAtCrash(
  { appliedAtCrash, world: before }: Moment,
  { node = '', effects = [] }: StepSummary,
  after: World,
): Moment['appliedAtCrash'] {
  const hasCrashed = after.down.has(node) && !before.down.has(node);
  if (!hasCrashed) return appliedAtCrash;

  const applied = effects.filter((effect) => effect.type === 'apply');
  return { ...appliedAtCrash, [node]: applied.at(-1)?.index ?? 0 };
}

/** How far a node knows the log to be committed, or knew it when it crashed. */
export function lastKnownCommitOf({ world, appliedAtCrash }: Moment, node: NodeId): number {
  const commitIndex = world.states[node]?.commitIndex ?? 0;
  if (!world.down.has(node)) return commitIndex;
  return Math.max(commitIndex, appliedAtCrash?.[node] ?? 0);
}

/** Finds the last command that a crashed leader committed, if no other node knows of the commit. */
export function findUnannouncedCommit(moment: Moment, id: NodeId): string | undefined {
  const { states, down } = moment.world;
  const state = states[id];
  if (state?.role !== 'leader' || !down.has(id)) return undefined;

  const commitIndex = lastKnownCommitOf(moment, id);
  const command = logOf(state).entryAt(commitIndex)?.command;
  const isKnown = Object.values(states).some(
    (each) => each !== state && (each.commitIndex ?? 0) >= commitIndex,
  );
  return isKnown || command === noOp ? undefined : command;
}

/** A message is lost if the step drops it, or sends it over a link that is cut. */
function listLostMessages(
  { act, effects = [] }: StepSummary,
  before: World,
  after: World,
): Message[] {
  if (act.type === 'drop') {
    const remainingIds = new Set(after.inFlight.map(({ id }) => id));
    return before.inFlight.filter(({ id }) => !remainingIds.has(id)).map(({ message }) => message);
  }

  const lost: Message[] = [];
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    if (after.cut.has(linkKey(effect.message.from, effect.message.to))) lost.push(effect.message);
  }
  return lost;
}

/** Builds the moment before the first step and after each step. `worlds` has a world for each. */
export function buildMoments(
  steps: readonly StepSummary[],
  worlds: readonly World[],
  shows?: Shows,
): Moment[] {
  const moments: Moment[] = [];
  for (const [step, world] of worlds.entries()) {
    const previous = moments.at(-1);
    const lastStep = steps[step - 1];
    moments.push(
      previous && lastStep ? nextMoment(previous, lastStep, world) : firstMoment(world, shows),
    );
  }
  return moments;
}

export const listTraceMoments = memoizePerTrace((trace: Trace): readonly Moment[] =>
  buildMoments(trace.steps, listTraceWorlds(trace), trace.header.shows),
);

/**
 * Makes a check's violation visible from its step on, in the moments that show no contradiction of
 * their own. A violation names two steps that conflict, and happens at the `later` one. The faulty
 * log entries are marked, or else the nodes that took those two steps.
 */
export function markViolation(
  moments: readonly Moment[],
  violation?: Violation,
): readonly Moment[] {
  if (!violation) return moments;
  const { property, earlier, later } = violation;
  const nodes = [earlier, later].flatMap(({ step }) => moments[step]?.lastStep?.node ?? []);
  const { world, exchanges = [] } = moments[later.step] ?? {};

  // Only an answer can break linearizability. That answer is marked as wrong even in a moment that
  // already shows another contradiction. An exchange's `askedAt` serves as its id.
  const answered = exchanges.filter(({ changedAt }) => changedAt === later.step);
  const wrongAnswers = property === 'Linearizability' ? answered.map(({ askedAt }) => askedAt) : [];

  const brokenLog = world && findBrokenLog(world);
  const fromViolation: Contradiction = brokenLog ?? {
    title: `Broken: ${property}`,
    says: describeViolationFacts(violation),
    marks: [...new Set(nodes)].map((node) => ({ node })),
  };
  const contradictionAt = (moment: Moment): Contradiction => {
    if (moment.contradiction) return moment.contradiction;
    const isRepaired = brokenLog !== undefined && !findBrokenLog(moment.world);
    return isRepaired ? markAsOutdated(fromViolation) : fromViolation;
  };

  return moments.map((moment) => {
    if (moment.step < later.step) return moment;
    const { answers = [], ...shown } = contradictionAt(moment);
    const contradiction = { ...shown, answers: [...answers, ...wrongAnswers] };

    const hasFailed = property === nodeError && moment.step === later.step;
    const error = hasFailed ? { error: later.says } : {};
    const lastStep = moment.lastStep && { ...moment.lastStep, ...error };
    return { ...moment, lastStep, contradiction };
  });
}
