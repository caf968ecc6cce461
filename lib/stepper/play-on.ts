// Lets the cluster run by itself after a reader's move: for one step, or until something new happens.

import { logOf } from '../node/log.ts';
import type { Moment } from '../presentation/moment/moment.ts';
import {
  findNextStatusChange,
  describeLastingStatus,
  clusterStatusTitle,
} from '../presentation/narrator/cluster-status.ts';
import { isUneventful } from '../presentation/narrator/turning-points.ts';
import type { LoadedRun } from './loaded-run.ts';
import type { Continuation, InteractiveRun } from './interactive-run.ts';

/** Every key replays the whole run, so a run must not grow without end. */
const maxStepsAfterMove = 500;
/** A leader of five nodes takes 9 steps for each heartbeat, so this covers several election timeouts. */
const stepsToLookAhead = 200;

interface PlayedOn {
  /** Undefined if the run stays as it is. The notice then says why. */
  readonly stage?: InteractiveRun;
  readonly notice?: string | undefined;
}

export function playOn(
  { trace }: LoadedRun,
  { movedAt, play }: Continuation,
  until: 'next step' | 'news',
): PlayedOn {
  const last = trace.steps.length;
  const left = movedAt + maxStepsAfterMove - last;
  if (left <= 0) {
    return {
      notice: `The cluster pauses ${maxStepsAfterMove} steps after your last move. m makes another.`,
    };
  }
  const ahead = play(until === 'news' ? Math.min(left, stepsToLookAhead) : 1);
  const { scene } = ahead.stage;
  const end = scene.trace.steps.length;
  if (end === last) {
    return {
      stage: withStanding(ahead.stage, 0),
      notice: 'No message or timer is due. m makes a move.',
    };
  }
  const stop =
    until === 'news'
      ? (findNews(scene, movedAt, last) ?? findNextStatusChange(scene.known, last))
      : end;
  if (stop === undefined && !ahead.thrown) {
    return {
      stage: withStanding(play(0).stage, end - last),
      notice: 'Nothing new happens. m makes a move.',
    };
  }
  const { stage, thrown } = stop === undefined || stop === end ? ahead : play(stop - last);
  return { stage, notice: thrown ?? sayStallEnds(stage.scene, last) };
}

/** The step of the next turning point, or else of the next thing that a node has not yet done since the move. */
function findNews(
  { moments, known }: LoadedRun,
  movedAt: number,
  last: number,
): number | undefined {
  const starred = moments.find(({ step, point }) => step > last && point);
  if (starred) return starred.step;
  const seen = new Set(
    known
      .slice(movedAt, last + 1)
      .filter(isNotable)
      .map(repetitionKey),
  );
  return known.slice(last + 1).find((each) => isNotable(each) && !seen.has(repetitionKey(each)))
    ?.step;
}

const isNotable = (moment: Moment) => !isUneventful(moment);

/** Equal for steps that repeat each other. It leaves out the term, because a node that is cut off may run for one term after another. */
function repetitionKey({ lastStep: happened, world }: Moment): string {
  const { node = '', event, effects = [] } = happened ?? {};
  const { role, log, commitIndex } = world.states[node] ?? {};
  return [
    node,
    event?.type,
    role,
    log && logOf({ log }).lastIndex,
    commitIndex,
    ...effects.map(({ type }) => type),
  ].join();
}

/** A notice has only one line, so the last step becomes a turning point that says where the cluster stands. */
function withStanding(stage: InteractiveRun, stepsAhead: number): InteractiveRun {
  const { moments, known } = stage.scene;
  const [moment, now] = [moments.at(-1), known.at(-1)];
  if (!moment || !now) return stage;
  const { step, point = { step, title: clusterStatusTitle, says: '' } } = moment;
  const says = `${point.says} ${describeLastingStatus(now.world, stepsAhead)}`.trim();
  const told = moments.with(-1, { ...moment, point: { ...point, says } });
  return { ...stage, scene: { ...stage.scene, moments: told } };
}

/** Only a script holds back a node whose disk stalls, so the write finishes once the cluster runs by itself. */
function sayStallEnds({ known }: LoadedRun, last: number): string | undefined {
  const [node] =
    Object.entries(known[last]?.diskFaults ?? {}).find(
      ([id, { type }]) => type === 'stalls' && !known.at(-1)?.diskFaults[id],
    ) ?? [];
  return node && `${node}'s slow write has finished. Only the recorded run keeps its disk stalled.`;
}
