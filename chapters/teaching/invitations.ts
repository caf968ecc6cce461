// Loads what a reader can try in a chapter's interactive figures: invitations, which suggest small
// experiments, and switches, which turn a rule off. The imports are lazy, so that a page loads only
// the file of the chapter whose run it shows.

import type { Invitations, Switches } from '../../lib/chapter/invitation.ts';

interface FigureExtras {
  readonly invitations: Invitations;
  readonly switches: Switches;
}

const loaders: Record<string, () => Promise<Partial<FigureExtras>>> = {
  '01-roles': () => import('../01-roles/teaching/invitations.ts'),
  '02-terms': () => import('../02-terms/teaching/invitations.ts'),
  '03-voting': () => import('../03-voting/teaching/invitations.ts'),
  '04-replication': () => import('../04-replication/teaching/invitations.ts'),
  '05-conflict-backoff': () => import('../05-conflict-backoff/teaching/invitations.ts'),
  '06-partitions': () => import('../06-partitions/teaching/invitations.ts'),
  '07-prevote': () => import('../07-prevote/teaching/invitations.ts'),
  '08-persistence': () => import('../08-persistence/teaching/invitations.ts'),
  '09-clients': () => import('../09-clients/teaching/invitations.ts'),
  '10-snapshots': () => import('../10-snapshots/teaching/invitations.ts'),
  '11-membership': () => import('../11-membership/teaching/invitations.ts'),
  '12-paxos': () => import('../12-paxos/teaching/invitations.ts'),
  '13-database': () => import('../13-database/teaching/invitations.ts'),
  '14-operations': () => import('../14-operations/teaching/invitations.ts'),
};

export async function invitationsIn(chapter: string): Promise<FigureExtras> {
  const extras = await loaders[chapter]?.();
  return { invitations: extras?.invitations ?? {}, switches: extras?.switches ?? {} };
}
