// k3s and RKE2 run a temporary etcd when they start. It is a cluster of one member on a copy of the
// data, so it wins a term that another member may lead in the real cluster. This file finds its
// lines, so that they can be left out. A line's `kind` says what it reports (see phrases.ts).

import type { PhraseKind } from './phrases.ts';

interface Run<Line> {
  readonly first: Line;
  last: Line;
  isTemporary: boolean;
  /** True once the run has a 'starts' line, which etcd logs when its Raft starts. */
  hasRaftStarted: boolean;
}

/** Returns the first and last line of each temporary etcd. `lines` are one host's, oldest first. */
export function findTemporaryEtcdRuns<Line extends { readonly kind: PhraseKind }>(
  lines: readonly Line[],
): (readonly [first: Line, last: Line])[] {
  const runs: Run<Line>[] = [];
  let current: Run<Line> | undefined;
  for (const line of lines) {
    const { kind } = line;
    if (beginsRun(kind, current?.last.kind)) {
      // A temporary etcd logs a 'forced' line (--force-new-cluster), but so does a real one that an
      // operator forces. So such a run counts only once a 'temporary ends' line confirms it.
      current = { first: line, last: line, isTemporary: kind !== 'forced', hasRaftStarted: false };
      runs.push(current);
    }
    if (!current) continue;

    // A 'cluster' line, which announces a normal start, or a second 'starts' line is taken to be
    // from the next server, so the run ends before that line.
    const isNextServer = kind === 'cluster' || (kind === 'starts' && current.hasRaftStarted);
    if (isNextServer) {
      current = undefined;
      continue;
    }

    current.last = line;
    if (kind === 'starts') current.hasRaftStarted = true;
    if (kind === 'temporary ends') {
      current.isTemporary = true;
      current = undefined;
    }
  }
  return runs.filter(({ isTemporary }) => isTemporary).map(({ first, last }) => [first, last]);
}

/** `previousKind` is that of the last line of the current run, or undefined outside a run. */
function beginsRun(kind: PhraseKind, previousKind: PhraseKind | undefined): boolean {
  // Right after a 'temporary starts' line, these kinds are taken to be part of the same start.
  if (kind === 'temporary starts' || kind === 'forced') return previousKind !== 'temporary starts';
  // The log may begin in the middle of a run.
  return kind === 'temporary ends' && previousKind === undefined;
}
