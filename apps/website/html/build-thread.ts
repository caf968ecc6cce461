// The worker thread in which `notebook` builds the website. Its data is the folder to build in.

import { workerData } from 'node:worker_threads';
import { buildSite } from './site.ts';

await buildSite(workerData as string);
