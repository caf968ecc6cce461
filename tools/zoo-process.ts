// Grades entries in a process of `npm run zoo`, which names them one by one.

import type { NumberedJob } from './zoo.ts';
import { jobs } from './zoo.ts';

process.on('message', ({ job, place }: NumberedJob) => {
  // If nobody listens anymore, for example after `| head`, there is nothing to report.
  process.send?.(jobs[job](place), undefined, undefined, () => undefined);
});
