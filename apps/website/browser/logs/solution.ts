// Has worker.ts analyze a set of logs, or generate a practice problem, in the background. Each
// request gets a new worker, because terminating the old one is how its search is canceled.

import { useLayoutEffect, useState } from 'preact/hooks';
import type { LogsRequest, LogsSolution } from './worker.ts';

/**
 * The bundled code of worker.ts. The website's build inlines it, because a page that was opened
 * from a disk may not load a worker's file.
 */
declare const WORKER: string;

const workerUrl = URL.createObjectURL(new Blob([WORKER], { type: 'text/javascript' }));

/**
 * While `isWorking` is true, the solution belongs to an earlier request, if there was one.
 * Afterward, it is undefined only if the worker has failed.
 */
export function useLogsSolution(request: LogsRequest) {
  const requestKey = JSON.stringify(request);
  const [latest, setLatest] = useState<{ requestKey: string; solution?: LogsSolution }>();

  useLayoutEffect(() => {
    const worker = new Worker(workerUrl);
    worker.onmessage = ({ data }: MessageEvent<LogsSolution>) =>
      setLatest({ requestKey, solution: data });
    worker.onerror = () => setLatest({ requestKey });
    worker.postMessage(request);
    return () => worker.terminate();
  }, [requestKey]);

  return { solution: latest?.solution, isWorking: latest?.requestKey !== requestKey };
}
