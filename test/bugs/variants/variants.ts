// Every correct variant.

import type { Variant } from '../bug.ts';
import { clients } from './clients.ts';
import { committing } from './committing.ts';
import { elections } from './elections.ts';
import { hints } from './hints.ts';
import { members } from './members.ts';
import { messages } from './messages.ts';
import { others } from './others.ts';
import { persistence } from './persistence.ts';
import { snapshots } from './snapshots.ts';
import { released } from './released.ts';
import { sending } from './sending.ts';
import { unfinishedTasks } from './unfinished-tasks.ts';

export const variants: readonly Variant[] = [
  ...elections,
  ...sending,
  ...released,
  ...hints,
  ...committing,
  ...messages,
  ...persistence,
  ...clients,
  ...snapshots,
  ...members,
  ...others,
  ...unfinishedTasks,
];
