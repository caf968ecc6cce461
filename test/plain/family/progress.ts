// How a node of the family that has its own state machine keeps on disk how far it has come (thesis §3.8).

import type { Server } from './server.ts';
import type { State } from './state.ts';

type Progress = Partial<Pick<State, 'commitIndex' | 'lastApplied' | 'machine' | 'sessions'>>;

/** Comes last in a step, when the entries are on disk. */
export function saveProgress(server: Server, before: State): void {
  const { commitIndex, lastApplied, machine, sessions } = server.me;
  const { alsoSaves } = server.design;
  if (!machine) return;
  if (alsoSaves === 'commitIndex' && commitIndex > before.commitIndex)
    server.writeApart({ commitIndex });
  if (alsoSaves === 'machine' && lastApplied > before.lastApplied)
    server.writeApart({ lastApplied, machine, ...(sessions && { sessions }) });
}

/** After a crash. The snapshot may be newer than what was saved here. */
export function resumeProgress({ me }: Server, saved: Progress): void {
  const { commitIndex = 0, lastApplied = 0, machine, sessions } = saved;
  if (lastApplied > me.lastApplied)
    Object.assign(me, { lastApplied, machine }, sessions && { sessions });
  me.commitIndex = Math.max(commitIndex, me.lastApplied);
}
