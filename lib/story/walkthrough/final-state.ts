// Puts the state in which a run leaves its nodes into a table.

import { canonical, sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import { diskOf } from '../../node/disk.ts';
import type { Trace } from '../../trace/trace.ts';
import { disksOf, downOf, hasDisks, prologueOf, statesOf } from '../../trace/trace.ts';
import { list, sayValue } from '../../trace/words.ts';
import { code, markdown, table } from './markdown.ts';

/** What has become of the nodes: a column for each group of nodes that ended the same way. Of a node that is down, only its disk is left. */
export function finalState(trace: Trace, node: RaftNode): readonly string[] {
  const { outcome } = trace.header;
  const states = statesOf(trace);
  const [first = {}, last = {}] = [states[prologueOf(trace)], states.at(-1)];
  const down = downOf(trace).at(-1);
  const disks = hasDisks(trace) ? disksOf(trace).at(-1) : undefined;
  const left = new Map(
    Object.entries(last).map(([id, state]): [string, Readonly<Record<string, unknown>>] => [
      id,
      down?.has(id) ? { ...(disks?.[id] ?? diskOf(state)).synced } : state,
    ]),
  );
  const hasEntries = Object.values(last).some(({ log }) => !isEmpty(log));
  const shown = new Set([
    'role',
    ...(hasEntries ? ['log', 'commitIndex'] : []),
    ...Object.values(outcome.nodes).flatMap((fields) => Object.keys(fields)),
  ]);
  const isNews = (field: string) =>
    Object.entries(last).some(
      ([node, { [field]: value }]) => !isEmpty(value) && !sameContent(value, first[node]?.[field]),
    );
  const fields = [
    ...new Set([node.init('A', []), ...Object.values(last)].flatMap((each) => Object.keys(each))),
  ].filter((field) => shown.has(field) || (field !== 'peers' && isNews(field)));
  const groups = new Map<string, string[]>();
  for (const [id, state] of left) {
    const key = canonical([down?.has(id), fields.map((field) => state[field])]);
    groups.set(key, [...(groups.get(key) ?? []), id]);
  }
  const columns = [...groups.values()];
  const heads = columns.map(
    (nodes) => `${markdown(list(nodes))}${nodes.some((node) => down?.has(node)) ? ' (down)' : ''}`,
  );
  const say = (value: unknown) => (value === undefined ? '–' : markdown(sayValue(value, true)));
  const rows = fields.map((field) => [
    // A bar ends a cell even in code type.
    field.includes('|') ? markdown(field) : code(field),
    ...columns.map(([node = '']) => say(left.get(node)?.[field])),
  ]);
  return table(['', ...heads], rows);
}

const isEmpty = (value: unknown): boolean =>
  !value || (typeof value === 'object' && Object.keys(value).length === 0);
