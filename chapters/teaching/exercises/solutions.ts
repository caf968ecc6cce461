// The reference solution of each chapter's exercise: everything that the chapter's file of rules
// exports, by the chapter's name. The exercises are generated from these modules.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import * as chapter1 from '../../01-roles/roles.ts';
import * as chapter2 from '../../02-terms/terms.ts';
import * as chapter3 from '../../03-voting/voting.ts';
import * as chapter4 from '../../04-replication/replication.ts';
import * as chapter5 from '../../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../../06-partitions/partitions.ts';
import * as chapter7 from '../../07-prevote/prevote.ts';
import * as chapter8 from '../../08-persistence/persistence.ts';
import * as chapter9 from '../../09-clients/clients.ts';
import * as chapter10 from '../../10-snapshots/snapshots.ts';
import * as chapter11 from '../../11-membership/membership.ts';
import * as chapter12 from '../../12-paxos/paxos.ts';
import * as chapter13 from '../../13-database/database.ts';

export const solutions: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  '01-roles': chapter1,
  '02-terms': chapter2,
  '03-voting': chapter3,
  '04-replication': chapter4,
  '05-conflict-backoff': chapter5,
  '06-partitions': chapter6,
  '07-prevote': chapter7,
  '08-persistence': chapter8,
  '09-clients': chapter9,
  '10-snapshots': chapter10,
  '11-membership': chapter11,
  '12-paxos': chapter12,
  '13-database': chapter13,
};

/** What a chapter's file of rules exports. */
export const exportsOf = (chapter: Chapter): Readonly<Record<string, unknown>> =>
  chapter.exports ?? solutions[chapter.name] ?? {};
