// Judges a node by what clusters of it do: which goals of its rubric they reach, and which checks they break on the way.

import type { Violation } from '../checks/property.ts';
import type { Check, Stake } from '../checks/stakes.ts';
import { isAboutSafety } from '../checks/stakes.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Assignment } from '../chapter/assignment.ts';
import type { Schedule } from '../search/shorten.ts';
import type { Expectation, ShortRun, Trial } from '../trials/trial.ts';
import { Missed } from '../trials/trial.ts';
import type { Stall } from './at-work.ts';
import { stallOf } from './at-work.ts';
import { ContractKeeper } from './contract.ts';
import type { Plan } from './plans.ts';
import { plansOf } from './plans.ts';
import type { Played } from './play.ts';
import { checksFor, play } from './play.ts';
import type { Screening } from './screening.ts';
import type { Standstill } from './standstill.ts';

/** Something that went wrong, and the run up to there. */
export interface Failure extends Schedule {
  readonly plan: Plan;
  /** What it means for a cluster, in one sentence. */
  readonly harm: string;
  /** A check that is broken, or a node that throws. */
  readonly violation?: Violation;
  readonly check?: Check;
  /** Whether the node did not throw by itself, but was stopped at a limit. */
  readonly isAtLimit?: true;
  /** Otherwise: what did not happen in time. */
  readonly problem?: string;
  readonly expectation?: Expectation;
  /** What ended the run, if it was not a deadline. */
  readonly error?: Error;
  /** Whether the acts end before the deadline. */
  readonly isCut?: boolean;
  /** What the cluster does until the deadline. Only an explained failure has it. */
  readonly standstill?: Standstill | undefined;
}

export interface Verdict {
  /** A name that the contract fixes and the node does not use. Then nothing else counts. */
  readonly contract?: string;
  /** A gap of an exercise that the node got to. Then nothing else counts. */
  readonly gap?: string;
  /** Why its safety is unknown: it stopped answering at a limit, or a check could not read it. */
  readonly exhausted?: string;
  readonly missed: ReadonlyMap<Trial, Failure>;
  readonly unsafe?: Failure;
  /** The first time that it threw, in the runs that are the same for everybody. */
  readonly threw?: Failure;
  /** How it stops working in runs that it cannot know. */
  readonly stall?: Stall;
  /** Where it departs from the paper, or throws. */
  readonly departures: readonly Failure[];
  readonly differences: readonly Failure[];
  /** For each kind of small cases, the number of runs that got to their case. */
  readonly covered: ReadonlyMap<ShortRun, number>;
  /** How long the runs of each goal took, and those without one. */
  readonly milliseconds: ReadonlyMap<Trial | undefined, number>;
}

/** A program in another language starts again after each throw, which takes long. After this many, a run ends at its first. */
const patience = { throwsPerRun: 100, throwsInAll: 1000 };

export interface Options {
  /** The runs, if not all of them. */
  readonly plans?: readonly Plan[];
  readonly screening?: Screening | undefined;
  /**
   * Whether to play no more runs once a node is unsafe, throws, or misses a goal. A departure from the paper is not enough,
   * because it is often only a side effect of something worse.
   */
  readonly stopsAtFailure?: boolean;
  /** It may throw, to end a judgment that is no longer wanted. */
  readonly beforeRun?: () => void;
}

/** Judges a node. The same seed gives the same verdict. */
export function judge(
  assignment: Assignment,
  submitted: RaftNode,
  seed: number,
  { plans: chosen, screening, stopsAtFailure, beforeRun }: Options = {},
): Verdict {
  const { rubric } = assignment;
  const plans = chosen ?? plansOf(assignment, seed);
  const node = new ContractKeeper(submitted, assignment);
  const missed = new Map<Trial, Failure>();
  const broken = new Map<Check, Failure>();
  const milliseconds = new Map<Trial | undefined, number>();
  const covered = new Map<ShortRun, number>();
  let checks = checksFor(node, rubric);
  let throwing: Failure | undefined;
  let throws = 0;
  let threw: Failure | undefined;
  let unread: Check | undefined;
  for (const [place, plan] of plans.entries()) {
    if (node.broken !== undefined || node.gap !== undefined || plan.isHeavy) break;
    const { trial, goal, isDrawn, isSmall } = plan;
    if (checks.length === 0 && (!goal || missed.has(goal))) continue;
    // Each of them could run into the same limit, and leave nothing for the goals.
    if (isSmall && node.limit) continue;
    if (screening?.reaches(place) && !isSmall && node.hasSentAll) continue;
    beforeRun?.();
    const begun = performance.now();
    const played = play(plan, node, rubric, {
      checks: isDrawn ? checks.filter(isAboutSafety) : checks,
      maxThrows: throws < patience.throwsInAll && !node.limit ? patience.throwsPerRun : 1,
    });
    milliseconds.set(goal, (milliseconds.get(goal) ?? 0) + performance.now() - begun);
    if (isSmall && played.isComplete) covered.set(trial, (covered.get(trial) ?? 0) + 1);
    for (const [check, violation] of played.broken) {
      broken.set(check, { ...upTo(violation, plan, played), harm: check.harm, check });
    }
    const isUnsafe = [...played.broken.keys()].some(isAboutSafety);
    // Once a node is known to be unsafe, no other check can cost it anything.
    checks = isUnsafe ? [] : checks.filter((check) => !broken.has(check));
    throws += played.throws;
    unread ??= played.unread;
    const failure = failureIn(plan, played, node.limitMessages);
    if (played.threw && !isDrawn) threw ??= failure;
    if (failure && goal && played.stopped && !missed.has(goal)) missed.set(goal, failure);
    else if (failure && !isDrawn && (played.threw || !goal)) throwing ??= failure;
    if (stopsAtFailure && (isUnsafe || throwing || missed.size > 0)) break;
  }
  node.checkNames(missed.size > 0 || [...broken.keys()].some(isAboutSafety));
  const canBeJudged = node.broken === undefined && node.gap === undefined && !node.limit?.isFinal;
  // A step that runs into a limit takes long.
  const maxThrows = node.limit ? 1 : patience.throwsPerRun;
  const stall = canBeJudged && !chosen && stallOf(node, assignment, plans, seed, maxThrows);
  const at = (...stakes: Stake[]) =>
    [...broken].flatMap(([{ stake }, failure]) => (stakes.includes(stake) ? failure : []));
  const [unsafe] = at('guarantee', 'unsafe');
  const verdict: Verdict = {
    ...(node.gap === undefined
      ? node.broken !== undefined && { contract: node.broken }
      : { gap: node.gap }),
    ...(unread && { exhausted: `our check "${unread.property.name}" cannot read its state` }),
    ...(node.limit?.isFinal && { exhausted: node.limit.message }),
    missed,
    ...(unsafe && { unsafe }),
    ...(threw && { threw }),
    ...(stall && !node.limit?.isFinal && { stall }),
    departures: [...(throwing ? [throwing] : []), ...at('departure')],
    differences: at('difference'),
    covered,
    milliseconds,
  };
  // All else is settled by now, so a limit that the node reaches in a heavy run costs it nothing.
  const unsafeUnderLoad = (): Failure | undefined => {
    for (const [place, plan] of plans.entries()) {
      if (!plan.isHeavy || screening?.reaches(place)) continue;
      beforeRun?.();
      const played = play(plan, node, rubric, { checks, maxThrows: 1 });
      for (const [check, violation] of played.broken)
        return { ...upTo(violation, plan, played), harm: check.harm, check };
    }
    return undefined;
  };
  const isOver = unsafe || !canBeJudged || (stopsAtFailure && (throwing || missed.size > 0));
  const late = isOver ? undefined : unsafeUnderLoad();
  screening?.end();
  return late ? { ...verdict, unsafe: late } : verdict;
}

const scheduleOf = ({ trial, seed, start }: Plan, { acts }: Played): Schedule => ({
  nodes: trial.nodes(seed),
  acts,
  ...(start && { start }),
});

const upTo = (violation: Violation, plan: Plan, played: Played) => ({
  ...scheduleOf(plan, played),
  acts: played.acts.slice(0, violation.later.step),
  plan,
  violation,
});

/** What went wrong in a run, apart from checks. If a node threw, that explains the rest. */
function failureIn(plan: Plan, played: Played, limits: ReadonlySet<string>): Failure | undefined {
  const { threw, stopped } = played;
  if (threw) {
    const { error, violation } = threw;
    const failure = upTo(violation, plan, played);
    return limits.has(error)
      ? { ...failure, harm: `A step is stopped, because ${error}.`, isAtLimit: true }
      : { ...failure, harm: `A node fails in a step: ${error}` };
  }
  if (!stopped) return undefined;
  const failure = { ...scheduleOf(plan, played), plan, problem: stopped.message };
  if (!(stopped instanceof Missed))
    return { ...failure, harm: 'The cluster cannot go on.', error: stopped };
  const { expectation } = stopped;
  return { ...failure, harm: stopped.harm, ...(expectation && { expectation }) };
}
