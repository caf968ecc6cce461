// A command's process preloads this file (see stub-gradings.ts). It makes every pool of workers
// answer like stub-workers.ts, and append each job to a file, as a line of JSON.

import { appendFileSync } from 'node:fs';
import { Workers } from '../../../apps/grader/jobs/workers.ts';

Workers.prototype.run = async (job) => {
  const line = JSON.stringify(job, (_, value) =>
    value instanceof Map ? Object.fromEntries(value) : value,
  );
  appendFileSync(process.env.TESTS_JOBS_FILE, `${line}\n`);

  // The grader is loaded this late so that other preloaded files can still patch it.
  const { answerJob } = await import('./stub-workers.ts');
  return answerJob(job);
};
