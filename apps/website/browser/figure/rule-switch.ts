// The switch of a figure: the first decision that differs without its rule, how it differs, and the result.

import { hasOutcomeFields } from '../../../../lib/chapter/invitation.ts';
import { sameContent } from '../../../../lib/node/canonical.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import type { TurningPoint } from '../../../../lib/trace/trace.ts';
import { list, toMidSentenceCase } from '../../../../lib/trace/format-values.ts';
import type { RunPosition } from '../run/address.ts';
import type { LiveRun } from '../run/live-run.ts';
import { playLiveRun } from '../run/live-run.ts';
import { findFirstDifferingStep } from '../run/moves.ts';
import type { Figure } from './marker.ts';

export const isSwitchedOff = ({ marker }: Figure, { without }: LiveRun): boolean =>
  sameContent(without, marker?.rule?.without);

/**
 * Where a run without the rule ends: at the first step, from the decision on, that has the facts of the switch's outcome.
 * Undefined if there is none, or if the reader has changed anything else.
 */
export function findSwitchResultStep(figure: Figure, live: LiveRun): number | undefined {
  const { original, marker } = figure;
  const outcome = marker?.rule?.outcome;
  const isSameStory = live.upTo === undefined && live.scenario === original.live.scenario;
  if (!outcome || !isSameStory || !isSwitchedOff(figure, live)) return undefined;
  const played = playLiveRun(live);
  const { violates } = outcome;
  const decision = findFirstDifferingStep(playLiveRun(original.live), played) ?? Infinity;
  const broken = violates ? (played.violations.get(violates)?.later.step ?? Infinity) : 0;
  return played.moments
    .slice(Math.max(decision, broken))
    .find((moment) => hasOutcomeFields(outcome, moment))?.step;
}

/** True for the run that the switch leads to. */
export const isOnlySwitchedOff = (figure: Figure, live: LiveRun): boolean =>
  findSwitchResultStep(figure, live) !== undefined;

/** Either way, the switch leads to the step at which the two runs part. */
export function flipRuleSwitch(figure: Figure, { live }: RunPosition): RunPosition {
  const { original, marker } = figure;
  const { without = [], steps } = marker?.rule ?? {};
  const off = { ...original.live, without, moves: steps ? [steps] : [] };
  return {
    live: isSwitchedOff(figure, live) ? original.live : off,
    step: findFirstDifferingStep(playLiveRun(original.live), playLiveRun(off)) ?? original.step,
  };
}

/** That step as a turning point of the run without the rule. */
export function findDivergingDecision(figure: Figure, live: LiveRun): TurningPoint | undefined {
  if (!isOnlySwitchedOff(figure, live)) return undefined;
  const step = findFirstDifferingStep(playLiveRun(figure.original.live), playLiveRun(live));
  if (step === undefined) return undefined;
  const [on, off] = [figure.original.live, live].map((run) => playLiveRun(run).moments[step]);
  return on && off && { step, title: narrateStep(off).what, says: sayDifference(on, off) };
}

const sentencesOf = (moment: Moment) => narrateStep(moment).outcome.split(/(?<=\.) /);

function sayDifference(on: Moment, off: Moment): string {
  const [before, after] = [sentencesOf(on), sentencesOf(off)];
  const onlyIn = (some: string[], others: string[]) =>
    toMidSentenceCase(some.filter((each) => !others.includes(each)).join(' '), on.world.nodes);
  const [usual, now] = [onlyIn(before, after), onlyIn(after, before)];
  if (usual) return `With the rule, ${usual} Without it, ${now || 'that doesn’t happen.'}`;
  if (now) return `This happens only without the rule: ${now}`;
  // The narrator doesn't mention what a node sends or writes.
  const left = deedsIn(off);
  const omitted = deedsIn(on).filter((deed) => !left.includes(deed));
  const lack = `Without the rule, ${off.lastStep?.node} doesn’t ${omitted.join(' or ')}.`;
  return [...after, ...(omitted.length > 0 ? [lack] : [])].join(' ').trim();
}

function deedsIn({ lastStep: happened }: Moment): string[] {
  const { effects = [] } = happened ?? {};
  const sent = effects.flatMap((effect) => (effect.type === 'send' ? effect.message : []));
  const receivers = (kind: string) => sent.filter(({ type }) => type === kind).map(({ to }) => to);
  return [
    ...new Set(sent.map(({ type }) => `send ${type} to ${list(receivers(type))}`)),
    ...effects.flatMap((effect) =>
      effect.type === 'persist' ? `write ${list(Object.keys(effect.fields))} to disk` : [],
    ),
  ];
}
