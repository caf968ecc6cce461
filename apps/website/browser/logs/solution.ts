// Asks the worker. Each question gets its own, so that a newer question can end the search for an older one.

import { useLayoutEffect, useState } from 'preact/hooks';
import type { LogsRequest, LogsSolution } from './worker.ts';

/** The code of the worker. A page that was opened from a disk may not load it from a file. */
declare const WORKER: string;

const script = URL.createObjectURL(new Blob([WORKER], { type: 'text/javascript' }));

/** While it `isWorking`, the solution is that of an earlier question. Afterward, it is missing only if the worker has failed. */
export function useLogsSolution(question: LogsRequest) {
  const asked = JSON.stringify(question);
  const [latest, setLatest] = useState<{ asked: string; solution?: LogsSolution }>();
  useLayoutEffect(() => {
    const worker = new Worker(script);
    worker.onmessage = ({ data }: MessageEvent<LogsSolution>) =>
      setLatest({ asked, solution: data });
    worker.onerror = () => setLatest({ asked });
    worker.postMessage(question);
    return () => worker.terminate();
  }, [asked]);
  return { solution: latest?.solution, isWorking: latest?.asked !== asked };
}
