// Loads the invitations of a chapter when a page shows one of its runs.

import type { Invitations } from '../../lib/chapter/invitation.ts';

const files: Record<string, () => Promise<{ invitations: Invitations }>> = {
  '01-roles': () => import('../01-roles/teaching/invitations.ts'),
  '02-terms': () => import('../02-terms/teaching/invitations.ts'),
  '04-replication': () => import('../04-replication/teaching/invitations.ts'),
  '05-conflict-backoff': () => import('../05-conflict-backoff/teaching/invitations.ts'),
  '06-partitions': () => import('../06-partitions/teaching/invitations.ts'),
  '07-prevote': () => import('../07-prevote/teaching/invitations.ts'),
  '09-clients': () => import('../09-clients/teaching/invitations.ts'),
  '11-membership': () => import('../11-membership/teaching/invitations.ts'),
  '14-operations': () => import('../14-operations/teaching/invitations.ts'),
};

export const invitationsIn = async (chapter: string): Promise<Invitations> =>
  (await files[chapter]?.())?.invitations ?? {};
