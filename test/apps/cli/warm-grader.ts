// Grades on threads that all tests of a process share, because a new thread takes longer to warm up than to grade a small chapter.

import test from 'tape';
import { Workers } from '../../../apps/grader/workers.ts';
import { outcomeOf } from './solutions.ts';

const workers = new Workers();
test.onFinish(() => workers.stop());

/** What `npm run grade` makes of these arguments. The threads don't see a change to `process.env`. */
export const graded = (...args: string[]) => outcomeOf(args, workers);
