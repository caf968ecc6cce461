// Chooses the turning points of a run: the few steps at which a walkthrough stops, each with a
// title and a caption (`says`). The run's author may name them. Otherwise they are derived from its
// findings (what a test reported about a step) and its notable events (such as elections).
// A "prologue" is a stretch of steps that the author has marked as mere setup, a "note" is the
// author's remark on a step, and a "moment" is the state of the cluster after a step.

import type { Violation } from '../../checks/property.ts';
import { describeViolationFacts } from '../../checks/property.ts';
import type { Moment } from '../moment/moment.ts';
import { markViolation } from '../moment/moment.ts';
import { countsVotes } from '../moment/reach.ts';
import type { Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { endsInCrash } from '../../trace/trace.ts';
import { list, toMidSentenceCase } from '../../trace/format-values.ts';
import { formatVerbPhrases } from './changes.ts';
import { describeConsequence } from './consequence.ts';
import type { NotableEvent, NotableEventAtMoment } from './events.ts';
import { notableEventKinds, listNotableEventsAfter } from './events.ts';
import { describeDiskFault, narrateStep } from './narrator.ts';
import { listStepPhrases } from './outcome.ts';

/** Events get turning points until there are this many. */
const maxPoints = 5;
/** A change of the network only leads up to something, so it has a lower limit. */
const maxPointsWithNetwork = 2;
/** A run with up to this many faults is about them, so each gets an extra point. */
const maxPlannedFaults = 10;
/** The most sentences that a caption spends on earlier steps. More would not be read. */
const maxLeadUpSentences = 6;

/** Less than any step, including step 0, which stands for the initial state. */
const beforeFirstStep = -1;

/** The title of the turning point at the last step, if nothing notable happens there. */
export const runEndTitle = 'The run ends';

/** Returns the turning points in the order of their steps. The first sets up the story. */
export function listTurningPoints(trace: Trace, moments: readonly Moment[]): TurningPoint[] {
  const { turningPoints = [] } = trace.header;

  // Drop the author's points that are out of order, or beyond the end of the run.
  const authored = turningPoints.filter(({ step }, position) => {
    const previousStep = turningPoints[position - 1]?.step ?? beforeFirstStep;
    return step > previousStep && step < moments.length;
  });
  if (!isFromApi(trace)) {
    return authored.length > 0 ? authored : deriveTurningPoints(trace, moments);
  }

  // In our own scripts, the turning points cover all that the notes say. In a user's script they
  // may not, so the notes are added to the captions.
  const numbered = { ...trace, steps: withNumberedNotes(trace.steps) };
  return authored.length > 0
    ? withNotes(authored, numbered)
    : deriveTurningPoints(numbered, moments);
}

/**
 * A note is shown at the next turning point, where it may be out of date, so it gets the number of
 * its step. A note that a loop repeats many times gets none, so that a caption shows it once.
 */
function withNumberedNotes(steps: readonly TraceStep[]): TraceStep[] {
  const counts = new Map<string | undefined, number>();
  for (const { note } of steps) counts.set(note, (counts.get(note) ?? 0) + 1);

  return steps.map((step) => {
    if (!step.note) return step;
    const isRepeatedOften = (counts.get(step.note) ?? 0) > maxLeadUpSentences;
    const label = isRepeatedOften ? '' : `Step ${step.step}: `;
    // Add a period after a final letter or digit.
    return { ...step, note: label + step.note.replace(/[\p{L}\d]$/u, '$&.') };
  });
}

/** True for a run that a user's script has recorded through the API. */
export const isFromApi = ({ header }: Trace): boolean => header.scenario === 'recorded';

/** Begins each caption with the notes since the previous point. Later notes get a final point. */
function withNotes(points: readonly TurningPoint[], { steps }: Trace): TurningPoint[] {
  const end = { step: steps.length, title: runEndTitle, says: '' };
  const result: TurningPoint[] = [];
  for (const [position, point] of [...points, end].entries()) {
    const stepsSince = steps.slice(points[position - 1]?.step ?? 0, point.step);
    const notes = stepsSince.flatMap(({ note }) => note ?? []);
    const sentences = [...new Set([...notes, point.says])];

    // Without notes, the final point has only its own empty caption.
    const isEmptyEnd = point === end && sentences.length === 1;
    if (!isEmptyEnd) result.push({ ...point, says: sentences.join(' ').trim() });
  }
  return result;
}

/** The author's words on a step: its note, and the answer to its question. */
const notesOn = ({ note, question }: TraceStep) => [note ?? [], question?.answer ?? []].flat();

/** Steps are numbered from 1. */
const notesAt = (steps: readonly TraceStep[], step: number) =>
  steps.slice(step - 1, step).flatMap(notesOn);

/**
 * Derives turning points for a run whose author has named none: an opening, the findings, and the
 * most important events. Each caption also covers the steps since the previous point. With `from`,
 * the story opens at that step.
 */
export function deriveTurningPoints(
  trace: Trace,
  unmarkedMoments: readonly Moment[],
  from?: number,
): TurningPoint[] {
  const { steps, header } = trace;
  const moments = markViolation(unmarkedMoments, header.violation);
  const findings = listFindingPoints(trace, moments).filter(
    ({ step }) => step > (from ?? beforeFirstStep),
  );
  const findingSteps = findings.map(({ step }) => step);

  // The story must open before its first finding, and before its last step.
  const latestOpening = Math.min(steps.length, ...findingSteps) - 1;
  const start = from ?? findOpeningStep(steps, latestOpening);

  const events = listNotableEventsAfter(start, moments, findingSteps);
  const plannedFaults = selectPlannedFaults(trace, events);
  const hasNote = (step: number) => notesAt(steps, step).length > 0;
  const chosen = chooseEvents(events, findings.length, hasNote, plannedFaults);
  const eventPoints = chosen.map((event, position) => {
    const point = buildTurningPoint(event);
    const previousStep = chosen[position - 1]?.moment.step ?? start;
    return isExplainedByNote(event, steps, previousStep) ? { ...point, says: '' } : point;
  });

  // A finding at step 0 gets no point of its own. It becomes the opening's caption, below.
  const points = [...findings, ...eventPoints]
    .filter(({ step }) => step > 0)
    .sort((one, other) => one.step - other.step);

  // Any remaining steps get a closing point. But a run that is about its faults ends with those,
  // unless something follows that has a note or is more than routine.
  const remaining = moments.slice((points.at(-1)?.step ?? start) + 1, steps.length + 1);
  const isNoteworthy = (moment: Moment) =>
    plannedFaults.length === 0 || hasNote(moment.step) || !isUneventful(moment);
  if (remaining.some(isNoteworthy)) {
    points.push({ step: steps.length, title: runEndTitle, says: '' });
  }

  const initialFinding = findings.find(({ step }) => step === 0);
  const opening = {
    step: start,
    title: 'How things stand',
    says: initialFinding?.says ?? describeLeadUp(steps.slice(0, start), []),
  };
  return [
    opening,
    ...points.map((point, position) =>
      withLeadUp(point, points[position - 1]?.step ?? start, steps, events),
    ),
  ];
}

/** Selects the faults that a run is about, each of which gets a turning point. */
function selectPlannedFaults(
  { header }: Trace,
  events: readonly NotableEventAtMoment[],
): NotableEventAtMoment[] {
  // A test's run is about its findings, and nobody has planned the faults in a real system's log.
  if (header.findings || header.log) return [];
  const faults = events.filter(({ kind }) => kind === 'fault' || kind === 'network');
  return faults.length > maxPlannedFaults ? [] : faults;
}

/** True if the author's words explain the event, which they do better than a derived caption. */
function isExplainedByNote(
  { kind, moment }: NotableEventAtMoment,
  steps: readonly TraceStep[],
  previousStep: number,
): boolean {
  if (kind === 'violation') return false;
  if (notesAt(steps, moment.step).length > 0) return true;
  if (kind !== 'commit' && kind !== 'election') return false;

  // A note on a prologue also explains the commit or election in which the prologue ends.
  const stepsSince = steps.slice(previousStep, moment.step);
  const prologueSteps = stepsSince.slice(stepsSince.findLastIndex(({ prologue }) => !prologue) + 1);
  return prologueSteps.some(({ step }) => notesAt(steps, step).length > 0);
}

/** Begins a point's caption with what happened since the previous point, and the step's notes. */
function withLeadUp(
  point: TurningPoint,
  previousStep: number,
  steps: readonly TraceStep[],
  events: readonly NotableEventAtMoment[],
): TurningPoint {
  const leadUp = describeLeadUp(steps.slice(previousStep, point.step - 1), events);
  const notes = notesAt(steps, point.step);
  const event = events.find(({ moment }) => moment.step === point.step);

  const needsTransition = event && leadUp !== '' && notes.length === 0;
  const caption = needsTransition ? addTransition(event, point.says) : point.says;
  return { ...point, says: [leadUp, ...notes, caption].filter(Boolean).join(' ') };
}

/** True for a routine step, or a timeout after which a leader still leads, as in a quorum check. */
export function isUneventful(moment: Moment): boolean {
  const { act, node = '' } = moment.lastStep ?? {};
  const leads = [moment.before, moment.world].every(
    ({ states }) => states[node]?.role === 'leader',
  );
  return (act?.type === 'timeout' && leads) || narrateStep(moment).isRoutine;
}

/** The title of a violation names no node, so an "A" at its start is an article, not node A. */
const formatTitleMidSentence = ({ kind, title, moment }: NotableEventAtMoment): string =>
  toMidSentenceCase(title, kind === 'violation' ? [] : moment.world.nodes);

/**
 * Leads from the sentences about earlier steps back to the event itself, with "Then…". A fault is
 * otherwise mentioned only in the title, so it is repeated here.
 */
function addTransition(event: NotableEventAtMoment, says: string): string {
  const { kind, moment } = event;
  const { lastStep, world } = moment;
  if (kind === 'fault' && lastStep && endsInCrash(lastStep)) {
    return `Then ${lastStep.node} goes down. ${says}`.trim();
  }
  if (kind === 'fault' || kind === 'network') {
    return `Then ${formatTitleMidSentence(event)}. ${says}`.trim();
  }
  return kind === 'election' && says !== '' ? `Then ${toMidSentenceCase(says, world.nodes)}` : says;
}

/** A story opens after the prologue and the faults on both sides of it, but not after `latest`. */
function findOpeningStep(steps: readonly TraceStep[], latest: number): number {
  const isFault = ({ act }: TraceStep) => ['partition', 'cut', 'crash'].includes(act.type);
  const isPrologue = ({ prologue }: TraceStep) => prologue;

  const skipWhile = (isSkipped: (step: TraceStep) => boolean | undefined, from: number) => {
    let position = from;
    while (position < latest) {
      const next = steps[position];
      if (!next || !isSkipped(next)) break;
      position++;
    }
    return position;
  };

  const afterFirstFaults = skipWhile(isFault, 0);
  const afterPrologue = skipWhile(isPrologue, afterFirstFaults);
  return skipWhile(isFault, afterPrologue);
}

/** Lists the violation and the other findings of a test, merged into one point for each step. */
export function listFindingPoints(
  { header, steps }: Trace,
  moments: readonly Moment[],
): TurningPoint[] {
  const { violation, findings = [] } = header;
  const points = violation ? [buildViolationPoint(violation, moments), ...findings] : findings;

  const byStep = new Map<number, TurningPoint>();
  for (const point of points.filter(({ step }) => step <= steps.length)) {
    const earlier = byStep.get(point.step);
    // A grader's finding may quote the violation, which must not appear twice.
    const isComplete = !earlier || point.says.includes(earlier.says);
    const says = isComplete ? point.says : `${earlier.says} ${point.says}`.trim();
    byStep.set(point.step, { ...(earlier ?? point), says });
  }
  return [...byStep.values()];
}

function buildViolationPoint(violation: Violation, moments: readonly Moment[]): TurningPoint {
  const { step } = violation.later;
  const previous = moments[step - 1]?.contradiction;
  const current = moments[step]?.contradiction;

  // A contradiction is a broken guarantee that a picture shows, such as two leaders in one term.
  // If one appears at this step, its sentence is plainer than the check's facts.
  const isNew = current && !current.isOutdated && current.title !== previous?.title;
  const visibleFacts = isNew ? current.says : '';
  return {
    step,
    title: `This breaks “${violation.property}”`,
    says: visibleFacts || describeViolationFacts(violation),
  };
}

/** Chooses the events that get a turning point. It prefers important kinds, then later events. */
function chooseEvents(
  events: readonly NotableEventAtMoment[],
  findingCount: number,
  hasNote: (step: number) => boolean,
  plannedFaults: readonly NotableEventAtMoment[] = [],
): NotableEventAtMoment[] {
  const rank = ({ kind }: NotableEvent) => notableEventKinds.indexOf(kind);
  const byPriority = events.toReversed().sort((one, other) => rank(one) - rank(other));

  const chosen = new Set<NotableEventAtMoment>();
  for (const event of byPriority) {
    const limit = event.kind === 'network' ? maxPointsWithNetwork : maxPoints;
    if (findingCount + chosen.size >= limit) break;
    // An event with nothing to add to its title only leads up to the next one.
    if (hasNote(event.moment.step) || explainEvent(event) !== '') chosen.add(event);
  }
  return events.filter((event) => chosen.has(event) || plannedFaults.includes(event));
}

export function buildTurningPoint(event: NotableEventAtMoment): TurningPoint {
  const { moment, title } = event;
  const says = explainEvent(event);
  return { step: moment.step, title, says: says === `${title}.` ? '' : says };
}

/** Returns what the title of an event leaves out, which may be nothing. */
function explainEvent({ kind, moment }: NotableEventAtMoment): string {
  const { lastStep, before, world, contradiction } = moment;
  if (kind === 'violation' && contradiction) return contradiction.says;
  if (!lastStep) return '';

  const { node = '' } = lastStep;
  const oldState = before.states[node];
  const newState = world.states[node];
  const wasLeader = oldState?.role === 'leader';
  const consequence = describeConsequence(before, world, undefined, moment.shows);
  if (endsInCrash(lastStep)) {
    const role = wasLeader ? `${node} was the leader.` : '';
    return [role, consequence, describeDiskFault(lastStep)].filter(Boolean).join(' ');
  }

  const phrases = oldState && newState ? listStepPhrases(lastStep, oldState, newState) : [];
  if (kind === 'fault') {
    // This is a restart, which is worth describing only if the node led or has lost data. The
    // phrases for a loss are "has lost…" and "has forgotten…", so their verb reveals it.
    const hasLostData = phrases.some(([verb]) => verb === 'have');
    return wasLeader || hasLostData ? narrateStep(moment).outcome : consequence;
  }

  if (consequence !== '') {
    const answers = phrases.filter(([verb]) => verb === 'answer');
    return answers.length > 0
      ? `${consequence} ${node} ${formatVerbPhrases(answers)}.`
      : consequence;
  }
  if (kind === 'election' && lastStep.act.type === 'timeout' && !countsVotes(world)) {
    return `${node} times out, and takes the lead without asking anybody.`;
  }
  return narrateStep(moment).outcome;
}

const eventNouns: Record<NotableEvent['kind'], readonly [one: string, several: string]> = {
  violation: ['contradiction', 'contradictions'],
  election: ['new leader', 'new leaders'],
  deletion: ['deletion of entries', 'deletions of entries'],
  fault: ['crash or restart', 'crashes or restarts'],
  commit: ['round of commits', 'rounds of commits'],
  network: ['change of the network', 'changes of the network'],
};

/** Describes the steps between two turning points. If there are many events, it counts them. */
function describeLeadUp(
  steps: readonly TraceStep[],
  events: readonly NotableEventAtMoment[],
): string {
  const eventByStep = new Map(events.map((event) => [event.moment.step, event]));
  const sentences = listLeadUpSentences(steps, eventByStep);
  const notes = steps.flatMap(notesOn);

  // Notes are never left out, so if the sentences are all notes, counting would save nothing.
  if (sentences.length <= Math.max(maxLeadUpSentences, notes.length)) {
    return [...new Set(sentences)].join(' ');
  }

  const kinds = steps.flatMap(({ step }) => eventByStep.get(step)?.kind ?? []);
  const counts: string[] = [];
  for (const kind of notableEventKinds) {
    const count = kinds.filter((each) => each === kind).length;
    const [singular, plural] = eventNouns[kind];
    if (count > 0) counts.push(`${count} ${count === 1 ? singular : plural}`);
  }
  const withCounts = counts.length > 0 ? `, with ${list(counts)}` : '';
  return [`${steps.length} steps lead up to this${withCounts}.`, ...new Set(notes)].join(' ');
}

/** Lists the notes on the steps, and a sentence for each event that no note covers. */
function listLeadUpSentences(
  steps: readonly TraceStep[],
  eventByStep: ReadonlyMap<number, NotableEventAtMoment>,
): string[] {
  const sentences: string[] = [];
  const seenTitles = new Set<string>();
  let isInNotedPrologue = false;
  for (const step of steps) {
    const notes = notesOn(step);
    sentences.push(...notes);

    // A note at the beginning of a prologue covers all its steps.
    isInNotedPrologue = step.prologue === true && (isInNotedPrologue || notes.length > 0);
    const event = eventByStep.get(step.step);
    if (!event || notes.length > 0 || isInNotedPrologue) continue;

    // "First" signals a jump back, because the reader has just read the title of a later event.
    if (sentences.length === 0) sentences.push(`First, ${formatTitleMidSentence(event)}.`);
    else if (seenTitles.has(event.title)) {
      sentences.push(`Once more, ${formatTitleMidSentence(event)}.`);
    } else sentences.push(`${event.title}.`);
    seenTitles.add(event.title);
  }
  return sentences;
}

/** Derives turning points from the events after a step alone, without notes or findings. */
export const deriveTurningPointsAfter = (
  start: number,
  moments: readonly Moment[],
): TurningPoint[] =>
  chooseEvents(listNotableEventsAfter(start, moments), 0, () => false).map(buildTurningPoint);

/** The turning point that shows the idea of a run best: the author's choice, or else the last. */
export const mainPointOf = (points: readonly TurningPoint[]): TurningPoint | undefined =>
  points.find(({ main }) => main) ?? points.at(-1);
