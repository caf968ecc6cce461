// Draws what clients were told in a run, if no order of their commands explains it.

import type { MinimalCounterexample } from '../../../lib/checks/linearizability/counterexample.ts';
import { LinearizabilityMonitor } from '../../../lib/checks/linearizability/monitor.ts';
import { clientRequestIn } from '../../../lib/checks/operation.ts';
import { execute, isRead } from '../../../lib/node/key-value.ts';
import { listTraceMoments } from '../../../lib/presentation/moment/moment.ts';
import { normalizeTrace } from '../../../lib/trace/readable.ts';
import { hasInformativeResult } from '../../../lib/trace/format-values.ts';
import type { EffectRecord, Trace, TraceStep } from '../../../lib/trace/trace.ts';
import { crashesMidStep, effectFromRecord, memoizePerTrace } from '../../../lib/trace/trace.ts';
import { renderHistorySvg } from '../../../lib/presentation/diagram/history.ts';
import { contradictionFile, pathBetween } from './links.ts';
import { escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

/** What clients contradict each other in; undefined when some order explains all their answers. */
export const findClientContradiction = memoizePerTrace(
  (recorded): MinimalCounterexample | undefined => {
    const trace = normalizeTrace(recorded);
    const watch = new LinearizabilityMonitor();
    for (const state of Object.values(listTraceMoments(trace)[0]?.world.states ?? {})) {
      watch.start(state);
    }
    for (const step of trace.steps) {
      const found = watch.see(seenIn(withNames(trace, step)));
      if (found) return found;
    }
    return undefined;
  },
);

/**
 * The monitor takes a command without a client to be unanswered, because a node's answer doesn't say which request it is for.
 * Here we know that, so the command gets a client and a number. Only a plain write has a result that is known without being told.
 */
function withNames(trace: Trace, record: TraceStep): TraceStep {
  const { step, event, effects = [] } = record;
  const nameAt = (askedAt: number) => ({
    client: 'a client',
    sequence: trace.steps.slice(0, askedAt).filter((each) => isUnnamed(each.event)).length,
  });
  const done = (listTraceMoments(trace)[step]?.exchanges ?? []).filter(
    ({ client, status, changedAt, askedAt, command }) =>
      !client &&
      status === 'done' &&
      changedAt === step &&
      askedAt > 0 &&
      !isRead(command) &&
      !hasInformativeResult(command),
  );
  const answers = done.map(({ command, askedAt, node }): EffectRecord => {
    const { result } = execute({}, command);
    return { type: 'answer', command, applied: true, leaderId: node, result, ...nameAt(askedAt) };
  });
  return {
    ...record,
    ...(event && isUnnamed(event) && { event: { ...event, ...nameAt(step) } }),
    effects: [...effects, ...answers],
  };
}

function isUnnamed(event: TraceStep['event']): boolean {
  const request = clientRequestIn(event);
  return request !== undefined && request.client === undefined;
}

/** A recorded step, as clients see it. */
const seenIn = (record: TraceStep) => {
  const { step, event, effects = [] } = record;
  return {
    step,
    effects: effects.map(effectFromRecord),
    ...(event && (crashesMidStep(record) ? { interrupted: event } : { event })),
  };
};

/** The picture of a contradiction with its path, if there is one. */
export function generateContradictionFiles(trace: Trace): [file: string, svg: string][] {
  const found = findClientContradiction(trace);
  return found ? [[contradictionFile(trace.header), renderHistorySvg(found)]] : [];
}

/** The lines of a page that show the picture, if there is one. */
export function renderContradictionImage(page: string, trace: Trace): readonly string[] {
  const found = findClientContradiction(trace);
  if (!found) return [];
  const file = pathBetween(page, contradictionFile(trace.header));
  const says = `What the clients were told, with the number of each step: ${found.reason}`;
  return [`![${escapeMarkdown(says)}](${file})`];
}
