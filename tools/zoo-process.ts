// A worker process of `npm run zoo`. For each message from zoo.ts, it grades one faulty or correct
// node, and sends back the result.

import type { JobRequest } from './zoo.ts';
import { jobs } from './zoo.ts';

process.on('message', ({ job, position }: JobRequest) => {
  // The callback swallows the error that occurs if the parent has exited, such as after `| head`.
  process.send?.(jobs[job](position), undefined, undefined, () => undefined);
});
