// The moments of a run that matter: those that its author has named, or else those at which something important happens.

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

/** More would not be a story. A change of the network only leads up to something, so it gets a point only in a run with few. */
const mostPoints = { all: 5, withNetwork: 2 };
/** A run with up to this many faults is about them, so each gets an extra point. */
const mostFaults = 10;
/** More sentences would not be read. */
const mostPassed = 6;

/** Of the point at the last step, if nothing of note happens there. */
export const runEndTitle = 'The run ends';

/** In their order. The first sets up the story. */
export function listTurningPoints(trace: Trace, moments: readonly Moment[]): TurningPoint[] {
  const { turningPoints = [] } = trace.header;
  const named = turningPoints.filter(
    ({ step }, place) => step < moments.length && step > (turningPoints[place - 1]?.step ?? -1),
  );
  if (!isFromApi(trace)) return named.length > 0 ? named : deriveTurningPoints(trace, moments);
  const numbered = { ...trace, steps: withNumberedNotes(trace.steps) };
  return named.length > 0 ? withNotes(named, numbered) : deriveTurningPoints(numbered, moments);
}

/** A note is told in the next scene, where it may no longer be true. So it names its step, unless a loop repeats it: then a scene tells it once. */
function withNumberedNotes(steps: readonly TraceStep[]): TraceStep[] {
  const counts = new Map<string | undefined, number>();
  for (const { note } of steps) counts.set(note, (counts.get(note) ?? 0) + 1);
  return steps.map((step) => {
    if (!step.note) return step;
    const label = (counts.get(step.note) ?? 0) > mostPassed ? '' : `Step ${step.step}: `;
    return { ...step, note: label + step.note.replace(/[\p{L}\d]$/u, '$&.') };
  });
}

/** The turning points of our own scripts retell their notes. Those of a user's script may not. */
export const isFromApi = ({ header }: Trace): boolean => header.scenario === 'recorded';

/** Each point begins with the notes since the one before it. Notes after the last point get one at the end of the run. */
function withNotes(points: readonly TurningPoint[], { steps }: Trace): TurningPoint[] {
  const end = { step: steps.length, title: runEndTitle, says: '' };
  return [...points, end].flatMap((point, place) => {
    const since = steps.slice(points[place - 1]?.step ?? 0, point.step);
    const says = [...new Set([...since.flatMap(({ note }) => note ?? []), point.says])];
    return point === end && says.length === 1 ? [] : { ...point, says: says.join(' ').trim() };
  });
}

const notesOn = ({ note, question }: TraceStep) => [note ?? [], question?.answer ?? []].flat();

/**
 * The turning points of a run whose author has named none: what a test has found, and the most important events. Each also tells
 * what has led up to it: the notes on the steps, and the events that have no turning point of their own. With `from`, the story
 * opens at that step.
 */
export function deriveTurningPoints(
  trace: Trace,
  plain: readonly Moment[],
  from?: number,
): TurningPoint[] {
  const { steps, header } = trace;
  const moments = markViolation(plain, header.violation);
  const findings = listFindingPoints(trace, moments).filter(({ step }) => step > (from ?? -1));
  const start =
    from ?? openingOf(steps, Math.min(steps.length, ...findings.map(({ step }) => step)) - 1);
  const atFirst = findings.find(({ step }) => step === 0)?.says;
  const turns = listNotableEventsAfter(
    start,
    moments,
    findings.map(({ step }) => step),
  );
  const hasNote = (step: number) => steps.slice(step - 1, step).flatMap(notesOn).length > 0;
  const faults = turns.filter(({ kind }) => kind === 'fault' || kind === 'network');
  // A test's run is about its findings, and nobody has planned the faults in a log.
  const planned = header.findings || header.log || faults.length > mostFaults ? [] : faults;
  const chosen = chosenFrom(turns, findings.length, hasNote, planned).map((turn, place, all) => {
    const { kind, moment } = turn;
    const since = steps.slice(all[place - 1]?.moment.step ?? start, moment.step);
    const folded = since.slice(since.findLastIndex(({ prologue }) => !prologue) + 1);
    // An author's note on the step says it better, and so does one on the prologue that ends in a commit or an election.
    const isTold =
      kind === 'commit' || kind === 'election'
        ? [...folded, moment].some(({ step }) => hasNote(step))
        : hasNote(moment.step);
    if (!isTold || kind === 'violation') return buildTurningPoint(turn);
    return { ...buildTurningPoint(turn), says: '' };
  });
  const later = [...findings, ...chosen]
    .filter(({ step }) => step > 0)
    .sort((one, other) => one.step - other.step);
  const rest = moments.slice((later.at(-1)?.step ?? start) + 1, steps.length + 1);
  const isNews = (moment: Moment) =>
    planned.length === 0 || hasNote(moment.step) || !isUneventful(moment);
  if (rest.some(isNews)) later.push({ step: steps.length, title: runEndTitle, says: '' });
  return [
    {
      step: start,
      title: 'How things stand',
      says: atFirst ?? sayPassed(steps.slice(0, start), []),
    },
    ...later.map((point, place) => {
      const since = steps.slice(later[place - 1]?.step ?? start, point.step - 1);
      const own = steps.slice(point.step - 1, point.step).flatMap(notesOn);
      const passed = sayPassed(since, turns);
      const turn = turns.find(({ moment }) => moment.step === point.step);
      const resumes = turn && passed !== '' && own.length === 0;
      const says = [passed, ...own, resumes ? sayAfterOthers(turn, point.says) : point.says];
      return { ...point, says: says.filter(Boolean).join(' ') };
    }),
  ];
}

/** Routine, or a timeout after which a leader still leads, as when it checks its quorum. */
export function isUneventful(moment: Moment): boolean {
  const { act, node = '' } = moment.lastStep ?? {};
  const leads = [moment.before, moment.world].every(
    ({ states }) => states[node]?.role === 'leader',
  );
  return (act?.type === 'timeout' && leads) || narrateStep(moment).isRoutine;
}

/** The title of a violation names no node, so an A at its start is an article. */
const inSentence = ({ kind, title, moment }: NotableEventAtMoment): string =>
  toMidSentenceCase(title, kind === 'violation' ? [] : moment.world.nodes);

/** Leads back to an event from what came before it. Only the title tells of a fault, so that is said again. */
function sayAfterOthers(turn: NotableEventAtMoment, says: string): string {
  const { kind, moment } = turn;
  const { lastStep: happened, world } = moment;
  if (kind === 'fault' && happened && endsInCrash(happened)) {
    return `Then ${happened.node} goes down. ${says}`.trim();
  }
  if (kind === 'fault' || kind === 'network') return `Then ${inSentence(turn)}. ${says}`.trim();
  return kind === 'election' && says !== '' ? `Then ${toMidSentenceCase(says, world.nodes)}` : says;
}

/** A story opens after the prologue, and after the faults right before and after that. It opens at `latest` at the latest. */
function openingOf(steps: readonly TraceStep[], latest: number): number {
  const isFault = ({ act }: TraceStep) => ['partition', 'cut', 'crash'].includes(act.type);
  let start = 0;
  for (const leadsUp of [isFault, ({ prologue }: TraceStep) => prologue, isFault]) {
    for (let next = steps[start]; start < latest && next && leadsUp(next); next = steps[start]) {
      start++;
    }
  }
  return start;
}

/** What a test has found, with one point for each step. */
export function listFindingPoints(
  { header, steps }: Trace,
  moments: readonly Moment[],
): TurningPoint[] {
  const { violation, findings = [] } = header;
  const all = [...findings];
  if (violation) {
    const { step } = violation.later;
    const [before, now] = [step - 1, step].map((each) => moments[each]?.contradiction);
    // What a reader can see in the picture is plainer than the facts of a check.
    const plainer = now && !now.isOutdated && now.title !== before?.title && now.says;
    all.unshift({
      step,
      title: `This breaks “${violation.property}”`,
      says: plainer || describeViolationFacts(violation),
    });
  }
  const byStep = new Map<number, TurningPoint>();
  for (const each of all.filter(({ step }) => step <= steps.length)) {
    const first = byStep.get(each.step);
    // A verdict may quote the violation.
    const says =
      !first || each.says.includes(first.says) ? each.says : `${first.says} ${each.says}`.trim();
    byStep.set(each.step, { ...(first ?? each), says });
  }
  return [...byStep.values()];
}

/** Of too many, the more important and the later ones stay. An event of which there is nothing more to say only leads up to the next. */
function chosenFrom(
  turns: readonly NotableEventAtMoment[],
  taken: number,
  hasNote: (step: number) => boolean,
  planned: readonly NotableEventAtMoment[] = [],
): NotableEventAtMoment[] {
  const rank = ({ kind }: NotableEvent) => notableEventKinds.indexOf(kind);
  const kept = new Set<NotableEventAtMoment>();
  for (const turn of turns.toReversed().sort((one, other) => rank(one) - rank(other))) {
    if (taken + kept.size >= (turn.kind === 'network' ? mostPoints.withNetwork : mostPoints.all)) {
      break;
    }
    if (hasNote(turn.moment.step) || sayWhy(turn) !== '') kept.add(turn);
  }
  return turns.filter((turn) => kept.has(turn) || planned.includes(turn));
}

export function buildTurningPoint(turn: NotableEventAtMoment): TurningPoint {
  const { moment, title } = turn;
  const says = sayWhy(turn);
  return { step: moment.step, title, says: says === `${title}.` ? '' : says };
}

/** What the title of an event leaves out. */
function sayWhy({ kind, moment }: NotableEventAtMoment): string {
  const { lastStep: happened, before, world, contradiction } = moment;
  if (kind === 'violation' && contradiction) return contradiction.says;
  if (!happened) return '';
  const { node = '' } = happened;
  const was = before.states[node];
  const is = world.states[node];
  const why = describeConsequence(before, world, undefined, moment.shows);
  if (endsInCrash(happened)) {
    const led = was?.role === 'leader' && `${node} was the leader.`;
    return [led, why, describeDiskFault(happened)].filter(Boolean).join(' ');
  }
  const phrases = was && is ? listStepPhrases(happened, was, is) : [];
  // That a node comes back as a follower is news only if it has led, or has lost something.
  if (kind === 'fault') {
    return was?.role === 'leader' || phrases.some(([verb]) => verb === 'have')
      ? narrateStep(moment).outcome
      : why;
  }
  if (kind === 'election' && happened.act.type === 'timeout' && why === '' && !countsVotes(world)) {
    return `${node} times out, and takes the lead without asking anybody.`;
  }
  if (why === '') return narrateStep(moment).outcome;
  const answers = phrases.filter(([verb]) => verb === 'answer');
  return answers.length > 0 ? `${why} ${node} ${formatVerbPhrases(answers)}.` : why;
}

const counted: Record<NotableEvent['kind'], readonly [one: string, several: string]> = {
  violation: ['contradiction', 'contradictions'],
  election: ['new leader', 'new leaders'],
  deletion: ['deletion of entries', 'deletions of entries'],
  fault: ['crash or restart', 'crashes or restarts'],
  commit: ['round of commits', 'rounds of commits'],
  network: ['change of the network', 'changes of the network'],
};

/** The notes on some steps, and the events among them that no note tells of. Too many events are only counted. */
function sayPassed(steps: readonly TraceStep[], turns: readonly NotableEventAtMoment[]): string {
  const turnAt = new Map(turns.map((turn) => [turn.moment.step, turn]));
  let isTold = false;
  const told: string[] = [];
  const titles = new Set<string>();
  for (const step of steps) {
    const notes = notesOn(step);
    // A note at the beginning of a prologue tells of all its steps.
    isTold = step.prologue === true && (isTold || notes.length > 0);
    const turn = turnAt.get(step.step);
    told.push(...notes);
    if (notes.length > 0 || isTold || !turn) continue;
    const { title } = turn;
    // The reader has just read the title of a later event.
    if (told.length === 0) told.push(`First, ${inSentence(turn)}.`);
    else told.push(titles.has(title) ? `Once more, ${inSentence(turn)}.` : `${title}.`);
    titles.add(title);
  }
  const allNotes = steps.flatMap(notesOn);
  if (told.length <= Math.max(mostPassed, allNotes.length)) return [...new Set(told)].join(' ');
  const kinds = steps.flatMap(({ step }) => turnAt.get(step)?.kind ?? []);
  const counts = notableEventKinds.flatMap((kind) => {
    const { length } = kinds.filter((each) => each === kind);
    return length === 0 ? [] : `${length} ${counted[kind][length === 1 ? 0 : 1]}`;
  });
  const count = `${steps.length} steps lead up to this${counts.length > 0 ? `, with ${list(counts)}` : ''}.`;
  return [count, ...new Set(allNotes)].join(' ');
}

/** The turning points that follow from what happens after a step. */
export const deriveTurningPointsAfter = (
  start: number,
  moments: readonly Moment[],
): TurningPoint[] =>
  chosenFrom(listNotableEventsAfter(start, moments), 0, () => false).map(buildTurningPoint);

/** The one that shows the idea of a run best. */
export const mainPointOf = (points: readonly TurningPoint[]): TurningPoint | undefined =>
  points.find(({ main }) => main) ?? points.at(-1);
