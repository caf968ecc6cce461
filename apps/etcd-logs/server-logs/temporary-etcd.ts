// Finds the lines of the temporary etcd that k3s and RKE2 run when they start. It is a cluster of one member on a copy of the data,
// so it wins a term that another member of the real cluster may lead.

import type { PhraseKind } from './phrases.ts';

/** The first and the last line of each temporary etcd. The lines are those of one host, oldest first. */
export function findTemporaryEtcdRuns<Line extends { readonly kind: PhraseKind }>(
  lines: readonly Line[],
): (readonly [first: Line, last: Line])[] {
  const runs: { first: Line; last: Line; isTemporary: boolean }[] = [];
  let open: (typeof runs)[number] | undefined;
  let hasStarted = false;
  for (const line of lines) {
    const { kind } = line;
    const begins = kind === 'temporary starts' || kind === 'forced';
    if (
      (begins && open?.last.kind !== 'temporary starts') ||
      (!open && kind === 'temporary ends')
    ) {
      // An operator can force a new cluster too, so only the name of the folder or the words of k3s tell them apart.
      open = { first: line, last: line, isTemporary: kind !== 'forced' };
      runs.push(open);
      hasStarted = false;
    }
    if (kind === 'cluster' || (kind === 'starts' && hasStarted)) open = undefined;
    if (!open) continue;
    hasStarted ||= kind === 'starts';
    open.last = line;
    if (kind !== 'temporary ends') continue;
    open.isTemporary = true;
    open = undefined;
  }
  return runs.filter(({ isTemporary }) => isTemporary).map(({ first, last }) => [first, last]);
}
