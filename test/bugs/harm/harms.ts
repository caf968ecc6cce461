// For each check that costs the points for safety without being a guarantee: a run in which breaking it does real harm.

import { clients } from './clients.ts';
import { disks } from './disks.ts';
import { elections } from './elections.ts';
import { followers } from './followers.ts';
import type { Harm } from './harm.ts';
import { leaders } from './leaders.ts';
import { leases } from './leases.ts';
import { members } from './members.ts';
import { snapshots } from './snapshots.ts';

export const harms: readonly Harm[] = [
  ...elections,
  ...leaders,
  ...followers,
  ...disks,
  ...clients,
  ...leases,
  ...snapshots,
  ...members,
];
