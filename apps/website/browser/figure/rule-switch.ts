// A figure (an interactive run in a lesson) may have a switch that replays its run without one
// rule. This file compares the two runs. It finds the "decision", which is the first step that goes
// differently, describes that difference, and finds the later step that shows the result.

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

/** Whether the parts that a run goes `without` are exactly those that the switch removes. */
export const isSwitchedOff = ({ marker }: Figure, { without }: LiveRun): boolean =>
  sameContent(without, marker?.rule?.without);

/**
 * Finds the step at which the run without the rule ends: the first, from the decision on, that
 * matches the switch's outcome. Returns undefined if there is no such step, or if the reader has
 * changed anything besides the switch.
 */
export function findSwitchResultStep(figure: Figure, live: LiveRun): number | undefined {
  const { original, marker } = figure;
  const outcome = marker?.rule?.outcome;
  // `upTo` is set once the reader has made a move.
  const followsScript = live.upTo === undefined && live.scenario === original.live.scenario;
  if (!outcome || !followsScript || !isSwitchedOff(figure, live)) return undefined;

  const played = playLiveRun(live);
  let earliestStep = findFirstDifferingStep(playLiveRun(original.live), played);
  if (earliestStep === undefined) return undefined;

  if (outcome.violates) {
    const violation = played.violations.get(outcome.violates);
    if (!violation) return undefined;
    earliestStep = Math.max(earliestStep, violation.later.step);
  }
  return played.moments.slice(earliestStep).find((moment) => hasOutcomeFields(outcome, moment))
    ?.step;
}

/** True for the run that the switch leads to. */
export const isOnlySwitchedOff = (figure: Figure, live: LiveRun): boolean =>
  findSwitchResultStep(figure, live) !== undefined;

/** In both directions, the switch leads to the decision. */
export function flipRuleSwitch(figure: Figure, { live }: RunPosition): RunPosition {
  const { original, marker } = figure;
  const { without = [], steps } = marker?.rule ?? {};
  // After the script ends, the cluster may need some more `steps` to show the harm. A move that is
  // a number lets the cluster run by itself for that many steps.
  const off = { ...original.live, without, moves: steps ? [steps] : [] };
  return {
    live: isSwitchedOff(figure, live) ? original.live : off,
    step: findFirstDifferingStep(playLiveRun(original.live), playLiveRun(off)) ?? original.step,
  };
}

/** Returns the decision as a turning point (a step with a caption) of the run without the rule. */
export function findDivergingDecision(figure: Figure, live: LiveRun): TurningPoint | undefined {
  if (!isOnlySwitchedOff(figure, live)) return undefined;
  const step = findFirstDifferingStep(playLiveRun(figure.original.live), playLiveRun(live));
  if (step === undefined) return undefined;
  const [on, off] = [figure.original.live, live].map((run) => playLiveRun(run).moments[step]);
  return on && off && { step, title: narrateStep(off).what, says: describeDifference(on, off) };
}

/** Splits the narration at each space that follows a period. */
const listSentences = (moment: Moment) => narrateStep(moment).outcome.split(/(?<=\.) /);

/** Compares the same step with the rule `on` and `off`. */
function describeDifference(on: Moment, off: Moment): string {
  const sentencesOn = listSentences(on);
  const sentencesOff = listSentences(off);
  const subtract = (some: string[], others: string[]) =>
    toMidSentenceCase(some.filter((each) => !others.includes(each)).join(' '), on.world.nodes);
  const onlyOn = subtract(sentencesOn, sentencesOff);
  const onlyOff = subtract(sentencesOff, sentencesOn);
  if (onlyOn) return `With the rule, ${onlyOn} Without it, ${onlyOff || 'that doesn’t happen.'}`;
  if (onlyOff) return `This happens only without the rule: ${onlyOff}`;

  // The narrations are equal, but they don't mention what a node sends or writes.
  const actionsOff = listActionPhrases(off);
  const omitted = listActionPhrases(on).filter((action) => !actionsOff.includes(action));
  const sentences = [...sentencesOff];
  if (omitted.length > 0) {
    sentences.push(`Without the rule, ${off.lastStep?.node} doesn’t ${omitted.join(' or ')}.`);
  }
  return sentences.join(' ').trim();
}

/** Lists phrases such as "send RequestVote to B and C" and "write votedFor to disk". */
function listActionPhrases({ lastStep }: Moment): string[] {
  const effects = lastStep?.effects ?? [];
  const sent = effects.filter((effect) => effect.type === 'send').map(({ message }) => message);
  const sends = [...new Set(sent.map(({ type }) => type))].map((type) => {
    const receivers = sent.filter((message) => message.type === type).map(({ to }) => to);
    return `send ${type} to ${list(receivers)}`;
  });
  const writes = effects
    .filter((effect) => effect.type === 'persist')
    .map(({ fields }) => `write ${list(Object.keys(fields))} to disk`);
  return [...sends, ...writes];
}
