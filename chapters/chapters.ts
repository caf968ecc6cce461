// Every chapter of the book, in reading order.

import type { Chapter } from '../lib/chapter/scenario.ts';
import { chapter as roles } from './01-roles/teaching/chapter.ts';
import { chapter as terms } from './02-terms/teaching/chapter.ts';
import { chapter as voting } from './03-voting/teaching/chapter.ts';
import { chapter as replication } from './04-replication/teaching/chapter.ts';
import { chapter as conflictBackoff } from './05-conflict-backoff/teaching/chapter.ts';
import { chapter as partitions } from './06-partitions/teaching/chapter.ts';
import { chapter as preVote } from './07-prevote/teaching/chapter.ts';
import { chapter as persistence } from './08-persistence/teaching/chapter.ts';
import { chapter as clients } from './09-clients/teaching/chapter.ts';
import { chapter as snapshots } from './10-snapshots/teaching/chapter.ts';
import { chapter as membership } from './11-membership/teaching/chapter.ts';
import { chapter as paxos } from './12-paxos/teaching/chapter.ts';
import { chapter as database } from './13-database/teaching/chapter.ts';
import { chapter as operations } from './14-operations/teaching/chapter.ts';

export const chapters: readonly Chapter[] = [
  roles,
  terms,
  voting,
  replication,
  conflictBackoff,
  partitions,
  preVote,
  persistence,
  clients,
  snapshots,
  membership,
  paxos,
  database,
  operations,
];

/** Those that add rules. Each has an exercise, and can be graded. */
export const gradedChapters = chapters.filter(({ rulesFrom }) => !rulesFrom);
