// Looks for a violation of linearizability in a trace (a recorded run): answers to clients that no
// order of their commands explains. If there is such a contradiction, the page of the run shows a
// picture of the requests and answers that prove it.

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

/** Returns undefined if some order of the commands explains all the answers. */
export const findClientContradiction = memoizePerTrace(
  (recorded): MinimalCounterexample | undefined => {
    const trace = normalizeTrace(recorded);
    const monitor = new LinearizabilityMonitor();
    const initialStates = listTraceMoments(trace)[0]?.world.states ?? {};
    for (const state of Object.values(initialStates)) monitor.start(state);

    for (const record of trace.steps) {
      const contradiction = monitor.see(toMonitorStep(identifyAnonymousCommands(trace, record)));
      if (contradiction) return contradiction;
    }
    return undefined;
  },
);

/**
 * The monitor treats a command without a client as unanswered, because a node's answer doesn't say
 * which request it is for. A whole trace does show that. So this returns a copy of the step in
 * which such a request has a client and a sequence number, and its completion has an answer.
 */
function identifyAnonymousCommands(trace: Trace, record: TraceStep): TraceStep {
  const { step, event, effects = [] } = record;

  const answers = listAnonymousWritesDoneAt(trace, step).map(
    ({ command, askedAt, node }): EffectRecord => {
      const emptyStore = {};
      const { result } = execute(emptyStore, command);
      const identity = inventIdentity(trace, askedAt);
      return { type: 'answer', command, applied: true, leaderId: node, result, ...identity };
    },
  );

  const withAnswers = { ...record, effects: [...effects, ...answers] };
  if (!event || !isAnonymousRequest(event)) return withAnswers;
  return { ...withAnswers, event: { ...event, ...inventIdentity(trace, step) } };
}

/** Lists only plain writes such as `x=1`, because their result does not depend on the store. */
function listAnonymousWritesDoneAt(trace: Trace, step: number) {
  // An exchange is a client's request, with what has become of it by this step.
  const exchanges = listTraceMoments(trace)[step]?.exchanges ?? [];
  return exchanges.filter(({ client, status, changedAt, askedAt, command }) => {
    const isJustDone = status === 'done' && changedAt === step;
    const wasAskedDuringRun = askedAt > 0;
    const isPlainWrite = !isRead(command) && !hasInformativeResult(command);
    return !client && isJustDone && wasAskedDuringRun && isPlainWrite;
  });
}

/** Numbers the anonymous requests 1, 2, 3, and so on, as if one client had sent them all. */
function inventIdentity(trace: Trace, requestStep: number) {
  const stepsSoFar = trace.steps.slice(0, requestStep);
  const sequence = stepsSoFar.filter(({ event }) => isAnonymousRequest(event)).length;
  return { client: 'a client', sequence };
}

function isAnonymousRequest(event: TraceStep['event']): boolean {
  const request = clientRequestIn(event);
  return request !== undefined && request.client === undefined;
}

function toMonitorStep(record: TraceStep) {
  const { step, event, effects = [] } = record;
  const withoutEvent = { step, effects: effects.map(effectFromRecord) };
  if (!event) return withoutEvent;
  // The monitor must know that a crash kept the node from finishing this event.
  if (crashesMidStep(record)) return { ...withoutEvent, interrupted: event };
  return { ...withoutEvent, event };
}

/** Returns the picture and its path, or an empty list if the run has no contradiction. */
export function generateContradictionFiles(trace: Trace): [file: string, svg: string][] {
  const contradiction = findClientContradiction(trace);
  if (!contradiction) return [];
  return [[contradictionFile(trace.header), renderHistorySvg(contradiction)]];
}

/** Returns the Markdown that shows the picture, or no lines if the run has no contradiction. */
export function renderContradictionImage(page: string, trace: Trace): readonly string[] {
  const contradiction = findClientContradiction(trace);
  if (!contradiction) return [];

  const file = pathBetween(page, contradictionFile(trace.header));
  const altText = `What the clients were told, with the number of each step: ${contradiction.reason}`;
  return [`![${escapeMarkdown(altText)}](${file})`];
}
