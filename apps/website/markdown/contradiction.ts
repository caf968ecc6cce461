// Draws what clients were told in a run, if no order of their commands explains it.

import type { MinimalCounterexample } from '../../../lib/checks/linearizability/counterexample.ts';
import { LinearizabilityMonitor } from '../../../lib/checks/linearizability/monitor.ts';
import type { Trace, TraceStep } from '../../../lib/trace/trace.ts';
import { crashesWithin, effectOf, onceForEach } from '../../../lib/trace/trace.ts';
import { historyPicture } from '../../../lib/story/diagram/history.ts';
import { contradictionFile, pathBetween } from './links.ts';
import { markdown } from '../../../lib/story/walkthrough/markdown.ts';

/** What clients contradict each other in; undefined when some order explains all their answers. */
export const contradictionIn = onceForEach(({ steps }): MinimalCounterexample | undefined => {
  const watch = new LinearizabilityMonitor();
  for (const step of steps) {
    const found = watch.see(seenIn(step));
    if (found) return found;
  }
  return undefined;
});

/** A recorded step, as clients see it. */
const seenIn = (record: TraceStep) => {
  const { step, event, effects = [] } = record;
  return {
    step,
    effects: effects.map(effectOf),
    ...(event && (crashesWithin(record) ? { interrupted: event } : { event })),
  };
};

/** The picture of a contradiction with its path, if there is one. */
export function contradictionFiles(trace: Trace): [file: string, svg: string][] {
  const found = contradictionIn(trace);
  return found ? [[contradictionFile(trace.header), historyPicture(found)]] : [];
}

/** The lines of a page that show the picture, if there is one. */
export function contradictionLines(page: string, trace: Trace): readonly string[] {
  const found = contradictionIn(trace);
  if (!found) return [];
  const file = pathBetween(page, contradictionFile(trace.header));
  const says = `What the clients were told, with the number of each step: ${found.reason}`;
  return [`![${markdown(says)}](${file})`];
}
