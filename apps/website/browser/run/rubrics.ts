// Gives a chapter its rubric, which says how a node is graded. The browser's copy of `chapters`
// comes without the rubrics (see apps/website/html/bundle.ts), because their checks and trials are
// large, and a lesson's figures need none of them. So only code that is loaded on demand may import
// this file.

import { rubric as roles } from '../../../../chapters/01-roles/teaching/rubric.ts';
import { rubric as terms } from '../../../../chapters/02-terms/teaching/rubric.ts';
import { rubric as voting } from '../../../../chapters/03-voting/teaching/rubric.ts';
import { rubric as replication } from '../../../../chapters/04-replication/teaching/rubric.ts';
import { rubric as conflictBackoff } from '../../../../chapters/05-conflict-backoff/teaching/rubric.ts';
import { rubric as partitions } from '../../../../chapters/06-partitions/teaching/rubric.ts';
import { rubric as preVote } from '../../../../chapters/07-prevote/teaching/rubric.ts';
import { rubric as persistence } from '../../../../chapters/08-persistence/teaching/rubric.ts';
import { rubric as clients } from '../../../../chapters/09-clients/teaching/rubric.ts';
import { rubric as snapshots } from '../../../../chapters/10-snapshots/teaching/rubric.ts';
import { rubric as membership } from '../../../../chapters/11-membership/teaching/rubric.ts';
import { rubric as paxos } from '../../../../chapters/12-paxos/teaching/rubric.ts';
import { rubric as database } from '../../../../chapters/13-database/teaching/rubric.ts';
import type { Rubric } from '../../../../lib/chapter/rubric.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';

const rubricsByChapter: Readonly<Record<string, Rubric>> = {
  '01-roles': roles,
  '02-terms': terms,
  '03-voting': voting,
  '04-replication': replication,
  '05-conflict-backoff': conflictBackoff,
  '06-partitions': partitions,
  '07-prevote': preVote,
  '08-persistence': persistence,
  '09-clients': clients,
  '10-snapshots': snapshots,
  '11-membership': membership,
  '12-paxos': paxos,
  '13-database': database,
  '14-operations': membership,
};

export function withRubric(chapter: Chapter): Chapter {
  const rubric = rubricsByChapter[chapter.name];
  if (!rubric) throw new Error(`chapter ${chapter.name} has no rubric`);
  return { ...chapter, rubric };
}
